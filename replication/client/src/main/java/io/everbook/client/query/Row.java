package io.everbook.client.query;

import io.everbook.api.EverbookException;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One row of a page. A page is a series of texts: an empty one starts a row, and then names and values alternate. A
 * later release can therefore add fields.
 */
public record Row(Map<String, String> fields) {
    /** Decodes a page. */
    public static List<Row> parse(final byte[] page) {
        final List<Row> rows = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(page))) {
            while (in.available() > 0) {
                final String field = in.readUTF();
                if (field.isEmpty()) {
                    rows.add(new Row(new LinkedHashMap<>()));
                } else {
                    rows.get(rows.size() - 1).fields.put(field, in.readUTF());
                }
            }
        } catch (final IOException | IndexOutOfBoundsException ex) {
            throw new EverbookException("the leader sent a malformed page", ex);
        }
        return rows;
    }

    /** {@return a field, or null if it is absent} */
    public String text(final String field) {
        return fields.get(field);
    }

    /** {@return a field of 64 bits} */
    public long number(final String field) {
        return Long.parseLong(text(field));
    }

    /** {@return a field of 32 bits} */
    public int integer(final String field) {
        return Integer.parseInt(text(field));
    }
}
