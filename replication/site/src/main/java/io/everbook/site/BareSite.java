package io.everbook.site;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.everbook.embedded.StopPoints;
import io.everbook.site.aeron.AeronRelease;
import io.everbook.site.aeron.consensus.Nomination;
import io.everbook.site.aeron.consensus.Pauses;
import io.everbook.site.aeron.log.ArchiveTail;
import io.everbook.site.lifecycle.SiteContexts;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.SiteParts;
import org.agrona.CloseHelper;

/**
 * Runs a site's media driver, archive and consensus module with a service supplied by the caller instead of the
 * exchange. Benchmarks use it as the baseline for the cost of consensus.
 *
 * <p>It does not compare configurations with its peers, serve inquiries or make the start-up checks, so it must never
 * host a real exchange.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use {@link Site} instead.
 *
 * @hidden
 */
public final class BareSite implements AutoCloseable {
    private final SiteResources resources;
    private Archive archive;
    private ConsensusModule consensusModule;
    private ClusteredServiceContainer container;

    private BareSite(final SiteConfig config, final Halt halt) {
        AeronRelease.require();
        resources = new SiteResources(config, SiteParts.real(StopPoints.NONE, halt, System.out), () -> halt.halt(0));
    }

    /**
     * Starts the components.
     *
     * @param config a concluded site configuration.
     * @param service the service to run instead of the exchange.
     * @param halt ends the process when a component fails.
     * @return the running site.
     */
    public static BareSite launch(final SiteConfig config, final ClusteredService service, final Halt halt) {
        final BareSite site = new BareSite(config, halt);
        try {
            site.start(service);
            return site;
        } catch (final Throwable ex) {
            site.close();
            throw ex;
        }
    }

    private void start(final ClusteredService service) {
        resources.claimDriverDirectory();
        resources.launchDriver();
        final SiteContexts contexts =
            new SiteContexts(
                resources, new Nomination(resources.roster(), resources.config.timers(), () -> -1), new Pauses());
        archive = ArchiveTail.launch(resources.directory.archive(), contexts::archive, () -> { });
        consensusModule = contexts.launchConsensusModule(resources.state, null);
        container = ClusteredServiceContainer.launch(contexts.container(service));
    }

    @Override
    public void close() {
        resources.beginClosing();
        CloseHelper.quietCloseAll(consensusModule, container, archive, resources);
    }
}
