package io.everbook.api.extension;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;

/** What has happened to an ordinary order that the extension has requested. It is valid only during the call. */
public interface OrderReport {
    /** {@return the order id that the order's events carry, or 0 if it was rejected} */
    long orderId();

    /** {@return the account id} */
    int account();

    /** {@return the instrument id} */
    int instrument();

    /** {@return the tag of the request} */
    int tag();

    /** {@return the price of a fill, or else the order's limit} */
    long price();

    /** {@return the quantity of a fill, or else the quantity that has not traded} */
    long quantity();

    /** {@return why the order was rejected, or NONE} */
    Reason rejectReason();

    /** {@return why the order has ended; NULL_VAL if it has filled, and in all other reports} */
    EndReason endReason();
}
