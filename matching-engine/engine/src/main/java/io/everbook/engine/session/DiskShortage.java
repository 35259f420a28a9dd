package io.everbook.engine.session;

import io.everbook.engine.table.Words;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The members that have reported to the log that they are short of disk space (DSK-1). */
public final class DiskShortage {
    private final List<Integer> members = new ArrayList<>();
    private boolean refusesOrders;

    DiskShortage() {
    }

    /**
     * Records a member's report.
     *
     * @param member the member's id
     * @param isShort whether it is short of space
     */
    public void put(final int member, final boolean isShort, final int voting) {
        members.remove(Integer.valueOf(member));
        if (isShort && members.size() < SiteVersions.BOUND) {
            members.add(member);
        }
        refusesOrders = !members.isEmpty() && 2 * members.size() >= voting;
    }

    /** {@return whether the members with enough space are not a majority} */
    public boolean refusesOrders() {
        return refusesOrders;
    }

    /** {@return whether no member is short of space} */
    public boolean isEmpty() {
        return members.isEmpty();
    }

    /** {@return a copy of the ids of the members that are short of space} */
    public List<Integer> members() {
        return List.copyOf(members);
    }

    void clear() {
        members.clear();
        refusesOrders = false;
    }

    /** Writes the complete state. */
    public void write(final LongConsumer out) {
        out.accept(refusesOrders ? 1 : 0);
        out.accept(members.size());
        members.forEach(out::accept);
    }

    /** Reads what {@link #write} wrote. */
    public void read(final LongSupplier in) {
        refusesOrders = Words.within("whether orders are refused", in, 0, 1) == 1;
        for (int left = Words.within("the members short of space", in, 1, SiteVersions.BOUND); left > 0; left--) {
            members.add((int) in.getAsLong());
        }
    }
}
