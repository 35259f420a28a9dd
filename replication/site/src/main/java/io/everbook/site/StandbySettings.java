package io.everbook.site;

import io.everbook.api.EverbookException;

import java.util.List;
import java.util.stream.Stream;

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
