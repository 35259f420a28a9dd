package io.everbook.site;

import io.everbook.api.EverbookException;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The sites that a configuration lists, and this site's place among them. Each error names the key. */
record SiteTopology(String name, int member, List<SiteMember> members, StandbySettings standbys) {
    /** Returns the members, then the standbys. */
    List<SiteMember> sites() {
        return Stream.concat(members.stream(), standbys.sites().stream()).toList();
    }

    SiteMember self() {
        return SiteMember.find(sites(), member);
    }

    /** Checks that the sites are distinct, and that this site is listed under its own name and role. */
    void check() {
        checkStandbys();
        final Set<Integer> ids = new HashSet<>();
        for (final SiteMember site : sites()) {
            require(ids.add(site.id()), "cluster.members: id " + site.id() + " is used twice");
        }
        require(self().name().equals(name),
            "site.name=" + name + ", but the name of member " + member + " in cluster.members is " + self().name());
    }

    /** A preferred leader may also be a standby, or a site that {@code replace} has added or removed. */
    void checkLeaders(final List<String> leaders, final List<SiteMember> known) {
        final List<String> names =
            Stream.concat(sites().stream(), known.stream()).map(SiteMember::name).distinct().toList();
        for (final String leader : leaders) {
            require(names.contains(leader) || leaders.equals(List.of(SiteConfig.ANY_LEADER)), "cluster.leaders: "
                + leader + " is not the name of a site; expected " + SiteConfig.ANY_LEADER + " alone, or some of "
                + names + ". Name a new site only after 'everbook replace' has added it");
            require(leaders.indexOf(leader) == leaders.lastIndexOf(leader),
                "cluster.leaders: " + leader + " is named twice");
        }
    }

    private void checkStandbys() {
        final List<SiteMember> sites = sites();
        final boolean isListed = standbys.sites().stream().anyMatch(site -> site.id() == member);
        for (final SiteMember standby : standbys.sites()) {
            require(standby.id() >= 0 && sites.stream().noneMatch(other -> other != standby
                && (other.id() == standby.id() || other.name().equals(standby.name())
                || other.consensus().equals(standby.consensus()))),
                "cluster.standbys: " + standby.name() + " needs an id, a name and ports that no other site has");
        }
        require(isListed || !standbys.isStandby(),
            "site.role=STANDBY, but site.member=" + member + " is not among cluster.standbys");
        require(!isListed || standbys.isStandby(),
            "site.member=" + member + " is among cluster.standbys: set site.role=STANDBY");
        require(!isListed || !members.isEmpty(), "cluster.members must be set");
        require(standbys.catchUp() > 0, "standby.catchUp=" + standbys.catchUp() + " must be at least 1");
        for (final String source : standbys.sources()) {
            require(!source.equals(name) && sites.stream().anyMatch(site -> site.name().equals(source)),
                "standby.sources: " + source + " is not the name of another site");
        }
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
