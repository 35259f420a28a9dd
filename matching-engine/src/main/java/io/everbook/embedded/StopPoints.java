package io.everbook.embedded;

/**
 * A hook for crash tests, which is called on the thread that reaches a {@link StopPoint}. It may block the thread, halt
 * the process or throw. An exception is treated as a failure at that point.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. It has no replacement.
 *
 * @hidden
 */
@FunctionalInterface
public interface StopPoints {
    /** A hook that does nothing. */
    StopPoints NONE = (point, sequence) -> {
    };

    /**
     * Called when a stop point is reached.
     *
     * @param point the stop point.
     * @param sequence the sequence of the command or the snapshot.
     */
    void reached(StopPoint point, long sequence);
}
