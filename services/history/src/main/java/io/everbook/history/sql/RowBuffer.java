package io.everbook.history.sql;

import java.math.BigDecimal;

/** Collects new rows of one table, value by value in the order of its columns. It is used by one thread. */
public interface RowBuffer {
    /** The number that stands for NULL. */
    long NULL = Long.MIN_VALUE;

    /** Adds a BIGINT. */
    RowBuffer int64(long value);

    /** Adds an INTEGER. */
    RowBuffer int32(int value);

    /** Adds a BOOLEAN. */
    RowBuffer flag(boolean value);

    /** Adds a TEXT, which may be null. */
    RowBuffer text(String value);

    /** Adds a decimal with exactly that many places. */
    RowBuffer decimal(long units, int places);

    /** Adds a decimal, which may be null. */
    RowBuffer decimal(BigDecimal value);

    /** Leaves some columns NULL. */
    RowBuffer nulls(int count);

    /** Ends a row after its last value. */
    void endRow();

    /** Forgets the collected rows, and returns the statement that inserts them. Another thread may run it. */
    Runnable take();
}
