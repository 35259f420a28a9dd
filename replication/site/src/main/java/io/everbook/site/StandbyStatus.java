package io.everbook.site;

import java.time.Instant;

/**
 * The replication status of a standby.
 *
 * @param source the id of the site from which it replicates, or -1 if there is none.
 * @param lagCommands the number of records that other sites have announced and the standby lacks.
 * @param lagBytes the same lag in bytes of the log.
 * @param lagMs the age in milliseconds of its last record when it was applied; while the standby receives nothing, the
 *     current age of that record.
 * @param notPromotable why it could not be promoted if the quorum were lost now; empty if it could.
 * @param proven the time of the last successful promotion drill, or null if there was none.
 */
public record StandbyStatus(
    int source, long lagCommands, long lagBytes, long lagMs, String notPromotable, Instant proven) {
}
