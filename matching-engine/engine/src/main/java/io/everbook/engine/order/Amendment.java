package io.everbook.engine.order;

import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.FieldCheck;
import io.everbook.engine.command.OrderTerms;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.TimeInForce;

/** A reusable holder for an order's values after an amendment, with flags for the fields that change. */
final class Amendment {
    private static final long NONE = OrderTerms.NONE;

    private final OrderSlab slab;
    private final SpecialTerms specials;
    long clientIdHigh;
    long clientIdLow;
    long price;
    long quantity;
    long stopPrice;
    long displayQuantity;
    long protection;
    long expireTimeNs;
    int type;
    int timeInForce;
    boolean priceGiven;
    boolean expiryGiven;
    boolean displayGiven;
    boolean stopGiven;
    boolean typeGiven;
    boolean timeGiven;
    boolean priceChanges;
    boolean quantityChanges;
    boolean grows;
    boolean stopChanges;
    boolean othersChange;

    Amendment(final Orders orders) {
        slab = orders.slab();
        specials = orders.specials();
    }

    void decode(final AmendOrderDecoder decoder, final int order) {
        begin(order, decoder.price(), decoder.quantity());
        clientIdHigh = decoder.newClientOrderId().high();
        clientIdLow = decoder.newClientOrderId().low();
        conclude(order);
    }

    void decode(final AmendSpecialOrderDecoder decoder, final int order) {
        begin(order, decoder.price(), decoder.quantity());
        clientIdHigh = decoder.newClientOrderId().high();
        clientIdLow = decoder.newClientOrderId().low();
        stopGiven = decoder.stopPrice() != NONE;
        stopPrice = stopGiven ? decoder.stopPrice() : stopPrice;
        displayGiven = decoder.displayQuantity() != NONE;
        displayQuantity = displayGiven ? decoder.displayQuantity() : displayQuantity;
        expiryGiven = decoder.expireTimeNs() != NONE;
        expireTimeNs = expiryGiven ? decoder.expireTimeNs() : expireTimeNs;
        typeGiven = decoder.orderTypeRaw() != FieldCheck.NO_ENUM;
        type = typeGiven ? decoder.orderTypeRaw() : type;
        if (typeGiven) {
            dropWhatDoesNotFit();
        }
        timeGiven = decoder.timeInForceRaw() != FieldCheck.NO_ENUM;
        timeInForce = timeGiven ? decoder.timeInForceRaw() : timeInForce;
        expireTimeNs = expiryGiven || timeInForce == TimeInForce.GTD.value() ? expireTimeNs : 0;
        conclude(order);
    }

    /** Clears the price and display quantity of a market type, and the protection of a limit type. */
    private void dropWhatDoesNotFit() {
        if (OrderTerms.hasLimit(type)) {
            protection = NONE;
        } else {
            price = priceGiven ? price : NONE;
            displayQuantity = displayGiven ? displayQuantity : NONE;
        }
    }

    /** Starts from the order's current terms, with the new price and quantity if they are given. */
    private void begin(final int order, final long newPrice, final long newQuantity) {
        final boolean special = slab.isAnyOf(order, OrderSlab.SPECIAL);
        priceGiven = newPrice != NONE;
        price = priceGiven ? newPrice : slab.price(order);
        quantity = newQuantity == NONE ? slab.quantity(order) : newQuantity;
        stopPrice = special ? specials.get(order, SpecialTerms.STOP_PRICE) : NONE;
        displayQuantity = special ? specials.get(order, SpecialTerms.DISPLAY) : NONE;
        protection = special ? specials.get(order, SpecialTerms.PROTECTION) : NONE;
        expireTimeNs = special ? specials.get(order, SpecialTerms.EXPIRE_TIME) : 0;
        type = special
            ? (int) specials.get(order, SpecialTerms.TYPE)
            : slab.isMarket(order) ? OrderTerms.MARKET : OrderTerms.LIMIT;
        timeInForce = slab.timeInForce(order);
        stopGiven = false;
        displayGiven = false;
        expiryGiven = false;
        typeGiven = false;
        timeGiven = false;
    }

    private void conclude(final int order) {
        final boolean special = slab.isAnyOf(order, OrderSlab.SPECIAL);
        priceChanges = price != slab.price(order);
        quantityChanges = quantity != slab.quantity(order);
        grows = quantity > slab.quantity(order);
        stopChanges = special && (stopPrice != specials.get(order, SpecialTerms.STOP_PRICE)
            || type != specials.get(order, SpecialTerms.TYPE));
        othersChange = stopChanges
            || timeInForce != slab.timeInForce(order)
            || special && displayQuantity != specials.get(order, SpecialTerms.DISPLAY)
            || special && expireTimeNs != specials.get(order, SpecialTerms.EXPIRE_TIME)
            || !special && (stopGiven || displayGiven || expiryGiven || typeGiven);
    }

    boolean renames() {
        return (clientIdHigh | clientIdLow) != 0;
    }
}
