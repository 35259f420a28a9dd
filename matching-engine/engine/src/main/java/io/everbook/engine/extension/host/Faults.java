package io.everbook.engine.extension.host;

import io.everbook.api.EverbookException;

/** Classifies and describes what an extension throws (EXT-4). */
public final class Faults {
    private Faults() {
    }

    /** Whether it depends on this process, so that other sites may not see it and it must not become a result. */
    static boolean isLocal(final Throwable thrown) {
        return thrown instanceof LinkageError
            || thrown instanceof VirtualMachineError && !(thrown instanceof StackOverflowError);
    }

    /** Wraps a fault, whose own methods may throw. The result takes over its stack, because logs show only the top. */
    public static EverbookException describe(final String what, final Throwable thrown) {
        try {
            final EverbookException described = new EverbookException(what + ": " + thrown, thrown);
            described.setStackTrace(thrown.getStackTrace());
            return described;
        } catch (final Throwable ex) {
            return new EverbookException(what + ": " + thrown.getClass().getName());
        }
    }
}
