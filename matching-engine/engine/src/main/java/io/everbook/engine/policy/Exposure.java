package io.everbook.engine.policy;

import io.everbook.api.FeePolicy;
import io.everbook.api.RiskOrder;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Ratio;
import io.everbook.engine.risk.FeeRates;
import io.everbook.engine.risk.OpenQuantities;
import io.everbook.protocol.Side;

/** The reusable view of an order that is passed to a risk policy. It is filled before each call. */
public final class Exposure implements RiskOrder {
    private static final long NONE = NO_PRICE;
    private static final int BUY = Side.BUY.value();

    private final FeePolicy fees;
    private final OpenQuantities open;
    private Instrument instrument;
    private int account;
    private int counterparty;
    private boolean buys;
    private long quantity;
    private long price;
    private long notional;
    private long fee;
    private boolean waiting;
    private boolean priced;
    private long counted;

    /**
     * Creates the view.
     *
     * @param open the open quantities, or null if no policy needs them.
     */
    public Exposure(final FeePolicy fees, final OpenQuantities open) {
        this.fees = fees;
        this.open = open;
    }

    /** Describes an order whose price and cost are unknown. */
    public Exposure of(final int ofAccount, final Instrument ofInstrument, final int ofSide, final long open) {
        account = ofAccount;
        counterparty = 0;
        instrument = ofInstrument;
        buys = ofSide == BUY;
        quantity = open;
        price = NONE;
        notional = 0;
        fee = 0;
        waiting = false;
        priced = false;
        counted = 0;
        return this;
    }

    /** Marks the order as already entered, so that its quantity is part of the account's open quantity. */
    public Exposure of(final int order) {
        counted = open == null ? 0 : open.of(order);
        return this;
    }

    /** Sets whether the order is parked. */
    public Exposure waits(final boolean offTheBook) {
        waiting = offTheBook;
        return this;
    }

    /** Computes the cost at the worst price. Both maker and taker fees may be due, and each is rounded up (RSK-1). */
    public Exposure at(final long worst, final long rates) {
        price = worst;
        priced = worst != NONE;
        if (priced) {
            notional = instrument.terms().quote().unitsUp(worst, quantity);
            fee = OrderRates.isInBase(rates) ? 0 : maxFee(rates);
        }
        return this;
    }

    private long maxFee(final long rates) {
        final int rate = FeeRates.highest(rates);
        final long due = fees.due(account, instrument.id(), rate, notional);
        return due + (rate > 0 && (due < Long.MAX_VALUE || !isCapped()) ? 1 : 0);
    }

    /** Sets the cost that a walk of the book has found. */
    public Exposure costing(final long cost, final long rates) {
        priced = true;
        notional = cost;
        fee = OrderRates.isInBase(rates) ? 0 : fees.due(account, instrument.id(), FeeRates.taker(rates), cost);
        return this;
    }

    /** Names the account that it would trade with. */
    public Exposure trades(final int with) {
        counterparty = with;
        return this;
    }

    /** Describes a trade of the order, without fees. */
    public Exposure trades(final int with, final long atPrice, final long traded) {
        counterparty = with;
        quantity = traded;
        price = atPrice;
        priced = true;
        notional = instrument.terms().quote().unitsUp(atPrice, traded);
        return this;
    }

    @Override
    public long baseUnits(final long traded) {
        return instrument.terms().base().units(1, traded);
    }

    /** Before logic version 7 the product wraps if there is no scale. */
    @Override
    public long quoteUnits(final long atPrice, final long traded) {
        final Ratio quote = instrument.terms().quote();
        return quote.isOne() && !isCapped() ? atPrice * traded : quote.units(atPrice, traded);
    }

    @Override
    public int account() {
        return account;
    }

    @Override
    public int counterparty() {
        return counterparty;
    }

    @Override
    public long tickSize() {
        return instrument.filters().tickSize();
    }

    @Override
    public long lotSize() {
        return instrument.filters().lotSize();
    }

    @Override
    public int instrument() {
        return instrument.id();
    }

    @Override
    public int baseAsset() {
        return instrument.rules().baseAsset();
    }

    @Override
    public int quoteAsset() {
        return instrument.rules().quoteAsset();
    }

    @Override
    public Side side() {
        return buys ? Side.BUY : Side.SELL;
    }

    @Override
    public long quantity() {
        return quantity;
    }

    @Override
    public long price() {
        return price;
    }

    @Override
    public boolean isWaiting() {
        return waiting;
    }

    @Override
    public boolean isPriced() {
        return priced;
    }

    @Override
    public long notional() {
        return notional;
    }

    @Override
    public long openQuantity(final Side ofSide) {
        return open == null ? 0
            : open.sumLess(account, instrument.id(), ofSide.value(), ofSide == side() ? counted : 0);
    }

    @Override
    public long fees() {
        return fee;
    }

    /** The engine's own policies need no cap: they are never asked to settle a value that does not fit. */
    private boolean isCapped() {
        return open != null && open.isCapped();
    }
}
