package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NotInlined;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.match.Liquidity;
import io.everbook.engine.match.Matcher;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.Step;
import io.everbook.engine.work.Task;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/**
 * Executes an incoming order against the book. It determines the price limit and the quantity that must fill
 * immediately, and then rests or expires the remainder (LIM-1, MKT-1, MKT-2, TIF-1, MIN-1, BND-1).
 */
public final class OrderRun {
    private static final long NONE = SpecialTerms.NONE;
    private static final int BUY = Side.BUY.value();
    private static final int IOC = TimeInForce.IOC.value();
    private static final int FOK = TimeInForce.FOK.value();
    /** The variables of an interrupted run, other than those that {@link Task} names. */
    private static final int OWN_KEY = 2;
    private static final int SELF_TRADE_MODE = 4;
    private static final int REACHED = 5;
    private static final int IS_SHARED = 6;

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final Matcher matcher;
    private final MatchGuard guard;
    private final Liquidity liquidity;
    private final TrialRun trial;
    private final TradeHandler tradeHandler;
    private final OrderCloser closer;
    private final SpecialPublisher events;
    private final Reserves reserves;
    private final ReduceOnlyOrders reductions;
    private final PolicyFaults faults;
    private CostHolder costs;

    /** Creates the matcher, which consults the guard before each trade and calls the trade handler after it. */
    public OrderRun(
        final EngineState state,
        final MatchGuard guard,
        final TradeHandler tradeHandler,
        final OrderCloser closer,
        final SpecialPublisher events,
        final Reserves reserves,
        final ReduceOnlyOrders reductions,
        final ExtensionClearing extension) {
        final Orders orders = state.orders();
        this.state = state;
        this.slab = orders.slab();
        this.specials = orders.specials();
        this.guard = guard;
        this.tradeHandler = tradeHandler;
        this.closer = closer;
        this.events = events;
        this.reserves = reserves;
        this.reductions = reductions;
        faults = state.policyFaults();
        matcher = new Matcher(orders, tradeHandler, guard, state.policies().allocation(), state.budget());
        trial = new TrialRun(state, guard, extension);
        liquidity = new Liquidity(orders, guard, state.budget());
    }

    /** Registers the step for interrupted runs, and sets the component that reserves their funds meanwhile. */
    public void register(final Scheduler scheduler, final CostHolder holder) {
        costs = holder;
        scheduler.on(Step.MATCH, this::resume);
    }

    /** {@return the matcher, for checking whether an order would trade} */
    public Matcher matcher() {
        return matcher;
    }

    /** {@return what an order would meet, begun again with each question} */
    public Liquidity liquidity() {
        return liquidity;
    }

    /**
     * Runs an order that is neither in the book nor parked. The trigger is the price from which its protection is
     * measured, or NONE. If the budget is spent first, the rest of the run is pushed onto the current task.
     */
    @NotInlined
    public void run(final Instrument instrument, final int order, final long trigger) {
        final long row = slab.row(order);
        final BookSide opposite = instrument.book().opposite(OrderRow.side(row));
        final long ownKey = OrderRow.isAnyOf(row, OrderSlab.MARKET)
            ? marketKey(opposite, order, trigger) : opposite.key(OrderRow.price(row));
        if (!opposite.isReachedBy(ownKey) && !OrderRow.isAnyOf(row, OrderSlab.SPECIAL)) {
            leave(instrument, order, opposite, ownKey);
        } else if (reductions.admit(order)) {
            trade(instrument, order, opposite, ownKey);
        }
    }

    private void trade(final Instrument instrument, final int order, final BookSide opposite, final long ownKey) {
        final long limitKey = Math.max(ownKey, bandKey(instrument, slab.side(order)));
        faults.matching(instrument.id());
        final long atOnce = atOnce(order);
        final EndReason kill = killReason(instrument, order, limitKey, atOnce);
        guard.begin(slab.leaves(order) - atOnce, guard.mode(order));
        if (kill != null) {
            closer.expire(order, kill);
        } else if (matcher.match(instrument, order, limitKey, guard.isNeeded(instrument))) {
            settle(instrument, order, opposite, ownKey, limitKey);
        }
    }

    /** The taker is parked until it continues, which is where a snapshot or a cancel finds it. */
    private void interrupt(final Instrument instrument, final int order, final long ownKey, final long limitKey) {
        state.work().task().push(Step.MATCH)
            .set(Task.TAKER, state.orderId(order)).set(Task.MUST_FILL_TO, guard.mustFillTo())
            .set(OWN_KEY, ownKey).set(Task.LIMIT_KEY, limitKey).set(SELF_TRADE_MODE, guard.takerMode())
            .set(REACHED, matcher.reached()).set(IS_SHARED, matcher.isShared());
        costs.hold(instrument, order, limitKey, guard.takerMode());
        instrument.book().park(order);
    }

    private void resume(final Instrument instrument, final Frame frame) {
        final int order = state.findOrder(frame.get(Task.TAKER));
        state.work().task().pop();
        if (order == OrderSlab.NONE || slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            return;
        }
        final long limitKey = frame.get(Task.LIMIT_KEY);
        instrument.book().unpark(order);
        faults.matching(instrument.id());
        guard.begin(frame.get(Task.MUST_FILL_TO), frame.getInt(SELF_TRADE_MODE));
        final boolean isGuarded = guard.isNeeded(instrument);
        if (matcher.resume(instrument, order, limitKey, isGuarded, frame.get(REACHED), frame.is(IS_SHARED))) {
            settle(instrument, order, instrument.book().opposite(slab.side(order)), frame.get(OWN_KEY), limitKey);
        }
        if (slab.isAnyOf(order, OrderSlab.RESTING) && !slab.isAnyOf(order, OrderSlab.SPECIAL)) {
            // Readers infer that a plain order rests only within the record that accepted it.
            events.displayed(order, state.orderId(order));
        }
    }

    /** Adds an order to the book, and publishes the displayed quantity of a special order. */
    public void rest(final Instrument instrument, final int order) {
        if (slab.isAnyOf(order, OrderSlab.SPECIAL)) {
            restSpecial(instrument, order);
        } else {
            place(instrument, order);
        }
    }

    private void restSpecial(final Instrument instrument, final int order) {
        specials.set(order, SpecialTerms.MIN_QUANTITY, 0);
        specials.unflag(order, slab.isMarket(order) ? 0 : SpecialTerms.TRIGGERED);
        final boolean hidden = specials.get(order, SpecialTerms.DISPLAY) == 0;
        if (hidden) {
            slab.set(order, OrderSlab.HIDDEN);
        } else if (tradeHandler.isIceberg(order)) {
            tradeHandler.refreshPeak(order);
        }
        place(instrument, order);
        if (!hidden && !slab.isMarket(order)) {
            events.displayed(order, state.orderId(order));
        }
    }

    private void place(final Instrument instrument, final int order) {
        if (instrument.rules().allocation() == Allocation.TOP_PRO_RATA && state.has(Feature.VENUE_RULES)) {
            tradeHandler.rank(instrument.book().side(slab.side(order)), order);
        }
        instrument.book().rest(order);
    }

    private long marketKey(final BookSide opposite, final int order, final long trigger) {
        final long limit = protectionPrice(opposite, order, trigger);
        return limit == NONE ? BookSide.ANY_PRICE : opposite.key(limit);
    }

    /** How far a protected market order may trade: from the trigger, or else from the best opposite price (MKT-2). */
    private long protectionPrice(final BookSide opposite, final int order, final long trigger) {
        final long protection = protection(order);
        if (protection == NONE || trigger == NONE && opposite.depth() == 0) {
            return NONE;
        }
        final long from = trigger == NONE ? opposite.bestPrice() : trigger;
        return slab.side(order) == BUY ? OrderTerms.sum(from, protection) : OrderTerms.sum(from, -protection);
    }

    /** How far the execution band lets orders of a side trade, as a key of the opposite side (BND-1). */
    public static long bandKey(final Instrument instrument, final int side) {
        final int band = instrument.rules().executionBand();
        final long reference = instrument.reference();
        if (band == 0 || reference == InstrumentRules.NO_PRICE) {
            return BookSide.ANY_PRICE;
        }
        return instrument.book().opposite(side).key(side == BUY
            ? InstrumentRules.upper(reference, band)
            : InstrumentRules.lower(reference, band));
    }

    /** Returns the quantity that must be available for the order to trade at all. */
    private long atOnce(final int order) {
        if (slab.timeInForce(order) == FOK) {
            return slab.leaves(order);
        }
        return slab.isAnyOf(order, OrderSlab.SPECIAL) ? Math.max(0, specials.get(order, SpecialTerms.MIN_QUANTITY)) : 0;
    }

    private EndReason killReason(
        final Instrument instrument, final int order, final long limitKey, final long atOnce) {
        final boolean fillsOrDies = slab.timeInForce(order) == FOK;
        if (slab.leaves(order) == 0 && !fillsOrDies) {
            return EndReason.MARKET_REMAINDER;
        }
        if (atOnce == 0 || holds(instrument, order, limitKey, atOnce)) {
            return null;
        }
        if (instrument.isCleared() ? trial.isCutShort() : liquidity.isCutShort()) {
            return EndReason.WORK_LIMIT;
        }
        return fillsOrDies ? EndReason.FILL_OR_KILL : EndReason.MINIMUM_QUANTITY;
    }

    private boolean holds(final Instrument instrument, final int order, final long limitKey, final long quantity) {
        if (instrument.isCleared()) {
            return trial.fills(instrument, order, limitKey, quantity);
        }
        liquidity.begin(instrument, slab.side(order), limitKey, guard.ownerOf(order),
            MatchGuard.own(guard.mode(order)), state.taskTimeNs());
        return guard.riskChecked(
            liquidity, instrument, state.accounts().idOf(slab.account(order)), slab.side(order), order, quantity)
            .holds(quantity);
    }

    private void settle(
        final Instrument instrument, final int order, final BookSide opposite, final long ownKey, final long limitKey) {
        if (slab.leaves(order) == 0) {
            closer.free(order);
        } else if (instrument.isCollecting()) {
            settleAtBreaker(instrument, order, slab.timeInForce(order));
        } else if (opposite.isReachedBy(limitKey)) {
            interrupt(instrument, order, ownKey, limitKey);
        } else if (opposite.isReachedBy(ownKey)) {
            closer.expire(order, EndReason.EXECUTION_BAND);
        } else {
            leave(instrument, order, opposite, ownKey);
        }
    }

    /** Rests or expires the remainder of an order that cannot trade further. */
    private void leave(final Instrument instrument, final int order, final BookSide opposite, final long ownKey) {
        final int timeInForce = slab.timeInForce(order);
        if (timeInForce == FOK) {
            closer.expire(order, EndReason.FILL_OR_KILL);
        } else if (slab.isMarket(order)) {
            settleMarket(instrument, order, ownKey, opposite);
        } else if (timeInForce == IOC) {
            closer.expire(order, EndReason.IMMEDIATE_OR_CANCEL);
        } else {
            rest(instrument, order);
        }
    }

    private void settleAtBreaker(final Instrument instrument, final int order, final int timeInForce) {
        if (slab.isMarket(order) || !OrderTerms.isLasting(timeInForce)) {
            closer.expire(order, EndReason.CIRCUIT_BREAKER);
        } else {
            rest(instrument, order);
        }
    }

    private void settleMarket(
        final Instrument instrument, final int order, final long ownKey, final BookSide opposite) {
        if (ownKey == BookSide.ANY_PRICE && !isProtected(order)) {
            closer.expire(order, EndReason.MARKET_REMAINDER);
        } else if (specials.get(order, SpecialTerms.RESTS) != 1) {
            closer.expire(order, EndReason.PROTECTION);
        } else {
            restAtProtection(instrument, order, opposite.key(ownKey));
        }
    }

    /**
     * A buy protected at the largest price has the same key as an unprotected one, and is treated as such before logic
     * version 4.
     */
    private boolean isProtected(final int order) {
        return state.has(Feature.VENUE_RULES) && protection(order) != NONE;
    }

    private long protection(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL) ? specials.get(order, SpecialTerms.PROTECTION) : NONE;
    }

    private void restAtProtection(final Instrument instrument, final int order, final long protection) {
        final long price = state.has(Feature.VENUE_RULES)
            ? instrument.passiveInRange(slab.side(order), protection) : protection;
        slab.terms(order, price, slab.quantity(order), slab.leaves(order));
        slab.clear(order, OrderSlab.MARKET);
        specials.set(order, SpecialTerms.TYPE, OrderTerms.LIMIT);
        if (price != protection || instrument.isCleared()) {
            reserves.reprice(order);
        }
        rest(instrument, order);
    }

    /** Keeps an account from spending elsewhere what its interrupted taker still has to pay. */
    @FunctionalInterface
    public interface CostHolder {
        /** Reserves the cost of the rest of a run, given its limit and its self-trade mode. */
        void hold(Instrument instrument, int order, long limitKey, int mode);
    }
}
