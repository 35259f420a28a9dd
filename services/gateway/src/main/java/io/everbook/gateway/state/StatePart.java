package io.everbook.gateway.state;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A named part of the state that a checkpoint holds.
 *
 * @param <T> an immutable record, which another thread writes to the checkpoint.
 * @param name the part's key in the checkpoint.
 * @param capture fixes the current state, and returns what completes its copy on any thread.
 * @param restore sets the state, before the first record is read.
 * @param salvage receives the state of a checkpoint that cannot be resumed, before any other is restored.
 * @param isOptional whether a checkpoint without this part can be resumed.
 */
public record StatePart<T>(
    String name, Class<T> type, Supplier<Supplier<T>> capture, Consumer<T> restore, Consumer<T> salvage,
    boolean isOptional) {
    /** Creates a part that a checkpoint must have. */
    public StatePart(
        final String name, final Class<T> type, final Supplier<Supplier<T>> capture, final Consumer<T> restore,
        final Consumer<T> salvage) {
        this(name, type, capture, restore, salvage, false);
    }

    /** {@return a capture that makes the whole copy on the gateway's thread} */
    public static <T> Supplier<Supplier<T>> atOnce(final Supplier<T> save) {
        return () -> {
            final T state = save.get();
            return () -> state;
        };
    }

    /** Restores this part from the parts of a checkpoint. */
    public void restoreFrom(final Map<String, Object> parts) {
        if (parts.containsKey(name)) {
            restore.accept(type.cast(parts.get(name)));
        }
    }

    /** Offers this part of a checkpoint for salvage, if the checkpoint has it. */
    public void salvageFrom(final Map<String, Object> parts) {
        Optional.ofNullable(type.cast(parts.get(name))).ifPresent(salvage);
    }
}
