package io.everbook.site.aeron.loss;

import io.aeron.driver.Configuration;

import java.util.concurrent.TimeUnit;

/**
 * Decides when to send a NAK for which gap of one image. Aeron requests only the oldest gap, so it repairs one loss per
 * round trip. Here every gap is requested when it appears, and again after each round trip until it is filled.
 *
 * <p>Three limits keep NAKs from adding to congestion, and a hostile sender from provoking many of them:
 * <ul>
 * <li>At most {@value #MAX_REQUESTS} requests, for about {@value #MAX_BYTES} bytes, are unanswered at a time.
 * <li>Each NAK uses a credit that a received packet has earned. Without credit there is one NAK per interval.
 * <li>The interval doubles while requests stay unanswered, and halves with each answered one.
 * </ul>
 *
 * <p>A request always begins where a gap begins, because the sender reads a frame at that offset. Used by the driver's
 * receiver; it does not allocate.
 */
public final class GapRequests {
    static final int MAX_REQUESTS = 64;
    /** A sender retransmits no more for one NAK. */
    static final int MAX_LENGTH = Configuration.INITIAL_WINDOW_LENGTH_DEFAULT;
    static final int MAX_BYTES = 2 * MAX_LENGTH;
    static final long MAX_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(128);

    private static final long MIN_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int MAX_CREDIT = 4 * MAX_REQUESTS;

    /** Sends a NAK for a range within one term. */
    public interface Sender {
        /** Sends it. */
        void request(long position, int length);
    }

    /** The requests, in the order in which they were sent. Each watches a range, and has asked for its first gap. */
    private final long[] starts = new long[MAX_REQUESTS];
    private final long[] ends = new long[MAX_REQUESTS];
    private final long[] timesNs = new long[MAX_REQUESTS];
    private final int[] lengths = new int[MAX_REQUESTS];
    private final ImageFrames frames;
    private final LinkEstimate link;
    private final Sender sender;
    private int head;
    private int size;
    private int bytes;
    private int credit;
    /** Every gap before this position is watched by a request. */
    private long scanned;
    private long backoffNs = MIN_BACKOFF_NS;
    private long backedOffNs;
    private long sentNs;

    /** Starts without requests. */
    public GapRequests(final ImageFrames frames, final LinkEstimate link, final Sender sender, final long nowNs) {
        this.frames = frames;
        this.link = link;
        this.sender = sender;
        sentNs = nowNs - MAX_BACKOFF_NS;
        backedOffNs = sentNs;
    }

    /** Whether a request is unanswered. */
    public boolean isWaiting() {
        return size > 0;
    }

    /** A packet has arrived, which earns a credit and may have opened or filled gaps. */
    public void onPacket(final long nowNs) {
        credit = Math.min(MAX_CREDIT, credit + 1);
        poll(nowNs);
    }

    /** The driver reports its oldest gap. It can lack frames that were reserved by a packet that was then refused. */
    public void onOldestGap(final long position, final int length, final long nowNs) {
        poll(nowNs);
        if (nowNs - sentNs >= Math.max(MAX_BACKOFF_NS, intervalNs())
            && frames.nextMissing(position, position + length) > position) {
            sentNs = nowNs;
            sender.request(position, length);
        }
    }

    private void poll(final long nowNs) {
        boolean isSettled = true;
        while (size > 0 && isSettled) {
            isSettled = settleHead(nowNs);
        }
        final long highest = link.highest();
        while ((scanned = frames.nextMissing(scanned, highest)) < highest && hasRoom() && maySend(nowNs)) {
            if (size == 0 && nowNs - sentNs > 2 * MAX_BACKOFF_NS) {
                backoffNs = MIN_BACKOFF_NS;
            }
            final long end = request(scanned, highest, nowNs);
            link.onLoss(end - scanned);
            scanned = end;
        }
    }

    /** Removes the oldest request if it is answered, or repeats it if it is due. Returns whether it did either. */
    private boolean settleHead(final long nowNs) {
        final long end = ends[head];
        long missing = frames.nextMissing(starts[head], end);
        if (missing < end && (nowNs - timesNs[head] < intervalNs() || !maySend(nowNs))) {
            return false;
        }
        adaptBackoff(missing > starts[head], nowNs);
        bytes -= lengths[head];
        head = slot(1);
        size--;
        while (missing < end) {
            missing = frames.nextMissing(request(missing, end, nowNs), end);
            if (missing < end && !(hasRoom() && maySend(nowNs))) {
                ends[slot(size - 1)] = end;
                break;
            }
        }
        return true;
    }

    private void adaptBackoff(final boolean isAnswered, final long nowNs) {
        if (isAnswered) {
            backoffNs = Math.max(MIN_BACKOFF_NS, backoffNs / 2);
        } else if (nowNs - backedOffNs >= intervalNs()) {
            backoffNs = Math.min(MAX_BACKOFF_NS, backoffNs * 2);
            backedOffNs = nowNs;
        }
    }

    /** Requests the gap at a position, and returns where it ends. */
    private long request(final long position, final long limit, final long nowNs) {
        final long end = frames.endOfGap(position, limit);
        final int slot = slot(size++);
        starts[slot] = position;
        ends[slot] = end;
        timesNs[slot] = nowNs;
        lengths[slot] = (int) Math.min(end - position, MAX_LENGTH);
        bytes += lengths[slot];
        credit = Math.max(0, credit - 1);
        sentNs = nowNs;
        sender.request(position, lengths[slot]);
        return end;
    }

    private boolean hasRoom() {
        return size < MAX_REQUESTS && bytes < MAX_BYTES;
    }

    private boolean maySend(final long nowNs) {
        return credit > 0 || nowNs - sentNs >= intervalNs();
    }

    private long intervalNs() {
        return Math.max(backoffNs, link.roundTripNs() + link.roundTripNs() / 4 + MIN_BACKOFF_NS);
    }

    private int slot(final int index) {
        return head + index & MAX_REQUESTS - 1;
    }
}
