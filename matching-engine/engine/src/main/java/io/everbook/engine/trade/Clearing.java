package io.everbook.engine.trade;

import io.everbook.api.FeePolicy;
import io.everbook.api.extension.TradeView;
import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NotInlined;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Ratio;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.event.LedgerPublisher;
import io.everbook.engine.policy.OrderRates;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.risk.Ledger;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.risk.ProportionalFees;
import io.everbook.engine.risk.RecentTrades;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * Publishes each trade to both sides and records it. If there are fees or a risk policy, it also charges the fees and
 * settles the trade (FEE-1, RSK-1).
 */
public final class Clearing {
    private static final int BUY = Side.BUY.value();

    private final EngineState state;
    private final ExtensionClearing extension;
    private final OrderSlab slab;
    private final Ledger ledger;
    private final OrderFunds funds;
    private final RecentTrades trades;
    private final FeePolicy fees;
    /** A custom fee policy computes in the quote asset, so it is not asked about fees in the base asset. */
    private final FeePolicy baseFees = new ProportionalFees();
    private final PolicyFaults faults;
    private final Reserves reserves;
    private final EventPublisher publisher;
    private final LedgerPublisher ledgerEvents;
    private final Settlement settlement;
    private final Overflows overflows;
    private final OrderFees orderFees;
    private final OrderReporter reporter;
    /** The trade that is being cleared. */
    private long tradeId;
    private long price;
    private long quantity;
    /** Its fees by side, as they were first charged. */
    private final long[] charged = new long[2];

    /** Creates the component, with one publisher for fills and one for fees. */
    public Clearing(
        final EngineState state,
        final Reserves reserves,
        final EventPublisher publisher,
        final LedgerPublisher ledgerEvents,
        final ExtensionClearing extension) {
        this.extension = extension;
        this.state = state;
        this.slab = state.slab();
        this.ledger = state.ledger();
        this.funds = ledger.funds();
        this.trades = ledger.trades();
        this.fees = state.fees();
        this.faults = state.policyFaults();
        this.reserves = reserves;
        this.publisher = publisher;
        this.ledgerEvents = ledgerEvents;
        this.settlement = new Settlement(state, false);
        this.overflows = new Overflows(state);
        this.orderFees = new OrderFees(state);
        this.reporter = new OrderReporter(state);
    }

    /** Clears a trade between a taker and a resting order. */
    void traded(
        final Instrument instrument,
        final long tradeId,
        final int aggressor,
        final int maker,
        final long price,
        final long quantity) {
        final int row = remember(instrument, tradeId, aggressor, maker, price, quantity);
        if (ledger.isKept()) {
            clear(instrument, row, aggressor, maker, Liquidity.TAKER, Liquidity.MAKER);
        } else {
            publishFill(instrument, slab.row(aggressor), Liquidity.TAKER);
            publishFill(instrument, slab.row(maker), Liquidity.MAKER);
        }
    }

    /** Has an extension settle a trade without a taker. Returns false if the trade must not happen. */
    public boolean prepare(
        final Instrument instrument, final TradeView.Kind kind, final int buy, final int sell, final long price,
        final long quantity) {
        return !instrument.isCleared() || extension.settle(instrument, kind, buy, sell, price, quantity);
    }

    /** Clears a prepared trade of an auction or outside the book. The buyer's event comes first. */
    public void crossed(
        final Instrument instrument,
        final Liquidity liquidity,
        final int buy,
        final int sell,
        final long price,
        final long quantity) {
        final long tradeId = instrument.nextTradeId();
        final int row = remember(instrument, tradeId, buy, sell, price, quantity);
        if (ledger.isKept()) {
            clear(instrument, row, buy, sell, liquidity, liquidity);
        } else {
            publishFill(instrument, slab.row(buy), liquidity);
            publishFill(instrument, slab.row(sell), liquidity);
        }
    }

    private int remember(
        final Instrument instrument,
        final long tradeId,
        final int one,
        final int other,
        final long price,
        final long quantity) {
        this.tradeId = tradeId;
        this.price = price;
        this.quantity = quantity;
        final int row = trades.add(instrument.slot(), tradeId, price, quantity);
        final long first = slab.row(one);
        final long second = slab.row(other);
        trades.parties(row, OrderRow.side(first) - BUY, state.orderIdOf(first), party(first), state.orderIdOf(second),
            party(second));
        reporter.filled(one, price, quantity);
        reporter.filled(other, price, quantity);
        return row;
    }

    private static long party(final long order) {
        return (long) OrderRow.session(order) << 32 | OrderRow.account(order);
    }

    /** 0: the buyer, 1: the seller. */
    private int sideOf(final int order) {
        return slab.side(order) - BUY;
    }

    private void clear(
        final Instrument instrument,
        final int row,
        final int first,
        final int second,
        final Liquidity ofFirst,
        final Liquidity ofSecond) {
        final int raised = faults.raised();
        Reason failure = Reason.NONE;
        settlement.of(instrument, row);
        if (instrument.isCleared()) {
            extension.noteFee(instrument, row, first, false);
            extension.noteFee(instrument, row, second, ofSecond == Liquidity.MAKER);
            reserves.update(first);
            reserves.update(second);
        } else if (state.has(Feature.CHECKED_AMOUNTS)) {
            charge(instrument, row, first, false);
            charge(instrument, row, second, ofSecond == Liquidity.MAKER);
            failure = settleBothSides(instrument, row, first, second);
        } else {
            settleSide(instrument, row, first, false);
            settleSide(instrument, row, second, ofSecond == Liquidity.MAKER);
        }
        publish(instrument, row, slab.row(first), ofFirst);
        publish(instrument, row, slab.row(second), ofSecond);
        extension.publish();
        if (failure != Reason.NONE) {
            ledgerEvents.unsettled(instrument, tradeId, failure);
        }
        if (failure != Reason.NONE && !overflows.areContained() || faults.raised() != raised) {
            faults.halt(instrument.id());
        }
    }

    @NotInlined
    private Reason settleBothSides(final Instrument instrument, final int row, final int first, final int second) {
        final int buy = sideOf(first) == 0 ? first : second;
        Reason failure = settlement.postAtOnce(buy, first ^ second ^ buy, price, quantity, charged[0], charged[1])
            ? Reason.NONE : post(row, first);
        if (failure != Reason.NONE) {
            trades.charge(row, 0, 0, trades.rate(row, 0));
            trades.charge(row, 1, 0, trades.rate(row, 1));
            // All customers share the fee account, so a fee that does not fit must not keep their trades unsettled.
            failure = overflows.areContained() ? post(row, first) : failure;
            trades.settled(row, failure == Reason.NONE);
            if (failure != Reason.NONE && overflows.areContained()) {
                overflows.blame(instrument, row, first);
                overflows.blame(instrument, row, second);
            }
        }
        reserves.update(first);
        reserves.update(second);
        return failure;
    }

    private Reason post(final int row, final int first) {
        return settlement.post(sideOf(first), Settlement.NO_PRICE, price, trades.fee(row, 0), trades.fee(row, 1));
    }

    /** Before logic version 7 each side is settled on its own, and sums wrap. */
    private void settleSide(final Instrument instrument, final int row, final int order, final boolean made) {
        charge(instrument, row, order, made);
        if (ledger.policy() != null) {
            settlement.settle(sideOf(order), price, quantity);
            settlement.charge(sideOf(order), trades.fee(row, sideOf(order)));
            settlement.hold(sideOf(order), quantity);
            reserves.update(order);
        }
    }

    private Session publishFill(final Instrument instrument, final long order, final Liquidity liquidity) {
        final Session owner = state.ownerOfRow(order);
        publisher.executed(instrument, tradeId, owner, order, price, quantity, liquidity);
        return owner;
    }

    @NotInlined
    private void publish(final Instrument instrument, final int row, final long order, final Liquidity liquidity) {
        final Session owner = publishFill(instrument, order, liquidity);
        final long fee = trades.fee(row, OrderRow.side(order) - BUY);
        final long rates = OrderRow.funds(order, OrderFunds.RATES);
        if (OrderRates.inQuote(rates) != 0 || fee != 0) {
            ledgerEvents.settled(instrument.rules().quoteAsset(), owner, order, tradeId, fee);
        }
        if (OrderRates.isInBase(rates)) {
            ledgerEvents.settled(
                instrument.rules().baseAsset(), owner, order, tradeId, trades.isSettled(row) ? trades.baseFee(row) : 0);
        }
    }

    /** Computes the fee of one side and notes it with the trade. */
    private void charge(final Instrument instrument, final int row, final int order, final boolean made) {
        final long ofOrder = slab.editRow(order);
        final Ratio quote = instrument.terms().quote();
        final long rates = OrderRow.funds(ofOrder, OrderFunds.RATES);
        final long quoteRates = OrderRates.inQuote(rates);
        final int rate = OrderFees.rate(quoteRates, made);
        final long due =
            quoteRates == 0 ? 0 : orderFees.charge(fees, instrument, ofOrder, rate, quote.units(price, quantity), made);
        final long fee = due + (quote.isOne() || ledger.policy() == null ? 0 : rounding(quote, order));
        charged[OrderRow.side(ofOrder) - BUY] = fee;
        trades.charge(row, OrderRow.side(ofOrder) - BUY, fee, rate);
        if (OrderRates.isInBase(rates)) {
            trades.chargeBase(row, orderFees.charge(baseFees, instrument, ofOrder,
                OrderFees.rate(OrderRates.inBase(rates), made), instrument.terms().base().units(1, quantity), made));
        }
    }

    /**
     * Trades transfer whole units. Fractions accumulate per order, so that over all its trades an order pays their sum
     * rounded up, or receives it rounded down. The fee account holds the difference (SCL-1).
     */
    private long rounding(final Ratio quote, final int order) {
        final long credit = funds.get(order, OrderFunds.CREDIT)
            + quote.fraction(price, slab.side(order) == BUY ? -quantity : quantity);
        funds.set(order, OrderFunds.CREDIT, Math.floorMod(credit, quote.divisor()));
        return -Math.floorDiv(credit, quote.divisor());
    }
}
