package io.everbook.testkit.fault.network;

import java.time.Duration;
import java.util.List;

/**
 * The impairments of a link. Instances are immutable and can be combined with {@link #and}. Probabilities are in parts
 * per million.
 *
 * @param cut whether all packets are dropped.
 * @param delayNs the delay of every packet.
 * @param jitterNs the maximum variation of the delay in either direction, which preserves packet order.
 * @param lossPpm the probability that a packet is lost.
 * @param duplicatePpm the probability that a packet is duplicated.
 * @param reorderPpm the probability that a packet is held back so that later ones overtake it.
 * @param holdNs how long such a packet is held back.
 * @param bytesPerSecond the bandwidth, or 0 for unlimited.
 * @param queueBytes the queue size of a limited link; excess packets are dropped.
 * @param burstPpm the share of the time in which the link loses every packet, in periods of 3 ms.
 */
public record LinkFault(
    boolean cut, long delayNs, long jitterNs, int lossPpm, int duplicatePpm, int reorderPpm, long holdNs,
    long bytesPerSecond, int queueBytes, int burstPpm) {
    /** A link without fault. */
    public static final LinkFault NONE = new LinkFault(false, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    static final int FIELDS = 10;
    static final long BURST_NS = 3_000_000;
    static final int MILLION = 1_000_000;

    /** {@return a fault that drops all packets in one direction} */
    public static LinkFault cutOff() {
        return new LinkFault(true, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    /**
     * {@return a fault that delays packets}
     *
     * @param jitter the maximum uniform variation in either direction.
     */
    public static LinkFault delayed(final Duration delay, final Duration jitter) {
        return new LinkFault(false, delay.toNanos(), jitter.toNanos(), 0, 0, 0, 0, 0, 0, 0);
    }

    /**
     * {@return a fault that drops some packets}
     *
     * @param ppm the probability in parts per million.
     */
    public static LinkFault lossy(final int ppm) {
        return new LinkFault(false, 0, 0, ppm, 0, 0, 0, 0, 0, 0);
    }

    /**
     * {@return a fault that drops packets in bursts, which are bounded in time and so are longer on a busier link}
     *
     * @param ppm the probability that a packet is lost, in parts per million.
     */
    public static LinkFault bursty(final int ppm) {
        return new LinkFault(false, 0, 0, 0, 0, 0, 0, 0, 0, ppm);
    }

    /**
     * {@return a fault that duplicates some packets}
     *
     * @param ppm the probability in parts per million.
     */
    public static LinkFault duplicating(final int ppm) {
        return new LinkFault(false, 0, 0, 0, ppm, 0, 0, 0, 0, 0);
    }

    /**
     * {@return a fault that reorders some packets}
     *
     * @param ppm the probability in parts per million.
     * @param hold how long they are held back.
     */
    public static LinkFault reordering(final int ppm, final Duration hold) {
        return new LinkFault(false, 0, 0, 0, 0, ppm, hold.toNanos(), 0, 0, 0);
    }

    /**
     * {@return a fault that limits the bandwidth}
     *
     * @param bytesPerSecond the bandwidth, including IP headers.
     * @param queueBytes the size of the queue.
     */
    public static LinkFault narrow(final long bytesPerSecond, final int queueBytes) {
        return new LinkFault(false, 0, 0, 0, 0, 0, 0, bytesPerSecond, queueBytes, 0);
    }

    /** {@return the combination of two faults, with summed delays and probabilities and the lower bandwidth} */
    public LinkFault and(final LinkFault other) {
        final LinkFault narrower = narrower(other) ? this : other;
        return new LinkFault(
            cut || other.cut, delayNs + other.delayNs, jitterNs + other.jitterNs, share(lossPpm, other.lossPpm),
            share(duplicatePpm, other.duplicatePpm), share(reorderPpm, other.reorderPpm),
            Math.max(holdNs, other.holdNs), narrower.bytesPerSecond, narrower.queueBytes,
            share(burstPpm, other.burstPpm));
    }

    void check() {
        for (final long number : new long[] {delayNs, jitterNs, holdNs, bytesPerSecond, queueBytes}) {
            require(number >= 0, number);
        }
        for (final int share : new int[] {lossPpm, duplicatePpm, reorderPpm, burstPpm}) {
            require(share >= 0 && share <= MILLION, share);
        }
    }

    String encode() {
        return (cut ? 1 : 0) + " " + delayNs + " " + jitterNs + " " + lossPpm + " " + duplicatePpm + " " + reorderPpm
            + " " + holdNs + " " + bytesPerSecond + " " + queueBytes + " " + burstPpm;
    }

    static LinkFault decode(final List<String> words) {
        final long[] n = words.stream().mapToLong(Long::parseLong).toArray();
        return new LinkFault(
            n[0] != 0, n[1], n[2], (int) n[3], (int) n[4], (int) n[5], n[6], n[7], (int) n[8], (int) n[9]);
    }

    private boolean narrower(final LinkFault other) {
        return other.bytesPerSecond == 0 || bytesPerSecond != 0 && bytesPerSecond <= other.bytesPerSecond;
    }

    private static int share(final int one, final int other) {
        return Math.min(MILLION, one + other);
    }

    private static void require(final boolean fine, final long number) {
        if (!fine) {
            throw new IllegalArgumentException("a link fault parameter is out of range: " + number);
        }
    }
}
