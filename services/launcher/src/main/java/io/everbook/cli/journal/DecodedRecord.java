package io.everbook.cli.journal;

import io.everbook.api.JournalRecord;
import io.everbook.api.Memos;
import io.everbook.embedded.JournalReplay;
import io.everbook.engine.EventBuffer;
import io.everbook.protocol.MemoDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.agrona.DirectBuffer;

/**
 * A journal record decoded into the field names of the schema.
 *
 * @param events what the command caused, in order.
 */
record DecodedRecord(Map<?, ?> header, DecodedMessage command, List<DecodedMessage> events, long checksum) {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Decodes a record into a copy that does not depend on the record's buffer. */
    static DecodedRecord of(final Schema schema, final JournalRecord record) {
        return new DecodedRecord(schema.recordHeader(record.buffer(), record.offset()), command(schema, record),
            events(schema, record.buffer(), record.eventsOffset(), record.eventsLength()), record.checksum());
    }

    /** Shows a memo as the command's last field, with each FIX separator replaced by a vertical bar. */
    private static DecodedMessage command(final Schema schema, final JournalRecord record) {
        final byte[] memo = Memos.of(record);
        final DecodedMessage command = schema.message(record.buffer(), record.commandOffset(), record.commandLength()
            - (memo == null ? 0 : HEADER_LENGTH + MemoDecoder.textHeaderLength() + memo.length));
        if (memo == null) {
            return command;
        }
        final Map<String, Object> fields = new LinkedHashMap<>(command.fields());
        fields.put("memo", new String(memo, StandardCharsets.ISO_8859_1).replace('\u0001', '|'));
        return new DecodedMessage(command.name(), fields);
    }

    /** Returns this record's command and checksum with the output that a replay computed. */
    DecodedRecord computed(final Schema schema, final JournalReplay replay) {
        final EventBuffer output = replay.events();
        final Map<Object, Object> fields = new LinkedHashMap<>(header);
        fields.put("epoch", replay.engine().epoch());
        fields.put("timeNs", replay.engine().timeNs());
        fields.put("firstExecutionId", replay.firstExecutionId());
        fields.put("eventsLength", (long) output.eventsLength());
        fields.put("eventCount", (long) output.count());
        return new DecodedRecord(fields, command,
            events(schema, output.buffer(), output.eventsOffset(), output.eventsLength()), checksum);
    }

    /** Decodes consecutive messages. A truncated message is returned as raw bytes. */
    static List<DecodedMessage> events(
        final Schema schema, final DirectBuffer buffer, final int offset, final int length) {
        final List<DecodedMessage> events = new ArrayList<>();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final int end = offset + length;
        for (int at = offset; at < end;) {
            final int next = end - at < HEADER_LENGTH
                ? end : at + HEADER_LENGTH + header.wrap(buffer, at).blockLength();
            events.add(schema.message(buffer, at, Math.min(next, end) - at));
            at = next;
        }
        return events;
    }

    /** Visits every message name and field with its path, such as {@code command.header.session}. */
    void forEach(final BiConsumer<String, Object> sink) {
        DecodedMessage.forEach("", header, sink);
        visit("command", command, sink);
        for (int i = 0; i < events.size(); i++) {
            visit("event " + (i + 1), events.get(i), sink);
        }
        sink.accept("checksum", checksumText());
    }

    private static void visit(
        final String place, final DecodedMessage message, final BiConsumer<String, Object> sink) {
        sink.accept(place, message.name());
        message.forEach((path, value) -> sink.accept(place + '.' + path, value));
    }

    /** Returns whether the command or an event has the value in a field with one of the unqualified names. */
    boolean holds(final Set<String> names, final long value) {
        final boolean[] found = {holds(command, names, value)};
        events.forEach(event -> found[0] |= holds(event, names, value));
        return found[0];
    }

    private static boolean holds(final DecodedMessage message, final Set<String> names, final long value) {
        final boolean[] found = {false};
        message.forEach((path, held) -> found[0] |=
            held instanceof Long number && number == value && names.contains(path.substring(path.indexOf('.') + 1)));
        return found[0];
    }

    /** Returns the header fields, command, events and checksum as a map for JSON. */
    Map<String, Object> toJson() {
        final Map<String, Object> object = DecodedMessage.withoutPadding(header);
        object.put("command", command.toJson());
        object.put("events", events.stream().map(DecodedMessage::toJson).toList());
        object.put("checksum", checksumText());
        return object;
    }

    /** Formats the record as one line each for the header, the command and every event. */
    List<String> toLines() {
        final List<String> lines = new ArrayList<>();
        final StringBuilder own = new StringBuilder("record");
        DecodedMessage.forEach("", header, (path, value) -> own.append(' ').append(path).append('=').append(value));
        lines.add(own.append(" time=").append(time()).append(" checksum=").append(checksumText()).toString());
        lines.add("  command " + command);
        events.forEach(event -> lines.add("  event " + event));
        return lines;
    }

    private Instant time() {
        return time((Long) header.get("timeNs"));
    }

    /** Converts nanoseconds since the Unix epoch to an instant. */
    static Instant time(final long timeNs) {
        final long second = TimeUnit.SECONDS.toNanos(1);
        return Instant.ofEpochSecond(Math.floorDiv(timeNs, second), Math.floorMod(timeNs, second));
    }

    /** Formats the checksum in hexadecimal. */
    String checksumText() {
        return "0x" + Long.toHexString(checksum);
    }

    /**
     * Returns this record's value and the other's for each field that differs, by path and in record order. A missing
     * field has the value {@code absent}.
     */
    Map<String, List<String>> differences(final DecodedRecord other) {
        final Map<String, String> ours = texts();
        final Map<String, String> theirs = other.texts();
        final Map<String, List<String>> differences = new LinkedHashMap<>();
        ours.forEach((path, text) -> note(differences, path, text, theirs.getOrDefault(path, "absent")));
        theirs.forEach((path, text) -> note(differences, path, ours.getOrDefault(path, "absent"), text));
        return differences;
    }

    private Map<String, String> texts() {
        final Map<String, String> texts = new LinkedHashMap<>();
        forEach((path, value) -> texts.put(path, DecodedMessage.text(value)));
        return texts;
    }

    private static void note(
        final Map<String, List<String>> differences, final String path, final String ours, final String theirs) {
        if (!ours.equals(theirs)) {
            differences.putIfAbsent(path, List.of(ours, theirs));
        }
    }
}
