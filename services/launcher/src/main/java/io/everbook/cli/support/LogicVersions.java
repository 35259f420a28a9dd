package io.everbook.cli.support;

import io.everbook.site.PeerStatus;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * Compares the logic version of an exchange with those that its sites support.
 *
 * @param present the version in force.
 * @param supported the newest version that every responding site supports.
 */
public record LogicVersions(int present, int supported) {
    /** What to do about an outdated version. */
    public static final String FIX = "upgrade gateways and clients, then run 'everbook upgrade commit'";

    /**
     * {@return the comparison, or nothing without a ready leader, as other sites may be replaying earlier versions}
     *
     * @param sites the statuses of the responding sites.
     */
    public static Optional<LogicVersions> of(final Collection<PeerStatus> sites) {
        final int supported = sites.stream().mapToInt(PeerStatus::maxLogicVersion).min().orElse(0);
        return sites.stream().filter(site -> site.leads() && site.notReady().isEmpty())
            .max(Comparator.comparingLong(PeerStatus::epoch))
            .map(leader -> new LogicVersions(leader.logicVersion(), supported));
    }

    /** {@return whether the sites support a newer version} */
    public boolean isOutdated() {
        return present < supported;
    }

    /** {@return the comparison in one line} */
    public String finding() {
        return "logic version " + present
            + (isOutdated() ? " is outdated: the sites support version " + supported : " is in force");
    }
}
