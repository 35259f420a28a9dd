package io.everbook.gateway.venue;

import io.everbook.engine.VenueView;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/**
 * What an order asks for. Prices and the display quantity are {@link #NONE} where it has none.
 *
 * @param listId the id of the first order of its list; 0: it is in none.
 */
public record OrderTerms(
    String name, Side side, OrderType type, TimeInForce timeInForce, boolean isPostOnly, long price, long stopPrice,
    long displayQuantity, long quantity, long listId) {

    public static final long NONE = VenueView.NO_PRICE;

    OrderTerms amended(final String newName, final long newPrice, final long newQuantity) {
        return new OrderTerms(
            newName, side, type, timeInForce, isPostOnly, newPrice, stopPrice, displayQuantity, newQuantity, listId);
    }

    OrderTerms instructed(final long newStopPrice, final long newDisplayQuantity, final long newListId) {
        return new OrderTerms(
            name, side, type, timeInForce, isPostOnly, price, newStopPrice, newDisplayQuantity, quantity, newListId);
    }
}
