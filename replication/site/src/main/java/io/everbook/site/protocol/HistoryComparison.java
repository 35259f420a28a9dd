package io.everbook.site.protocol;

import io.everbook.client.history.Lineage;

import java.util.ArrayList;
import java.util.List;

/** Compares this site's history with those in the other sites' beacons, to find a successor generation or a fork. */
final class HistoryComparison {
    private final SiteView view;
    private final List<Beacon> rivals = new ArrayList<>();
    private Beacon successor;
    private boolean mustYield;
    private String reported = "";

    HistoryComparison(final SiteView view) {
        this.view = view;
    }

    /** {@code isServing} stays true during an ordinary election. */
    void update(final boolean isServing) {
        rivals.clear();
        successor = null;
        mustYield = false;
        for (final Peers.Received each : view.heard) {
            final boolean isRecent = each.isRecent(view.nowNs);
            final Peers.Received listed = view.peers.of(each.beacon().site());
            if (isRecent || each.isListed() || listed == null || listed.atNs() - each.atNs() < 0) {
                compare(each.beacon(), isRecent, isServing);
            }
        }
        final String report = rivals.isEmpty() || view.shared.state().isFinal() ? "" : description();
        if (!report.equals(reported)) {
            reported = report;
            view.ports.observer().onFork(report);
        }
    }

    /** A site whose generation this one has to adopt, or null. */
    Beacon successor() {
        return successor;
    }

    /** Whether a fork or a later generation must be dealt with first. */
    boolean blocks() {
        return isForked() || successor != null;
    }

    boolean isForked() {
        return !rivals.isEmpty();
    }

    /** Whether another branch is serving and this one must not. */
    boolean mustYield() {
        return mustYield;
    }

    /** Whether a site of another exchange answers. No promotion can resolve that. */
    boolean hasForeignRival() {
        return rivals.stream().anyMatch(this::isForeign);
    }

    /** The generations that the other branches know. */
    List<Lineage.Link> rivalLinks() {
        return rivals.stream().flatMap(rival -> rival.lineage().links().stream()).toList();
    }

    String description() {
        final Beacon rival = rivals.stream().filter(this::isForeign).findFirst().orElse(rivals.get(0));
        if (isForeign(rival)) {
            return view.name(rival.site()) + " belongs to exchange " + Long.toHexString(rival.lineage().exchangeId())
                + ", and this site to exchange " + Long.toHexString(view.history().lineage().exchangeId())
                + ". Stop the sites of the wrong one and move their directories away";
        }
        return view.name(rival.site()) + " is in generation " + rival.history().number() + " and this site in "
            + view.history().number() + ", and their histories conflict. Run 'everbook promote --force' on a site"
            + " whose history is to be kept";
    }

    private void compare(final Beacon peer, final boolean isRecent, final boolean isServing) {
        final Lineage.Relation relation = relationTo(peer);
        final boolean serves = isRecent && peer.isServing();
        if (relation == Lineage.Relation.OLDER) {
            onLaterGeneration(peer, isRecent);
        } else if (relation == Lineage.Relation.NEWER) {
            if (serves && !isServing && !isHandedOver(peer.history(), view.history())) {
                rivals.add(peer);
            }
        } else if (relation == Lineage.Relation.FORK || relation == Lineage.Relation.FOREIGN && isRecent) {
            rivals.add(peer);
            mustYield |= serves && (!isServing || prevails(peer));
        }
    }

    /**
     * Decides between two branches that both serve. An exchange that was started by mistake has far fewer records than
     * the real one.
     */
    private boolean prevails(final Beacon peer) {
        if (isForeign(peer)) {
            return 2 * peer.sequence() >= view.end.sequence();
        }
        return peer.lineage().outranks(view.history().lineage());
    }

    private void onLaterGeneration(final Beacon peer, final boolean isRecent) {
        final boolean serves = isRecent && peer.isServing();
        if (!isHarmless(peer) && !serves) {
            rivals.add(peer);
        } else if (successor == null || peer.lineage().outranks(successor.lineage())) {
            successor = peer;
            mustYield |= serves && !isHandedOver(view.history(), peer.history());
        }
    }

    /** A generation that is not serving may neither discard this site's records nor end a service that is running. */
    private boolean isHarmless(final Beacon later) {
        final History own = view.history();
        return view.shared.state().isFinal() || later.history().contains(view.end, own.lineage())
            && (view.heardLeader == Beacon.NONE || isHandedOver(own, later.history()));
    }

    /** Generations are compared by ancestry, because a higher number may belong to another branch. */
    private Lineage.Relation relationTo(final Beacon peer) {
        return view.history().lineage().relationTo(peer.lineage());
    }

    private boolean isForeign(final Beacon peer) {
        return relationTo(peer) == Lineage.Relation.FOREIGN;
    }

    /** Whether the older generation is known to have ended by a record of its own log. */
    private static boolean isHandedOver(final History older, final History newer) {
        return newer.lineage().keeps(older.lineage().head()) ? newer.lineage().after(older.number()).isPlanned()
            : newer.isMoveFrom(older);
    }
}
