package io.everbook.client;

import io.everbook.client.history.Lineage;

import java.util.ArrayList;
import java.util.List;

/**
 * Compares the history of the site that responds to a logon with the history that the session has seen so far. Sites of
 * older builds announce no lineage, in which case only the generation numbers are compared. It is used only by the
 * client's thread.
 */
final class AncestryCheck {
    /** The generations that the session has followed and then given up as void. */
    private final List<Lineage.Link> voided = new ArrayList<>();
    private Lineage known;
    private Lineage announced;

    /** An announcement counts only for the connection that it came on. */
    void onConnected() {
        announced = null;
    }

    void onAnnounced(final Lineage lineage) {
        announced = lineage;
    }

    /** Continues the session in the responding site's history. */
    void accept(final int generation) {
        if (isComparable()) {
            known.links().stream().filter(link -> !link.isAbandoned() && !announced.keeps(link)
                && !announced.hasForgotten(link.generation())).forEach(voided::add);
        }
        if (announced != null || known != null && known.head().generation() != generation) {
            known = announced;
        }
    }

    /** Returns whether the session has seen a history that replaced or outranks the responding site's. */
    boolean isOutdated(final int seen, final int answering) {
        if (!isComparable()) {
            return answering < seen;
        }
        final Lineage.Relation relation = known.relationTo(announced);
        return relation == Lineage.Relation.NEWER || relation == Lineage.Relation.FORK && known.outranks(announced);
    }

    /** The generation to name in a logon: the newest that both histories share. */
    int sharedGeneration(final int seen) {
        final Lineage.Link common = isComparable() ? known.commonAncestor(announced) : null;
        return common == null ? seen : common.generation();
    }

    /** Returns whether only planned migrations are known to have followed the generation that both histories share. */
    boolean isPlannedSince(final int seen) {
        final int shared = sharedGeneration(seen);
        return announced != null
            && announced.links().stream().allMatch(link -> link.generation() <= shared || link.isPlanned());
    }

    /** Returns why no {@link Loss} can describe the difference between the two histories, or null if one can. */
    String conflict() {
        if (!isComparable()) {
            return null;
        }
        if (known.relationTo(announced) == Lineage.Relation.FOREIGN) {
            return "the sites belong to exchange " + Long.toHexString(announced.exchangeId())
                + ", but this session was logged on to exchange " + Long.toHexString(known.exchangeId());
        }
        final Lineage.Link common = known.commonAncestor(announced);
        if (common == null) {
            return announced.hasForgotten(known.head().generation()) ? null
                : "the exchange does not descend from generation " + known.head().generation();
        }
        final Lineage.Link ours = known.after(common.generation());
        final Lineage.Link theirs = announced.after(common.generation());
        final boolean isRevived = voided.stream().anyMatch(announced::keeps)
            || ours != null && (theirs == null || theirs.sequence() > ours.sequence());
        return isRevived ? "the history forked after generation " + common.generation() + ", and the exchange has kept"
            + " records that were void in the branch that this session followed" : null;
    }

    private boolean isComparable() {
        return known != null && announced != null;
    }
}
