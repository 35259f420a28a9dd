package io.everbook.testkit.verify.simulation;

import io.everbook.client.history.Lineage;
import io.everbook.site.protocol.Trust;

import java.util.HashMap;
import java.util.Map;

/** What a site must still know when it starts again on the same disk. Only the checks read it. */
final class Obligations {
    /** The committed log that each member is known to have held. */
    Map<Integer, Chain<LogEntry>> positions = Map.of();
    /** How much of the log the other members held when this site was last admitted after a loss. */
    int covered;
    /** A safe mark whose records the site lacks. */
    long safe;
    /** The sequence that named the holder whose promotion right the site has given up, or -1. */
    long renounced = -1;
    /** The worst that the site has known about its disk, since it was last allowed to trust it. */
    Trust doubt = Trust.INTACT;
    /** The sites whose consent to a lost tail has been used. */
    int spent;
    /** Whether the disk is a restored volume, and the site does not know that. */
    boolean hasGoneBack;

    private Lineage.Link generation = Lineage.FIRST.head();

    Obligations copy() {
        final Obligations copy = new Obligations();
        copy.positions = new HashMap<>(positions);
        copy.covered = covered;
        copy.safe = safe;
        copy.renounced = renounced;
        copy.doubt = doubt;
        copy.spent = spent;
        copy.hasGoneBack = hasGoneBack;
        copy.generation = generation;
        return copy;
    }

    boolean isOf(final Lineage.Link other) {
        return generation.equals(other);
    }

    /** Forgets what concerns another generation, and returns whether it had to. */
    boolean enter(final Lineage.Link next) {
        if (isOf(next)) {
            return false;
        }
        generation = next;
        positions = Map.of();
        covered = 0;
        safe = 0;
        renounced = -1;
        return true;
    }

    void doubt(final Trust trust) {
        doubt = trust.compareTo(doubt) > 0 ? trust : doubt;
        hasGoneBack &= doubt.compareTo(Trust.POWER_CUT) <= 0;
    }
}
