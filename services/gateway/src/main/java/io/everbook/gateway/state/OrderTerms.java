package io.everbook.gateway.state;

import io.everbook.engine.VenueView;
import io.everbook.protocol.OrderInstructionsDecoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.UUID;

/**
 * The current terms of an order. Prices and the display quantity are {@link #NONE} where it has none.
 *
 * @param name the client order id as the customer wrote it.
 * @param type as entered or amended; a stop keeps its type when it is triggered.
 * @param listId the id of the first order of its list; 0 if it is in none.
 * @param expireTimeNs 0 if it has no expiry time.
 * @param attributes memo fields that stay with the order; see {@link #attribute}.
 */
public record OrderTerms(
    String name, UUID clientId, Side side, OrderType type, TimeInForce timeInForce, boolean isPostOnly, long price,
    long stopPrice, long displayQuantity, long quantity, long listId, long expireTimeNs, Instructions instructions,
    String attributes) {

    public static final long NONE = VenueView.NO_PRICE;

    /** {@return a field from 9060 to 9079 of the memo that entered or last amended the order; null if it had none} */
    public String attribute(final int tag) {
        return attributes.isEmpty() ? null : new Memo(attributes).get(tag);
    }

    /** Whether this is the order's current name, and not an earlier one. */
    public boolean hasName(final String other) {
        return clientId.equals(ClientIds.of(other));
    }

    OrderTerms renamed(final String newName, final UUID newId, final String newAttributes) {
        return new OrderTerms(newName, newId, side, type, timeInForce, isPostOnly, price, stopPrice, displayQuantity,
            quantity, listId, expireTimeNs, instructions, newAttributes);
    }

    OrderTerms amended(final long newPrice, final long newQuantity) {
        return new OrderTerms(name, clientId, side, type, timeInForce, isPostOnly, newPrice, stopPrice, displayQuantity,
            newQuantity, listId, expireTimeNs, instructions, attributes);
    }

    /** NULL_VAL leaves a value unchanged. */
    OrderTerms retyped(final OrderType newType, final TimeInForce newTime) {
        return new OrderTerms(name, clientId, side, newType == OrderType.NULL_VAL ? type : newType,
            newTime == TimeInForce.NULL_VAL ? timeInForce : newTime, isPostOnly, price, stopPrice, displayQuantity,
            quantity, listId, expireTimeNs, instructions, attributes);
    }

    OrderTerms instructed(final OrderInstructionsDecoder event) {
        return new OrderTerms(name, clientId, side, type, timeInForce, isPostOnly, price, event.stopPrice(),
            event.displayQuantity(), quantity, listId, event.expireTimeNs(), instructions, attributes);
    }

    OrderTerms entered(final Instructions newInstructions, final long newListId) {
        return new OrderTerms(name, clientId, side, type, timeInForce, isPostOnly, price, stopPrice, displayQuantity,
            quantity, newListId, expireTimeNs, newInstructions, attributes);
    }
}
