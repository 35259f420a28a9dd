package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.BookWalk;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSelection;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.risk.Positions;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.WithdrawnOrders;
import io.everbook.engine.table.Budget;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.PendingWork;
import io.everbook.engine.work.Step;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Side;

import java.util.function.IntPredicate;

/**
 * Ends orders in bulk (SEQ-5). A sweep first takes them all out of their books. Their owners are then notified in the
 * same order, at most 10,000 in a record.
 */
public final class BulkCancellations {
    private static final int MOST = 10_000;
    private static final int NONE = OrderSlab.NONE;
    /** The variables of a sweep. */
    private static final int REASON = 0;
    private static final int OWNER = 1;
    private static final int IS_STARTED = 2;
    private static final int ORDER = 3;
    private static final int HAS_PARKED = 4;
    /** A deferred mass cancel is the complement of its session slot, its account key + 1 and its side + 1. */
    private static final int SIDE_BITS = 2;
    private static final int SESSION_SHIFT = SIDE_BITS + Integer.SIZE;
    /** In place of the side + 1, marks the end of a countdown. */
    private static final int COUNTDOWN = 1;

    private final EngineState state;
    private final Orders orders;
    private final OrderSlab slab;
    private final PendingWork work;
    private final Budget budget;
    private final Scheduler scheduler;
    private final OrderCloser closer;
    private final Reserves reserves;
    private final IntPredicate resting;
    private final ClosingOnly closing;
    private long notifiedAt;
    private int notifiedInRecord;

    /** Registers the sweeps with the scheduler. */
    public BulkCancellations(
        final EngineState state, final Scheduler scheduler, final OrderCloser closer, final Reserves reserves) {
        this.state = state;
        this.orders = state.orders();
        this.slab = state.slab();
        this.work = state.work();
        this.budget = state.budget();
        this.scheduler = scheduler;
        this.closer = closer;
        this.reserves = reserves;
        closing = new ClosingOnly(state);
        resting = order -> slab.isAnyOf(order, OrderSlab.RESTING);
        scheduler.on(Step.SWEEP_BOOK, this::sweepBook);
        scheduler.on(Step.SWEEP_DEFERRED, (instrument, frame) -> sweepDeferred(instrument));
        scheduler.on(Step.SWEEP_SESSION, (none, job) -> sweepOwner(job));
        scheduler.on(Step.SWEEP_ACCOUNT, (none, job) -> sweepOwner(job));
        scheduler.on(Step.NOTIFY, (instrument, frame) -> {
            work.task().pop();
            notifyOwners();
        });
    }

    /** Takes an order out of its book, or has that done once the book is no longer frozen. */
    public void add(final int order, final EndReason reason) {
        if (slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            return;
        }
        budget.spend(Budget.EVENT);
        state.expiries().remove(state.orderId(order));
        if (work.isFrozen(order)) {
            work.defer(state.instrumentOf(order), state.orderId(order), reason.value());
        } else {
            closer.takeOut(order);
            orders.withdraw(order);
            reserves.update(order);
            state.withdrawn().add(state.orderId(order), reason.value());
        }
    }

    /** Notifies as many owners as this record may, outside its budget, and returns how many orders have ended. */
    public int notifyOwners() {
        final WithdrawnOrders queue = state.withdrawn();
        final long leftBefore = budget.left();
        notifiedInRecord = notifiedAt == state.sequence() ? notifiedInRecord : 0;
        notifiedAt = state.sequence();
        int ended = 0;
        while (queue.count() > 0 && notifiedInRecord < MOST && mayEnd(state.findOrder(queue.firstOrder()))) {
            ended += endFirst(queue) ? 1 : 0;
        }
        budget.refund(leftBefore - budget.left());
        return ended;
    }

    /** A sweep keeps its position by a deactivated order, and closing one leg of a list cancels the others. */
    private boolean mayEnd(final int order) {
        return (work.job() == null || work.job().step() == Step.STEER_INSTRUMENTS)
            && (order == NONE || !closer.hasDependants(order) || !state.instrumentOf(order).isFrozen());
    }

    private boolean endFirst(final WithdrawnOrders queue) {
        final int order = state.findOrder(queue.firstOrder());
        final long firstEvent = state.nextExecutionId();
        if (order != NONE) {
            end(order, queue.firstReason());
        }
        queue.removeFirst();
        final int events = (int) (state.nextExecutionId() - firstEvent);
        notifiedInRecord += budget.isLimited() ? Math.max(1, events) : Math.min(1, events);
        return order != NONE;
    }

    /** {@return how many orders are left for later records; a lower bound while a sweep is unfinished} */
    public int unnotified() {
        final int may = notifiedAt == state.sequence() ? MOST - notifiedInRecord : MOST;
        return Math.max(0, state.withdrawn().count() - Math.max(0, may));
    }

    private void end(final int order, final EndReason reason) {
        if (reason == EndReason.DAY_END || reason == EndReason.GOOD_TILL_DATE
            || reason == EndReason.AUCTION_REMAINDER) {
            closer.expire(order, reason);
        } else {
            closer.cancel(order, reason);
        }
    }

    /** Deactivates all orders of a session, oldest first. */
    public void sweep(final Session session, final EndReason reason) {
        if (orders.firstOfSession(session.slot()) != NONE) {
            startJob(Step.SWEEP_SESSION, session.slot(), reason);
        }
    }

    /** Deactivates an account's orders, session by session. WRONG_STATE ends only those that CLO-1 forbids. */
    public void sweepAccount(final int accountKey, final EndReason reason) {
        startJob(Step.SWEEP_ACCOUNT, accountKey, reason);
    }

    /**
     * Deactivates an account's orders in one instrument at once, session by session and oldest first. Orders with one
     * of the given flags stay. It ends at twice the limit of a position, which only an account in an instrument of the
     * risk policy can reach.
     */
    public void sweepAccount(
        final int accountKey, final Instrument instrument, final EndReason reason, final int kept) {
        final Session operator = state.sessions().find(Operator.SESSION);
        int left = Math.min(orders.countOpen(0, accountKey, instrument.slot()), 2 * Positions.MAX_ORDERS);
        Session next = state.sessions().firstOfParticipant(state.accounts().participant(accountKey));
        for (Session session = operator; session != null && left > 0; session = next) {
            final OrderSelection selection =
                orders.select(session.slot(), accountKey, instrument.slot(), OrderSelection.ANY);
            for (int order = selection.next(); order != NONE && left > 0; order = selection.next()) {
                left--;
                if (!orders.specials().has(order, kept)) {
                    add(order, reason);
                }
            }
            budget.spend(1);
            next = session == next ? state.sessions().nextOfParticipant(session) : next;
        }
    }

    private void startJob(final Step step, final int owner, final EndReason reason) {
        work.addJob(step).set(OWNER, owner).set(REASON, reason.value());
        scheduler.runJobs();
    }

    /** Advances an unfinished sweep until its position is neither an order nor a leg of its list, which then end. */
    public void stepPast(final int order) {
        while (isAtOrder(work.job()) && closer.lists().endsWith(work.job().getInt(ORDER), order)) {
            sweepOwner(work.job());
        }
    }

    private static boolean isAtOrder(final Frame job) {
        return job != null && (job.step() == Step.SWEEP_SESSION || job.step() == Step.SWEEP_ACCOUNT)
            && job.is(IS_STARTED);
    }

    private int nextOrder(final Frame job) {
        final int last = job.getInt(ORDER);
        if (job.step() == Step.SWEEP_SESSION) {
            return job.is(IS_STARTED) ? orders.nextOfSession(last) : orders.firstOfSession(job.getInt(OWNER));
        }
        return job.is(IS_STARTED) ? orders.nextOfAccount(last) : orders.firstOfAccount(job.getInt(OWNER));
    }

    /** The job keeps the order that it visited last as its position. */
    private void sweepOwner(final Frame job) {
        final int order = nextOrder(job);
        if (order == NONE) {
            work.endJob();
        } else {
            final EndReason reason = EndReason.get((short) job.get(REASON));
            if (reason != EndReason.WRONG_STATE || closing.ends(order)) {
                add(order, reason);
            }
            job.set(IS_STARTED, true).set(ORDER, order);
        }
    }

    /** Deactivates the orders of an instrument to which the end reason applies. */
    public void sweep(final Instrument instrument, final EndReason reason) {
        pushSweep(reason);
        scheduler.run(instrument);
    }

    /** Adds such a sweep to the current task. */
    public void pushSweep(final EndReason reason) {
        work.task().push(Step.SWEEP_BOOK).set(REASON, reason.value());
    }

    private void sweepBook(final Instrument instrument, final Frame frame) {
        final EndReason reason = EndReason.get((short) frame.get(REASON));
        if (reason == EndReason.AUCTION_REMAINDER && state.has(Feature.POSITION_ORDERS) && !frame.is(HAS_PARKED)) {
            parkNext(instrument, frame);
            return;
        }
        int order = frame.is(IS_STARTED) ? frame.getInt(ORDER) : BookWalk.first(instrument.book());
        while (order != NONE && !budget.isSpent()) {
            final int next = BookWalk.after(instrument.book(), slab, order);
            budget.spend(1);
            if (reason == EndReason.WRONG_STATE
                ? closing.ends(order) : SweepRules.ends(reason, instrument, orders, order)) {
                add(order, reason);
            }
            order = next;
        }
        frame.set(IS_STARTED, true).set(ORDER, order);
        if (order == NONE) {
            work.task().pop();
        }
    }

    /**
     * Parks the protective stops again (TPS-6) before any order is deactivated. Owners are notified after a pause,
     * so the sequence of events would otherwise depend on where the sweep pauses (WRK-1).
     */
    private void parkNext(final Instrument instrument, final Frame frame) {
        final int order = frame.is(IS_STARTED) ? frame.getInt(ORDER) : firstMarketOrder(instrument);
        if (order == NONE || slab.isAnyOf(order, OrderSlab.PARKED)) {
            frame.set(HAS_PARKED, true).set(IS_STARTED, false);
        } else {
            budget.spend(1);
            frame.set(IS_STARTED, true).set(ORDER, BookWalk.after(instrument.book(), slab, order));
            closer.ties().parkAgain(order, EndReason.AUCTION_REMAINDER);
        }
    }

    private static int firstMarketOrder(final Instrument instrument) {
        final int buy = instrument.book().market(Side.BUY.value()).first();
        return buy == NONE ? instrument.book().market(Side.SELL.value()).first() : buy;
    }

    /** Has all matching orders of a frozen instrument cancelled when its work is done. No order can join them. */
    public void deferMassCancel(final Instrument instrument, final int session, final int account, final int side) {
        work.deferAll(instrument, ~((long) session << SESSION_SHIFT | account + 1L << SIDE_BITS | side + 1));
    }

    /** Cancels a session's orders in an instrument's book, after any paused work. Parked orders stay (DMS-3). */
    public void sweepResting(final int session, final Instrument instrument) {
        if (orders.select(session, OrderSelection.ANY, instrument.slot(), OrderSelection.ANY).count() > 0) {
            work.deferAll(instrument, ~((long) session << SESSION_SHIFT | COUNTDOWN));
            if (!instrument.isFrozen()) {
                scheduler.run(instrument);
            }
        }
    }

    private void cancelResting(final Instrument instrument, final int session) {
        if (closer.cancelWithinBudget(session, instrument, resting, EndReason.DEAD_MANS_SWITCH)) {
            work.takeDeferred();
        }
    }

    private void cancelNext(final Instrument instrument, final long filter) {
        final int order = orders.select((int) (filter >>> SESSION_SHIFT), (int) (filter >>> SIDE_BITS) - 1,
            instrument.slot(), (int) (filter & (1 << SIDE_BITS) - 1) - 1).next();
        budget.spend(1);
        if (order == NONE) {
            work.takeDeferred();
        } else {
            closer.cancel(order, EndReason.MASS_CANCEL);
        }
    }

    private void sweepDeferred(final Instrument instrument) {
        if (work.nextDeferred() == 0) {
            work.task().pop();
        } else if (work.nextDeferred() > 0) {
            endDeferred();
        } else if ((~work.nextDeferred() & (1 << SIDE_BITS) - 1) == COUNTDOWN) {
            cancelResting(instrument, (int) (~work.nextDeferred() >>> SESSION_SHIFT));
        } else {
            cancelNext(instrument, ~work.nextDeferred());
        }
    }

    private void endDeferred() {
        final int order = state.findOrder(work.nextDeferred());
        final EndReason reason = EndReason.get((short) work.takeDeferred());
        budget.spend(1);
        // A command waits for the event of a cancel, which therefore does not queue behind a bulk cancellation.
        if (order != NONE && PendingWork.isOfCancel(reason.value())) {
            closer.cancel(order, reason);
        } else if (order != NONE) {
            add(order, reason);
        }
    }
}
