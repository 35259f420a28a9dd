package io.everbook.site.generation;

import io.everbook.protocol.StandbyAction;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * An operator's request to one site.
 *
 * @param sites a bit mask of site ids: the new members, or the designated standby.
 */
public record AdminRequest(
    StandbyAction action, int sites, boolean isForced, boolean keepsTrading, Attribution mandate) {
    /** The result: a report of {@code name=value} lines, or the reason for a refusal. */
    public record Response(boolean isDone, String text) {
    }

    /**
     * A request that awaits its result.
     *
     * @param sinceNs its arrival time by {@link System#nanoTime()}.
     * @param isKeyInForce whether it came with a person's key that has not been revoked and has not expired since.
     */
    public record Taken(
        AdminRequest order, long sinceNs, boolean needsTwoPersons, BooleanSupplier isKeyInForce,
        CompletableFuture<Response> answer) {
    }

    /** {@return a copy attributed to an authenticated person} */
    public AdminRequest by(final String person) {
        return new AdminRequest(action, sites, isForced, keepsTrading, new Attribution(person, mandate.reason()));
    }

    /** {@return whether the requests differ at most in their person and reason} */
    public boolean asksTheSameAs(final AdminRequest other) {
        return other.equals(new AdminRequest(action, sites, isForced, keepsTrading, other.mandate));
    }
}
