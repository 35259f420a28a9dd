package io.everbook.engine.table;

import java.util.Arrays;

/**
 * Assigns members, which are small non-negative numbers such as slots, to groups with any {@code long} key. A member is
 * in at most one group, and a group lists its members in the order in which they were added. Adding and removing take
 * constant time. Allocates only when it grows. Not thread-safe.
 */
public final class Groups {
    /** No member. */
    public static final int NONE = LongIndex.MISSING;

    private final LongIndex firsts = new LongIndex();
    /** Per member, the next member and the previous member. The previous member of the first is the last. */
    private final IntTable links = new IntTable();
    private transient int[] sorted = {};

    /** Creates an index without groups. */
    public Groups() {
    }

    /** {@return the number of groups that have a member} */
    public int count() {
        return firsts.size();
    }

    /**
     * {@return the oldest member of a group, or {@link #NONE}}
     *
     * @param group the group's key.
     */
    public int first(final long group) {
        return firsts.find(group);
    }

    /**
     * {@return the member that follows another in its group, or {@link #NONE}}
     *
     * @param member 0 or above.
     */
    public int next(final int member) {
        return links.get(2L * member);
    }

    /**
     * Appends a member that is in no group.
     *
     * @param group  the group's key.
     * @param member 0 or above.
     */
    public void add(final long group, final int member) {
        final int first = first(group);
        next(member, NONE);
        if (first == NONE) {
            firsts.put(group, member);
            previous(member, member);
        } else {
            next(previous(first), member);
            previous(member, previous(first));
            previous(first, member);
        }
    }

    /**
     * Removes a member from the group that it is in.
     *
     * @param group  the group's key.
     * @param member 0 or above.
     */
    public void remove(final long group, final int member) {
        final int first = first(group);
        final int next = next(member);
        previous(next == NONE ? first : next, previous(member));
        if (member != first) {
            next(previous(member), next);
        } else if (next != NONE) {
            firsts.put(group, next);
        } else {
            firsts.remove(group);
        }
    }

    /**
     * Copies the members of a group in ascending order for {@link #sortedAt}. That order is the same after a restart
     * from a snapshot. The copy is valid until the next call, even if the group changes.
     *
     * @param group the group's key.
     */
    public int sort(final long group) {
        int count = 0;
        for (int member = first(group); member != NONE; member = next(member)) {
            if (count == sorted.length) {
                sorted = Arrays.copyOf(sorted, 2 * count + 1);
            }
            sorted[count++] = member;
        }
        Arrays.sort(sorted, 0, count);
        return count;
    }

    /**
     * {@return the member at an index of the last {@link #sort}}
     *
     * @param index below the number of sorted members.
     */
    public int sortedAt(final int index) {
        return sorted[index];
    }

    private void next(final int member, final int next) {
        links.set(2L * member, next);
    }

    private int previous(final int member) {
        return links.get(2L * member + 1);
    }

    private void previous(final int member, final int previous) {
        links.set(2L * member + 1, previous);
    }
}
