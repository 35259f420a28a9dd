package io.everbook.engine.order;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.extension.host.OrderFacts;
import io.everbook.engine.match.Liquidity;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.risk.FeeRates;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.MatchGuard;
import io.everbook.engine.trade.OpenOrderSums;
import io.everbook.engine.trade.Reserves;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * Has an extension check the orders of an instrument that it clears (EXT-6). Later checks may still reject a new or
 * amended order, so the call is first rolled back. If it made changes, {@link #confirm} repeats it on acceptance.
 */
final class ExtensionOrderCheck {
    private static final long NONE = OrderTerms.NONE;
    private static final int BUY = Side.BUY.value();

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final ExtensionCalls calls;
    private final Reserves reserves;
    private final OpenOrderSums sums;
    private final MatchGuard guard;
    private final Liquidity liquidity;
    private final AmountQuantity amounts;
    /** The parked legs of a list are checked between its live leg and the confirmation. */
    private final OrderFacts live = new OrderFacts();
    private final OrderFacts parked = new OrderFacts();
    private long unconfirmedAt;

    ExtensionOrderCheck(
        final EngineState state,
        final ExtensionCalls calls,
        final Reserves reserves,
        final MatchGuard guard,
        final Liquidity liquidity,
        final AmountQuantity amounts) {
        this.state = state;
        this.calls = calls;
        this.reserves = reserves;
        this.guard = guard;
        this.liquidity = liquidity;
        this.amounts = amounts;
        slab = state.slab();
        specials = state.orders().specials();
        sums = reserves.sums();
    }

    /** A quote is checked when it is entered, after the quote that it replaces has ended. */
    Reason entryFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        if (terms.accountKey == Accounts.NONE) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        if (terms.isQuote()) {
            return calls.hosts().of(instrument).hasFailed() ? Reason.EXTENSION_FAILED : Reason.NONE;
        }
        final OrderFacts facts = describe(instrument, terms.accountKey, terms.side, terms.waits || terms.isStop(),
            terms.isReduceOnly(), terms.replaced);
        final long price = terms.price == NONE ? OpenOrderSums.auctionPrice(instrument, terms.side) : terms.price;
        facts.quantity = terms.isByAmount() ? amounts.quantity(session, instrument, terms) : terms.quantity;
        Reason reason = Reason.NONE;
        if (!valueAt(instrument, facts, price)) {
            final int mode = terms.selfTrade == NONE ? session.selfTradePrevention() : (int) terms.selfTrade;
            reason = valueInBook(instrument, PreTradeRiskCheck.protectedPrice(instrument, terms),
                terms.restsAtProtection(), guard.ownerOf(session, terms.accountKey), mode);
        }
        return reason == Reason.NONE
            ? check(instrument, facts, state.ledger().rates().of(facts.account, instrument.id()), false) : reason;
    }

    Reason amendFault(final Instrument instrument, final int order, final Amendment to) {
        if (to.quantity <= slab.executed(order)) {
            return Reason.NONE;
        }
        final Reason reason = to.priceChanges || to.grows
            ? changeFault(instrument, order, to.price == NONE ? sums.price(order) : to.price, to) : Reason.NONE;
        final int partner = reserves.partner(order);
        return reason == Reason.NONE && partner != OrderSlab.NONE && to.quantityChanges
            && to.quantity > slab.quantity(partner)
            ? changeFault(instrument, partner, sums.price(partner), to) : reason;
    }

    private Reason changeFault(final Instrument instrument, final int order, final long price, final Amendment to) {
        final OrderFacts facts = describe(instrument, order, to.quantity - slab.executed(order));
        return valueAt(instrument, facts, price) ? check(instrument, facts, rates(order), false) : Reason.NO_REFERENCE;
    }

    /** Checks an existing order that goes live or has been repriced. The worst price of a market order may be NONE. */
    Reason admissionFault(final Instrument instrument, final int order, final long worst) {
        reserves.price(order);
        final OrderFacts facts = describe(instrument, order, slab.leaves(order));
        final Reason reason = valueAt(instrument, facts, sums.price(order))
            ? Reason.NONE : valueInBook(instrument, worst, false, guard.ownerOf(order), guard.mode(order));
        return reason == Reason.NONE ? check(instrument, facts, rates(order), !facts.isParked) : reason;
    }

    /** Makes the changes of this command's check, before the command itself changes anything. */
    void confirm(final Instrument instrument) {
        if (unconfirmedAt == state.sequence()) {
            unconfirmedAt = 0;
            if (calls.checkOrder(instrument, live, true) != Reason.NONE) {
                calls.hosts().of(instrument).fail(new IllegalStateException("checkOrder gave two different results"));
            }
        }
    }

    private Reason check(final Instrument instrument, final OrderFacts facts, final long rates, final boolean isFinal) {
        final int raised = state.policyFaults().raised();
        facts.fee =
            rates == 0 ? 0 : state.fees().due(facts.account, instrument.id(), FeeRates.taker(rates), facts.value);
        if (state.policyFaults().raised() != raised) {
            return Reason.RISK_REFUSED;
        }
        final Reason reason = calls.checkOrder(instrument, facts, isFinal);
        if (reason == Reason.NONE && !isFinal && !facts.isParked && calls.hadChanges()) {
            unconfirmedAt = state.sequence();
        }
        return reason;
    }

    private OrderFacts describe(final Instrument instrument, final int order, final long quantity) {
        final OrderFacts facts = describe(instrument, slab.account(order), slab.side(order), reserves.waits(order),
            specials.has(order, SpecialTerms.REDUCES), order);
        facts.quantity = quantity;
        return facts;
    }

    private OrderFacts describe(
        final Instrument instrument,
        final int accountKey,
        final int side,
        final boolean isParked,
        final boolean isReduceOnly,
        final int replaced) {
        final OrderFacts facts = isParked ? parked : live;
        final boolean replaces = replaced != OrderSlab.NONE && slab.account(replaced) == accountKey;
        facts.account = state.accounts().idOf(accountKey);
        facts.instrument = instrument.id();
        facts.side = side == BUY ? Side.BUY : Side.SELL;
        facts.isParked = isParked;
        facts.isReduceOnly = isReduceOnly;
        facts.replacedQuantity = replaces ? sums.quantity(replaced) : 0;
        facts.replacedValue = replaces ? sums.value(replaced) : 0;
        return facts;
    }

    /** Returns false for a market order that has to be valued from the book. */
    private static boolean valueAt(final Instrument instrument, final OrderFacts facts, final long price) {
        facts.value = facts.isParked || price == NONE ? 0 : instrument.terms().quote().units(price, facts.quantity);
        return facts.isParked || price != NONE || facts.isReduceOnly && !instrument.isMatching();
    }

    private Reason valueInBook(
        final Instrument instrument, final long worst, final boolean rests, final long owner, final int mode) {
        if (instrument.isCollecting()) {
            return Reason.NO_REFERENCE;
        }
        final int side = live.side.value();
        liquidity.begin(instrument, side, PreTradeRiskCheck.limitKey(instrument, side, worst), owner,
            AmountQuantity.own(mode), state.taskTimeNs());
        long left = live.quantity;
        while (left > 0 && liquidity.next(left)) {
            left -= addValue(instrument, liquidity.price(), Math.min(left, liquidity.quantity()));
        }
        if (rests && worst != NONE) {
            left -= addValue(instrument, instrument.passiveInRange(side, worst), left);
        }
        live.quantity -= left;
        return liquidity.isCutShort() ? Reason.WORK_LIMIT : Reason.NONE;
    }

    private long addValue(final Instrument instrument, final long price, final long quantity) {
        live.value = OrderTerms.sum(live.value, instrument.terms().quote().units(price, quantity));
        return quantity;
    }

    private long rates(final int order) {
        return state.ledger().funds().get(order, OrderFunds.RATES);
    }
}
