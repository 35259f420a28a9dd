package io.everbook.engine.extension.host;

import io.everbook.engine.book.Instrument;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/** A reusable holder for one request of an extension. Fields that its kind does not use are stale. */
public final class Request {
    public Kind kind;
    public Instrument instrument;
    /** The account, or the buyer of a trade. */
    public int account;
    public int seller;
    /** The limit, the price of a trade, or the mark. */
    public long price;
    public long index;
    public long quantity;
    public int tag;
    public Side side;
    public TimeInForce timeInForce;
    public EndReason reason;
    public boolean clears;
    /** Whether its orders are treated like a customer's. Otherwise they are forced. */
    public boolean isOrdinary;
    /** The session and the account of the command that made the request, or 0 for a timer. */
    public int sender;
    public int senderAccount;

    Request() {
    }

    /** What is requested. */
    public enum Kind {
        OWN, PRICES, CANCEL, ORDER, TRADE
    }
}
