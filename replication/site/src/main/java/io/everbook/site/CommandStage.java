package io.everbook.site;

import io.everbook.api.internal.Internal;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The stages of a command's latency at the leader. The leader samples commands and reports a histogram for each stage
 * in its status.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Read the metrics of the console
 * instead.
 *
 * @hidden
 */
public enum CommandStage {
    /** From the client's timestamp to the leader's. The accuracy depends on the offset between their clocks. */
    ARRIVAL,
    /** From the leader's timestamp until the command is committed and the engine is ready to apply it. */
    COMMIT,
    /** Processing in the engine. */
    DECISION,
    /** Appending to the journal. */
    JOURNAL,
    /** Until the events are handed to the network, together with those of the same batch. */
    ANSWER;

    /** The upper bounds of the buckets in microseconds. An additional bucket counts longer durations. */
    public static final List<Long> BOUNDS_US = List.of(
        1L, 3L, 10L, 30L, 100L, 300L, 1_000L, 3_000L, 10_000L, 30_000L, 100_000L, 300_000L, 1_000_000L);

    /**
     * {@return how many commands fell into each bucket, since the site's start}
     *
     * @param status of the site.
     */
    public long[] counts(final PeerStatus status) {
        return IntStream.rangeClosed(0, BOUNDS_US.size())
            .mapToLong(bucket -> status.figures().getOrDefault(figure(bucket), 0L)).toArray();
    }

    /**
     * {@return the total time of the sampled commands in this stage, in nanoseconds}
     *
     * @param status of the site.
     */
    public long sumNs(final PeerStatus status) {
        return status.figures().getOrDefault(sumFigure(), 0L);
    }

    /**
     * {@return the name of a histogram bucket's metric}
     *
     * @param bucket its index.
     * @hidden
     */
    @Internal
    public String figure(final int bucket) {
        return label() + (bucket < BOUNDS_US.size() ? "UpTo" + BOUNDS_US.get(bucket) + "Us" : "Longer");
    }

    /**
     * {@return the name of the metric that sums this stage's durations}
     *
     * @hidden
     */
    @Internal
    public String sumFigure() {
        return label() + "SumNs";
    }

    /** {@return the name of the stage in lower case} */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
