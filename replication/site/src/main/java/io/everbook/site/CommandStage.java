package io.everbook.site;

import io.everbook.api.internal.Internal;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Where a command's time goes at the leader. Its status tells a histogram of each stage, of one command in 1,024.
 */
public enum CommandStage {
    /** From the client's time stamp to the leader's; as exact as their clocks agree. */
    ARRIVAL,
    /** From there until a majority holds the command, and the engine is free for it. */
    COMMIT,
    /** In the engine. */
    DECISION,
    /** Into the journal. */
    JOURNAL,
    /** Until its events are handed to the network, with those of the commands that came with it. */
    ANSWER;

    /** The upper bounds of the buckets in microseconds; one more bucket holds what is longer. */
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
     * {@return what they took together}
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
     */
    @Internal
    public String figure(final int bucket) {
        return label() + (bucket < BOUNDS_US.size() ? "UpTo" + BOUNDS_US.get(bucket) + "Us" : "Longer");
    }

    /** {@return the name of the metric that sums this stage's durations} */
    @Internal
    public String sumFigure() {
        return label() + "SumNs";
    }

    /** {@return its name in small letters} */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
