package io.everbook.site.lifecycle;

import io.everbook.site.SiteConfig;
import io.everbook.site.SiteDurability;
import io.everbook.site.generation.Generation;
import io.everbook.site.promotion.ColdStart;
import io.everbook.site.recovery.PeerSurvey;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.SiteDirectory;
import io.everbook.site.state.SiteState;

import java.util.concurrent.TimeUnit;

/**
 * What a member that starts finds out before it votes: that a quorum answers and agrees with it, that it can reach the
 * leader's log, and that no standby has been promoted meanwhile. It says what it waits for.
 */
final class Admission implements AutoCloseable {
    private static final long SAY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final SiteResources ground;
    private final SiteState state;
    private final SiteDirectory directory;
    private final ColdStart cold;
    private final PeerSurvey survey;
    private long sayNs;

    Admission(final SiteResources ground, final Generation generation, final ColdStart cold) {
        this.ground = ground;
        this.cold = cold;
        state = ground.state;
        directory = ground.directory;
        survey = survey(ground.config, generation);
        sayNs = System.nanoTime() + SAY_INTERVAL_NS;
    }

    /** True when the site may vote; it isn't asked again then. */
    boolean poll() {
        final boolean isQuorum = survey.poll();
        if (isQuorum && (survey.hasLeader() || cold.isAllowed()) && !state.standing().isEnding()) {
            admit();
            return true;
        }
        waitFor(isQuorum ? cold.waitingFor() : survey.waitingFor(), isQuorum);
        return false;
    }

    @Override
    public void close() {
        survey.close();
    }

    /** A later generation's log begins empty on all; a site that came to it with nothing is marked incomplete. */
    private PeerSurvey survey(final SiteConfig config, final Generation generation) {
        final boolean lostTail = directory.isIncomplete()
            || (config.durability() == SiteDurability.MEMORY_QUORUM || directory.ranUnsynced())
            && directory.rebootedWithoutStop();
        final boolean asks = !config.acceptsLostTail();
        return new PeerSurvey(
            config, generation, asks && lostTail, asks && directory.isFresh() && generation.number() == 0);
    }

    private void waitFor(final String what, final boolean isOutage) {
        state.outage(isOutage ? what : "");
        if (System.nanoTime() - sayNs > 0) {
            ground.reporter.say("role=STARTING waiting for " + what);
            sayNs += SAY_INTERVAL_NS;
        }
    }

    private void admit() {
        survey.requireReachable(state.logEndAtStart());
        if (survey.needsLeader()) {
            directory.markIncomplete();
        }
        cold.begin(!survey.hasLeader() && survey.areAllStarting() && !directory.isFresh());
        state.outage("");
    }
}
