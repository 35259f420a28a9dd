package io.everbook.site.consensus;

import io.everbook.site.aeron.AeronField;

import java.util.function.IntSupplier;

/**
 * Has the consensus module let in as many connections as the engine's limit in force (CAP-1). Aeron Cluster copies its
 * own limit from the context once, so it is set in the copy. It follows the engine's and is never ahead: the engine
 * would not know a connection beyond its own.
 *
 * <p>For the consensus module's thread alone, but for {@link #attachTo}.
 */
final class ConsensusLimit {
    private final IntSupplier inForce;
    private volatile Object manager;
    private int applied;

    /** Of a limit that is 0 until it is known; the configuration's holds so long. */
    ConsensusLimit(final IntSupplier inForce) {
        this.inForce = inForce;
    }

    void attachTo(final Object sessionManager) {
        manager = sessionManager;
    }

    /** This site leads, and is about to hear the clients. */
    void apply() {
        final int limit = inForce.getAsInt();
        if (limit != applied && manager != null) {
            AeronField.MAX_SESSIONS.setInt(manager, limit);
            applied = limit;
        }
    }
}
