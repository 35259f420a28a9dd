package io.everbook.site.state;

import io.everbook.embedded.StopPoint;
import io.everbook.embedded.StopPoints;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.CommandStage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/**
 * Measures the stage latencies of one command in 1,024 on the service's thread, and of the first command after 100 ms
 * without a sample. Other commands only increment a counter. Any thread may read the results.
 */
public final class CommandTimes {
    private static final int EVERY = 1_024;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long[] BOUNDS_NS =
        CommandStage.BOUNDS_US.stream().mapToLong(TimeUnit.MICROSECONDS::toNanos).toArray();
    /** A stage's buckets, and its sum. */
    private static final int ROW = BOUNDS_NS.length + 2;
    /** An older timestamp is invalid, or belongs to a command that was resent much later. */
    private static final long OLDEST_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int STAMP_END = MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;

    private final AtomicLongArray cells = new AtomicLongArray(CommandStage.values().length * ROW);
    private final CommandHeaderDecoder header = new CommandHeaderDecoder();
    private LongSupplier clock = SystemEpochNanoClock.INSTANCE::nanoTime;
    private CommandStage running;
    private long sinceNs;
    private long sampledNs;
    private int commands;

    /** Sets the clock that timestamps the log. Call it before the service starts. */
    public void goBy(final LongSupplier siteClock) {
        clock = siteClock;
    }

    /** The leader is about to decide a command. */
    public void onCommand(final long timestamp, final DirectBuffer buffer, final int offset, final int length) {
        if (++commands < EVERY && timestamp - sampledNs < INTERVAL_NS || running != null || length < STAMP_END) {
            return;
        }
        commands = 0;
        sampledNs = timestamp;
        final long travelledNs = timestamp - header.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH)
            .sendTimeNs();
        if (travelledNs >= 0 && travelledNs < OLDEST_NS) {
            record(CommandStage.ARRIVAL, travelledNs);
        }
        running = CommandStage.COMMIT;
        sinceNs = timestamp;
        next(CommandStage.DECISION);
    }

    /** The same stop points, which also end the decision and the journal's stage. */
    public StopPoints at(final StopPoints points) {
        return (point, sequence) -> {
            if (running == CommandStage.DECISION && point == StopPoint.BEFORE_APPEND) {
                next(CommandStage.JOURNAL);
            } else if (running == CommandStage.JOURNAL && point == StopPoint.AFTER_APPEND) {
                next(CommandStage.ANSWER);
            }
            points.reached(point, sequence);
        };
    }

    /** All that was decided is sent. */
    public void onSent() {
        if (running == CommandStage.ANSWER) {
            next(null);
        }
        drop();
    }

    /** The command that is being timed will not be answered here. */
    public void drop() {
        running = null;
    }

    /** Empty buckets are left out. */
    public Map<String, Long> figures() {
        final Map<String, Long> figures = new LinkedHashMap<>();
        for (final CommandStage stage : CommandStage.values()) {
            for (int cell = 0; cell < ROW; cell++) {
                final long value = cells.get(stage.ordinal() * ROW + cell);
                if (value > 0) {
                    figures.put(cell == ROW - 1 ? stage.sumFigure() : stage.figure(cell), value);
                }
            }
        }
        return figures;
    }

    private void next(final CommandStage stage) {
        final long nowNs = clock.getAsLong();
        record(running, Math.max(0, nowNs - sinceNs));
        running = stage;
        sinceNs = nowNs;
    }

    private void record(final CommandStage stage, final long tookNs) {
        int bucket = 0;
        while (bucket < BOUNDS_NS.length && tookNs > BOUNDS_NS[bucket]) {
            bucket++;
        }
        cells.incrementAndGet(stage.ordinal() * ROW + bucket);
        cells.addAndGet(stage.ordinal() * ROW + ROW - 1, tookNs);
    }
}
