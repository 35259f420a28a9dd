package io.everbook.client;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.EventCursor;
import io.everbook.api.JournalRecord;
import io.everbook.api.RegisteredReader;
import io.everbook.api.ScheduleInstrumentState;
import io.everbook.api.Xxh64;
import io.everbook.embedded.AnyCommand;
import io.everbook.embedded.RecordingListener;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RegisteredReaders;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.UncrossedDecoder;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import org.agrona.collections.LongArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whatever the clients of three sites call, each hears every event that the journal has for its session: once, in
 * order, byte for byte, over logoffs, killed leaders, restarts of all sites and the end of old records.
 * {@code -Deverbook.calls=N} and {@code -Deverbook.seed=N} for other runs.
 */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class EveryEventOfSitesTest {
    private static final long CALLS = Long.getLong("everbook.calls", 90_000);
    private static final long SEED = Long.getLong("everbook.seed", 17);
    private static final long LIVES = Math.max(3, CALLS / 1_000_000);
    private static final List<Integer> SITES = List.of(0, 1, 2);
    private static final int[] TRADERS = {10, 11, 12, 13, 14};
    private static final int DICE = 4_000;
    private static final int AWAY = 2_000;
    private static final long SOON_NS = TimeUnit.MILLISECONDS.toNanos(40);

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final AnyCommand commands = new AnyCommand(random, this::soon);
    private final ClientsOfThreeSites three = new ClientsOfThreeSites("every-event");
    private final TestCluster sites = three.sites.set("journal.cycle", "HOURLY").set("retention.minutes", "1")
        .set("snapshot.interval", "5000").set("snapshot.keep", "3").set("log.termLength", "67108864");
    private final Map<Integer, Ear> ears = new TreeMap<>();
    private final Set<Integer> templates = new HashSet<>();
    private final MessageHeaderDecoder message = new MessageHeaderDecoder();
    private long hoursAgo = LIVES;
    private long nowNs;
    private long call;

    @AfterEach
    void close() {
        three.close();
    }

    @Test
    void shouldTellEveryEventOnceAndInOrder() {
        startAnHourLater();
        define();
        live();
        while (hoursAgo > 0) {
            SITES.forEach(site -> sites.process(site).kill());
            startAnHourLater();
            live();
        }

        sites.await(() -> "the end of old records", () -> {
            call(100);
            return firstSequence() > 1;
        });
        check();
        assertThat(templates).contains(OrderExecutedDecoder.TEMPLATE_ID, OrderExpiredDecoder.TEMPLATE_ID,
            OrderTriggeredDecoder.TEMPLATE_ID, UncrossedDecoder.TEMPLATE_ID);
        sites.succeeded();
    }

    private void startAnHourLater() {
        hoursAgo--;
        SITES.forEach(this::start);
        SITES.forEach(sites::awaitReady);
    }

    private void start(final int site) {
        sites.start(site, "clock", Long.toString(-TimeUnit.HOURS.toMillis(hoursAgo)));
    }

    private void define() {
        three.define(TRADERS);
        IntStream.concat(IntStream.of(Genesis.OPERATOR_SESSION), IntStream.of(TRADERS))
            .forEach(session -> ears.put(session, new Ear(session)));
        operator().submit(new ChangeSession().targetSession(TRADERS[0]).cancelOnDisconnect());
        operator().submit(new ChangeSession().targetSession(TRADERS[1]).cancelOnDisconnectAfter(SOON_NS));
        operator().submit(new DefineInstrument().instrument(1).tickSize(1).lotSize(1).priceRange(1, 1_000));
        check();
    }

    private void live() {
        call(CALLS / LIVES / 2);
        final int leader = sites.awaitLeader();
        sites.process(leader).kill();
        start(leader);
        call(AWAY);
        three.await("the killed site", () -> sites.process(leader).isReady());
        call(CALLS / LIVES / 2);
        check();
    }

    private void call(final long count) {
        for (final long end = call + count; call < end;) {
            final Ear ear = ears.get(TRADERS[random.nextInt(TRADERS.length)]);
            final int dice = random.nextInt(DICE);
            if (ear.client != null || dice < DICE / 100) {
                call++;
                act(ear, dice);
            }
        }
    }

    private void act(final Ear ear, final int dice) {
        if (ear.client == null) {
            ear.logOn();
        } else if (dice == 0) {
            ear.logOff();
        } else if (dice == 1) {
            operator().submit(new ChangeInstrumentState().instrument(1).state(InstrumentState.OPENING_AUCTION));
            operator().submit(new ScheduleInstrumentState().instrument(1).state(InstrumentState.CONTINUOUS)
                .atNs(soon()));
        } else if (dice < 5) {
            operator().submit(new ChangeInstrumentState().instrument(1).state(InstrumentState.CONTINUOUS));
        } else if (dice < 20) {
            operator().submit(new BustTrade().instrument(1).bust(random.nextLong(call)));
        } else {
            ear.submit(commands.next());
        }
    }

    /** As a registered reader, for whom retention waits. */
    private void check() {
        ears.values().forEach(Ear::logOn);
        three.await("answers", () -> ears.values().stream().allMatch(ear -> ear.client.unanswered() == 0));
        try (RegisteredReader reader = RegisteredReaders.open(journal(), "check", 1)) {
            three.await("as many events heard as recorded, seed " + SEED, () -> {
                read(reader);
                return ears.values().stream().allMatch(Ear::isLevel);
            });
            reader.commit();
        }
    }

    private void read(final RegisteredReader reader) {
        final EventCursor events = new EventCursor();
        for (JournalRecord record = reader.next(); record != null; record = reader.next()) {
            for (events.wrap(record); events.next();) {
                if (events.header().eventNumber() > 0) {
                    ears.get(events.header().session()).recorded.addLong(hash(events.header()));
                }
            }
        }
    }

    private long hash(final EventHeaderDecoder event) {
        final int start = event.offset() - MessageHeaderDecoder.ENCODED_LENGTH;
        final int length = MessageHeaderDecoder.ENCODED_LENGTH + message.wrap(event.buffer(), start).blockLength();
        return Xxh64.hash(event.buffer(), start, length, 0);
    }

    private long firstSequence() {
        try (JournalReader reader = JournalReader.open(journal())) {
            return reader.firstSequence();
        }
    }

    private Path journal() {
        return sites.directory(0).resolve("journal");
    }

    private Ear operator() {
        return ears.get(Genesis.OPERATOR_SESSION);
    }

    private long soon() {
        return nowNs + random.nextLong(SOON_NS);
    }

    /** One session, through all its clients. */
    private final class Ear {
        private final LongArrayList heard = new LongArrayList();
        private final LongArrayList recorded = new LongArrayList();
        private final int session;
        private ExchangeClient client;
        private long compared;

        Ear(final int session) {
            this.session = session;
            logOn();
        }

        void logOn() {
            if (client == null) {
                final ClientConfig config = three.config(session, RecordingListener.whole(this::hear))
                    .resumeFromEvent(compared + heard.size() + 1).batching(session != TRADERS[0]);
                client = three.add(new ExchangeClient(session == Genesis.OPERATOR_SESSION
                    ? config.participant(1).secret(TestCluster.OPERATOR_SECRET) : config));
            }
        }

        void logOff() {
            three.await("a logon", () -> client.state() == ClientState.LOGGED_ON);
            three.close(client);
            client = null;
        }

        void submit(final Command<?> command) {
            three.await("a place in the window", () -> client.submit(command) > 0);
        }

        private void hear(final EventHeaderDecoder event, final int template) {
            if (event.eventNumber() > 0) {
                heard.addLong(hash(event));
                templates.add(template);
                nowNs = Math.max(nowNs, event.timeNs());
            }
        }

        boolean isLevel() {
            final int differs = Arrays.mismatch(heard.toLongArray(), recorded.toLongArray());
            assertThat(differs).as("event %d of session %d, by call %d, seed %d", compared + differs + 1, session,
                call, SEED).isIn(-1, Math.min(heard.size(), recorded.size()));
            if (differs < 0) {
                compared += heard.size();
                heard.clear();
                recorded.clear();
            }
            return differs < 0;
        }
    }
}
