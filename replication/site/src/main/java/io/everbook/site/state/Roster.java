package io.everbook.site.state;

import io.everbook.site.KnownSites;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.generation.Generation;
import io.everbook.site.protocol.SiteIds;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The division of the sites into members and standbys in one generation.
 *
 * @param members those that vote.
 * @param standbys all others, those of {@code cluster.standbys} first.
 */
public record Roster(List<SiteMember> members, List<SiteMember> standbys, int self) {
    /** The roster of the first generation. */
    public static Roster of(final SiteConfig config) {
        return of(config, config.members());
    }

    /** The members and standbys of a generation. */
    public static Roster of(final SiteConfig config, final Generation generation) {
        return generation.number() == 0 ? of(config) : of(config, generation.members());
    }

    /** The roster with the members in a bit mask. */
    public static Roster of(final SiteConfig config, final int bits) {
        return of(config, KnownSites.among(config.known().ever(), bits));
    }

    private static Roster of(final SiteConfig config, final List<SiteMember> members) {
        return new Roster(members, config.sites().stream()
            .filter(site -> members.stream().noneMatch(member -> member.id() == site.id()))
            .sorted(Comparator.comparing(config.members()::contains)).toList(), config.member());
    }

    /** The sites' ids as a bit mask. */
    public static int bits(final List<SiteMember> sites) {
        return sites.stream().mapToInt(site -> SiteIds.bit(site.id())).sum();
    }

    /** The sites' names, separated by commas. */
    public static String names(final List<SiteMember> sites) {
        return sites.stream().map(SiteMember::name).collect(Collectors.joining(","));
    }

    /** Whether the site with this id is a voting member. */
    public boolean votes(final int id) {
        return members.stream().anyMatch(site -> site.id() == id);
    }

    /** The other members. */
    public List<SiteMember> peers() {
        return members.stream().filter(site -> site.id() != self).toList();
    }

    /** All other sites, members first. */
    public List<SiteMember> others() {
        return all().filter(site -> site.id() != self).toList();
    }

    /** The name of a site, or "site N" for an unknown id. */
    public String name(final int id) {
        return all().filter(site -> site.id() == id).map(SiteMember::name).findFirst().orElse("site " + id);
    }

    private Stream<SiteMember> all() {
        return Stream.concat(members.stream(), standbys.stream());
    }
}
