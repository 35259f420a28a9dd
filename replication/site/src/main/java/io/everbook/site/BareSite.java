package io.everbook.site;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.everbook.embedded.StopPoints;
import io.everbook.site.aeron.AeronRelease;
import io.everbook.site.consensus.Nomination;
import io.everbook.site.consensus.Pauses;
import io.everbook.site.lifecycle.SiteContexts;
import io.everbook.site.lifecycle.SiteDriverClaim;
import io.everbook.site.log.ArchiveTail;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.SiteParts;
import org.agrona.CloseHelper;

/**
 * What a site stands on, without the exchange: driver, archive and consensus module with the very settings of a site,
 * and a service of the caller's. It shows what the exchange adds to the cost of agreeing on a log.
 *
 * <p>It neither asks its peers for their configurations nor answers inquiries, and refuses nothing: no exchange must
 * ever be run on it.
 */
public final class BareSite implements AutoCloseable {
    private final SiteResources ground;
    private SiteDriverClaim claim;
    private Archive archive;
    private ConsensusModule consensusModule;
    private ClusteredServiceContainer container;

    private BareSite(final SiteConfig config, final Halt halt) {
        AeronRelease.require();
        ground = new SiteResources(config, SiteParts.real(StopPoints.NONE, halt, System.out), () -> halt.halt(0));
    }

    /**
     * Starts it.
     *
     * @param config  of the site that it stands for, concluded.
     * @param service in the exchange's place.
     * @param halt    what ends the process when a part of it has failed.
     * @return it, running.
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
        claim = new SiteDriverClaim(ground);
        claim.launchDriver();
        final SiteContexts contexts =
            new SiteContexts(ground, new Nomination(ground.roster(), ground.config.timers(), () -> -1), new Pauses());
        archive = ArchiveTail.launch(ground.directory.archive(), contexts::archive, () -> { });
        consensusModule = contexts.launchConsensusModule(ground.state);
        container = ClusteredServiceContainer.launch(contexts.container(service));
    }

    @Override
    public void close() {
        ground.beginClosing();
        CloseHelper.quietCloseAll(consensusModule, container, archive, ground, claim);
    }
}
