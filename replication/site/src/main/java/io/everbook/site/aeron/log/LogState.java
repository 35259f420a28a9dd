package io.everbook.site.aeron.log;

import io.aeron.cluster.service.ClientSession;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The state that a member needs to start from a position in the log. It is fully determined by the log before that
 * position, so the service can capture it without the consensus module.
 *
 * @param position the log position, up to which everything is committed and applied.
 * @param timeNs of the log's newest message.
 * @param sessions the sessions open at that position.
 * @param service the service's state, available when the engine snapshot is complete.
 */
public record LogState(
    long position, long timeNs, List<ClientSession> sessions, CompletableFuture<ServiceSnapshot> service) {
}
