package io.everbook.api.extension;

import io.everbook.protocol.Side;

/** A trade with both of its sides. The buyer and the seller can be the same account. */
public interface TradeView {
    /** How a trade came about. */
    enum Kind {
        /** A taker met a maker. */
        MATCH,
        /** An auction uncrossed. */
        AUCTION,
        /** The extension booked it. */
        OFF_BOOK,
        /** It reverses a trade: the buyer was that trade's seller, and the fees are negated. */
        BUST,
        /** It follows a bust and repeats the trade at a corrected price. */
        CORRECTION
    }

    /** {@return how the trade came about} */
    Kind kind();

    /** {@return the instrument id} */
    int instrument();

    /** {@return the trade's id in its instrument} */
    long tradeId();

    /** {@return the price} */
    long price();

    /** {@return the quantity, above 0} */
    long quantity();

    /** {@return the taker's side in a MATCH, otherwise BUY} */
    Side takerSide();

    /**
     * Returns the account of a side.
     *
     * @param side the side.
     * @return the account id.
     */
    int account(Side side);

    /**
     * Returns the fee of a side.
     *
     * @param side the side.
     * @return the amount in the quote asset, which is negative for a rebate.
     */
    long fee(Side side);

    /**
     * Identifies an order that the extension has requested.
     *
     * @param side the side.
     * @return the tag of the request, or 0 for a customer's order, a bust and a correction.
     */
    int tag(Side side);
}
