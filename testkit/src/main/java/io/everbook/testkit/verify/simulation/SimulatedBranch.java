package io.everbook.testkit.verify.simulation;

import io.everbook.client.history.Lineage;
import io.everbook.site.protocol.BranchChoice;
import io.everbook.site.protocol.History;

import java.util.List;

/**
 * A history in the simulated backup.
 *
 * @param histories those that were stored with its records, oldest first.
 * @param listNumber the number of the list of sites that was stored last.
 */
record SimulatedBranch(Chain<StoredRecord> records, List<History> histories, int listNumber)
    implements BranchChoice.Branch<SimulatedBranch> {

    boolean holds(final Chain<StoredRecord> journal) {
        return begins(records, journal);
    }

    boolean leadsTo(final Chain<StoredRecord> journal) {
        return begins(journal, records);
    }

    @Override
    public Lineage lineage() {
        return histories.get(histories.size() - 1).lineage();
    }

    @Override
    public long lastSequence() {
        return records.length;
    }

    @Override
    public long timeNs(final long sequence) {
        return records.prefix(sequence).last.timeNs();
    }

    @Override
    public long sequenceAt(final long timeNs) {
        return records.after(0).stream().takeWhile(each -> each.timeNs() <= timeNs).count();
    }

    @Override
    public long sharedWith(final SimulatedBranch other) {
        final List<StoredRecord> theirs = other.records.after(0);
        return records.prefix(theirs.size()).after(0).stream().map(StoredRecord::end)
            .takeWhile(end -> end.checksum() == theirs.get((int) end.sequence() - 1).end().checksum()).count();
    }

    @Override
    public boolean isUsedAfter(final long sequence) {
        return !records.after(sequence).stream().allMatch(StoredRecord::isHousekeeping);
    }

    private static boolean begins(final Chain<StoredRecord> whole, final Chain<StoredRecord> part) {
        return part.length <= whole.length
            && whole.prefix(part.length).last.end().checksum() == part.last.end().checksum();
    }
}
