package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;

/** Named values in a table of one row. Each is 0 at first. */
public final class Variables<V extends Enum<V>> {
    private final Table table;

    /** Opens the table, with a column for each name. */
    public Variables(final ExtensionHost host, final TableId id, final V[] names) {
        table = id.open(host, names.length);
    }

    public long get(final V name) {
        return table.size() == 0 ? 0 : table.get(0, name.ordinal());
    }

    public void set(final V name, final long value) {
        if (get(name) != value) {
            table.set(table.size() == 0 ? table.findOrAdd(0) : 0, name.ordinal(), value);
        }
    }

    public void add(final V name, final long amount) {
        set(name, get(name) + amount);
    }
}
