package io.everbook.cli.journal;

import io.everbook.cli.support.Json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The output formats of {@code everbook journal dump}. */
enum DumpFormat {
    /** Aligned rows with the most important fields. */
    TABLE {
        @Override
        Function<DecodedRecord, List<String>> writer(final Set<String> columns) {
            return new RecordTable()::lines;
        }
    },

    /** One line each for the header, the command and every event, with all fields. */
    TEXT {
        @Override
        Function<DecodedRecord, List<String>> writer(final Set<String> columns) {
            return DecodedRecord::toLines;
        }
    },
    /** One JSON object per record, each on its own line. */
    JSON {
        @Override
        Function<DecodedRecord, List<String>> writer(final Set<String> columns) {
            return record -> List.of(Json.withNulls(record.toJson()));
        }
    },
    /** One row per message, starting with the command, and a column for every field of any message. */
    CSV {
        @Override
        List<String> header(final Set<String> columns) {
            return List.of(RECORD_COLUMNS.stream().map("record."::concat).collect(Collectors.joining(","))
                + ",record.checksum,place,message," + String.join(",", columns));
        }

        @Override
        Function<DecodedRecord, List<String>> writer(final Set<String> columns) {
            return record -> rows(record, columns);
        }

        private List<String> rows(final DecodedRecord record, final Set<String> columns) {
            final List<String> lines = new ArrayList<>();
            lines.add(row(record, 0, record.command(), columns));
            record.events().forEach(event -> lines.add(row(record, lines.size(), event, columns)));
            return lines;
        }
    };

    private static final List<String> RECORD_COLUMNS =
        List.of("sequence", "epoch", "timeNs", "logPosition", "connection", "firstExecutionId", "eventCount");

    /** Returns the lines that precede the first record. */
    List<String> header(final Set<String> columns) {
        return List.of();
    }

    /** Returns a function that formats a record as lines, given the fields of all messages. */
    abstract Function<DecodedRecord, List<String>> writer(Set<String> columns);

    private static String row(
        final DecodedRecord record, final int place, final DecodedMessage message, final Set<String> columns) {
        final Map<String, Object> fields = new HashMap<>();
        message.forEach(fields::put);
        return RECORD_COLUMNS.stream().map(column -> String.valueOf(record.header().get(column)))
            .collect(Collectors.joining(",")) + ',' + record.checksumText() + ',' + place + ',' + message.name() + ','
            + columns.stream().map(column -> cell(fields.get(column))).collect(Collectors.joining(","));
    }

    private static String cell(final Object value) {
        final String text = value == null ? "" : DecodedMessage.text(value);
        return "-".equals(text) ? "" : value instanceof String ? quoted(text) : text;
    }

    /** Quotes untrusted text so that it stays in one cell and is not evaluated as a spreadsheet formula. */
    private static String quoted(final String text) {
        final String plain = "=+-@".indexOf(text.charAt(0)) < 0 ? text : '\'' + text;
        return plain.matches("[^,;\"]*") ? plain : '"' + plain.replace("\"", "\"\"") + '"';
    }
}
