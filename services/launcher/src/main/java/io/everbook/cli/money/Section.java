package io.everbook.cli.money;

import io.everbook.cli.support.Report;
import io.everbook.cli.support.Table;
import io.everbook.cli.support.VenueNames;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Rows that are reported as a table or as a JSON array, with the same names. A name after {@code >} aligns right. */
final class Section {
    private final List<Map<String, Object>> rows = new ArrayList<>();
    private final String[] columns;
    private final Table table;

    Section(final String... columns) {
        this.columns = columns;
        table = new Table(columns);
    }

    static Map<String, Object> object(final String[] columns, final Object... cells) {
        final Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < columns.length; i++) {
            final String key = columns[i].replace(">", "");
            object.put(key, plain(cells[i]));
            if (cells[i] instanceof VenueNames.Named named && named.name() != null) {
                object.put(key + "Name", named.name());
            }
        }
        return object;
    }

    /** Programs read ids, because a name can change. */
    static Object plain(final Object cell) {
        return cell instanceof VenueNames.Named named ? named.id() : cell;
    }

    void row(final Object... cells) {
        rows.add(object(columns, cells));
        table.row(Table.Tone.PLAIN, cells);
    }

    void print(final Report report, final String key, final String title) {
        report.field(key, rows);
        if (!rows.isEmpty()) {
            report.line("%n%s", title);
            table.print(report);
        }
    }
}
