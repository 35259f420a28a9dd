package io.everbook.cli.daily;

import io.everbook.cli.support.Report;
import io.everbook.cli.support.Table;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Rows that are printed as a table, or as a JSON array of objects whose keys are the columns. */
final class ResultTable {
    private final List<Map<String, Object>> objects = new ArrayList<>();
    private final String[] columns;
    private final Table table;

    /** A column that starts with '>' is aligned to the right. */
    ResultTable(final String... columns) {
        this.columns = columns;
        table = new Table(Stream.of(columns)
            .map(column -> column.replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT)).toArray(String[]::new));
    }

    ResultTable row(final Object... cells) {
        final Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < columns.length; i++) {
            object.put(columns[i].replace(">", ""), cells[i]);
        }
        objects.add(object);
        table.row(Table.Tone.PLAIN, cells);
        return this;
    }

    void print(final Report report, final String key) {
        if (objects.isEmpty()) {
            report.line("no %s", key);
        } else {
            table.print(report);
        }
        report.field(key, objects);
    }

    /** Prints the only row, with one line for each field that has a value. */
    void printOne(final Report report) {
        objects.get(0).forEach((key, value) -> {
            if (value != null) {
                report.field(key, value)
                    .line("%-16s %s", key.replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT), value);
            }
        });
    }
}
