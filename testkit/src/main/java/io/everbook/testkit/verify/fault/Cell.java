package io.everbook.testkit.verify.fault;

import java.util.ArrayList;
import java.util.List;

/**
 * One cell of the matrix of partial faults.
 *
 * @param impairment what fails.
 * @param isAtLeader whether it fails at the leader or the winner of the election, instead of at a follower.
 * @param isInElection whether it fails during an election, instead of in a steady state.
 */
public record Cell(Impairment impairment, boolean isAtLeader, boolean isInElection) {
    /** {@return all cells for one size of the cluster} */
    public static List<Cell> all() {
        final List<Cell> cells = new ArrayList<>();
        for (final Impairment impairment : Impairment.all()) {
            for (final boolean isAtLeader : List.of(true, false)) {
                cells.add(new Cell(impairment, isAtLeader, false));
                cells.add(new Cell(impairment, isAtLeader, true));
            }
        }
        return cells;
    }

    /** {@return the name in reports and on the command line, such as {@code log-out/leader/steady}} */
    public String label() {
        return impairment.label() + (isAtLeader ? "/leader" : "/follower") + (isInElection ? "/election" : "/steady");
    }
}
