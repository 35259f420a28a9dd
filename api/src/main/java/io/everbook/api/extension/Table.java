package io.everbook.api.extension;

/**
 * Rows of {@code long} values with a unique key each. The engine stores them, includes them in snapshots and the state
 * hash, and rolls back the writes of a call that fails (rule EXT-3).
 *
 * <p>A row keeps its number until it is removed, also across restarts, so rows can refer to each other. A new row takes
 * the most recently freed number, or else {@link #limit()}. All operations take constant time.
 */
public interface Table {
    /** No row. */
    int NONE = -1;

    /**
     * Finds a row.
     *
     * @param key its key.
     * @return its number, or {@link #NONE}.
     */
    int find(long key);

    /**
     * Finds a row, and adds one that holds zeros if there is none.
     *
     * @param key its key.
     * @return its number.
     */
    int findOrAdd(long key);

    /**
     * Removes a row.
     *
     * @param row its number.
     */
    void remove(int row);

    /**
     * Reads the key of a row.
     *
     * @param row its number.
     * @return its key.
     */
    long key(int row);

    /**
     * Reads a value.
     *
     * @param row the number of a row, or {@link #NONE}, which holds zeros.
     * @param column the column, from 0.
     * @return the value.
     */
    long get(int row, int column);

    /**
     * Writes a value.
     *
     * @param row the number of a row.
     * @param column the column, from 0.
     * @param value the value.
     */
    void set(int row, int column, long value);

    /**
     * Checks a row number, for a scan from 0 to {@link #limit()}.
     *
     * @param row any number.
     * @return whether there is such a row.
     */
    boolean exists(int row);

    /** {@return the highest row number ever used, plus 1} */
    int limit();

    /** {@return the number of rows} */
    int size();
}
