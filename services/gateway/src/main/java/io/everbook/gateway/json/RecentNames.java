package io.everbook.gateway.json;

import io.everbook.api.Xxh64;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.StateTable;
import io.everbook.gateway.transport.Deadlines;
import io.everbook.protocol.ExtensionCommandDecoder;
import io.everbook.protocol.Reason;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The client ids that JSON requests have used in the last five minutes. The engine remembers a number of ids, which one
 * mass cancel can flush, so the retry guarantee rests on this class. It follows the journal, and is therefore the same
 * at every gateway of a group. Only the heap limits how many ids it holds.
 *
 * <p>Engine time alone would be wrong in two ways if a clock has set it ahead: the jump would end the five minutes
 * early, and the standstill after it would never end them. An id is therefore dated by its sender too, and forgotten
 * only when both engine time and this gateway's clock show that it is old enough.
 */
final class RecentNames {
    static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(5);
    static final int SESSION_MAX = 1_000_000;

    /** An id takes up to half of this, with its index entry and its copy for a checkpoint. */
    private static final int HEAP_BYTES_PER_ID = 300;
    /** The limit of all sessions together with a small heap. */
    private static final int TOTAL_MIN = 4_000_000;
    /** The part of its limit that a session may use even when the common limit is reached. */
    private static final int RESERVED_DIVISOR = 1_000;
    /** Room for the requests that were in flight when a session reached its limit. */
    private static final int HEADROOM = 16_384;
    private static final long SWEEP_NS = TimeUnit.SECONDS.toNanos(1);
    /** The longest time from sending a JSON request's command to its decision. */
    private static final long FLIGHT_MAX_NS = Signatures.WINDOW_MAX_NS + Signatures.AHEAD_MAX_NS;

    private final StateTable<NameWindow, NameWindow.State> windows =
        new StateTable<>(session -> new NameWindow(), (session, window) -> window.save(session));
    /** The sessions whose windows are not empty, by the time of their oldest id. */
    private final Deadlines<Integer> oldest = new Deadlines<>();
    private final OrderStatuses statuses;
    private final int sessionMax;
    private final long totalMax;
    private final EpochNanoClock wall;
    private final NanoClock monotonic;
    private long total;
    private long sweptNs;
    private long sequence;
    private long timeNs;
    /** The time of the first record after records that this gateway has not read; 0 if it has read all. */
    private long gapNs;
    /** When this gateway noticed the gap or restored it, on the monotonic clock. */
    private long gapSeenNs;

    /** The state that a checkpoint holds. */
    record State(long sequence, long timeNs, long gapNs, List<NameWindow.State> sessions) {
    }

    RecentNames(
        final OrderStatuses statuses, final int sessionMax, final long totalMax, final EpochNanoClock wall,
        final NanoClock monotonic) {
        this.totalMax = totalMax;
        this.statuses = statuses;
        this.sessionMax = sessionMax;
        this.wall = wall;
        this.monotonic = monotonic;
    }

    /** Returns how many ids all sessions together may have with a maximum heap size. */
    static long totalMax(final long heapBytes) {
        return Math.max(TOTAL_MIN, heapBytes / HEAP_BYTES_PER_ID);
    }

    static long orderKey(final String name) {
        return Xxh64.hash(new UnsafeBuffer(name.getBytes(US_ASCII)), 0, name.length(), 0);
    }

    /** Lists and orders have separate names. */
    static long listKey(final String name) {
        return ~orderKey(name);
    }

    /** Returns the key of a request's id or signed text. It is positive, and short enough for a number in a memo. */
    static long requestKey(final String signed) {
        final byte[] bytes = signed.getBytes(UTF_8);
        return 1 + (Xxh64.hash(new UnsafeBuffer(bytes), 0, bytes.length, 0) >>> 5);
    }

    Supplier<State> capture() {
        final State own = new State(sequence, timeNs, gapNs, null);
        final Supplier<Map<Integer, NameWindow.State>> saved = windows.capture();
        return () -> new State(own.sequence(), own.timeNs(), own.gapNs(), List.copyOf(saved.get().values()));
    }

    void restore(final State state) {
        sequence = state.sequence();
        timeNs = state.timeNs();
        gapNs = state.gapNs();
        gapSeenNs = monotonic.nanoTime();
        for (final NameWindow.State each : state.sessions()) {
            of(each.session()).restore(each);
            total += of(each.session()).size();
            schedule(each.session());
        }
    }

    void onDecision(final Decision decision) {
        if (decision.sequence() != sequence + 1) {
            gapNs = decision.timeNs();
            gapSeenNs = monotonic.nanoTime();
        }
        sequence = decision.sequence();
        timeNs = decision.timeNs();
        sweep(nowNs());

        onResult(decision.result());
        for (final Execution each : decision.executions()) {
            final Order order = each.order();
            if (each.isEntry() || !each.before().equals(order.terms().name())) {
                onNamed(each, decision.result());
            } else if (!order.isLive() && of(order.session()).size() > 0) {
                of(order.session())
                    .close(orderKey(order.terms().name()), order.id(), statuses.of(order), order.executed());
            }
        }
    }

    private long nowNs() {
        return Math.min(timeNs, wall.nanoTime());
    }

    private void sweep(final long nowNs) {
        if (nowNs / SWEEP_NS != sweptNs / SWEEP_NS) {
            sweptNs = nowNs;
            for (final int session : oldest.takeDue(nowNs - WINDOW_NS)) {
                trim(of(session), nowNs - WINDOW_NS);
                schedule(session);
            }
        }
    }

    private void onResult(final CommandResult result) {
        if (result != null && result.template() == ExtensionCommandDecoder.TEMPLATE_ID
            && result.reason() == Reason.NONE && result.memo().number(Memo.REQUEST_DIGEST) != 0) {
            add(result, result.memo().number(Memo.REQUEST_DIGEST), 0, 0);
        }
    }

    /** FIX and Java clients retry by sequence number, and cannot be refused here, so their ids are not stored. */
    private void onNamed(final Execution execution, final CommandResult result) {
        final Order order = execution.order();
        if (result == null || result.session() != order.session() || result.memo().get(Memo.TICKET) == null
            || result.memo().get(Memo.MSG_TYPE) != null) {
            of(order.session()).markForgotten(timeNs);
            return;
        }
        if (execution.kind() == Execution.Kind.ACCEPTED && order.terms().listId() == order.id()) {
            add(result, listKey(OrderLists.nameOf(order)), order.id(), order.symbol().id());
        }
        add(result, orderKey(order.terms().name()), order.id(), order.symbol().id());
    }

    /** Imitated memos, or a gateway with a larger heap, can add more ids than fit. */
    private void add(final CommandResult result, final long key, final long orderId, final int instrument) {
        final NameWindow window = of(result.session());
        window.add(key, Math.min(timeNs - FLIGHT_MAX_NS, result.sendTimeNs()) + FLIGHT_MAX_NS, orderId, instrument);
        final boolean isOverdrawn = ++total > totalMax + totalMax / 4 && window.size() > sessionMax / RESERVED_DIVISOR;
        if (isOverdrawn || window.size() > sessionMax + HEADROOM) {
            window.dropOldest();
            total--;
        }
        if (window.size() == 1) {
            schedule(result.session());
        }
    }

    private void schedule(final int session) {
        final NameWindow window = of(session);
        if (window.size() > 0) {
            oldest.set(session, window.oldestNs());
        }
    }

    private void trim(final NameWindow window, final long beforeNs) {
        total -= window.size();
        window.trim(beforeNs);
        total += window.size();
    }

    NameWindow of(final int session) {
        return windows.of(session);
    }

    /** Every id that the session has used after this time is known; 0 if all are. */
    long completeSinceNs(final int session) {
        return Math.max(gapNs, of(session).forgottenNs());
    }

    /** Whether the retry window reaches back to records that this gateway has not read. */
    boolean hasGap() {
        return gapNs != 0 && nowNs() - gapNs <= WINDOW_NS && monotonic.nanoTime() - gapSeenNs <= WINDOW_NS;
    }

    /** A session whose ids were dropped is refused until they are too old, because a retry would not be recognised. */
    void requireRoom(final int session) {
        final int limit = total < totalMax ? sessionMax : sessionMax / RESERVED_DIVISOR;
        final NameWindow window = of(session);
        ApiError.TOO_MANY_ORDERS.unless(
            window.size() < limit && (window.droppedNs() == 0 || window.droppedNs() < nowNs() - WINDOW_NS),
            "Too many new orders: no more client order ids can be remembered until older ones are 5 minutes old.");
    }
}
