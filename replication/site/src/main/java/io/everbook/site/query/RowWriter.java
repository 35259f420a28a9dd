package io.everbook.site.query;

import io.everbook.client.query.Row;
import io.everbook.engine.RowSink;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes the pages that {@link Row} reads. Not thread safe. */
public record RowWriter(DataOutputStream out) implements RowSink {
    @Override
    public RowSink row() {
        return write("");
    }

    @Override
    public RowSink put(final String field, final Object value) {
        return value == null ? this : write(field).write(value.toString());
    }

    private RowWriter write(final String text) {
        try {
            out.writeUTF(text);
            return this;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
