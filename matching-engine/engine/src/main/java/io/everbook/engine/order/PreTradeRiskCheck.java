package io.everbook.engine.order;

import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.extension.Debit;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.match.Liquidity;
import io.everbook.engine.policy.Exposure;
import io.everbook.engine.policy.OrderRates;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.policy.SpotReserve;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.MatchGuard;
import io.everbook.engine.trade.OrderRun;
import io.everbook.engine.trade.Reserves;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * Checks an order against the risk policy and the account's available balance before it is entered, amended or
 * activated (RSK-1, RSK-2). The cost of a market order is computed exactly from the book.
 */
public final class PreTradeRiskCheck {
    private static final long NONE = RiskOrder.NO_PRICE;
    private static final int BUY = Side.BUY.value();

    private final EngineState state;
    private final ExtensionCalls extensions;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final RiskPolicy policy;
    private final BalanceTable balances;
    private final Reserves reserves;
    private final MatchGuard guard;
    private final Liquidity liquidity;
    private final AmountQuantity amounts;
    private final ExtensionOrderCheck extensionCheck;
    private final Exposure exposure;
    private final PolicyFaults faults;
    /** Whether the policies are built in. A custom one is asked again, as it is in a replay by any build. */
    private final boolean isBuiltIn;
    /** Whether the book was too deep to price the order that was checked last (WRK-3). */
    private boolean isUnpriced;
    private Reason extensionReason;
    /** What the last check has found, which {@link #reserve} need not find again. */
    private long checkedRates;
    private long checkedReserve;
    private int checkedAsset;
    private int checkedRow;

    /** Creates the check. It shares the run's book walk, from which it computes the cost of an order. */
    public PreTradeRiskCheck(
        final EngineState state,
        final Reserves reserves,
        final MatchGuard guard,
        final Liquidity liquidity,
        final AmountQuantity amounts,
        final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.slab = state.slab();
        this.specials = state.orders().specials();
        this.policy = state.ledger().policy();
        this.balances = state.ledger().balances();
        this.reserves = reserves;
        this.guard = guard;
        this.liquidity = liquidity;
        this.amounts = amounts;
        this.extensionCheck = new ExtensionOrderCheck(state, extensions, reserves, guard, liquidity, amounts);
        this.exposure = new Exposure(state.fees(), state.open());
        this.faults = state.policyFaults();
        this.isBuiltIn = reserves.isSpot();
    }

    AmountQuantity amounts() {
        return amounts;
    }

    Reserves reserves() {
        return reserves;
    }

    /** Checks a new order. The balance of a pending leg or a quote is checked later. */
    Reason entryFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        if (instrument.isCleared()) {
            return extensionCheck.entryFault(session, instrument, terms);
        }
        return isBuiltIn && terms.price > 0 && !terms.isSpecial() && !terms.isQuote()
            && instrument.rules().baseAsset() != 0 && instrument.rules().quoteAsset() != 0
            ? spotFault(instrument, terms) : policyFault(session, instrument, terms);
    }

    /** The built-in policy admits every limit order with a positive price that the balance covers. */
    private Reason spotFault(final Instrument instrument, final OrderTerms terms) {
        final int account = state.accounts().idOf(terms.accountKey);
        checkedRates = OrderRates.of(state.ledger(), account, instrument, terms.side);
        checkedReserve = SpotReserve.of(instrument, terms.side, terms.price, terms.quantity, checkedRates);
        checkedAsset = SpotReserve.asset(instrument, terms.side);
        return balanceFault(account, 0);
    }

    private Reason policyFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        final int raised = faults.raised();
        isUnpriced = false;
        final Reason reason = checkEntry(session, instrument, terms);
        return isUnpriced ? Reason.WORK_LIMIT : faults.raised() == raised ? reason : Reason.RISK_REFUSED;
    }

    private Reason checkEntry(final Session session, final Instrument instrument, final OrderTerms terms) {
        final int account = state.accounts().idOf(terms.accountKey);
        final long rates = OrderRates.of(state.ledger(), account, instrument, terms.side);
        checkedRates = rates;
        final long quantity = terms.isByAmount() ? amounts.quantity(session, instrument, terms) : terms.quantity;
        final long worst = terms.price != NONE ? terms.price : Reserves.worstPrice(
            instrument, terms.side, terms.type, terms.stopPrice, terms.protection, terms.restsAtProtection());
        exposure.of(account, instrument, terms.side, quantity).waits(terms.waits || terms.isStop()).at(worst, rates);
        if (worst == NONE && !exposure.isWaiting() && !instrument.isCollecting()) {
            final int mode = terms.selfTrade == NONE ? session.selfTradePrevention() : (int) terms.selfTrade;
            exposure.costing(cost(instrument, OrderSlab.NONE, protectedPrice(instrument, terms),
                guard.ownerOf(session, terms.accountKey), mode), rates);
        }
        final boolean inherits = terms.replaced != OrderSlab.NONE && slab.account(terms.replaced) == terms.accountKey;
        final Reason reason = policy.judge(inherits ? exposure.of(terms.replaced) : exposure);
        return reason != Reason.NONE || terms.waits || terms.isQuote()
            ? reason : availableFault(inherits ? reserves.held(terms.replaced, policy.reservedAsset(exposure)) : 0, 0);
    }

    /** Starts tracking the order that has just passed its checks, and reserves its funds. */
    void reserve(final int order, final boolean isPlainLimit) {
        if (isBuiltIn && isPlainLimit && checkedReserve > 0) {
            reserves.enter(order, checkedRates, checkedAsset, checkedRow, checkedReserve);
        } else {
            reserves.enter(order);
            reserves.update(order);
        }
    }

    static long protectedPrice(final Instrument instrument, final OrderTerms terms) {
        final BookSide opposite = instrument.book().opposite(terms.side);
        return terms.protection == NONE || opposite.depth() == 0
            ? NONE
            : OrderTerms.sum(opposite.bestPrice(), terms.side == BUY ? terms.protection : -terms.protection);
    }

    /** Checks what an order is to become. */
    Reason amendFault(final Instrument instrument, final int order, final Amendment to) {
        if (instrument.isCleared()) {
            return extensionCheck.amendFault(instrument, order, to);
        }
        final int raised = faults.raised();
        final Reason reason = checkAmendment(instrument, order, to);
        return faults.raised() == raised ? reason : Reason.RISK_REFUSED;
    }

    private Reason checkAmendment(final Instrument instrument, final int order, final Amendment to) {
        final long open = to.quantity - slab.executed(order);
        if (open <= 0 || !to.priceChanges && !to.quantityChanges && !to.stopChanges) {
            return Reason.NONE;
        }
        final boolean special = slab.isAnyOf(order, OrderSlab.SPECIAL);
        final long protection = special ? specials.get(order, SpecialTerms.PROTECTION) : NONE;
        final long worst = to.price != NONE ? to.price
            : !to.stopChanges ? state.ledger().funds().get(order, OrderFunds.PRICE)
            : Reserves.worstPrice(instrument, slab.side(order), to.type, to.stopPrice, protection, false);
        expose(instrument, order, open).waits(reserves.waits(order)).at(worst, rates(order));
        final Reason reason = policy.judge(exposure);
        return reason != Reason.NONE || reserves.isPending(order)
            ? reason
            : availableFault(reserves.held(order), partnersNeed(instrument, order, to));
    }

    /** Returns the reserve that the other leg of a pair needs at the same quantity. */
    private long partnersNeed(final Instrument instrument, final int order, final Amendment to) {
        final int partner = reserves.partner(order);
        if (partner == OrderSlab.NONE) {
            return 0;
        }
        final long own = policy.reserve(exposure);
        final long needed = policy.reserve(expose(instrument, partner, to.quantity - slab.executed(partner))
            .waits(reserves.waits(partner))
            .at(state.ledger().funds().get(partner, OrderFunds.PRICE), rates(partner)));
        return Math.max(own, needed);
    }

    /** Checks an activated order and reserves its funds. The trigger has the same meaning as in {@link OrderRun}. */
    boolean admits(final Instrument instrument, final int order, final long trigger) {
        if (instrument.isCleared()) {
            return isAdmittedByExtension(instrument, order, trigger);
        }
        if (policy == null) {
            return true;
        }
        final int raised = faults.raised();
        final boolean waits = reserves.waits(order);
        isUnpriced = false;
        reserves.price(order);
        expose(instrument, order, slab.leaves(order)).waits(waits)
            .at(state.ledger().funds().get(order, OrderFunds.PRICE), rates(order));
        if (exposure.price() == NONE && !waits && !instrument.isCollecting()) {
            exposure.costing(cost(instrument, order, protectedPrice(order, trigger), guard.ownerOf(order),
                guard.mode(order)), rates(order));
        }
        final boolean admitted = !isUnpriced && policy.judge(exposure) == Reason.NONE
            && availableFault(reserves.held(order), 0) == Reason.NONE && faults.raised() == raised;
        if (admitted) {
            reserves.update(order);
        }
        return admitted;
    }

    private boolean isAdmittedByExtension(final Instrument instrument, final int order, final long trigger) {
        extensionReason = extensionCheck.admissionFault(instrument, order, protectedPrice(order, trigger));
        if (extensionReason == Reason.NONE) {
            reserves.update(order);
        }
        return extensionReason == Reason.NONE;
    }

    /** Is called when a new or amended order has passed all checks, before anything changes. */
    void confirm(final Instrument instrument) {
        extensionCheck.confirm(instrument);
    }

    /** Checks an order that an extension requests in an instrument of the risk policy. */
    Reason requestFault(
        final Instrument instrument, final int account, final int side, final long price, final long quantity,
        final boolean paysFees) {
        if (policy == null) {
            return Reason.NONE;
        }
        final long rates = paysFees ? OrderRates.of(state.ledger(), account, instrument, side) : 0;
        final Reason reason = policy.judge(exposure.of(account, instrument, side, quantity).at(price, rates));
        return reason == Reason.NONE ? availableFault(0, 0) : reason;
    }

    /** Why the last order was not admitted. */
    EndReason refusal(final Instrument instrument) {
        if (!instrument.isCleared()) {
            return isUnpriced ? EndReason.WORK_LIMIT : EndReason.INSUFFICIENT_BALANCE;
        }
        return switch (extensionReason) {
            case INSUFFICIENT_BALANCE -> EndReason.INSUFFICIENT_BALANCE;
            case POSITION_LIMIT -> EndReason.POSITION_LIMIT;
            case NO_REFERENCE -> EndReason.NO_REFERENCE;
            case WORK_LIMIT -> EndReason.WORK_LIMIT;
            default -> EndReason.EXTENSION;
        };
    }

    /** Reserves what the rest of an interrupted market order will cost. Its next trade releases that again. */
    public void holdCost(final Instrument instrument, final int order, final long limitKey, final int mode) {
        if (policy == null || instrument.isCleared() || state.ledger().funds().get(order, OrderFunds.PRICE) != NONE) {
            return;
        }
        expose(instrument, order, slab.leaves(order)).waits(false).at(NONE, rates(order));
        exposure.costing(costUpTo(instrument, order, limitKey, guard.ownerOf(order), mode), rates(order));
        final long available = balances.available(exposure.account(), policy.reservedAsset(exposure));
        final long missing = isUnpriced ? available : policy.reserve(exposure) - reserves.held(order);
        reserves.add(order, Math.max(0, Math.min(missing, available)));
    }

    private long protectedPrice(final int order, final long trigger) {
        final long protection =
            slab.isAnyOf(order, OrderSlab.SPECIAL) ? specials.get(order, SpecialTerms.PROTECTION) : NONE;
        return protection == NONE || trigger == NONE
            ? NONE
            : OrderTerms.sum(trigger, slab.side(order) == BUY ? protection : -protection);
    }

    private Exposure expose(final Instrument instrument, final int order, final long quantity) {
        return exposure.of(state.accounts().idOf(slab.account(order)), instrument, slab.side(order), quantity)
            .of(order);
    }

    private long rates(final int order) {
        return state.ledger().funds().get(order, OrderFunds.RATES);
    }

    /**
     * Checks that the available balance plus {@code held} covers the last exposed order, and at least {@code atLeast}.
     */
    private Reason availableFault(final long held, final long atLeast) {
        checkedReserve = Math.max(policy.reserve(exposure), atLeast);
        checkedAsset = policy.reservedAsset(exposure);
        return balanceFault(exposure.account(), held);
    }

    private Reason balanceFault(final int account, final long held) {
        if (checkedReserve <= held) {
            return Reason.NONE;
        }
        checkedRow = balances.row(account, checkedAsset);
        return checkedReserve - held <= balances.availableIn(checkedRow)
            ? extensions.checkDebit(Debit.ORDER, account, checkedAsset, checkedReserve - held)
            : Reason.INSUFFICIENT_BALANCE;
    }

    /**
     * Returns the cost of the last exposed order at the prices in the book. The slot is NONE if it is not entered yet.
     */
    private long cost(
        final Instrument instrument, final int order, final long worst, final long owner, final int mode) {
        return costUpTo(instrument, order, limitKey(instrument, exposure.side().value(), worst), owner, mode);
    }

    /** How far a market order trades, given its worst price or NONE. */
    static long limitKey(final Instrument instrument, final int side, final long worst) {
        final long ownKey = worst == NONE ? BookSide.ANY_PRICE : instrument.book().opposite(side).key(worst);
        return Math.max(ownKey, OrderRun.bandKey(instrument, side));
    }

    private long costUpTo(
        final Instrument instrument, final int order, final long limitKey, final long owner, final int mode) {
        final int side = exposure.side().value();
        liquidity.begin(instrument, side, limitKey, owner, AmountQuantity.own(mode), state.taskTimeNs());
        if (state.has(Feature.BOUNDED_WORK)) {
            liquidity.countUpperBound();
        }
        long left = exposure.quantity();
        guard.riskChecked(liquidity, instrument, exposure.account(), side, order, left);
        long total = 0;
        while (left > 0 && liquidity.next(left)) {
            final long taken = Math.min(left, liquidity.quantity());
            final long cost = instrument.terms().quote().unitsUp(liquidity.price(), taken);
            if (state.has(Feature.CHECKED_AMOUNTS)) {
                total = OrderTerms.sum(total, cost);
            } else {
                total = total + cost < total ? Long.MAX_VALUE : total + cost;
            }
            left -= taken;
        }
        isUnpriced = liquidity.isCutShort();
        return total;
    }
}
