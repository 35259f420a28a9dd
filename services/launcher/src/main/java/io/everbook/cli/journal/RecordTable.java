package io.everbook.cli.journal;

import io.everbook.cli.support.Table;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats records as a table with one row per command or event. Most header fields and all empty fields are omitted.
 */
final class RecordTable {
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS").withZone(ZoneOffset.UTC);

    private final Table table =
        new Table(">  sequence", "time, UTC", "session", "%-24s".formatted("message"), "fields");

    List<String> lines(final DecodedRecord record) {
        row(Table.Tone.STRONG, record.header().get("sequence"),
            TIME.format(DecodedRecord.time((Long) record.header().get("timeNs"))), "", record.command());
        record.events().forEach(event -> row(
            event.name().matches(".*(Rejected|Refused)") ? Table.Tone.BAD : Table.Tone.PLAIN, "", "", "  ", event));
        return table.take(Table.isTerminal());
    }

    private void row(
        final Table.Tone tone, final Object sequence, final String time, final String indent,
        final DecodedMessage message) {
        final Map<String, String> fields = new LinkedHashMap<>();
        message.forEach((path, value) -> fields.put(path, DecodedMessage.text(value)));
        table.row(tone, sequence, time, fields.get("header.session"), indent + message.name(),
            fields.entrySet().stream()
            .filter(field -> !"-".equals(field.getValue())
                && (!field.getKey().startsWith("header.") || field.getKey().equals("header.instrument")))
            .map(field -> field.getKey().replace("header.", "") + '=' + field.getValue())
            .collect(Collectors.joining(" ")));
    }
}
