package io.everbook.site.aeron.consensus;

import io.everbook.site.aeron.AeronField;

import java.util.function.IntSupplier;

/**
 * Keeps the consensus module's session limit equal to the engine's connection limit (CAP-1). Aeron Cluster copies the
 * limit from its context once, so this class updates the copy. The limit is never raised ahead of the engine's, which
 * could not track the additional connections.
 *
 * <p>Used by the consensus module's thread, except for {@link #attachTo}.
 */
final class ConsensusLimit {
    private final IntSupplier inForce;
    private volatile Object manager;
    private int applied;

    /** The supplier returns 0 until the limit is known. The configured limit applies until then. */
    ConsensusLimit(final IntSupplier inForce) {
        this.inForce = inForce;
    }

    void attachTo(final Object sessionManager) {
        manager = sessionManager;
    }

    /** Called on the leader before it polls the ingress. */
    void apply() {
        final int limit = inForce.getAsInt();
        if (limit != applied && manager != null) {
            AeronField.MAX_SESSIONS.setInt(manager, limit);
            applied = limit;
        }
    }
}
