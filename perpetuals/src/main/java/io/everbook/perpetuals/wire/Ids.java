package io.everbook.perpetuals.wire;

/** The ids of the extension, its internal accounts and the tags of its orders. */
public final class Ids {
    public static final int EXTENSION = 1;

    public static final int FUND = -100;
    public static final int CLEARING = -101;
    public static final int POOLS = -102;
    public static final int ISOLATED = -103;

    public static final int LIQUIDATION = 1;
    public static final int DELEVERAGING = 2;
    public static final int FINAL_SETTLEMENT = 3;

    private Ids() {
    }
}
