package io.everbook.engine.order;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.PeggedOrders;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.engine.trade.OrderRun;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.LongQueue;
import io.everbook.engine.work.PendingWork;
import io.everbook.engine.work.Step;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;

/**
 * Reprices pegged orders after a command has moved the market (PEG-2). In each round, orders that move away from the
 * market go first, so that none trades at an outdated price. Trades that move the market start another round. The last
 * round allows no trades, which guarantees termination.
 */
public final class Pegs {
    private static final int ROUNDS = 8;
    private static final long NONE = OrderTerms.NONE;
    /** The variables of the step. */
    private static final int ROUND = 0;
    private static final int HAS_MET = 1;

    private final EngineState state;
    private final OrderSlab slab;
    private final PegPrices prices;
    private final OrderRun run;
    private final OrderCloser closer;
    private final PreTradeRiskCheck riskCheck;
    private final PendingWork work;
    private final Scheduler scheduler;
    private final SpecialPublisher events;

    /**
     * Creates the component. In a restored state, pegs are already repriced unless their instrument has pending work.
     */
    public Pegs(
        final EngineState state,
        final OrderRun run,
        final OrderCloser closer,
        final PreTradeRiskCheck riskCheck,
        final Scheduler scheduler,
        final SpecialPublisher events) {
        this.state = state;
        this.slab = state.slab();
        this.prices = new PegPrices(state.orders());
        this.run = run;
        this.closer = closer;
        this.riskCheck = riskCheck;
        this.work = state.work();
        this.scheduler = scheduler;
        this.events = events;
        scheduler.on(Step.MOVE_PEGS, this::advance);
        for (int slot = 0; slot < state.instruments().count(); slot++) {
            final Instrument instrument = state.instruments().at(slot);
            if (!instrument.isFrozen() && !instrument.followers().isQueued()) {
                settle(instrument);
            }
        }
    }

    /**
     * Reprices the pegs of changed instruments, by instrument id. Returns false if some are left or a job is pending.
     */
    public boolean follow() {
        while (work.hasMoved() && work.job() == null && !state.budget().isSpent()) {
            final Instrument instrument = work.takeMoved();
            if (!instrument.isFrozen()) {
                work.task().push(Step.MOVE_PEGS);
                scheduler.run(instrument);
            }
        }
        return !work.hasMoved() && work.job() == null;
    }

    private void advance(final Instrument instrument, final Frame frame) {
        final LongQueue round = work.task().pegs();
        state.budget().spend(1);
        if (frame.is(HAS_MET) && (!instrument.isMatching() || hasMoved(instrument))) {
            round.clear();
        }
        frame.set(HAS_MET, false);
        if (round.isEmpty()) {
            startRound(instrument, frame, round);
            return;
        }
        final long id = round.take();
        prices.recall(instrument);
        if (id < 0) {
            stepBack(instrument, state.findOrder(-id));
        } else {
            frame.set(HAS_MET, stepForward(instrument, state.findOrder(id), frame.get(ROUND) < ROUNDS));
        }
    }

    /** Queues each peg twice, by id because one that moves may end others. The id is negated for the step back. */
    private void startRound(final Instrument instrument, final Frame frame, final LongQueue round) {
        final PeggedOrders pegs = instrument.followers();
        if (frame.get(ROUND) < ROUNDS && instrument.isMatching() && hasMoved(instrument)) {
            frame.set(ROUND, frame.get(ROUND) + 1);
            for (int sign = -1; sign <= 1; sign += 2) {
                for (int i = 0; i < pegs.count(); i++) {
                    round.add(sign * state.orderId(pegs.at(i)));
                }
            }
        } else {
            work.task().pop();
        }
        settle(instrument);
    }

    private boolean hasMoved(final Instrument instrument) {
        prices.readBestPrices(instrument, true);
        state.budget().spend(instrument.followers().count());
        return !instrument.followers().areAt(prices.bid(), prices.offer());
    }

    private void settle(final Instrument instrument) {
        if (instrument.isMatching() && instrument.followers().count() > 0) {
            prices.readBestPrices(instrument, true);
            instrument.followers().settle(prices.bid(), prices.offer());
        } else {
            instrument.followers().unsettle();
        }
    }

    private void stepBack(final Instrument instrument, final int order) {
        if (rests(order)) {
            final long target = prices.target(order);
            if (target == NONE) {
                closer.cancel(order, EndReason.NO_REFERENCE);
            } else if (isBetter(order, slab.price(order), target)) {
                move(instrument, order, target);
            }
        }
    }

    /** Returns whether it has met the opposite side. */
    private boolean stepForward(final Instrument instrument, final int order, final boolean mayTrade) {
        if (!rests(order)) {
            return false;
        }
        final long target = prices.target(order);
        final boolean meets = run.matcher().wouldTrade(instrument, slab.side(order), target);
        final boolean slides =
            meets && (!mayTrade || slab.isPostOnly(order) || instrument.state() == InstrumentState.POST_ONLY);
        final long price = slides ? PegPrices.inside(instrument, slab.side(order)) : target;
        if (isBetter(order, price, slab.price(order))) {
            move(instrument, order, price);
        }
        return meets && !slides;
    }

    private boolean rests(final int order) {
        return order != OrderSlab.NONE && slab.isAnyOf(order, OrderSlab.RESTING);
    }

    private boolean isBetter(final int order, final long price, final long than) {
        return slab.side(order) == Side.BUY.value() ? price > than : price < than;
    }

    private void move(final Instrument instrument, final int order, final long price) {
        instrument.book().remove(order);
        slab.terms(order, price, slab.quantity(order), slab.leaves(order));
        events.restated(order, false);
        if (riskCheck.admits(instrument, order, NONE)) {
            work.task().push(Step.ACTIVATE);
            run.run(instrument, order, NONE);
        } else {
            closer.cancel(order, riskCheck.refusal(instrument));
        }
    }
}
