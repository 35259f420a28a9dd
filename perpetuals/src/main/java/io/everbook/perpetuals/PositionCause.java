package io.everbook.perpetuals;

/** Why a position or its wallet has changed. */
public enum PositionCause {
    /** An order of the account has traded. */
    TRADE,
    /** A liquidation order has traded. */
    LIQUIDATION,
    /** The position has been deleveraged, on either side. */
    DELEVERAGING,
    /** The instrument is being settled. */
    FINAL_SETTLEMENT,
    /** A trade has been reversed. */
    BUST,
    /** A trade has been repeated at a corrected price. */
    CORRECTION,
    /** Money has moved into or out of the isolated wallet. */
    MARGIN
}
