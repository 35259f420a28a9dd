package io.everbook.api;

import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NewSpecialOrderEncoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.agrona.MutableDirectBuffer;

import java.util.UUID;

/**
 * Enters an order with features that {@link NewOrder} does not have. It supports stop, take-profit, trailing stop,
 * iceberg, hidden and pegged orders, as well as price protection, a minimum quantity, an amount to spend, an expiry
 * time and a self-trade prevention mode for the individual order.
 *
 * <p>Example: {@code new NewSpecialOrder().clientOrderId(0, 7).side(Side.SELL).quantity(50).stopLimit(9_900, 9_880)}.
 * Each method that selects an order type, such as {@link #limit}, {@link #market} or {@link #stop}, sets the prices of
 * that type and clears the others. Call {@link #reset} before reusing the object for a different kind of order.
 *
 * <p>The response is OrderAccepted followed by OrderInstructions, or CommandRejected. The command requires the TRADER
 * role and a client order id that is unique among the session's live orders (ID-2).
 */
public final class NewSpecialOrder extends Command<NewSpecialOrder> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final NewSpecialOrderEncoder encoder = new NewSpecialOrderEncoder();
    private long clientOrderIdHigh;
    private long clientOrderIdLow;
    private long price;
    private long quantity;
    private long quoteAmount;
    private long stopPrice;
    private long displayQuantity;
    private long minQuantity;
    private long expireTimeNs;
    private long protection;
    private long pegOffset;
    private int trailing;
    private int account;
    private Side side;
    private OrderType orderType;
    private TimeInForce timeInForce;
    private SelfTradePrevention selfTradePrevention;
    private PegPrice pegPrice;
    private StopTrigger source;
    private PositionTie tie;
    private boolean postOnly;
    private boolean slide;
    private boolean restAtProtection;
    private boolean reduceOnly;
    private boolean follows;

    /** Creates the command with every field at its default: a plain limit order to buy, good till cancelled. */
    public NewSpecialOrder() {
        reset();
    }

    /**
     * Resets the order's fields to their defaults, so that this object can be reused. The instrument, the valid-until
     * time and the memo are unchanged.
     *
     * @return this.
     */
    public NewSpecialOrder reset() {
        clientOrderId(0, 0).side(Side.BUY).limit(0).quantity(0).displayed().minQuantity(0).triggerOn(StopTrigger.LAST);
        timeInForce(TimeInForce.GTC).account(0).selfTradePrevention(SelfTradePrevention.NULL_VAL);
        this.protection = NewSpecialOrderEncoder.protectionNullValue();
        this.restAtProtection = false;
        this.reduceOnly = false;
        this.tie = PositionTie.NONE;
        this.postOnly = false;
        this.slide = false;
        return this;
    }

    /**
     * Sets the 16-byte client order id as two halves. If both are zero, there is no client order id.
     *
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     * @return this.
     */
    public NewSpecialOrder clientOrderId(final long high, final long low) {
        this.clientOrderIdHigh = high;
        this.clientOrderIdLow = low;
        return this;
    }

    /**
     * Sets the client order id as a UUID.
     *
     * @param id the UUID, which events return unchanged.
     * @return this.
     */
    public NewSpecialOrder clientOrderId(final UUID id) {
        return clientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /**
     * Sets the client order id as text.
     *
     * @param id up to 16 ASCII characters, or the text of a UUID; see {@link ClientOrderId}.
     * @return this.
     * @throws IllegalArgumentException if the text has neither form.
     */
    public NewSpecialOrder clientOrderId(final String id) {
        return clientOrderId(ClientOrderId.parse(id));
    }

    /**
     * Sets the order's account.
     *
     * @param account an account of the session's participant, or 0, the default, for the session's default account.
     * @return this.
     */
    public NewSpecialOrder account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Sets the side.
     *
     * @param side buy or sell.
     * @return this.
     */
    public NewSpecialOrder side(final Side side) {
        this.side = side;
        return this;
    }

    /**
     * Sets the quantity.
     *
     * @param quantity the quantity in quantity units; must be a multiple of the lot size.
     * @return this.
     */
    public NewSpecialOrder quantity(final long quantity) {
        this.quantity = quantity;
        this.quoteAmount = NewSpecialOrderEncoder.quoteAmountNullValue();
        return this;
    }

    /**
     * Sizes a market order by the maximum amount to spend or receive, excluding fees, instead of by quantity (MKT-3).
     *
     * @param quoteAmount the amount in units of the quote asset; without a scale, in price units times quantity units.
     * @return this.
     */
    public NewSpecialOrder quoteAmount(final long quoteAmount) {
        this.quoteAmount = quoteAmount;
        this.quantity = NewSpecialOrderEncoder.quantityNullValue();
        return this;
    }

    /**
     * Makes this a limit order, which is the default type.
     *
     * @param price the price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public NewSpecialOrder limit(final long price) {
        return type(OrderType.LIMIT, price, NewSpecialOrderEncoder.stopPriceNullValue());
    }

    /**
     * Makes this a market order. It trades at the best available prices, and any remainder expires (MKT-1).
     *
     * @return this.
     */
    public NewSpecialOrder market() {
        return type(OrderType.MARKET, NewSpecialOrderEncoder.priceNullValue(),
            NewSpecialOrderEncoder.stopPriceNullValue());
    }

    /**
     * Makes this a stop order, which becomes a market order when a trade occurs at or beyond the trigger price (STP-1).
     *
     * @param trigger the trigger price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public NewSpecialOrder stop(final long trigger) {
        return type(OrderType.STOP, NewSpecialOrderEncoder.priceNullValue(), trigger);
    }

    /**
     * Makes this a stop-limit order, which becomes a limit order when a trade occurs at or beyond the trigger price
     * (STP-1).
     *
     * @param trigger the trigger price in price units; must be a multiple of the tick size.
     * @param price the limit price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public NewSpecialOrder stopLimit(final long trigger, final long price) {
        return type(OrderType.STOP_LIMIT, price, trigger);
    }

    /**
     * Makes this a take-profit order, which becomes a market order when a trade occurs at the trigger price or better
     * (STP-1).
     *
     * @param trigger the trigger price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public NewSpecialOrder marketIfTouched(final long trigger) {
        return type(OrderType.MARKET_IF_TOUCHED, NewSpecialOrderEncoder.priceNullValue(), trigger);
    }

    /**
     * Makes this a take-profit limit order, which becomes a limit order when a trade occurs at the trigger price or
     * better (STP-1).
     *
     * @param trigger the trigger price in price units; must be a multiple of the tick size.
     * @param price the limit price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public NewSpecialOrder limitIfTouched(final long trigger, final long price) {
        return type(OrderType.LIMIT_IF_TOUCHED, price, trigger);
    }

    /**
     * Selects the price that triggers a stop or take-profit order (EXT-8).
     *
     * @param source the price to watch; LAST is the default.
     * @return this.
     */
    public NewSpecialOrder triggerOn(final StopTrigger source) {
        this.source = source;
        return this;
    }

    /**
     * Makes this a trailing stop, which becomes a market order when the price has reversed by the given distance from
     * its best level since tracking began (TRL-1).
     *
     * @param basisPoints the trailing distance, 1 to 9,999 basis points.
     * @return this.
     */
    public NewSpecialOrder trailing(final int basisPoints) {
        return trailing(OrderType.TRAILING_STOP, basisPoints, NewSpecialOrderEncoder.priceNullValue());
    }

    /**
     * Makes this a trailing stop-limit order, which is triggered like {@link #trailing} but becomes a limit order
     * (TRL-1).
     *
     * @param basisPoints the trailing distance, 1 to 9,999 basis points.
     * @param price the limit price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public NewSpecialOrder trailingLimit(final int basisPoints, final long price) {
        return trailing(OrderType.TRAILING_STOP_LIMIT, basisPoints, price);
    }

    /**
     * Sets the activation price at which a trailing stop starts to track the market. It may be above or below the
     * current price. By default tracking starts immediately. Call this after {@link #trailing} or
     * {@link #trailingLimit}.
     *
     * @param price the price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public NewSpecialOrder followFrom(final long price) {
        this.stopPrice = price;
        return this;
    }

    /**
     * Makes this a pegged order, which is a limit order whose price is computed from the book (PEG-1). The price is
     * computed once, on entry, unless {@link #following} is also called.
     *
     * @param pegPrice the reference: the best price of one side, or the midpoint.
     * @param offset the amount added to the reference, in price units.
     * @return this.
     */
    public NewSpecialOrder pegged(final PegPrice pegPrice, final long offset) {
        type(OrderType.PEGGED, NewSpecialOrderEncoder.priceNullValue(), NewSpecialOrderEncoder.stopPriceNullValue());
        this.pegPrice = pegPrice;
        this.pegOffset = offset;
        return this;
    }

    /**
     * Makes the engine reprice a pegged order as the market moves (PEG-2). Call this after {@link #pegged}. It requires
     * logic version 4.
     *
     * @return this.
     */
    public NewSpecialOrder following() {
        this.follows = true;
        return this;
    }

    /**
     * Sets the limit beyond which a pegged order is never priced. Call this after {@link #pegged}. It requires logic
     * version 4.
     *
     * @param price the price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public NewSpecialOrder pegLimit(final long price) {
        this.price = price;
        return this;
    }

    /**
     * Makes this a reduce-only order, which can only decrease the account's position (RED-1). It requires logic version
     * 4 and a risk policy with positions.
     *
     * @return this.
     */
    public NewSpecialOrder reduceOnly() {
        this.reduceOnly = true;
        return this;
    }

    /**
     * Ties a stop or take-profit order to the account's current position (TPS-1). The order is reduce-only, and is
     * cancelled when the position closes or reverses. Before logic version 8, it is rejected with INVALID_FIELD.
     *
     * @return this.
     */
    public NewSpecialOrder tiedToPosition() {
        this.tie = PositionTie.QUANTITY;
        return reduceOnly();
    }

    /**
     * Ties the order like {@link #tiedToPosition}, and sizes it by the position at the moment when it triggers instead
     * of by a quantity (TPS-2). It replaces the position's whole order of the same kind, and requires logic version 8.
     *
     * @return this.
     */
    public NewSpecialOrder wholePosition() {
        this.tie = PositionTie.WHOLE;
        return quantity(NewSpecialOrderEncoder.quantityNullValue()).reduceOnly();
    }

    /**
     * Makes this an iceberg order, which displays only part of its quantity at a time (ICE-1).
     *
     * @param displayQuantity the peak in quantity units; must be a multiple of the lot size.
     * @return this.
     */
    public NewSpecialOrder iceberg(final long displayQuantity) {
        this.displayQuantity = displayQuantity;
        return this;
    }

    /**
     * Makes this a hidden order, which ranks after all displayed quantity at its price (HID-1).
     *
     * @return this.
     */
    public NewSpecialOrder hidden() {
        return iceberg(0);
    }

    /**
     * Displays the order's full quantity. This is the default.
     *
     * @return this.
     */
    public NewSpecialOrder displayed() {
        return iceberg(NewSpecialOrderEncoder.displayQuantityNullValue());
    }

    /**
     * Sets the minimum quantity that must fill immediately. If less is available, the order expires (MIN-1).
     *
     * @param minQuantity the minimum in quantity units, or 0, the default, for no minimum.
     * @return this.
     */
    public NewSpecialOrder minQuantity(final long minQuantity) {
        this.minQuantity = minQuantity;
        return this;
    }

    /**
     * Sets the time in force; GTC is the default. For GTD use {@link #goodTill}.
     *
     * @param timeInForce any value except GTD.
     * @return this.
     */
    public NewSpecialOrder timeInForce(final TimeInForce timeInForce) {
        this.timeInForce = timeInForce;
        this.expireTimeNs = 0;
        return this;
    }

    /**
     * Makes the order good till date (GTD).
     *
     * @param expireTimeNs the last engine time at which the order is valid, in nanoseconds since the Unix epoch.
     * @return this.
     */
    public NewSpecialOrder goodTill(final long expireTimeNs) {
        this.timeInForce = TimeInForce.GTD;
        this.expireTimeNs = expireTimeNs;
        return this;
    }

    /**
     * Limits how far a market order may trade from the best opposite price, or a stop order from its trigger price. Any
     * remainder expires (MKT-2).
     *
     * @param distance the maximum distance in price units.
     * @return this.
     */
    public NewSpecialOrder protection(final long distance) {
        this.protection = distance;
        this.restAtProtection = false;
        return this;
    }

    /**
     * Limits the price like {@link #protection}, but any remainder rests in the book at the protection price. For a
     * stop order this requires logic version 4.
     *
     * @param distance the maximum distance in price units.
     * @return this.
     */
    public NewSpecialOrder restAtProtection(final long distance) {
        this.protection = distance;
        this.restAtProtection = true;
        return this;
    }

    /**
     * Makes the order post-only: it is rejected if any part of it would trade on entry (PST-1).
     *
     * @return this.
     */
    public NewSpecialOrder postOnly() {
        this.postOnly = true;
        this.slide = false;
        return this;
    }

    /**
     * Makes the order post-only with repricing: if it would trade on entry, it is priced one tick away from the best
     * opposite price instead (PST-1).
     *
     * @return this.
     */
    public NewSpecialOrder postOnlySliding() {
        this.postOnly = true;
        this.slide = true;
        return this;
    }

    /**
     * Sets the order's self-trade prevention mode (SMP-1). By default the session's mode applies.
     *
     * @param mode the mode.
     * @return this.
     */
    public NewSpecialOrder selfTradePrevention(final SelfTradePrevention mode) {
        this.selfTradePrevention = mode;
        return this;
    }

    @Override
    public int templateId() {
        return NewSpecialOrderEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return NewSpecialOrderEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .price(price)
            .quantity(quantity)
            .quoteAmount(quoteAmount)
            .stopPrice(stopPrice)
            .displayQuantity(displayQuantity)
            .minQuantity(minQuantity)
            .expireTimeNs(expireTimeNs)
            .protection(protection)
            .pegOffset(pegOffset)
            .trailing(trailing)
            .account(account)
            .side(side)
            .orderType(orderType)
            .timeInForce(timeInForce)
            .selfTradePrevention(selfTradePrevention)
            .pegPrice(pegPrice);
        encoder.execInst().postOnly(postOnly).slide(slide).restAtProtection(restAtProtection).reduceOnly(reduceOnly)
            .follows(follows).onMark(source == StopTrigger.MARK).onIndex(source == StopTrigger.INDEX);
        // Earlier logic versions read the tie as padding, but they reject this instruction.
        encoder.execInst().special(tie != PositionTie.NONE);
        NamedFields.tie(encoder, tie.value());
        encoder.clientOrderId().high(clientOrderIdHigh).low(clientOrderIdLow);
    }

    @Override
    NewSpecialOrder self() {
        return this;
    }

    private NewSpecialOrder trailing(final OrderType type, final int basisPoints, final long price) {
        type(type, price, NewSpecialOrderEncoder.stopPriceNullValue());
        this.trailing = basisPoints;
        return this;
    }

    private NewSpecialOrder type(final OrderType type, final long price, final long stopPrice) {
        this.orderType = type;
        this.price = price;
        this.stopPrice = stopPrice;
        this.trailing = 0;
        this.pegPrice = PegPrice.NULL_VAL;
        this.pegOffset = 0;
        this.follows = false;
        return this;
    }
}
