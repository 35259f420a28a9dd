package io.everbook.engine.book;

/** The options of an instrument's order limits, as bits of the schema's {@code OrderLimitOptions}. */
public final class OrderLimits {
    /** The minimums also apply to orders without a limit price (SIZ-2). */
    public static final int MINIMUMS_ON_MARKET = 1;
    /** The minimum notional also applies to amends (SIZ-3). */
    public static final int MIN_NOTIONAL_ON_AMEND = 1 << 1;
    /** An order that closes a whole position is exempt from the minimums (SIZ-4). */
    public static final int CLOSE_BELOW_MINIMUMS = 1 << 2;
    /** A buy by amount pays its fee out of the amount (SIZ-5). */
    public static final int FEE_WITHIN_AMOUNT = 1 << 3;
    /** A buyer pays its fee in the base asset (FEE-2). */
    public static final int FEE_IN_RECEIVED_ASSET = 1 << 4;
    /** Every option. */
    public static final int ALL =
        MINIMUMS_ON_MARKET | MIN_NOTIONAL_ON_AMEND | CLOSE_BELOW_MINIMUMS | FEE_WITHIN_AMOUNT | FEE_IN_RECEIVED_ASSET;

    private OrderLimits() {
    }

    /** {@return whether an option is on in an instrument} */
    public static boolean has(final Instrument instrument, final int option) {
        return (instrument.setting(KeyedSetting.ORDER_LIMITS) & option) != 0;
    }
}
