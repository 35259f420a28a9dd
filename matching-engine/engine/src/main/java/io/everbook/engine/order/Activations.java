package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.PriceTests;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.book.Stops;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;
import io.everbook.engine.trade.ClosingOnly;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.engine.trade.OrderLists;
import io.everbook.engine.trade.OrderRun;
import io.everbook.engine.trade.QuoteProtection;
import io.everbook.engine.trade.ReduceOnlyOrders;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.trade.StateTransitions;
import io.everbook.engine.trade.TiedOrders;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.PendingWork;
import io.everbook.engine.work.Step;
import io.everbook.engine.work.Task;
import io.everbook.engine.work.TriggeredOrderQueue;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;

/**
 * Activates triggered stops and released list legs after an order has finished matching (STP-2, OTO-1). Each runs to
 * completion before the next. Stops that their trades trigger join the back of the queue, so there is no recursion.
 */
public final class Activations {
    private static final long NONE = SpecialTerms.NONE;
    private static final int BUY = Side.BUY.value();
    /** A trailing stop moves between several trees. */
    private static final int TRAILING_SURCHARGE = 3 * Budget.EVENT;
    /** The variables of the step. */
    private static final int ACTIVATED = 0;
    private static final int IS_CASCADE = 1;
    /** What the oldest untested price is: a mark, an index, or 0 for a trade. */
    private static final int TRIGGER = 2;
    /** Whether the waiting stops take their turns, the one whose turn it was last, and how many have failed again. */
    private static final int RETRIES = 3;
    private static final int RETRIED = 4;
    private static final int FAILURES = 5;

    /** Bounds the work that one price or one trade spends on stops that still cannot fill (TPS-7). */
    private static final int MAX_FAILURES = 100;

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final PendingWork work;
    private final Scheduler scheduler;
    private final OrderRun run;
    private final OrderCloser closer;
    private final SpecialPublisher events;
    private final StateTransitions transitions;
    private final PreTradeRiskCheck riskCheck;
    private final ReduceOnlyOrders reductions;
    private final TiedOrders ties;
    private final QuoteProtection protection;
    private final ClosingOnly closing;

    /** Creates the component, which runs triggered orders like any other. */
    public Activations(
        final EngineState state,
        final Scheduler scheduler,
        final OrderRun run,
        final OrderCloser closer,
        final SpecialPublisher events,
        final StateTransitions transitions,
        final PreTradeRiskCheck riskCheck,
        final ReduceOnlyOrders reductions,
        final QuoteProtection protection) {
        this.state = state;
        this.slab = state.slab();
        this.specials = state.orders().specials();
        this.work = state.work();
        this.scheduler = scheduler;
        this.run = run;
        this.closer = closer;
        this.events = events;
        this.transitions = transitions;
        this.riskCheck = riskCheck;
        this.reductions = reductions;
        this.protection = protection;
        this.closing = new ClosingOnly(state);
        this.ties = closer.ties();
        scheduler.on(Step.ACTIVATE, this::advance);
    }

    /**
     * Ends a command's run: reduce-only orders are cut to their positions, and what the run triggered and released goes
     * live. The instrument may be frozen afterwards.
     */
    public void finish(final Instrument instrument) {
        final Task task = work.task();
        work.moved(instrument);
        if (!task.isDone() || task.elections().hasUntested() || task.elections().hasNext()
            || reductions.hasPositions(instrument) || !task.protectedSessions().isEmpty()) {
            task.append(Step.ACTIVATE);
            scheduler.run(instrument);
        }
    }

    /** Adds a step to the current task that triggers the stops on a new mark or index (EXT-8). */
    public void pushPrice(final Instrument instrument, final int trigger, final long previousPrice) {
        final PriceTests tests = instrument.ownership().tests();
        if (!instrument.isMatching()) {
            tests.skip(trigger, state.has(Feature.PACED_PRICES) ? previousPrice : NONE);
            return;
        }
        final long tested = tests.takeTested(trigger, previousPrice);
        if (instrument.stops().dependOn(trigger)) {
            work.moved(instrument);
            work.task().elections().traded(tested, instrument.triggerPrice(trigger));
            work.task().push(Step.ACTIVATE).set(TRIGGER, trigger);
        }
    }

    private void advance(final Instrument instrument, final Frame frame) {
        final TriggeredOrderQueue triggered = work.task().elections();
        if (protection.cancelNext(instrument) || reductions.trimNext(instrument)) {
            return;
        }
        if (mayCancelPending()) {
            work.task().push(Step.SWEEP_DEFERRED);
        } else if (triggered.hasUntested()) {
            frame.set(RETRIES, state.has(Feature.WAITING_STOPS));
            testTrade(instrument.stops().on(frame.getInt(TRIGGER)), frame, triggered);
        } else if (frame.is(RETRIES) && retryNext(instrument, frame)) {
            state.budget().spend(Budget.EVENT);
        } else if (triggered.hasNext()) {
            activateNext(instrument, frame, triggered);
        } else {
            triggered.reset();
            work.task().pop();
        }
    }

    /** A stop can be cancelled until it is activated, so no earlier cancel may wait for that activation (WRK-2). */
    private boolean mayCancelPending() {
        return work.nextDeferred() != 0 && state.has(Feature.EARLY_CANCELS)
            && work.task().hasOnly(PendingCancels.INDEPENDENT_STEPS);
    }

    /** Gives the oldest waiting stop that has anything to trade with its turn, and returns whether there is one. */
    private boolean retryNext(final Instrument instrument, final Frame frame) {
        final int last = frame.is(RETRIED) ? state.findOrder(frame.get(RETRIED)) : OrderSlab.NONE;
        final boolean hasFailed = last != OrderSlab.NONE && specials.has(last, SpecialTerms.WAITS);
        frame.set(RETRIED, 0).set(FAILURES, frame.get(FAILURES) + (hasFailed ? 1 : 0));
        final int order = instrument.stops()
            .oldestWaiting(instrument.book().opposite(BUY).depth() > 0, instrument.book().side(BUY).depth() > 0);
        if (order == OrderSlab.NONE || frame.get(FAILURES) >= MAX_FAILURES || !instrument.isMatching()) {
            return false;
        }
        final long price = instrument.triggerPrice(specials.trigger(order));
        if (instrument.stops().endWait(order, price)) {
            frame.set(RETRIED, state.orderId(order));
            activateWithinLimit(instrument, frame, order, price);
        }
        return true;
    }

    /** Starts one trailing stop, or triggers one stop, or finds that the oldest untested trade does neither. */
    private void testTrade(final Stops stops, final Frame frame, final TriggeredOrderQueue triggered) {
        final long price = triggered.untestedPrice();
        state.budget().spend(Budget.EVENT);
        if (stops.startTrail(price)) {
            state.budget().spend(TRAILING_SURCHARGE);
            return;
        }
        stops.follow(price);
        final int fixed = stops.takeFixed(price);
        final int order = fixed == OrderSlab.NONE ? stops.takeTrailing(price, state.has(Feature.VENUE_RULES)) : fixed;
        if (order == OrderSlab.NONE) {
            triggered.endTest();
            frame.set(TRIGGER, 0);
        } else {
            state.budget().spend(order == fixed ? 0 : TRAILING_SURCHARGE);
            triggered.elect(state.orderId(order), trigger(order, price), specials.get(order, SpecialTerms.ENTRY));
        }
    }

    private void activateNext(final Instrument instrument, final Frame frame, final TriggeredOrderQueue triggered) {
        final long price = triggered.nextPrice();
        final boolean isParkedAgain = triggered.isNextParkedAgain();
        final int order = state.findOrder(triggered.next());
        state.budget().spend(Budget.EVENT);
        if (order == OrderSlab.NONE || slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            return;
        }
        if (isParkedAgain) {
            frame.set(RETRIES, false);
            instrument.stops().add(order);
        } else if (price == NONE && closer.lists().role(order) != OrderLists.PENDING) {
            grow(instrument, order);
        } else {
            activateWithinLimit(instrument, frame, order, price);
        }
    }

    /** Follows a further fill of a bracket's working order (TPS-5). */
    private void grow(final Instrument instrument, final int exit) {
        if (ties.resize(instrument, exit) && !riskCheck.admits(instrument, exit, NONE)) {
            closer.cancel(exit, riskCheck.refusal(instrument));
        }
    }

    private void activateWithinLimit(
        final Instrument instrument, final Frame frame, final int order, final long price) {
        if (frame.get(ACTIVATED) >= instrument.rules().electionCap() && mayStartAuction(instrument)) {
            frame.set(IS_CASCADE, true);
            transitions.open(instrument, StateReason.STOP_CASCADE);
        }
        if (frame.is(IS_CASCADE) && price != NONE) {
            instrument.stops().add(order);
        } else {
            frame.set(ACTIVATED, frame.get(ACTIVATED) + 1);
            activate(instrument, order, price);
        }
    }

    private boolean mayStartAuction(final Instrument instrument) {
        return instrument.isMatching() && instrument.auctionBounds().mayStart(state.taskTimeNs())
            && (instrument.rules().maxElections() > 0 || !state.has(Feature.BOUNDED_AUCTIONS));
    }

    private void activate(final Instrument instrument, final int order, final long price) {
        ties.resize(instrument, order);
        limitAtProtection(instrument, order, price);
        events.triggered(order, price);
        final int type = (int) specials.get(order, SpecialTerms.TYPE);
        if (price == NONE) {
            final boolean isOfPair = closer.lists().isInList(order) && !specials.has(order, SpecialTerms.EXIT);
            closer.lists().role(order, isOfPair ? OrderLists.OCO : OrderLists.NO_ROLE);
            if (OrderTerms.isStop(type)) {
                arm(instrument, order);
                return;
            }
        } else {
            closer.endPartner(order);
        }
        final long trigger = trigger(order, price);
        convert(instrument, order);
        enter(instrument, order, trigger);
    }

    /** Returns the price from which a stop's protection is measured. */
    private long trigger(final int order, final long price) {
        return price == NONE || Stops.isTrailing((int) specials.get(order, SpecialTerms.TYPE))
            ? price : specials.get(order, SpecialTerms.STOP_PRICE);
    }

    /** Converts a stop with restAtProtection to a limit order at its protection price, as CME does (STP-4). */
    private void limitAtProtection(final Instrument instrument, final int order, final long price) {
        if (specials.get(order, SpecialTerms.RESTS) == 1) {
            final int side = slab.side(order);
            final long protection = specials.get(order, SpecialTerms.PROTECTION);
            final long limit = OrderTerms.sum(trigger(order, price), side == BUY ? protection : -protection);
            instrument.book().change(order, instrument.passiveInRange(side, limit), slab.quantity(order));
            slab.clear(order, OrderSlab.MARKET);
            events.restated(order, true);
        }
    }

    private void arm(final Instrument instrument, final int order) {
        if (riskCheck.admits(instrument, order, NONE)) {
            instrument.stops().add(order);
        } else {
            closer.cancel(order, riskCheck.refusal(instrument));
        }
    }

    /** Adds a stop that the auction price has triggered to the auction. */
    public void join(final Instrument instrument, final int order, final long price) {
        if (slab.isAnyOf(order, OrderSlab.PARKED)) {
            ties.resize(instrument, order);
            limitAtProtection(instrument, order, price);
            events.triggered(order, price);
            closer.endPartner(order);
            convert(instrument, order);
            if (closing.refuses(instrument, order)) {
                closer.cancel(order, EndReason.WRONG_STATE);
            } else if (riskCheck.admits(instrument, order, price)) {
                run.rest(instrument, order);
                reductions.trim();
            } else {
                closer.refuse(order, riskCheck.refusal(instrument));
            }
        }
    }

    /** Unparks an order and converts it to its active type. */
    private void convert(final Instrument instrument, final int order) {
        ties.triggered(order);
        instrument.book().unpark(order);
        specials.set(order, SpecialTerms.TYPE, slab.isMarket(order) ? OrderTerms.MARKET : OrderTerms.LIMIT);
    }

    private void enter(final Instrument instrument, final int order, final long trigger) {
        if (!instrument.isCollecting() && isRefused(instrument, order) || closing.refuses(instrument, order)) {
            closer.refuse(order, EndReason.WRONG_STATE);
        } else if (!riskCheck.admits(instrument, order, trigger)) {
            closer.refuse(order, riskCheck.refusal(instrument));
        } else if (instrument.isCollecting()) {
            run.rest(instrument, order);
        } else {
            run.run(instrument, order, trigger);
        }
    }

    private boolean isRefused(final Instrument instrument, final int order) {
        final InstrumentState now = instrument.state();
        final boolean market = slab.isMarket(order);
        return !instrument.isMatching()
            || now != InstrumentState.CONTINUOUS && market
            || (now == InstrumentState.POST_ONLY || slab.isPostOnly(order))
            && run.matcher().wouldTrade(instrument, slab.side(order), slab.price(order));
    }
}
