package io.everbook.site;

import java.util.List;

/**
 * A site's settings for standbys. Sites do not compare them, so standbys can be added in a rolling restart.
 *
 * @param isStandby {@code site.role}: whether this site is initially a standby. A promotion or a planned migration
 *     changes the role without changing the file.
 * @param sites {@code cluster.standbys}, the same on all sites.
 * @param sources {@code standby.sources}: the names of the sites to replicate from, in order of preference.
 * @param catchUp {@code standby.catchUp}: how many old records per second this site sends to a lagging standby, in
 *     addition to new records.
 * @param coldOutage {@code site.coldStart}: whether instruments wait for a reopening plan after a majority of the
 *     members has restarted.
 */
public record StandbySettings(
    boolean isStandby, List<SiteMember> sites, List<String> sources, int catchUp, boolean coldOutage) {
    /** The settings of a member of an exchange without standbys. */
    public static final StandbySettings NONE = new StandbySettings(false, List.of(), List.of(), 20_000, false);
}
