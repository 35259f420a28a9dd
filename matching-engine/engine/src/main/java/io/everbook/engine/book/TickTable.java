package io.everbook.engine.book;

import io.everbook.engine.freeze.Freeze;
import io.everbook.protocol.InstrumentTermsDecoder;

import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.IntToLongFunction;

/**
 * An immutable table of price-dependent tick sizes (TCK-1). Each row starts at a multiple of both its own tick size and
 * the previous row's, so rounding within a row always gives a valid price.
 */
public final class TickTable implements Freeze.Shared {
    /** How many rows there is room for; those not used are 0. */
    public static final int ROWS = InstrumentTermsDecoder.tickSizeLength();

    private final long[] from = new long[ROWS];
    private final long[] size = new long[ROWS];

    /**
     * Creates a table, which is not validated.
     *
     * @param fromOfRow gives the lowest price of each row.
     */
    public TickTable(final IntToLongFunction fromOfRow, final IntToLongFunction sizeOfRow) {
        Arrays.setAll(from, fromOfRow);
        Arrays.setAll(size, sizeOfRow);
    }

    /** {@return whether the instrument's own tick holds everywhere} */
    public boolean isEmpty() {
        return size[0] == 0;
    }

    /**
     * Visits the rows that are in use.
     *
     * @param out receives each row's lowest price and tick size.
     */
    public void forEach(final BiConsumer<Long, Long> out) {
        for (int row = 0; row < ROWS && size[row] != 0; row++) {
            out.accept(from[row], size[row]);
        }
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof TickTable table && Arrays.equals(from, table.from) && Arrays.equals(size, table.size);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(from);
    }

    long from(final int row) {
        return from[row];
    }

    long size(final int row) {
        return size[row];
    }

    /** The tick at a price; below the first row, the instrument's own. */
    long tickAt(final long price, final long own) {
        long tick = own;
        for (int row = 0; row < ROWS && size[row] != 0 && from[row] <= price; row++) {
            tick = size[row];
        }
        return tick;
    }

    boolean isValid() {
        for (int row = 0; row < ROWS; row++) {
            if ((size[row] | from[row]) != 0 && !(beginsOnTick(row, row) && (row == 0 || followsRowBelow(row)))) {
                return false;
            }
        }
        return true;
    }

    private boolean followsRowBelow(final int row) {
        return from[row] > from[row - 1] && beginsOnTick(row, row - 1);
    }

    private boolean beginsOnTick(final int row, final int ofRow) {
        return size[ofRow] > 0 && from[row] % size[ofRow] == 0;
    }

    /** Whether every tick is a multiple of the instrument's own. */
    boolean isOn(final long own) {
        for (final long tick : size) {
            if (tick % own != 0) {
                return false;
            }
        }
        return true;
    }
}
