package io.everbook.history;

/**
 * An immutable snapshot of a history writer's status.
 *
 * @param problem  why the writer is not ready, or an empty string.
 * @param sequence the last record that is known to be both in the journal and in the database.
 * @param lagNs    the time since the last committed record, or since the database last had every record.
 * @param rows     the number of rows that this writer has written.
 * @param losses   how often this writer has voided lost records.
 */
public record HistoryStatus(String problem, long sequence, long lagNs, long rows, long losses) {
    /** {@return whether the writer is connected to the database and has caught up with the journal since} */
    public boolean isReady() {
        return problem.isEmpty();
    }
}
