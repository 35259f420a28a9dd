package io.everbook.standby;

import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteSurvey;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Polls the status of the sites during a {@link Replacement}, on the thread that runs it. The statuses change only when
 * it polls, so a step acts on the statuses that it has checked, even after a pause.
 */
final class ReplacementStatusPoller implements AutoCloseable {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final SiteConfig config;
    private final SiteSurvey survey;
    private Map<Integer, PeerStatus> statuses = Map.of();

    ReplacementStatusPoller(final SiteConfig config, final String host) {
        this.config = config;
        survey = new SiteSurvey(config, host);
    }

    /** Polls until the condition holds, and returns false after the timeout. */
    boolean sees(final BooleanSupplier condition, final Duration timeout) {
        final long startNs = System.nanoTime();
        while (!pollOnce(condition)) {
            if (System.nanoTime() - startNs > timeout.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return true;
    }

    /** Polls once and evaluates the condition. */
    boolean pollOnce(final BooleanSupplier condition) {
        while (survey.poll() > 0) {
            Thread.onSpinWait();
        }
        statuses = survey.statuses();
        return condition.getAsBoolean();
    }

    void alsoAsk(final SiteSet sites) {
        survey.alsoAsk(sites.all());
    }

    SiteList list() {
        return survey.list();
    }

    SiteSet listed() {
        return SiteSet.of(list());
    }

    /** Whether all these sites report that they use the list. */
    boolean have(final SiteSet sites, final SiteList wanted) {
        return sites.stream().allMatch(site -> of(site).map(SiteList::toldBy).filter(wanted::equals).isPresent());
    }

    Optional<PeerStatus> of(final SiteMember site) {
        return Optional.ofNullable(statuses.get(site.id()));
    }

    /** The leader of the newest generation. */
    Optional<PeerStatus> leader() {
        final Collection<PeerStatus> all = statuses.values();
        final int generation = all.stream().mapToInt(PeerStatus::generation).max().orElse(0);
        return all.stream().filter(each -> each.leads() && each.generation() == generation)
            .max(Comparator.comparingLong(PeerStatus::epoch));
    }

    /** The voting members; empty while there is no leader. */
    SiteSet members() {
        return leader().map(leader -> new SiteSet(leader.members(config))).orElse(SiteSet.NONE);
    }

    /** Why there is no leader with all these sites ready; empty if there is. */
    String trouble(final SiteSet sites) {
        return leader().isEmpty() ? "there is no leader" : sites.stream().filter(site -> !notReady(site).isEmpty())
            .map(site -> site.name() + " is not ready: " + notReady(site)).collect(Collectors.joining("; "));
    }

    private String notReady(final SiteMember site) {
        return of(site).map(status -> status.notReady().isEmpty() && status.standby() != null && !status.caughtUp()
            ? "catching up" : status.notReady()).orElse("no response");
    }

    @Override
    public void close() {
        survey.close();
    }
}
