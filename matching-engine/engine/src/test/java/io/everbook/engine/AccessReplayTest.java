package io.everbook.engine;

import io.everbook.api.ChangeSession;
import io.everbook.api.DefineKey;
import io.everbook.api.KeyRight;
import io.everbook.api.LogOutParticipant;
import io.everbook.api.ParticipantKey;
import io.everbook.api.RevokeKey;
import io.everbook.api.SetQuota;
import io.everbook.api.Xxh64;
import io.everbook.protocol.CloseReason;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.SplittableRandom;

import static io.everbook.engine.EngineRig.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random keys, logons, disconnects and generations, most of which the reference engine does not model. The expected
 * digests of all events and hashes were recorded with the release of logic version 6, which used scans, not indexes.
 */
@Tag(Suite.MEDIUM)
class AccessReplayTest {
    private static final EngineConfig CONFIG = EngineConfig.builder().logicVersion(6).conclude().amongSites();
    private static final int[] PARTICIPANTS = {1, 10, 20};
    private static final int FIRST_SESSION = 300;
    private static final int SESSIONS = 24;

    private final EngineRig rig = new EngineRig(CONFIG).readyToTrade();
    private SplittableRandom random;
    private int step;

    @ParameterizedTest
    @CsvSource({"1, -2866455114382054430", "2, 2177277075539963641", "3, 6659383738957663051"})
    void shouldDecideAsTheReleaseDid(final long seed, final long expected) {
        random = new SplittableRandom(seed);
        for (int id = FIRST_SESSION; id < FIRST_SESSION + SESSIONS; id++) {
            rig.session(id, PARTICIPANTS[id % 3], id % 8 == 0 ? EngineRig.SYSTEM : EngineRig.TRADER, 4);
            rig.send(OPERATOR, new ChangeSession().targetSession(id).cancelOnDisconnect());
        }
        long digest = 0;
        for (step = 1; step <= 5_000; step++) {
            rig.time(1_000 + step);
            act();
            final EventBuffer events = rig.events;
            digest = Xxh64.hash(events.buffer(), events.eventsOffset(), events.eventsLength(), digest)
                + rig.engine().fullHash();
            final AccessView view = rig.engine().access();
            if (step % 100 == 0) {
                rig.engine(SnapshotCopy.of(rig.engine(), CONFIG));
                assertThat(rig.engine().access()).isEqualTo(view);
            }
        }
        assertThat(digest).isEqualTo(expected);
    }

    private void act() {
        final int participant = PARTICIPANTS[random.nextInt(3)];
        final int session = FIRST_SESSION + random.nextInt(SESSIONS);
        final long connection = rig.engine().connectionAt(random.nextInt(rig.engine().connections()));
        final String name = random.nextInt(50) == 0 ? "auth" : "k" + random.nextInt(3);
        switch (random.nextInt(60)) {
            case 0, 1, 2 -> rig.send(OPERATOR, key(session).participant(participant).name(name));
            case 3 -> rig.send(OPERATOR, new RevokeKey().participant(participant).name(name));
            case 4 -> rig.send(OPERATOR, new LogOutParticipant().participant(participant));
            case 5 -> rig.send(OPERATOR, new SetQuota().participant(participant).messages(step));
            case 6 -> rig.close(connection == OPERATOR ? 0 : connection,
                random.nextBoolean() ? CloseReason.TIMEOUT : CloseReason.CLIENT_ACTION);
            case 7 -> rig.time(1_050 + step).generation(0, step, false);
            case 8, 9, 10, 11, 12, 13 -> open(participant);
            default -> trade(session, connection);
        }
    }

    private DefineKey key(final int session) {
        final DefineKey key = new DefineKey().proof("ed25519:%064x".formatted(random.nextInt(30)))
            .rights(KeyRight.TRADER, random.nextBoolean() ? KeyRight.GATEWAY : KeyRight.SYSTEM)
            .expireTimeNs(random.nextBoolean() ? 0 : 1_200 + step);
        return random.nextInt(4) == 0 ? key.sessions(session) : key;
    }

    private void open(final int participant) {
        final List<ParticipantKey> keys = rig.engine().access().keys();
        final int choice = random.nextInt(keys.size() + 2);
        final ParticipantKey key = choice < keys.size() ? keys.get(choice) : ParticipantKey.configured(participant);
        rig.open(1_000 + step, key.participant(), key.id());
    }

    private void trade(final int session, final long connection) {
        if (rig.engine().connectionOf(session) == 0 || random.nextInt(4) == 0) {
            rig.logon(connection, session);
        } else if (rig.send(session, EngineRig.limit(step, Side.BUY, 100, 10)).toString().contains("NOT_LOGGED_ON")) {
            rig.forgetNumber(session);
        }
    }
}
