package io.everbook.engine.session;

/** The session roles of the schema, as bit masks. */
public final class Role {
    /** Enters, amends and cancels orders. */
    public static final int TRADER = 1;

    /** Governs accounts and sessions of its own participant. */
    public static final int RISK = 1 << 1;

    /** Runs the market: instruments, their states, fees and busted trades. */
    public static final int MARKET_OPS = 1 << 2;

    /** Defines participants and sessions, and changes the engine's rules. */
    public static final int SYSTEM = 1 << 3;

    /** Reports the deposits and payments of a wallet service. It excludes all other roles. */
    public static final int CUSTODY = 1 << 4;
    /** Requests withdrawals and transfers. */
    public static final int WITHDRAW = 1 << 5;
    /** Creates retail customers and manages their keys. It excludes all other roles. */
    public static final int ENROL = 1 << 6;
    /** Sends outside prices to extensions. It excludes all other roles. */
    public static final int PRICES = 1 << 7;
    /** Every bit that a set of roles may have. */
    public static final int ALL = TRADER | RISK | MARKET_OPS | SYSTEM | CUSTODY | WITHDRAW | ENROL | PRICES;

    private Role() {
    }

    /**
     * The bits that a semantic type of the schema names.
     *
     * @param semanticType roles with spaces between, ANY, or LOG and SITE for none.
     */
    public static int bitsOf(final String semanticType) {
        int bits = 0;
        for (final String name : semanticType.split(" ")) {
            bits |= switch (name) {
                case "TRADER" -> TRADER;
                case "RISK" -> RISK;
                case "MARKET_OPS" -> MARKET_OPS;
                case "SYSTEM" -> SYSTEM;
                case "CUSTODY" -> CUSTODY;
                case "WITHDRAW" -> WITHDRAW;
                case "ENROL" -> ENROL;
                case "PRICES" -> PRICES;
                case "ANY" -> ALL;
                case "LOG", "SITE", "GATEWAY" -> 0;
                default -> throw new IllegalStateException("the schema names an unknown role: " + name);
            };
        }
        return bits;
    }
}
