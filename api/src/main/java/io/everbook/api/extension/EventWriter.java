package io.everbook.api.extension;

/** Writes the values of an event in order. */
public interface EventWriter {
    /**
     * Appends one of at most 12 values.
     *
     * @param value the value.
     * @return this.
     */
    EventWriter add(long value);
}
