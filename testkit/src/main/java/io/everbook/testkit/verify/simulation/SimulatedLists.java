package io.everbook.testkit.verify.simulation;

import io.everbook.site.protocol.Ports;
import io.everbook.site.protocol.SiteIds;

import java.util.ArrayList;
import java.util.List;

/** A simulated site's lists of sites. The hash of a list is the set of its ids. */
final class SimulatedLists implements Ports.Lists {
    /** The tick in which the list last changed. */
    int changedAt = -1;

    private final SimulatedProcess site;
    private final List<SiteIds> offered = new ArrayList<>();
    private int offeredSites;
    private List<Integer> before = List.of();

    /** The file of a site that is added later names the first sites and that site itself. */
    SimulatedLists(final SimulatedProcess site) {
        this.site = site;
        final int first = (1 << site.world.schedule.members() + site.world.schedule.standbys()) - 1;
        offered.add(new SiteIds(new SiteIds.Version(0, 0), SiteIds.of(first | 1 << site.id), true));
        site.disk.knownSites.addAll(offered.get(0).ids());
    }

    /** Whether the site has an address for another. */
    boolean reaches(final int id) {
        return (offeredSites >> id & 1) == 1 || knows(id);
    }

    /** Whether the previous list had that site. */
    boolean wasListed(final int id) {
        return before.contains(id);
    }

    void offer(final SiteIds.Version version) {
        if (offered.stream().noneMatch(list -> list.version().equals(version))) {
            final List<Integer> ids = SiteIds.of(version.hash());
            offeredSites |= version.hash();
            offered.add(1, new SiteIds(version, ids, ids.contains(site.id)));
        }
    }

    @Override
    public SiteIds current() {
        return site.disk.list == null ? offered.get(0) : site.disk.list;
    }

    @Override
    public List<SiteIds> offered() {
        return offered;
    }

    @Override
    public void adopt(final SiteIds list) {
        site.machine.crashPoint();
        before = current().ids();
        changedAt = site.world.tick;
        site.disk.list = list;
        site.disk.knownSites.addAll(list.ids());
        site.world.trace(() -> site + " has list " + list.version().number() + " " + list.ids());
    }

    @Override
    public void relist(final List<Integer> sites) {
        final int all = SiteIds.bits(current().ids()) | SiteIds.bits(sites);
        adopt(new SiteIds(new SiteIds.Version(current().version().number() + 1, all), SiteIds.of(all), true));
    }

    @Override
    public boolean knows(final int id) {
        return site.disk.knownSites.contains(id);
    }

    @Override
    public String name(final int id) {
        return "site" + id;
    }
}
