package io.everbook.engine.book;

import io.everbook.engine.table.DueTimes;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** When the stops of an instrument are next tested against its mark and index, and from which prices (WRK-4). */
public final class PriceTests {
    private static final long NONE = InstrumentRules.NO_PRICE;
    private static final long MAX_REST_NS = 500_000_000;

    /** The last mark and index that were tested, if later ones came outside the matching states. */
    private final long[] tested = {NONE, NONE};
    private long restEndNs;
    private boolean isDue;

    PriceTests() {
    }

    /** {@return when the next test is due, or {@link DueTimes#NEVER}} */
    public long dueNs() {
        return isDue ? restEndNs : DueTimes.NEVER;
    }

    /** Sets whether a test is to follow the rest. */
    public void due(final boolean due) {
        isDue = due;
    }

    /** Lets the instrument take orders for about as long as it has been frozen. */
    public void rest(final long nowNs, final long frozenNs) {
        restEndNs = nowNs + Math.min(Math.min(frozenNs, MAX_REST_NS), DueTimes.NEVER - 1 - nowNs);
    }

    /** {@return whether a test must wait} */
    public boolean rests(final long nowNs) {
        return nowNs < restEndNs;
    }

    /** Notes that the price after the given one is not tested. */
    public void skip(final int trigger, final long previous) {
        final int place = Ownership.place(trigger);
        tested[place] = tested[place] == NONE ? previous : tested[place];
    }

    /** {@return the last price that was tested, which is the previous one unless some were skipped} */
    public long takeTested(final int trigger, final long previous) {
        final long last = tested[Ownership.place(trigger)];
        tested[Ownership.place(trigger)] = NONE;
        return last == NONE ? previous : last;
    }

    /** {@return whether there is anything to write} */
    public boolean isUsed() {
        return isDue || restEndNs != 0 || tested[0] != NONE || tested[1] != NONE;
    }

    /** Writes the state. */
    public void write(final LongConsumer out) {
        out.accept(isDue ? 1 : 0);
        out.accept(restEndNs);
        out.accept(tested[0]);
        out.accept(tested[1]);
    }

    /** Reads what {@link #write} wrote. */
    public void read(final LongSupplier in) {
        isDue = in.getAsLong() != 0;
        restEndNs = in.getAsLong();
        Arrays.setAll(tested, place -> in.getAsLong());
    }
}
