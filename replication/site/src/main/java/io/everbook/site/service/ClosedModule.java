package io.everbook.site.service;

import io.aeron.cluster.client.ClusterException;
import io.everbook.site.aeron.AeronTexts;

/**
 * Handles requests to a consensus module that has closed. A stopping site closes it while the service may still be
 * applying the log. Such requests can be dropped, because the service repeats them in the next term. Stateless.
 */
final class ClosedModule {
    private ClosedModule() {
    }

    /** Rethrows a failure that has any other cause. */
    static void tolerate(final ClusterException failure) {
        if (AeronTexts.MODULE_CLOSED.stream().noneMatch(failure.getMessage()::contains)) {
            throw failure;
        }
    }
}
