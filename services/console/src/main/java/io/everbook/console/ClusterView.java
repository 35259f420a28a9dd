package io.everbook.console;

import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A view of the cluster at one moment, built from the sites' status responses. */
record ClusterView(SiteConfig config, Map<Integer, PeerStatus> answers) {
    List<SiteMember> sites() {
        return SiteList.newest(config, answers.values()).sites();
    }

    Optional<PeerStatus> of(final SiteMember site) {
        return Optional.ofNullable(answers.get(site.id()));
    }

    /** If two sites claim the leadership, returns the one with the higher epoch. */
    Optional<PeerStatus> leader() {
        return answers.values().stream().filter(status -> status.leads() && status.generation() == generation())
            .max(Comparator.comparingLong(PeerStatus::epoch));
    }

    /** Returns the members of the newest generation. */
    List<SiteMember> members() {
        return answers.values().stream().max(Comparator.comparingInt(PeerStatus::generation))
            .map(status -> status.members(config)).orElse(config.members());
    }

    /** Returns how many more members can fail without loss of the quorum. Negative if it is already lost. */
    long spare() {
        return members().stream().filter(this::votes).count() - (members().size() / 2 + 1);
    }

    boolean votes(final SiteMember member) {
        return of(member).filter(status -> status.keepsUp() && status.generation() == generation()).isPresent();
    }

    /** Returns the time without records before a site's term, or 0 if no member has been running since before it. */
    long failoverUs(final PeerStatus status) {
        final long gapUs = figure(status, "termGapUs");
        final long lastRecordMs = figure(status, "termBeganMs") - TimeUnit.MICROSECONDS.toMillis(gapUs);
        return answers.values().stream()
            .anyMatch(site -> site.standby() == null && figure(site, "startedMs") <= lastRecordMs) ? gapUs : 0;
    }

    /** Uses only the site's own status, because the statuses of two sites are taken at different times. */
    static long lagBytes(final PeerStatus status) {
        return status.standby() != null ? status.standby().lagBytes()
            : Math.max(0, status.commitPosition() - status.logPosition());
    }

    /** Returns the round-trip times in microseconds, by peer name. */
    Map<String, Long> roundTripsUs(final PeerStatus status) {
        final Map<String, Long> trips = new LinkedHashMap<>();
        for (final SiteMember peer : sites()) {
            final Long us = status.figures().get("roundTripUsTo" + peer.id());
            if (us != null && answers.containsKey(peer.id())) {
                trips.put(peer.name(), us);
            }
        }
        return trips;
    }

    static long figure(final PeerStatus status, final String name) {
        return status.figures().getOrDefault(name, 0L);
    }

    /** Returns why the site is not ready, or an empty string if it is ready. */
    String notReady(final SiteMember site) {
        return of(site).map(PeerStatus::notReady).orElse("no response");
    }

    /** Returns one line for each of the given sites that is not ready. */
    String notReady(final List<SiteConfig> some) {
        return some.stream().map(SiteConfig::self).filter(site -> !notReady(site).isEmpty())
            .map(site -> site.name() + ": " + notReady(site)).collect(Collectors.joining("\n"));
    }

    private int generation() {
        return answers.values().stream().mapToInt(PeerStatus::generation).max().orElse(0);
    }
}
