package io.everbook.engine;

import io.everbook.api.internal.Internal;

/**
 * Receives the result of a query as rows of named fields.
 *
 * @hidden
 */
@Internal
public interface RowSink {
    /** {@return this sink, after starting a new row} */
    RowSink row();

    /**
     * Adds a field to the current row.
     *
     * @param field the field's name.
     * @param value the value, which is sent as text; null omits the field.
     * @return this sink.
     */
    RowSink put(String field, Object value);
}
