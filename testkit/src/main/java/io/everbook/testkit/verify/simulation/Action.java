package io.everbook.testkit.verify.simulation;

import java.util.Locale;

/** The faults and operator actions that a schedule is made of. */
enum Action {
    CRASH(Kind.FAULT, 3),
    /** The process dies inside one of its next writes or changes of role. */
    CRASH_MID_STEP(Kind.FAULT, 3),
    POWER_CUT(Kind.FAULT, 2),
    POWER_CUT_EVERYWHERE(Kind.FAULT, 1),
    /** All members crash and stay down for a long time. */
    QUORUM_DOWN(Kind.FAULT, 2),
    /** The machine and its disk never return. */
    SITE_DESTROYED(Kind.FAULT, 2),
    DISK_WIPED(Kind.FAULT, 2),
    MAJORITY_WIPED(Kind.FAULT, 1),
    DISK_RESTORED(Kind.FAULT, 3),
    ALL_DISKS_RESTORED(Kind.FAULT, 1),
    /** The site loses its log and its vote, and keeps its journal. */
    LOG_LOST(Kind.FAULT, 2),
    /** A site's whole volume goes back to a snapshot, which its files do not reveal. */
    VOLUME_RESTORED(Kind.FAULT, 2),
    /** The leader is cut off from the other sites, and appends many entries that it cannot commit. */
    UNCOMMITTED_TAIL(Kind.FAULT, 2),
    /** A standby gets records that the log lacks, as after an unnoticed restore of all members. */
    VOID_RECORDS(Kind.FAULT, 1),
    /** The leader is cut off, and each of the next leaders fails at some step of its election. */
    ELECTIONS_INTERRUPTED(Kind.FAULT, 3),
    /** The site restarts with a clock that is hours wrong. */
    CLOCK_WRONG_AT_START(Kind.FAULT, 1),
    SITE_ISOLATED(Kind.FAULT, 3),
    /** The site receives nothing, but is still heard. */
    SITE_DEAF(Kind.FAULT, 2),
    STANDBYS_CUT_OFF(Kind.FAULT, 3),
    PARTITION(Kind.FAULT, 2),
    ONE_WAY_PARTITION(Kind.FAULT, 1),
    PACKET_LOSS(Kind.FAULT, 1),
    PACKET_DELAY(Kind.FAULT, 1),
    /** All faults of the network end early. */
    NETWORK_HEALED(Kind.FAULT, 1),
    PROCESS_STALL(Kind.FAULT, 2),
    /** The sites replicate the log, but their journals take no records. */
    JOURNAL_STALL(Kind.FAULT, 2),
    /** The background syncs of the site do not finish. */
    SYNC_STALL(Kind.FAULT, 2),
    CLOCK_STEP(Kind.FAULT, 1),
    RETENTION(Kind.FAULT, 1),
    WALLET_CRASH(Kind.FAULT, 1),
    /** The wallet service dies just before or after one of its next writes or payments. */
    WALLET_CRASH_MID_STEP(Kind.FAULT, 3),
    /** Stops a site cleanly, copies its directory and starts it again. */
    BACKUP(Kind.OPERATOR, 2),
    /** Copies the volume of a site that keeps running. */
    VOLUME_SNAPSHOT(Kind.OPERATOR, 2),
    RESTART(Kind.OPERATOR, 1),
    PROMOTE(Kind.LOSSY_OPERATOR, 5),
    FORCE_PROMOTE(Kind.LOSSY_OPERATOR, 3),
    ACCEPT_LOST_TAIL(Kind.LOSSY_OPERATOR, 1),
    MOVE(Kind.OPERATOR, 5),
    REPLACE(Kind.OPERATOR, 3),
    REMOVE_STANDBYS(Kind.OPERATOR, 3),
    PASS_RIGHT(Kind.OPERATOR, 1),
    OVERRIDE(Kind.OPERATOR, 2),
    RESEED(Kind.OPERATOR, 1),
    INTERRUPT(Kind.OPERATOR, 1),
    REPEAT(Kind.OPERATOR, 2),
    /** The backup's target takes nothing for a long time. Like the next action, it is not part of the random mix. */
    BACKUP_TARGET_AWAY(Kind.FAULT, 0),
    /** The sites are destroyed with their disks, and the exchange is restored from the backup. */
    RESTORE(Kind.LOSSY_OPERATOR, 0);

    final Kind kind;
    final int weight;

    /** With a lossy action the operator accepts that acknowledged commands may be lost. */
    enum Kind {
        FAULT, OPERATOR, LOSSY_OPERATOR
    }

    Action(final Kind kind, final int weight) {
        this.kind = kind;
        this.weight = weight;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
