package io.everbook.embedded;

import io.everbook.engine.MatchingEngine;

import java.util.function.Consumer;

/**
 * Logs the exceptions of custom policies, because the PolicyFailed event has too little detail for debugging.
 * Consecutive identical failures are logged once. It is used on the engine's thread.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use
 * {@link EmbeddedConfig.Builder#messages} instead.
 *
 * @hidden
 */
public final class PolicyComplaints {
    private final Consumer<String> messages;
    private String last = "";

    /**
     * Creates a reporter.
     *
     * @param messages receives the warnings.
     */
    public PolicyComplaints(final Consumer<String> messages) {
        this.messages = messages;
    }

    /**
     * Reports the policy failure of the last command, if there was one.
     *
     * @param engine the engine that applied the command.
     */
    public void look(final MatchingEngine engine) {
        final Exception failure = engine.policyFailure();
        if (failure != null) {
            logFailure(engine.sequence(), failure);
        }
    }

    private void logFailure(final long sequence, final Exception failure) {
        final StackTraceElement[] places = failure.getStackTrace();
        final String what = failure + (places.length == 0 ? "" : " at " + places[0]);
        if (!what.equals(last)) {
            last = what;
            messages.accept("a policy failed at sequence " + sequence + ", see the PolicyFailed event: " + what);
        }
    }
}
