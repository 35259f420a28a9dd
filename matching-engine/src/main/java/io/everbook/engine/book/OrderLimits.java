package io.everbook.engine.book;

import io.everbook.engine.state.IntTable;
import io.everbook.engine.state.ObjectTable;

/**
 * What SetOrderLimits sets, for all instruments: the options, as bits of the schema's {@code OrderLimitOptions}, and
 * the count limits.
 */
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

    private final IntTable options = new IntTable();
    private final ObjectTable<CountLimits> counts = new ObjectTable<>();
    private int unlimited;

    /** Creates the table with every option off. */
    public OrderLimits() {
    }

    /**
     * {@return the options of an instrument}
     *
     * @param instrument the instrument.
     */
    public int of(final Instrument instrument) {
        return options.get(instrument.slot());
    }

    /**
     * {@return whether an option is on}
     *
     * @param instrument the instrument.
     * @param option     one of the constants.
     */
    public boolean has(final Instrument instrument, final int option) {
        return (of(instrument) & option) != 0;
    }

    /**
     * Replaces the options of an instrument.
     *
     * @param instrument the instrument.
     * @param bits       the options that are on.
     */
    public void set(final Instrument instrument, final int bits) {
        options.set(instrument.slot(), bits);
    }

    /**
     * {@return the count limits of an instrument}
     *
     * @param instrument the instrument.
     */
    public CountLimits counts(final Instrument instrument) {
        return counts.get(instrument.slot());
    }

    /**
     * Sets the count limits of an instrument, which must first be done when the instrument is added.
     *
     * @param instrument the instrument.
     * @param limits     valid limits.
     */
    public void counts(final Instrument instrument, final CountLimits limits) {
        unlimited -= isUnlimited(instrument) ? 1 : 0;
        counts.set(instrument.slot(), limits);
        unlimited += isUnlimited(instrument) ? 1 : 0;
    }

    /**
     * Takes an instrument out of {@link #unlimited()}.
     *
     * @param instrument an instrument that is about to be removed.
     */
    public void beforeRemoval(final Instrument instrument) {
        unlimited -= isUnlimited(instrument) ? 1 : 0;
    }

    /** {@return the number of listed instruments that have neither count limit} */
    public int unlimited() {
        return unlimited;
    }

    private boolean isUnlimited(final Instrument instrument) {
        return !instrument.isRemoved() && instrument.slot() < counts.size()
            && counts(instrument).equals(CountLimits.NONE);
    }
}
