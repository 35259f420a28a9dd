package io.everbook.engine.reference;

import io.everbook.protocol.Contingency;

import java.util.List;

/**
 * Orders that depend on each other (OCO-1, OTO-1).
 */
record ReferenceList(Contingency contingency, List<ReferenceOrder> legs) {
    /** The order that one of an OCO cancels, or null. */
    ReferenceOrder partnerOf(final ReferenceOrder order) {
        final int first = contingency == Contingency.OCO ? 0 : 1;
        final int leg = legs.indexOf(order);
        if (contingency == Contingency.BRACKET || legs.size() != first + 2 || leg < first) {
            return null;
        }
        return legs.get(leg == first ? first + 1 : first);
    }

    /** The orders that wait for one to fill. */
    List<ReferenceOrder> waitingFor(final ReferenceOrder order) {
        return contingency == Contingency.OCO || legs.indexOf(order) != 0 ? List.of()
            : legs.stream().filter(leg -> leg.pending && leg.live && leg.tiedTo == null).toList();
    }

    /** The live exits of a bracket that have not been triggered. */
    List<ReferenceOrder> exits() {
        return legs.stream().filter(leg -> leg.exit && leg.live).toList();
    }

    /** The id of the next live order, in a circle; 0: there is no other. */
    long after(final ReferenceOrder order) {
        for (int step = 1; step < legs.size(); step++) {
            final ReferenceOrder next = legs.get((legs.indexOf(order) + step) % legs.size());
            if (next.live && !(contingency == Contingency.BRACKET && (hasLeft(order) || hasLeft(next)))) {
                return next.id;
            }
        }
        return 0;
    }

    private static boolean hasLeft(final ReferenceOrder ofBracket) {
        return ofBracket.tie != 0 && !ofBracket.exit;
    }

    @Override
    public String toString() {
        return contingency + " of " + legs.size();
    }
}
