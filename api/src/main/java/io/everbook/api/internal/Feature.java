package io.everbook.api.internal;

/**
 * The behaviours that depend on the logic version, each with the version that introduced it. Journals must replay to
 * the same results permanently, so a released entry never changes. The schema states the logic version of each command.
 */
public enum Feature {
    /** A firm's RISK session can neither move money nor lift the exchange's restrictions. */
    STRICT_RIGHTS(2),
    /** A failing policy is reported with an event. */
    POLICY_FAULTS(2),

    /** Keys are part of the state of a cluster. */
    KEYS(3),
    /** An auction leaves no crossed book, even if its volume exceeds 63 bits. */
    EXACT_AUCTIONS(3),
    /** An order of a pair keeps its priority when the other is amended to the quantity that it already has. */
    UNCHANGED_LEGS_STAY(3),

    /**
     * Instrument terms, client id windows, repricing pegs, reduce-only orders and reopening apply, with the corrected
     * rules for trailing stops, protected market orders and TOP orders.
     */
    VENUE_RULES(4),

    /** Commands carry memos, which gateways need. */
    MEMOS(5),
    /** A key can have the right to read the journal. */
    JOURNAL_RIGHT(5),

    /** The list of sites can change at run time. */
    SITE_LISTS(6),
    /** Sites accept that a peer has other timers, durability or secrets during a rolling change. */
    ROLLING_SETTINGS(6),

    /** The work of one record has a bound, and larger work spans records. */
    BOUNDED_WORK(7),
    /** No amount can overflow, and a trade is settled for both sides or for neither. */
    CHECKED_AMOUNTS(7),
    /** Assets have definitions that outlast their instruments, and their outstanding amounts are recorded. */
    ASSETS(7),
    /** Every change of a balance has an event. */
    BALANCE_EVENTS(7),
    /** Size limits also apply to orders by amount. */
    SIZE_LIMITS(7),
    /** An instrument with open positions cannot be removed. */
    POSITIONS_KEEP_INSTRUMENTS(7),
    /** Sessions and keys can have the roles for money, enrolment and prices. */
    SERVICE_ROLES(7),
    /** Keys can be HMAC secrets, and the number of accounts can exceed the other limits. */
    RETAIL_CUSTOMERS(7),
    /** A revoked key is remembered, so that key recovery cannot bring it back. */
    REVOKED_KEYS(7),
    /** A mass cancel can require dual control. */
    MASS_CANCEL_APPROVAL(7),
    /** A policy can be an extension, and stops can be triggered by its mark or index price. */
    EXTENSIONS(7),
    /** The safe mark is in the log, and the promotion right survives a planned migration. */
    SAFE_MARK(7),
    /** Sites report their free disk space in the log. */
    DISK_REPORTS(7),
    /** A new cluster selects its initial logic version, and a request for an earlier version has no effect. */
    INITIAL_VERSION(7),
    COMPACT_RECORDS(7),
    /** Batches of commands and of responses are compact. */
    COMPACT_BATCHES(7),
    /** The log refers to the snapshots of the journal instead of holding copies. */
    SHARED_SNAPSHOTS(7),
    /** A connection with the cluster secret records the members from whose address it came. */
    CONNECTION_HOSTS(7),
    /** Gateways can send commands of their own, such as the renewal of a lease. */
    GATEWAY_REMARKS(7),
    /** The ids that a gateway derives are unique across generations. */
    UNIQUE_IDS(7),
    /** The engine has every command that a venue file needs. */
    VENUE_FILES(7),

    /** A cancel is accepted while other work is paused. */
    PENDING_CANCELS(8),
    /** An instrument limits the parts of an iceberg and an account's parked orders. */
    ORDER_COUNT_LIMITS(8),
    /** An auction that the engine starts or extends ends within a bound, and a stop cascade has no default limit. */
    BOUNDED_AUCTIONS(8),
    /** An extension checks each trade of an auction. */
    CHECKED_AUCTIONS(8),
    /** An order that an extension enters is treated like the account's own. */
    ORDINARY_EXTENSION_ORDERS(8),
    /** An extension learns that an order has ended or been amended while the account has others. */
    REDUCED_ORDERS(8),
    /** A maker gets no rebate from a forced order, which pays no fee. */
    FUNDED_REBATES(8),
    /** A name can be any printable text, and a symbol can have lower case or only digits. */
    FREE_NAMES(8),
    /** An Ed25519 key of small order is rejected. */
    SMALL_ORDER_KEY_CHECK(8),
    /** Each order has a higher id than all earlier ones. */
    RISING_ORDER_IDS(8),
    /** A take-profit or stop-loss can be tied to a position. */
    POSITION_ORDERS(8),
    /** Market-maker protection can cover limit orders, and a session can have a countdown in each instrument. */
    MAKER_PROTECTIONS(8),
    /** Under position risk, a trade that overflows disables an account instead of halting the instrument. */
    CONTAINED_OVERFLOWS(8),
    /** Settings have keys, and an instrument or an account can be closing-only. */
    KEYED_SETTINGS(9),
    /** An account has a bounded share of the order table, of the pegs and of the memory of requests. */
    ACCOUNT_SHARES(9),
    /** An instrument accepts orders between two tests of its stops, and also tests them when it reopens. */
    PACED_PRICES(9),
    /** A reduce-only stop that cannot fill waits in a queue. */
    WAITING_STOPS(9),
    /** A pending cancel takes effect before the next order is activated. */
    EARLY_CANCELS(9),
    /** The journal stores the usual records in format 3. */
    RECORD_SHAPES(9);

    /** The newest logic version that this build supports. */
    public static final int NEWEST_VERSION = 9;

    private final int since;

    Feature(final int since) {
        this.since = since;
    }

    /** {@return the first logic version that has this feature} */
    public int since() {
        return since;
    }

    /**
     * {@return whether a logic version has this feature}
     *
     * @param logicVersion the version in force, or the newest that a build supports.
     */
    public boolean isIn(final int logicVersion) {
        return logicVersion >= since;
    }
}
