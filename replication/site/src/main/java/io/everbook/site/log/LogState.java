package io.everbook.site.log;

import io.aeron.cluster.service.ClientSession;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What a member of the cluster needs to begin at a position of its log, and not at the log's beginning. All of it
 * follows from the log below: the service, which reads the log too, knows as much of it as the consensus module does.
 *
 * @param position of the log: all below is committed, and applied by the service.
 * @param timeNs   of the log's newest message.
 * @param sessions open there.
 * @param service  what the service begins with, once the engine's snapshot is finished.
 */
public record LogState(
    long position, long timeNs, List<ClientSession> sessions, CompletableFuture<ServiceSnapshot> service) {
}
