package io.everbook.site;

import io.everbook.api.EverbookException;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a site's configuration says of standbys. No part of the agreement, so that they are added site by site.
 *
 * @param isStandby  {@code site.role}: whether this site is among them. It says how the exchange begins; a promotion or
 *                   a planned move changes who votes, and no file.
 * @param sites      {@code cluster.standbys}, the same on all sites.
 * @param sources    {@code standby.sources}: the names of those that this site prefers to copy from, best first.
 * @param catchUp    {@code standby.catchUp}: how many records a second this site sends a standby that is behind, on
 *                   top of the new ones.
 * @param coldOutage {@code site.coldStart}: whether instruments wait for a plan after a majority has started anew.
 */
public record StandbySettings(
    boolean isStandby, List<SiteMember> sites, List<String> sources, int catchUp, boolean coldOutage) {
    /** A member of an exchange without standbys. */
    public static final StandbySettings NONE = new StandbySettings(false, List.of(), List.of(), 20_000, false);

    StandbySettings with(final String key, final String value) {
        return new StandbySettings(
            key.equals("site.role") ? isSecond(key, value, "MEMBER", "STANDBY") : isStandby,
            key.equals("cluster.standbys") ? parse(key, value) : sites,
            key.equals("standby.sources")
                ? Stream.of(value.split("[,;]")).map(String::strip).filter(name -> !name.isEmpty()).toList() : sources,
            key.equals("standby.catchUp") ? SiteProperties.number(key, value) : catchUp,
            key.equals("site.coldStart") ? isSecond(key, value, "CONTINUE", "OUTAGE") : coldOutage);
    }

    private static List<SiteMember> parse(final String key, final String value) {
        try {
            return SiteMember.parseAll(value);
        } catch (final EverbookException ex) {
            throw new EverbookException(ex.getMessage().replace("cluster.members", key), ex);
        }
    }

    private static boolean isSecond(final String key, final String value, final String first, final String second) {
        if (!value.equalsIgnoreCase(first) && !value.equalsIgnoreCase(second)) {
            throw new EverbookException(key + "=" + value + " must be " + first + " or " + second);
        }
        return value.equalsIgnoreCase(second);
    }
}
