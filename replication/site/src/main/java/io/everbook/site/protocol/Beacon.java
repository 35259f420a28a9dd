package io.everbook.site.protocol;

import io.everbook.client.history.Lineage;

import java.util.Map;

/**
 * The protocol's only message between sites: a site's current state, sent ten times a second and after each change.
 *
 * @param role   as a status reports it.
 * @param hops   0 if it has caught up with a leader, n if its source has n - 1, {@link #NONE} if no new records come.
 * @param leader the leader that it follows or hears itself, or {@link #NONE}.
 * @param called the sites that it asks to keep their journals synced for a planned migration.
 * @param remembered the highest commit position that each member of its generation has announced to it.
 */
public record Beacon(
    int site, History history, SiteIds.Version list, long agreement, Position position, int role, int hops, int leader,
    Want want, int called, Recovery recovery, Right right, Clock clock,
    Map<Integer, LogPosition> remembered) {

    /** Stands for no site, or no number of hops. */
    public static final int NONE = -1;
    /** The role of a member that has had no leader since it started. */
    public static final int STARTING = 0;
    /** The role of a member that has or had a leader. */
    public static final int FOLLOWER = 1;
    /** The role of the leader. */
    public static final int LEADER = 3;
    /** The role of a site that copies records and does not vote. */
    public static final int STANDBY = 4;
    /** The role of a site whose records are not part of the history. */
    public static final int SUPERSEDED = 5;

    private static final String[] ROLES = {"STARTING", "FOLLOWER", "CANDIDATE", "LEADER", "STANDBY", "SUPERSEDED"};

    /** The name of a role, or UNKNOWN. */
    public static String roleName(final int role) {
        return role >= 0 && role < ROLES.length ? ROLES[role] : "UNKNOWN";
    }

    /** The feed that a site asks for, after the record with that sequence and checksum. A new id is a new feed. */
    public record Want(int source, long id, long behind, long chain) {
        /** No feed. */
        public static final Want NOTHING = new Want(NONE, 0, 0, 0);
    }

    /**
     * How much a site holds.
     *
     * @param logPosition where in the log its last record came from.
     * @param synced the last sequence that is known to be on its disk.
     * @param logEnd an upper bound for the end of its log.
     * @param safe the newest safe mark of its generation that it knows of, which may lie beyond its journal.
     */
    public record Position(
        RecordId last, LogPosition logPosition, long synced, LogPosition committed, LogPosition logEnd, RecordId safe) {
    }

    /**
     * The two steps that precede the removal of the standby with the promotion right.
     *
     * @param dismissed    the sites that it is about to remove from the list.
     * @param hasRenounced whether it has durably given up the promotion right that its last record gives it.
     */
    public record Right(int dismissed, boolean hasRenounced) {
        /** Neither step. */
        public static final Right NOTHING = new Right(0, false);
    }

    /**
     * The machine's clock.
     *
     * @param offsetNs    its difference from the monotonic clock that dates the beacon.
     * @param isConfirmed whether other sites have agreed with it, and it has not been stepped since.
     */
    public record Clock(long offsetNs, boolean isConfirmed) {
        /** An older build announces no clock. */
        public static final Clock UNKNOWN = new Clock(0, false);
    }

    /**
     * What other sites need to know for a start without a leader.
     *
     * @param isNew    whether its process started in an empty directory.
     * @param spent    the sites that it has seen in service with {@code site.acceptLostTail} still set.
     * @param proposal the time of a generation that it is about to begin, for which members must stop voting; or 0.
     * @param promise  the proposal for which it has stopped voting, or 0.
     */
    public record Recovery(
        Trust trust, boolean isNew, boolean acceptsLostTail, int spent, long proposal, long promise) {

        /** An older build decides for itself whether it may vote, and takes no part in a recovery. */
        public static Recovery ofOlderBuild(final boolean isNew) {
            return new Recovery(Trust.INTACT, isNew, false, 0, 0, 0);
        }
    }

    /** The last sequence of its journal. */
    public long sequence() {
        return position.last.sequence();
    }

    /** The ancestry of its generation. */
    public Lineage lineage() {
        return history.lineage();
    }

    /** Whether it is the leader. */
    public boolean leads() {
        return leader == site;
    }

    /** Whether its records belong to that generation's history. */
    public boolean isOf(final History other) {
        return role != SUPERSEDED && lineage().relationTo(other.lineage()) == Lineage.Relation.SAME;
    }

    /** Whether it serves the feed that the other asks for. That one may still lack the last records before a move. */
    public boolean feeds(final Beacon other) {
        return other.want.source == site
            && (isOf(other.history) || role != SUPERSEDED && history.isMoveFrom(other.history));
    }

    /** Whether it should be sent at once. */
    public boolean isNewsAfter(final Beacon last) {
        return last == null || history != last.history || want != last.want || role != last.role || hops != last.hops
            || leader != last.leader || called != last.called || position.synced != last.position.synced
            || !recovery.equals(last.recovery) || !right.equals(last.right);
    }

    boolean isServing() {
        return leader != NONE;
    }

    /** Whether both sites would make the same record from a command. */
    boolean decidesAs(final long otherAgreement) {
        return (agreement ^ otherAgreement) >>> Integer.SIZE == 0;
    }
}
