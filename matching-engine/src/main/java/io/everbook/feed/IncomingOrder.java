package io.everbook.feed;

import io.everbook.orders.OrderChange;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/** The plain order that is matching in the current record and has not joined the book yet. */
final class IncomingOrder {
    private static final long NO_PRICE = OrderAcceptedDecoder.priceNullValue();

    private InstrumentFeed feed;
    private long orderId;
    private long displayId;
    private Side side;
    private long price;
    private long leaves;
    private boolean isRequested;

    /** An extension's order that cannot rest is dropped, since it may be a side of an off-book trade. */
    void enter(final InstrumentFeed newFeed, final OrderChange change) {
        feed = newFeed;
        orderId = change.orderId();
        displayId = change.header().executionId();
        side = change.side();
        price = change.price();
        leaves = change.leavesOr(0);
        isRequested = change.kind() == ExecType.NEW && change.commandNumber() == 0;
        if (isRequested && change.accepted().timeInForce() == TimeInForce.IOC) {
            clear();
        }
    }

    boolean is(final long id) {
        return feed != null && orderId == id;
    }

    /** A command can uncross or remove the instrument in the same record, after an extension's order. */
    void joinIfRequested(final BookChanges changes) {
        if (isRequested) {
            join(changes);
        }
    }

    void leaves(final long quantity) {
        leaves = quantity;
    }

    void clear() {
        feed = null;
        isRequested = false;
        leaves = 0;
    }

    /** What is left joins the book; a market order does not show there. */
    void join(final BookChanges changes) {
        if (leaves > 0 && price != NO_PRICE) {
            changes.add(feed, orderId, displayId, side, price, leaves);
        }
        clear();
    }
}
