package io.everbook.gateway.fix;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * One session's outgoing messages and its two FIX sequence numbers. A message's index counts the messages that this
 * gateway has generated. Its MsgSeqNum is the same at every gateway, and counts from the last Logon that reset the
 * numbers. Messages are read back in consecutive ranges called pieces. It is used only by the gateway's thread.
 */
final class Outbox {
    /** The numbers that are skipped for each lost generation. Void messages and their corrections each get half. */
    static final int GAP = 1_000_000;

    private static final int PIECE = 128;

    /** The position of the last message of each finished piece, by the index after that message. */
    private final NavigableMap<Long, Long> pieces = new TreeMap<>();
    private final List<Gap> gaps = new ArrayList<>();
    private final ResendStore store;
    private long count;
    private long last = -1;
    private long first;
    private boolean isNumbered;
    private int nextIncoming = 1;
    private long holder;
    private boolean isForgotten;
    private long lostBelow;
    private long replayedMs;
    private long logonMs;
    private long lastAdminId;
    private Reader reader;

    /** Indexes that were skipped at a promotion. The messages from {@code corrections} on take back void messages. */
    record Gap(long from, long corrections, long end) {
    }

    record State(
        long count, long last, long first, boolean isNumbered, int nextIncoming, long holder, long lostBelow,
        Map<Long, Long> pieces, List<Gap> gaps, boolean isForgotten, long replayedMs, long logonMs, long lastAdminId) {
    }

    /** The connection that serves the session here. */
    interface Reader {
        void onStored(long index, StoredMessage stored);

        /** Called when the client has logged on through another connection, at this gateway or another. */
        void onSuperseded();
    }

    Outbox(final ResendStore store) {
        this.store = store;
    }

    State save() {
        return new State(count, last, first, isNumbered, nextIncoming, holder, lostBelow, new TreeMap<>(pieces),
            List.copyOf(gaps), isForgotten, replayedMs, logonMs, lastAdminId);
    }

    void restore(final State state) {
        count = state.count();
        last = state.last();
        first = state.first();
        isNumbered = state.isNumbered();
        nextIncoming = state.nextIncoming();
        holder = state.holder();
        lostBelow = state.lostBelow();
        pieces.putAll(state.pieces());
        gaps.addAll(state.gaps());
        isForgotten = state.isForgotten();
        replayedMs = state.replayedMs();
        logonMs = state.logonMs();
        lastAdminId = state.lastAdminId();
    }

    /** Returns the time of the last Logon response, or 0 if it is unknown. */
    long logonMs() {
        return logonMs;
    }

    /** Returns the ExecID of the last session-level message, when a client was still connected; 0 if it is unknown. */
    long lastAdminId() {
        return lastAdminId;
    }

    /** Returns the time of the last {@link ReportReplay}. */
    long replayedMs() {
        return replayedMs;
    }

    void replayedMs(final long timeMs) {
        replayedMs = timeMs;
    }

    /** Returns null if the message is no longer kept. */
    StoredMessage messageAt(final long position) {
        return store.holds(position) ? store.read(position) : null;
    }

    /** Returns the MsgSeqNum of the client's first Logon after a loss; the maximum until then, and 0 without a loss. */
    long lostBelow() {
        return lostBelow;
    }

    void lostBelow(final long number) {
        lostBelow = number;
    }

    /** Skips numbers. The caller then adds the given count of corrections, which take the last of them. */
    void skip(final long numbers, final long corrections) {
        finishPiece();
        gaps.add(new Gap(count, count + numbers - corrections, count + numbers));
        count += numbers - corrections;
    }

    /**
     * Returns the index at which to continue for a client that expects the given one. A client that is n numbers into
     * a gap has received n void messages, and so needs the last n corrections.
     */
    long afterGap(final long index) {
        for (final Gap gap : gaps) {
            if (index >= gap.from() && index < gap.corrections()) {
                return Math.max(gap.corrections(), gap.end() - (index - gap.from()));
            }
        }
        return index;
    }

    long count() {
        return count;
    }

    long last() {
        return last;
    }

    /** Returns false before the session's first Logon, and until the gateway has learned its sequence numbers. */
    boolean isNumbered() {
        return isNumbered;
    }

    long numberOf(final long index) {
        return index - first + 1;
    }

    long indexOf(final long number) {
        return number + first - 1;
    }

    /** Sets the MsgSeqNum of the next message. */
    void number(final long next) {
        isNumbered = true;
        first = count - next + 1;
    }

    /** Called when the count of a record's messages is unknown. A later memo restores the numbers. */
    void forgetNumbers() {
        isNumbered = false;
        isForgotten = true;
    }

    boolean isForgotten() {
        return isForgotten;
    }

    int nextIncoming() {
        return nextIncoming;
    }

    void nextIncoming(final int number) {
        nextIncoming = number;
    }

    /** The ticket of the greeting by which the newest connection took the session. */
    long holder() {
        return holder;
    }

    void hold(final long ticket) {
        final Reader before = reader;
        holder = ticket;
        reader = null;
        if (before != null) {
            before.onSuperseded();
        }
    }

    void reader(final Reader next) {
        reader = next;
    }

    void leave(final Reader leaving) {
        reader = reader == leaving ? null : reader;
    }

    void add(final StoredMessage stored) {
        last = store.append(stored);
        logonMs = stored.type() == MsgTypes.LOGON ? stored.timeMs() : logonMs;
        // A drop copy's messages have the id 0 until the exchange's first report, whose id is above 1.
        lastAdminId = stored.isAdmin() ? Math.max(1, stored.executionId()) : lastAdminId;
        if (++count % PIECE == 0) {
            finishPiece();
        }
        if (reader != null) {
            reader.onStored(count - 1, stored);
        }
    }

    /** Pieces that the resend store no longer keeps are merged into one. */
    private void finishPiece() {
        pieces.put(count, last);
        while (pieces.size() > 1 && pieces.higherEntry(pieces.firstKey()).getValue() < store.begin()) {
            pieces.pollFirstEntry();
        }
    }

    /** Returns the index after the piece that holds a message. */
    long endOfPiece(final long index) {
        return Objects.requireNonNullElse(pieces.higherKey(index), count);
    }

    /**
     * The messages from an index to the end of its piece; the first of them are left out if they are no longer kept.
     */
    Deque<StoredMessage> piece(final long index) {
        final Deque<StoredMessage> messages = new ArrayDeque<>();
        long position = pieces.getOrDefault(endOfPiece(index), last);
        for (long left = endOfPiece(index) - index; left > 0 && store.holds(position); left--) {
            messages.addFirst(store.read(position));
            position = messages.getFirst().previous();
        }
        return messages;
    }
}
