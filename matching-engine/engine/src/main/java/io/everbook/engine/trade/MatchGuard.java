package io.everbook.engine.trade;

import io.everbook.api.RiskPolicy;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Breaker;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.match.Guard;
import io.everbook.engine.match.Liquidity;
import io.everbook.engine.match.Owners;
import io.everbook.engine.policy.Exposure;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.StateReason;

/**
 * Prevents self-trades as the aggressor's mode says (SMP-1), trades that the risk policy refuses (RSK-4), and those
 * that would breach the circuit breaker (BRK-1).
 */
public final class MatchGuard implements Guard, Owners {
    private static final int NONE = SelfTradePrevention.NONE.value();
    private static final int CANCEL_NEWEST = SelfTradePrevention.CANCEL_NEWEST.value();
    private static final int CANCEL_OLDEST = SelfTradePrevention.CANCEL_OLDEST.value();
    private static final int DECREMENT = SelfTradePrevention.DECREMENT.value();

    private final EngineState state;
    private final ExtensionClearing extension;
    private final Orders orders;
    private final OrderSlab slab;
    private final SpecialPublisher events;
    private final OrderCloser closer;
    private final TradeHandler tradeHandler;
    private final StateTransitions transitions;
    private final Reserves reserves;
    private final RiskPolicy policy;
    /** A trade that the policy is asked about. */
    private final Exposure trade;
    private long askedFrom;
    private int takerMode;

    /** Creates the guard, which itself cancels orders and starts auctions when it prevents a match. */
    public MatchGuard(
        final EngineState state,
        final SpecialPublisher events,
        final OrderCloser closer,
        final TradeHandler tradeHandler,
        final StateTransitions transitions,
        final Reserves reserves,
        final ExtensionClearing extension) {
        this.extension = extension;
        this.state = state;
        this.orders = state.orders();
        this.slab = orders.slab();
        this.events = events;
        this.closer = closer;
        this.tradeHandler = tradeHandler;
        this.transitions = transitions;
        this.reserves = reserves;
        policy = state.ledger().policy();
        trade = new Exposure(state.fees(), state.open());
    }

    /** Whether an aggressor's matches must be checked one by one. */
    boolean isNeeded(final Instrument instrument) {
        return instrument.rules().breakerBand() > 0 || takerMode != NONE || checksTrades() || instrument.isCleared();
    }

    private boolean checksTrades() {
        return policy != null && policy.judgesTrades();
    }

    /**
     * Starts or resumes a run. What the taker must fill at once was checked before, so the policy is asked only from
     * that open quantity on. The self-trade mode stays the same for the whole run.
     */
    void begin(final long mustFillTo, final int mode) {
        askedFrom = mustFillTo;
        takerMode = mode;
    }

    long mustFillTo() {
        return askedFrom;
    }

    int takerMode() {
        return takerMode;
    }

    /** Has what an aggressor would meet checked as well; the order is NONE while it is not entered. */
    public Liquidity riskChecked(
        final Liquidity liquidity,
        final Instrument instrument,
        final int account,
        final int side,
        final int order,
        final long most) {
        if (!checksTrades() || instrument.isCleared()) {
            return liquidity;
        }
        trade.of(account, instrument, side, most);
        if (order != OrderSlab.NONE) {
            trade.of(order);
        }
        return liquidity.riskChecked(most);
    }

    /** {@return the order's own self-trade mode, or else its session's, as a raw schema value} */
    public int mode(final int order) {
        if (slab.isAnyOf(order, OrderSlab.SPECIAL)) {
            final long own = orders.specials().get(order, SpecialTerms.SELF_TRADE);
            if (own != SpecialTerms.NONE) {
                return (int) own;
            }
        }
        return state.ownerOf(order).selfTradePrevention();
    }

    /** Returns how the taker's own orders count as available liquidity (SMP-3). */
    public static Liquidity.Own own(final int mode) {
        if (mode == NONE) {
            return Liquidity.Own.COUNT;
        }
        return mode == CANCEL_OLDEST ? Liquidity.Own.SKIP : Liquidity.Own.END;
    }

    @Override
    public long ownerOf(final int order) {
        return ownerOf(state.ownerOf(order), slab.account(order));
    }

    /** Returns the owner key: the trade group, otherwise the account, otherwise the participant (SMP-1). */
    public long ownerOf(final Session session, final int account) {
        return account == 0 ? session.participant() : state.accounts().owner(account);
    }

    @Override
    public boolean isPrevented(final int aggressor, final int maker) {
        return isSelfTrade(aggressor, maker) || isRefused(aggressor, maker);
    }

    @Override
    public boolean isTop(final int maker) {
        return !state.has(Feature.VENUE_RULES)
            || state.instrumentOf(maker).book().side(slab.side(maker)).top() == state.orderId(maker);
    }

    private boolean isSelfTrade(final int aggressor, final int maker) {
        return takerMode != NONE && ownerOf(aggressor) == ownerOf(maker);
    }

    private boolean isRefused(final int aggressor, final int maker) {
        if (!checksTrades() || slab.leaves(aggressor) > askedFrom) {
            return false;
        }
        final Instrument instrument = state.instruments().at(slab.instrument(aggressor));
        trade.of(accountOf(aggressor), instrument, slab.side(aggressor), 0).of(aggressor);
        return !mayTrade(maker, quantityBetween(aggressor, maker));
    }

    private long quantityBetween(final int aggressor, final int maker) {
        return Math.min(slab.leaves(aggressor), orders.peak(maker));
    }

    private int accountOf(final int order) {
        return state.accounts().idOf(slab.account(order));
    }

    @Override
    public boolean mayTrade(final int maker, final long quantity) {
        return policy.mayTrade(trade.trades(accountOf(maker), slab.price(maker), quantity));
    }

    @Override
    public Verdict check(final Instrument instrument, final int aggressor, final int maker) {
        if (isSelfTrade(aggressor, maker)) {
            return prevent(instrument, aggressor, maker, takerMode);
        }
        if (instrument.isCleared()) {
            return checkByExtension(instrument, aggressor, maker);
        }
        if (isRefused(aggressor, maker)) {
            closer.refuse(aggressor, EndReason.INSUFFICIENT_BALANCE);
            return Verdict.GONE;
        }
        return checkBreaker(instrument, maker);
    }

    /** Also settles the trade, so that a fault of the extension can still prevent it (EXT-6). */
    private Verdict checkByExtension(final Instrument instrument, final int aggressor, final int maker) {
        final io.everbook.api.extension.Verdict result =
            extension.check(instrument, aggressor, maker, quantityBetween(aggressor, maker), 0, 0, 0);
        if (result != io.everbook.api.extension.Verdict.TRADE) {
            closer.refuse(result.cancelsMaker() ? maker : aggressor, result.reason());
            return result.cancelsMaker() ? Verdict.AGAIN : Verdict.GONE;
        }
        final Verdict verdict = checkBreaker(instrument, maker);
        if (verdict == Verdict.TRADE && !extension.settle(instrument)) {
            closer.refuse(aggressor, EndReason.EXTENSION);
            return Verdict.GONE;
        }
        return verdict;
    }

    private Verdict checkBreaker(final Instrument instrument, final int maker) {
        final InstrumentRules rules = instrument.rules();
        if (instrument.hasBreakerAt(state.taskTimeNs()) && isBreach(instrument, rules, slab.price(maker))) {
            transitions.open(instrument, StateReason.CIRCUIT_BREAKER);
            return Verdict.STOP;
        }
        return Verdict.TRADE;
    }

    private boolean isBreach(final Instrument instrument, final InstrumentRules rules, final long price) {
        final Breaker window = instrument.breaker();
        return Breaker.isBreach(
            rules, window.lowest(rules, state.taskTimeNs()), window.highest(rules, state.taskTimeNs()), price);
    }

    private Verdict prevent(final Instrument instrument, final int aggressor, final int maker, final int mode) {
        if (mode == DECREMENT) {
            return decrement(instrument, aggressor, maker);
        }
        events.prevented(instrument, aggressor, maker, 0, mode);
        if (mode != CANCEL_OLDEST) {
            closer.cancel(aggressor, EndReason.SELF_TRADE);
        }
        if (mode != CANCEL_NEWEST && isThere(maker)) {
            closer.cancel(maker, EndReason.SELF_TRADE);
        }
        return mode == CANCEL_OLDEST ? Verdict.AGAIN : Verdict.GONE;
    }

    /** Closing the taker may have cancelled the maker, if both are legs of one list. */
    private boolean isThere(final int maker) {
        return slab.isAnyOf(maker, OrderSlab.RESTING);
    }

    private Verdict decrement(final Instrument instrument, final int aggressor, final int maker) {
        final long quantity = quantityBetween(aggressor, maker);
        slab.terms(aggressor, slab.price(aggressor),
            slab.quantity(aggressor) - quantity, slab.leaves(aggressor) - quantity);
        instrument.book().lower(maker, slab.quantity(maker) - quantity);
        reserves.update(aggressor);
        reserves.update(maker);
        events.prevented(instrument, aggressor, maker, quantity, DECREMENT);
        final boolean gone = slab.leaves(aggressor) == 0;
        if (gone) {
            closer.leave(aggressor, EndReason.SELF_TRADE);
        }
        if (isThere(maker)) {
            tradeHandler.reducePeak(maker, quantity);
            tradeHandler.showNext(instrument, maker);
            if (slab.leaves(maker) == 0) {
                closer.leave(maker, EndReason.SELF_TRADE);
            }
        }
        return gone ? Verdict.GONE : Verdict.AGAIN;
    }
}
