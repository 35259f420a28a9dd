package io.everbook.perpetuals.wire;

/** The codes of the events. */
public final class EventType {
    public static final int POSITION_CHANGED = 1;
    public static final int FUNDING_SETTLED = 2;
    public static final int LIQUIDATION_STARTED = 3;
    public static final int INSURANCE_SETTLED = 4;
    public static final int DELEVERAGED = 5;
    public static final int MARGIN_SETTINGS_CHANGED = 6;
    public static final int MARKET_UPDATED = 7;
    public static final int FUNDING_RATE_FIXED = 8;
    public static final int LIQUIDATION_TRADED = 9;
    public static final int FINALLY_SETTLED = 10;

    private EventType() {
    }
}
