package io.everbook.api.extension;

/** The session role that an extension's command requires. */
public enum Role {
    /** A customer's trading session. */
    TRADER,
    /** A participant's risk manager. */
    RISK,
    /** A session that may move a participant's money. */
    WITHDRAW,
    /** A price feed. */
    PRICES,
    /** Market operations. The command must be sent as an administrative one. */
    MARKET_OPS,
    /** The system administrator. The command must be sent as an administrative one. */
    SYSTEM
}
