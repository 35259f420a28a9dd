package io.everbook.standby;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.generation.Attribution;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The sites to add and remove in a {@link Replacement}. Not thread safe.
 */
public final class SiteChange {
    private static final Pattern SITE = Pattern.compile("([^=,;@\\s]+)(?:=([0-9]{1,2}))?(?:@(\\S+))?");

    private final Attribution attribution;
    private final List<String> leaving = new ArrayList<>();
    private final List<Matcher> coming = new ArrayList<>();
    private boolean keeps;
    private boolean areStandbys;
    private boolean isForced;

    /**
     * Creates an empty change.
     *
     * @param reason the reason to record in the log.
     */
    public SiteChange(final String reason) {
        attribution = Standby.mandate(reason);
    }

    /**
     * Removes a site.
     *
     * @param name the name of a member or standby.
     * @return this.
     */
    public SiteChange without(final String name) {
        leaving.add(name.strip());
        return this;
    }

    /**
     * Adds a site. If a site of the same name is also removed, that site moves to the new address.
     *
     * @param site {@code name@address:port}, which uses six consecutive ports; {@code name=id@address:port} to choose
     *     the id; or the name of an existing standby.
     * @return this.
     */
    public SiteChange with(final String site) {
        final Matcher parts = SITE.matcher(site.strip());
        Plan.require(parts.matches(), "a new site must be given as NAME@ADDRESS:PORT, but was '" + site + "'");
        coming.add(parts);
        return this;
    }

    /**
     * Sets whether removed members remain as standbys, so that the change can be undone.
     *
     * @param keep true to keep them.
     * @return this.
     */
    public SiteChange keep(final boolean keep) {
        keeps = keep;
        return this;
    }

    /**
     * Sets whether the added sites become standbys instead of members.
     *
     * @param standbys true to add them without a vote.
     * @return this.
     */
    public SiteChange asStandbys(final boolean standbys) {
        areStandbys = standbys;
        return this;
    }

    /**
     * Sets whether the standby with the promotion right is removed even if it does not respond. That site must never be
     * promoted afterwards, because withdrawals no longer wait for it.
     *
     * @param force true to remove it.
     * @return this.
     */
    public SiteChange force(final boolean force) {
        isForced = force;
        return this;
    }

    boolean isForced() {
        return isForced;
    }

    Attribution mandate() {
        return attribution;
    }

    /** Computes the remaining work from the current sites and members. */
    Plan plan(final SiteList list, final SiteSet members) {
        Plan.require(!leaving.isEmpty() || !coming.isEmpty(), "name at least one site to remove or to add");
        final List<SiteMember> resolved = new ArrayList<>();
        coming.forEach(site -> resolved.add(resolve(site, list, new SiteSet(resolved))));
        final SiteSet come = new SiteSet(resolved);
        final SiteSet leave = new SiteSet(leaving.stream().map(name -> listed(list, name)).toList()).without(come);
        final SiteSet vote = members.without(leave).without(come).with(areStandbys ? SiteSet.NONE : come);
        final int votes = vote.all().size();
        Plan.require(votes % 2 == 1 || vote.isSameAs(members), votes == 0
            ? "no member would be left" : votes + " members tolerate no more failures than " + (votes - 1)
                + ": choose an odd number of members, or add the new sites as standbys");
        list.next(SiteSet.of(list).with(come).all());
        return new Plan(come, leave, vote, keeps);
    }

    private SiteMember resolve(final Matcher site, final SiteList list, final SiteSet others) {
        final String name = site.group(1);
        if (site.group(3) == null) {
            return listed(list, name);
        }
        final SiteMember known = list.find(name).orElse(null);
        final int id = known != null ? known.id()
            : site.group(2) != null ? Integer.parseInt(site.group(2)) : freeId(SiteSet.of(list).with(others));
        Plan.require(id < Epoch.SITES, name + " needs an id up to " + (Epoch.SITES - 1));
        Plan.require(known != null || !SiteSet.of(list).has(id),
            name + " cannot have the id " + id + ": another site already uses it");
        final SiteMember wanted = parse(name, id, site.group(3));
        Plan.require(known == null || known.equals(wanted) || leaving.contains(name),
            "the site " + name + " already exists at other addresses; to move it, also name it as a site to remove");
        return wanted;
    }

    private static SiteMember parse(final String name, final int id, final String endpoint) {
        try {
            return SiteMember.parseAll(name + "=" + id + "@" + endpoint).get(0);
        } catch (final EverbookException ex) {
            throw new EverbookException(name + "@" + endpoint + " must have an IP address or a host name, and the first"
                + " of six consecutive ports", ex);
        }
    }

    /** Prefers an id above all others, because clients may still associate a lower id with an old address. */
    private static int freeId(final SiteSet sites) {
        final int above = sites.stream().mapToInt(SiteMember::id).filter(id -> id < Epoch.SITES).max().orElse(-1) + 1;
        return IntStream.range(above, above + Epoch.SITES).map(id -> id % Epoch.SITES)
            .filter(id -> !sites.has(id)).findFirst().orElse(Epoch.SITES);
    }

    private static SiteMember listed(final SiteList list, final String name) {
        return list.find(name).orElseThrow(() -> new EverbookException(
            "there is no site " + name + "; the sites are " + SiteSet.of(list)));
    }
}
