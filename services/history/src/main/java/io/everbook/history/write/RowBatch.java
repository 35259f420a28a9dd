package io.everbook.history.write;

import io.everbook.api.JournalRecord;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import org.agrona.collections.LongArrayList;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The new rows of whole records, until they are committed. */
final class RowBatch {
    private final Map<Table, List<Object[]>> rows = new EnumMap<>(Table.class);
    private final int[] ordinals = new int[Table.values().length];
    private final LongArrayList checksums = new LongArrayList();
    private long sequence;
    private long timeNs;
    private int size;

    void begin(final JournalRecord record) {
        sequence = record.sequence();
        timeNs = record.timeNs();
        checksums.addLong(record.checksum());
        Arrays.fill(ordinals, 0);
    }

    long sequence() {
        return sequence;
    }

    long timeNs() {
        return timeNs;
    }

    /** Returns the number of rows that the current record has added to a table. */
    int ordinal(final Table table) {
        return ordinals[table.ordinal()];
    }

    void add(final Table table, final Object... values) {
        rows.computeIfAbsent(table, unused -> new ArrayList<>()).add(values);
        take(table);
    }

    /** Counts a row, and returns its ordinal. */
    int take(final Table table) {
        size++;
        return ordinals[table.ordinal()]++;
    }

    /** Leaves an ordinal unused. */
    void skip(final Table table) {
        ordinals[table.ordinal()]++;
    }

    /** Adds a row that begins with the sequence, the ordinal and the time. */
    void addNumbered(final Table table, final Object... values) {
        add(table, join(new Object[] {sequence, ordinal(table), timeNs}, values));
    }

    static Object[] join(final Object[] first, final Object[] second) {
        final Object[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    static <N extends Number> N unlessZero(final N number) {
        return number.longValue() == 0 ? null : number;
    }

    int size() {
        return size;
    }

    int records() {
        return checksums.size();
    }

    void flush(final Sql sql, final List<Runnable> writes) {
        final ByteBuffer packed = ByteBuffer.allocate(Long.BYTES * checksums.size());
        checksums.forEachOrderedLong(packed::putLong);
        final long last = sequence;
        writes.add(() -> sql.update("INSERT INTO history_checksums VALUES (?, ?)", last, packed.array()));
        rows.forEach((table, values) -> writes.add(() -> sql.write(table, values)));
        rows.clear();
        checksums.clear();
        size = 0;
    }
}
