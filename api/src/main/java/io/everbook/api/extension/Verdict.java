package io.everbook.api.extension;

import io.everbook.protocol.EndReason;

/**
 * The result of checking a trade. If the maker is cancelled, the taker continues with the next order. In an auction,
 * the buyer counts as the taker and the seller as the maker.
 */
public enum Verdict {
    /** The orders trade. */
    TRADE(EndReason.NULL_VAL),
    /** The maker is cancelled with INSUFFICIENT_BALANCE. */
    MAKER_UNFUNDED(EndReason.INSUFFICIENT_BALANCE),
    /** The maker is cancelled with POSITION_LIMIT. */
    MAKER_OVER_LIMIT(EndReason.POSITION_LIMIT),
    /** The taker is cancelled with INSUFFICIENT_BALANCE. */
    TAKER_UNFUNDED(EndReason.INSUFFICIENT_BALANCE),
    /** The taker is cancelled with POSITION_LIMIT. */
    TAKER_OVER_LIMIT(EndReason.POSITION_LIMIT),
    /** The taker is cancelled with NO_REFERENCE. */
    UNPRICED(EndReason.NO_REFERENCE),
    /** The taker is cancelled with EXTENSION. */
    REFUSED(EndReason.EXTENSION),
    /** The maker is cancelled with EXTENSION. */
    MAKER_REFUSED(EndReason.EXTENSION);

    private final EndReason reason;

    Verdict(final EndReason reason) {
        this.reason = reason;
    }

    /** {@return the reason that the cancelled order's event carries} */
    public EndReason reason() {
        return reason;
    }

    /** {@return whether the maker is cancelled} */
    public boolean cancelsMaker() {
        return this == MAKER_UNFUNDED || this == MAKER_OVER_LIMIT || this == MAKER_REFUSED;
    }
}
