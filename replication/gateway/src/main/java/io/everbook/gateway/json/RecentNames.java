package io.everbook.gateway.json;

import io.everbook.api.Xxh64;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.transport.Deadlines;
import io.everbook.protocol.ExtensionCommandDecoder;
import io.everbook.protocol.Reason;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The client ids that JSON requests have used in the last five minutes. The engine remembers a number of ids, which one
 * mass cancel can flush, so the retry guarantee rests on this class. It follows the journal and its clock alone, and is
 * therefore the same at every gateway.
 */
final class RecentNames {
    static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(5);
    static final int SESSION_MAX = 1_000_000;

    /** The limit of all sessions together, as a multiple of one session's. */
    private static final int FULL_SESSIONS_MAX = 4;
    /** The part of its limit that a session may use even when the common limit is reached. */
    private static final int RESERVED_DIVISOR = 1_000;
    /** Room for the requests that were in flight when a session reached its limit. */
    private static final int HEADROOM = 16_384;
    private static final long SWEEP_NS = TimeUnit.SECONDS.toNanos(1);

    private final Int2ObjectHashMap<NameWindow> windows = new Int2ObjectHashMap<>();
    /** The windows that are not empty, by the time of their oldest id. */
    private final Deadlines<NameWindow> oldest = new Deadlines<>();
    private final OrderStatuses statuses;
    private final int sessionMax;
    private long total;
    private long sequence;
    private long timeNs;
    /** The time of the first record after records that this gateway has not read; 0 if it has read all. */
    private long gapNs;

    /** The state that a checkpoint holds. */
    record State(long sequence, long timeNs, long gapNs, List<NameWindow.State> sessions) {
    }

    RecentNames(final OrderStatuses statuses, final int sessionMax) {
        this.statuses = statuses;
        this.sessionMax = sessionMax;
    }

    static long orderKey(final String name) {
        return Xxh64.hash(new UnsafeBuffer(name.getBytes(US_ASCII)), 0, name.length(), 0);
    }

    /** Lists and orders have separate names. */
    static long listKey(final String name) {
        return ~orderKey(name);
    }

    /** Returns the key of a request's signed text. It is positive, and short enough for a number in a memo. */
    static long requestKey(final String signed) {
        final byte[] bytes = signed.getBytes(UTF_8);
        return 1 + (Xxh64.hash(new UnsafeBuffer(bytes), 0, bytes.length, 0) >>> 5);
    }

    State save() {
        return new State(sequence, timeNs, gapNs,
            windows.keySet().stream().sorted().map(session -> windows.get(session).save(session)).toList());
    }

    void restore(final State state) {
        sequence = state.sequence();
        timeNs = state.timeNs();
        gapNs = state.gapNs();
        state.sessions().forEach(each -> windows.put(each.session(), new NameWindow(each)));
        total = windows.values().stream().mapToLong(NameWindow::size).sum();
        windows.values().forEach(this::schedule);
    }

    void onDecision(final Decision decision) {
        gapNs = decision.sequence() == sequence + 1 ? gapNs : decision.timeNs();
        if (decision.timeNs() / SWEEP_NS != timeNs / SWEEP_NS) {
            for (final NameWindow window : oldest.takeDue(decision.timeNs() - WINDOW_NS)) {
                trim(window, decision.timeNs() - WINDOW_NS);
                schedule(window);
            }
        }
        sequence = decision.sequence();
        timeNs = decision.timeNs();
        onResult(decision.result());
        for (final Execution each : decision.executions()) {
            final Order order = each.order();
            if (each.kind() == Execution.Kind.ACCEPTED || !each.before().equals(order.terms().name())) {
                onNamed(each, decision.result());
            } else if (!order.isLive() && of(order.session()).size() > 0) {
                of(order.session())
                    .close(orderKey(order.terms().name()), order.id(), statuses.of(order), order.executed());
            }
        }
    }

    private void onResult(final CommandResult result) {
        if (result != null && result.template() == ExtensionCommandDecoder.TEMPLATE_ID
            && result.reason() == Reason.NONE && result.memo().number(Memo.REQUEST_DIGEST) != 0) {
            add(result.session(), result.memo().number(Memo.REQUEST_DIGEST), 0, 0);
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
            add(order.session(), listKey(OrderLists.nameOf(order)), order.id(), order.symbol().id());
        }
        add(order.session(), orderKey(order.terms().name()), order.id(), order.symbol().id());
    }

    /** Only imitated memos overflow a window. It then stays full, and refuses, until the dropped ids are too old. */
    private void add(final int session, final long key, final long orderId, final int instrument) {
        final NameWindow window = of(session);
        window.add(key, timeNs, orderId, instrument);
        total++;
        trim(window, 0);
        if (window.size() == 1) {
            schedule(window);
        }
    }

    private void schedule(final NameWindow window) {
        if (window.size() > 0) {
            oldest.set(window, window.oldestNs());
        }
    }

    private void trim(final NameWindow window, final long beforeNs) {
        total -= window.size();
        window.trim(beforeNs, sessionMax + HEADROOM);
        total += window.size();
    }

    NameWindow of(final int session) {
        return windows.computeIfAbsent(session, (IntFunction<NameWindow>) id -> new NameWindow());
    }

    /** Every id that the session has used after this time is known; 0 if all are. */
    long completeSinceNs(final int session) {
        return Math.max(gapNs, of(session).forgottenNs());
    }

    /** Whether the retry window reaches back to records that this gateway has not read. */
    boolean hasGap() {
        return gapNs != 0 && timeNs - gapNs <= WINDOW_NS;
    }

    void requireRoom(final int session) {
        final int limit = total < (long) FULL_SESSIONS_MAX * sessionMax ? sessionMax : sessionMax / RESERVED_DIVISOR;
        ApiError.TOO_MANY_ORDERS.unless(of(session).size() < limit,
            "Too many new orders: no more client order ids can be remembered until older ones are 5 minutes old.");
    }
}
