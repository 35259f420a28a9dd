package io.everbook.engine.command;

import io.everbook.api.PositionTie;
import io.everbook.api.internal.NamedFields;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.protocol.MassQuoteDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.OrderLegDecoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/**
 * A reusable holder for the fields of a new order from any template. The entry checks may fill in derived values.
 * Types, sides and times in force are raw schema values, and {@link #NONE} marks an absent field.
 */
public final class OrderTerms {
    public static final long NONE = SpecialTerms.NONE;
    public static final int MARKET = OrderType.MARKET.value();
    public static final int LIMIT = OrderType.LIMIT.value();
    public static final int PEGGED = OrderType.PEGGED.value();
    static final int POST_ONLY = 1;
    static final int SLIDE = 1 << 1;
    static final int REST_AT_PROTECTION = 1 << 2;
    static final int SPECIAL = 1 << 3;
    static final int REDUCE_ONLY = 1 << 4;
    static final int FOLLOWS = 1 << 5;
    /** The instructions that events report to the order's owner. */
    public static final int INSTRUCTIONS = POST_ONLY | SLIDE | REST_AT_PROTECTION | SPECIAL | REDUCE_ONLY | FOLLOWS
        | SpecialTerms.TRIGGERS;
    private static final int QUOTE = 1 << 8;

    private static final int STOPS = 1 << OrderType.STOP.value() | 1 << OrderType.STOP_LIMIT.value()
        | 1 << OrderType.MARKET_IF_TOUCHED.value() | 1 << OrderType.LIMIT_IF_TOUCHED.value();
    private static final int TRAILING =
        1 << OrderType.TRAILING_STOP.value() | 1 << OrderType.TRAILING_STOP_LIMIT.value();
    private static final int WITH_LIMIT = 1 << LIMIT | 1 << OrderType.STOP_LIMIT.value()
        | 1 << OrderType.LIMIT_IF_TOUCHED.value() | 1 << OrderType.TRAILING_STOP_LIMIT.value();
    private static final int LASTING =
        1 << TimeInForce.GTC.value() | 1 << TimeInForce.DAY.value() | 1 << TimeInForce.GTD.value();

    public long clientIdHigh;
    public long clientIdLow;
    /** The hash of the client order id, set when the id is checked. */
    public int nameHash;
    public long price;
    public long quantity;
    public long quoteAmount;
    public long stopPrice;
    public long displayQuantity;
    public long minQuantity;
    public long expireTimeNs;
    public long protection;
    public long pegOffset;
    /** The price of a pegged order as it was sent; known once its price was derived. */
    public long pegLimit;
    public int trailing;
    public int account;
    /** The key of the effective account as orders store it, set when the account is checked. */
    public int accountKey;
    /** How many orders of the same command come before it. */
    public int ahead;
    /** Whether it waits for another order of its list to fill. */
    public boolean waits;
    /** The slot of the order whose place it takes (REP-1). */
    public int replaced = OrderSlab.NONE;
    public int side;
    public int type;
    public int timeInForce;
    public int execInst;
    public long selfTrade;
    public int pegPrice;
    /** The value of its {@link PositionTie}. */
    public int tie;

    /** Creates terms for plain orders only, whose other fields never change. */
    public static OrderTerms plain() {
        final OrderTerms terms = new OrderTerms();
        terms.clear();
        return terms;
    }

    /** Decodes a NewOrder. This instance must be one for plain orders. */
    public void decode(final IncomingCommand command) {
        clientIdHigh = command.longAt(NewOrderDecoder.clientOrderIdEncodingOffset());
        clientIdLow = command.longAt(NewOrderDecoder.clientOrderIdEncodingOffset() + Long.BYTES);
        price = command.longAt(NewOrderDecoder.priceEncodingOffset());
        quantity = command.longAt(NewOrderDecoder.quantityEncodingOffset());
        account = command.intAt(NewOrderDecoder.accountEncodingOffset());
        side = command.byteAt(NewOrderDecoder.sideEncodingOffset());
        type = command.byteAt(NewOrderDecoder.orderTypeEncodingOffset());
        timeInForce = command.byteAt(NewOrderDecoder.timeInForceEncodingOffset());
        execInst = command.byteAt(NewOrderDecoder.execInstEncodingOffset());
    }

    /**
     * Decodes a NewSpecialOrder. If it has no self-trade prevention mode, the session's mode applies. The tie is
     * padding in a logic version without ties.
     */
    public void decode(final NewSpecialOrderDecoder decoder, final boolean hasTies) {
        ahead = 0;
        replaced = OrderSlab.NONE;
        tie = hasTies ? NamedFields.tie(decoder) : 0;
        clientIdHigh = decoder.clientOrderId().high();
        clientIdLow = decoder.clientOrderId().low();
        price = decoder.price();
        quantity = decoder.quantity();
        quoteAmount = decoder.quoteAmount();
        stopPrice = decoder.stopPrice();
        displayQuantity = decoder.displayQuantity();
        minQuantity = decoder.minQuantity();
        expireTimeNs = decoder.expireTimeNs();
        protection = decoder.protection();
        pegOffset = decoder.pegOffset();
        trailing = decoder.trailing();
        account = decoder.account();
        side = decoder.sideRaw();
        type = decoder.orderTypeRaw();
        timeInForce = decoder.timeInForceRaw();
        execInst = decoder.execInst().getRaw() | SPECIAL | (isTied() ? REDUCE_ONLY : 0);
        selfTrade = FieldCheck.isSelfTrade(decoder.selfTradePreventionRaw()) ? decoder.selfTradePreventionRaw() : NONE;
        pegPrice = decoder.pegPriceRaw();
    }

    /** Decodes one leg of a list. All legs have the same account. */
    public void decode(final OrderLegDecoder leg, final int ofAccount) {
        clear();
        clientIdHigh = leg.clientOrderIdHigh();
        clientIdLow = leg.clientOrderIdLow();
        price = leg.price();
        stopPrice = leg.stopPrice();
        quantity = leg.quantity();
        account = ofAccount;
        side = leg.sideRaw();
        type = leg.orderTypeRaw();
        timeInForce = leg.timeInForceRaw();
        execInst = leg.execInst().getRaw() | SPECIAL;
    }

    /**
     * Sets the terms of one side of a quote: a limit order with a derived client order id that replaces the previous
     * quote (MMP-1).
     */
    public void quote(
        final MassQuoteDecoder decoder,
        final int instrument,
        final int ofSide,
        final long ofPrice,
        final long ofQuantity) {
        clear();
        clientIdHigh = decoder.quoteId();
        clientIdLow = 2L * instrument + (ofSide == Side.BUY.value() ? 0 : 1);
        price = ofPrice;
        quantity = ofQuantity;
        account = decoder.account();
        side = ofSide;
        type = LIMIT;
        timeInForce = TimeInForce.GTC.value();
        execInst = QUOTE;
    }

    /** Makes a leg the exit of a bracket, with the quantity of its working order (TPS-5). */
    public void exitOf(final OrderTerms working) {
        tie = PositionTie.QUANTITY.value();
        execInst |= REDUCE_ONLY;
        quantity = working.quantity;
    }

    private void clear() {
        ahead = 0;
        tie = 0;
        quoteAmount = NONE;
        stopPrice = NONE;
        displayQuantity = NONE;
        minQuantity = 0;
        expireTimeNs = 0;
        protection = NONE;
        pegOffset = 0;
        trailing = 0;
        selfTrade = NONE;
        pegPrice = FieldCheck.NO_ENUM;
    }

    /** Whether it came as a special order or in a list, and so has special terms. */
    public boolean isSpecial() {
        return (execInst & SPECIAL) != 0;
    }

    /** Whether it is one side of a quote (MMP-1). */
    public boolean isQuote() {
        return (execInst & QUOTE) != 0;
    }

    /** Whether it may not trade on entry (PST-1). */
    public boolean isPostOnly() {
        return (execInst & POST_ONLY) != 0;
    }

    /** Whether a price that would trade moves to a tick from the best opposite one (PST-1). */
    public boolean isSlide() {
        return (execInst & SLIDE) != 0;
    }

    /** Whether the remainder of a market order rests at its protection price (MKT-2). */
    public boolean restsAtProtection() {
        return (execInst & REST_AT_PROTECTION) != 0;
    }

    /** Whether it may only make a position smaller (RED-1). */
    public boolean isReduceOnly() {
        return (execInst & REDUCE_ONLY) != 0;
    }

    /** Whether it ends with its position (TPS-1). */
    public boolean isTied() {
        return tie != 0;
    }

    /** Whether its quantity is the whole position (TPS-2). */
    public boolean isWhole() {
        return tie == PositionTie.WHOLE.value();
    }

    /** Whether its price moves with the market (PEG-2). */
    public boolean follows() {
        return (execInst & FOLLOWS) != 0;
    }

    /** {@return the flags of {@link SpecialTerms#TRIGGERS} that it has} */
    public int trigger() {
        return execInst & SpecialTerms.TRIGGERS;
    }

    /** Whether the order has a quote amount instead of a quantity (MKT-3). */
    public boolean isByAmount() {
        return quoteAmount != NONE;
    }

    /** Whether the order is a fixed or trailing stop. */
    public boolean isStop() {
        return isStop(type);
    }

    /** Whether its stop price follows the trades. */
    public boolean isTrailing() {
        return isOneOf(TRAILING, type);
    }

    /** Whether its type has a limit price; a pegged order's follows from the book. */
    public boolean hasLimit() {
        return hasLimit(type);
    }

    /** Whether the time in force is GTC, DAY or GTD. */
    public boolean isLasting() {
        return isLasting(timeInForce);
    }

    /** {@return whether the order can neither rest nor be parked} */
    public boolean endsAtOnce(final Instrument instrument) {
        return !waits && !isStop() && !instrument.isCollecting()
            && (type == MARKET ? !restsAtProtection() : !isLasting());
    }

    /** Whether the type is a fixed or trailing stop. */
    public static boolean isStop(final int type) {
        return isOneOf(STOPS | TRAILING, type);
    }

    /** Whether orders of that type have a limit price, stops included. */
    public static boolean hasLimit(final int type) {
        return isOneOf(WITH_LIMIT, type);
    }

    /** Whether it is GTC, DAY or GTD. */
    public static boolean isLasting(final int timeInForce) {
        return isOneOf(LASTING, timeInForce);
    }

    /** The sum of two prices, or the price furthest away where it does not fit. */
    public static long sum(final long a, final long b) {
        final long sum = a + b;
        if (((a ^ sum) & (b ^ sum)) < 0) {
            return a < 0 ? -Long.MAX_VALUE : Long.MAX_VALUE;
        }
        return Math.max(sum, -Long.MAX_VALUE);
    }

    private static boolean isOneOf(final int set, final int value) {
        return (set >>> value & 1) != 0;
    }
}
