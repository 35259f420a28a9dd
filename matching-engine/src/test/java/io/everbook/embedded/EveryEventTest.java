package io.everbook.embedded;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.Durability;
import io.everbook.api.EventListener;
import io.everbook.api.ScheduleInstrumentState;
import io.everbook.api.TradingSession;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalCycle;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.UncrossedDecoder;
import io.everbook.testing.Suite;
import org.agrona.collections.LongArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whatever is called, every event of the journal is told once and in order: to the exchange's listener all of them,
 * to a session its own, over logoffs, restarts, snapshots and the end of old records. {@code -Deverbook.calls=N} and
 * {@code -Deverbook.seed=N} for other runs. A tenth of the calls is made with {@link Durability#DISK}, where most wait.
 */
@Tag(Suite.SLOW)
class EveryEventTest {
    private static final long CALLS = Long.getLong("everbook.calls", 200_000);
    private static final long SEED = Long.getLong("everbook.seed", 17);
    private static final long CALLS_A_LIFE = Math.max(5_000, CALLS / 200);
    private static final int FIRST = 10;
    private static final int SESSIONS = 5;

    @TempDir
    private Path directory;
    private final SplittableRandom random = new SplittableRandom(SEED);
    private final TradingSession[] sessions = new TradingSession[SESSIONS];
    private final long[] seen = new long[SESSIONS];
    private final LongArrayList told = new LongArrayList();
    private final EventListener everyone =
        RecordingListener.by((template, session, number) -> told.addLong(code(template, session, number)));
    private final EventListener[] ears = new EventListener[SESSIONS];
    private final Set<Integer> templates = new HashSet<>();
    private EmbeddedExchange exchange;
    private TradingSession operator;
    private long nowNs = 1_700_000_000_000_000_000L;
    private final AnyCommand commands = new AnyCommand(random, () -> nowNs);
    private long checkedSequence;
    private long call;

    @ParameterizedTest
    @EnumSource(Durability.class)
    void shouldTellEveryEventOnceAndInOrder(final Durability durability) {
        for (int i = 0; i < SESSIONS; i++) {
            final int place = i;
            ears[i] = RecordingListener.by((template, session, number) -> hear(place, number));
        }
        while (call < (durability == Durability.DISK ? CALLS / 10 : CALLS)) {
            live(durability);
            check();
        }
        assertThat(templates).contains(OrderExecutedDecoder.TEMPLATE_ID, OrderExpiredDecoder.TEMPLATE_ID,
            OrderTriggeredDecoder.TEMPLATE_ID, UncrossedDecoder.TEMPLATE_ID);
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            assertThat(reader.firstSequence()).as("the first record left").isGreaterThan(1);
        }
    }

    /** An hour later than the last. Everybody has heard by then what its snapshot lets go. */
    private void live(final Durability durability) {
        nowNs += TimeUnit.HOURS.toNanos(1);
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).durability(durability)
            .engine(EngineConfig.builder().maxOrders(1 << 14).conclude()).clock(() -> nowNs).listener(everyone)
            .cycle(JournalCycle.HOURLY).retention(new Retention(0, 1)).conclude());
        operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
        if (checkedSequence == 0) {
            define();
        }
        exchange.snapshot().join();
        for (long i = 0; i < CALLS_A_LIFE; i++) {
            call++;
            act(random.nextInt(SESSIONS), random.nextInt(100));
        }
        for (int i = 0; i < SESSIONS; i++) {
            logon(i);
        }
        exchange.close();
        Arrays.fill(sessions, null);
    }

    private void define() {
        operator.submit(new DefineParticipant().participant(2));
        for (int i = 0; i < SESSIONS; i++) {
            operator.submit(new DefineSession().newSession(FIRST + i).participant(2));
        }
        operator.submit(new ChangeSession().targetSession(FIRST).cancelOnDisconnect());
        operator.submit(new ChangeSession().targetSession(FIRST + 1).cancelOnDisconnectAfter(2_000));
        operator.submit(new DefineInstrument().instrument(1).tickSize(1).lotSize(1).priceRange(1, 1_000));
    }

    private void act(final int place, final int dice) {
        nowNs += random.nextInt(300);
        if (dice < 8) {
            logon(place);
        } else if (dice < 14 && sessions[place] != null) {
            sessions[place].close();
            sessions[place] = null;
        } else if (dice < 18) {
            operator.poll();
        } else if (dice == 18) {
            callAuction();
        } else if (dice == 19) {
            operator.submit(new BustTrade().instrument(1).bust(random.nextInt((int) call)));
        } else if (sessions[place] != null) {
            sessions[place].submit(commands.next());
        }
    }

    /** A logoff tells what waited for the disk, and so changes what was seen. */
    private void logon(final int place) {
        if (sessions[place] != null) {
            sessions[place].close();
        }
        sessions[place] = exchange.logon(FIRST + place, seen[place], ears[place]);
    }

    private void callAuction() {
        operator.submit(new ChangeInstrumentState().instrument(1).state(InstrumentState.OPENING_AUCTION));
        operator.submit(new ScheduleInstrumentState().instrument(1).state(InstrumentState.CONTINUOUS)
            .atNs(nowNs + random.nextInt(3_000)));
    }

    private void hear(final int place, final long number) {
        if (number > 0) {
            assertThat(number).as("event to session %d, call %d, seed %d", FIRST + place, call, SEED)
                .isEqualTo(seen[place] + 1);
            seen[place] = number;
        }
    }

    /** What the exchange's listener was told is what the journal holds, and each session has heard all of its own. */
    private void check() {
        final LongArrayList recorded = new LongArrayList();
        final long[] last = new long[SESSIONS];
        final EventListener reading = RecordingListener.by((template, session, number) -> {
            recorded.addLong(code(template, session, number));
            templates.add(template);
            if (number > 0 && session >= FIRST) {
                last[session - FIRST] = number;
            }
        });
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            reader.seek(checkedSequence + 1);
            final RecordView record = new RecordView();
            while (reader.next(record)) {
                RecordingListener.read(record, reading);
                checkedSequence = record.sequence();
            }
        }
        assertThat(told).as("events told by call %d, seed %d", call, SEED).isEqualTo(recorded);
        told.clear();
        for (int i = 0; i < SESSIONS; i++) {
            assertThat(seen[i]).as("events to session %d by call %d, seed %d", FIRST + i, call, SEED)
                .isGreaterThanOrEqualTo(last[i]);
        }
    }

    private static long code(final int template, final int session, final long number) {
        return (number << 12 | template) << 8 | session;
    }
}
