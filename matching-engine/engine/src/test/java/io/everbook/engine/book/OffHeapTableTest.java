package io.everbook.engine.book;

import io.everbook.engine.freeze.Freeze;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class OffHeapTableTest {
    /** Rows at this distance leave most pieces of a table unchanged. */
    private static final int STRIDE = 1_000;

    @Test
    void shouldRefuseTheRowBeyondATable() {
        final OffHeapTable table = new OffHeapTable(4, Long.BYTES);

        assertThatThrownBy(() -> table.get(4, 0)).hasMessage("row 4 of 4");
        assertThatThrownBy(() -> table.put(4, 0, 0)).hasMessage("row 4 of 4");
    }

    /** The sizes are part of one piece, several pieces, and more than one block. */
    @ParameterizedTest
    @ValueSource(ints = {4, 4_096, 67_584})
    void shouldKeepTheRowsOfAFreezeWhileTheTableGrowsAndChanges(final int rows) {
        final OffHeapTable table = new OffHeapTable(4, Long.BYTES);
        table.grow(rows);
        IntStream.range(0, rows).forEach(row -> table.put(row, 0, row + 1));
        final Freeze freeze = new Freeze(null);
        final OffHeapTable frozen = freeze.copy(table);

        table.grow(2 * rows);
        IntStream.iterate(0, row -> row < rows, row -> row + STRIDE).forEach(row -> table.put(row, 0, -1));
        freeze.complete();

        assertThat(IntStream.range(0, rows).filter(row -> frozen.get(row, 0) != row + 1)).isEmpty();
        assertThatThrownBy(() -> frozen.get(rows, 0)).hasMessage("row " + rows + " of " + rows);
        freeze.end();
        assertThatThrownBy(() -> frozen.get(0, 0)).hasMessage("row 0 of 0");
    }
}
