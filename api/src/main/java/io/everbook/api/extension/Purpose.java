package io.everbook.api.extension;

/** Why an extension moves money, as statements show it. */
public enum Purpose {
    /** Realised profit or loss. */
    PROFIT,
    /** A funding or interest payment. */
    FUNDING,
    /** A payment into or out of an insurance fund. */
    INSURANCE,
    /** Collateral that is set aside or returned. */
    MARGIN,
    /** A fee that the extension charges. */
    FEE,
    /** Anything else. */
    OTHER
}
