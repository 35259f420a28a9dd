package io.everbook.site.protocol;

import io.everbook.client.history.Lineage;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Decides which list of sites is in force, and which sites get beacons. */
final class Listing {
    private static final long RECENT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PROBE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PROBE_NS = TimeUnit.SECONDS.toNanos(1);

    private final SiteView view;
    private final long startNs;

    Listing(final SiteView view, final long startNs) {
        this.view = view;
        this.startNs = startNs;
    }

    /** Any thread may ask. */
    boolean contacts(final int site, final boolean isListed, final long nowNs) {
        if (view.shared.state() == SiteProtocol.State.REMOVED || site == view.self) {
            return false;
        }
        return isListed || (view.shared.generation().members() & SiteIds.bit(site)) != 0
            || contactsUnlisted(site, nowNs);
    }

    /**
     * A site that is not listed may be serving another branch, so it is answered whenever it speaks, and probed now and
     * then in case it has removed this site as well.
     */
    private boolean contactsUnlisted(final int site, final long nowNs) {
        return (nowNs - startNs) % PROBE_INTERVAL_NS < PROBE_NS || Stream.of(view.peers.all())
            .anyMatch(each -> each.beacon().site() == site && nowNs - each.atNs() < RECENT_NS);
    }

    /** Only a site of the newest generation can vouch for a list. An empty site waits until a list includes it. */
    void adopt(final History newest) {
        final Ports.Lists lists = view.ports.lists();
        for (final Peers.Received each : view.heard) {
            final Beacon peer = each.beacon();
            if (!peer.list().matches(lists.current().version()) && each.isRecent(view.nowNs)
                && peer.lineage().relationTo(newest.lineage()) == Lineage.Relation.SAME) {
                lists.offered().stream().filter(list -> list.version().matches(peer.list())
                    && list.isBetterThan(lists.current(), view.membersOf(newest))
                    && (list.hasSelf() || view.end.sequence() > 0)).findFirst().ifPresent(lists::adopt);
            }
        }
    }
}
