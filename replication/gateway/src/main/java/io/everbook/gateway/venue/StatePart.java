package io.everbook.gateway.venue;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A named part of the state that a checkpoint holds.
 *
 * @param <T>     an immutable record, which another thread writes to the checkpoint.
 * @param name    the part's key in the checkpoint.
 * @param type    the class of the record.
 * @param save    copies the current state.
 * @param restore sets the state, before the first record is read.
 */
public record StatePart<T>(String name, Class<T> type, Supplier<T> save, Consumer<T> restore) {
}
