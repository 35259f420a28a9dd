package io.everbook.site;

import io.everbook.protocol.SafetyLevel;

/**
 * The safe mark and the open withdrawals as of a site's last record.
 *
 * @param safeSequence   the sequence of the last safe record, or 0.
 * @param level          what makes a record safe.
 * @param intervalMs     the interval of periodic marks, or 0 if the mark advances only on demand.
 * @param waitingMs      how long the oldest committed withdrawal has waited for the mark, or 0 if none waits.
 * @param held           the number of withdrawals that are not committed yet.
 * @param committed      the number that wait for the mark.
 * @param released       the number that are released, but not claimed.
 * @param claimed        the number that are claimed, but not settled.
 * @param closedChannels the number of channels that have not resumed since a promotion.
 */
public record MoneyStatus(
    long safeSequence, SafetyLevel level, long intervalMs, long waitingMs, long held, long committed, long released,
    long claimed, long closedChannels) {
}
