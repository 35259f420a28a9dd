package io.everbook.engine.session;

import io.everbook.engine.table.Hasher;

/**
 * The number of voting sites, and the newest logic version that each has reported to the log, sorted by member id. A
 * version change is decided from these reports, so all sites reach the same result.
 */
public final class SiteVersions {
    /** How many members are kept; reports of further ones are skipped. */
    public static final int BOUND = 64;

    private final int[] members = new int[BOUND];
    private final int[] versions = new int[BOUND];
    private final DiskShortage disks = new DiskShortage();
    private int count;
    private int voting;

    /** Creates an empty list, of no votes. */
    public SiteVersions() {
    }

    /** How many members are kept. */
    public int count() {
        return count;
    }

    /**
     * How many sites vote, as the newest report said.
     *
     * @return 0 before the first.
     */
    public int voting() {
        return voting;
    }

    /**
     * Sets how many sites vote.
     *
     * @param sites as a report says.
     */
    public void voting(final int sites) {
        voting = sites;
    }

    /**
     * The member at a place in the order.
     *
     * @param place an index below {@link #count()}.
     * @return its id.
     */
    public int memberAt(final int place) {
        return members[place];
    }

    /**
     * The newest version that the member at a place knows.
     *
     * @param place an index below {@link #count()}.
     */
    public int versionAt(final int place) {
        return versions[place];
    }

    /** {@return the ids of the members that have reported, as a bit set} */
    public long memberBits() {
        long bits = 0;
        for (int i = 0; i < count; i++) {
            bits |= 1L << members[i];
        }
        return bits;
    }

    /**
     * Records the newest logic version that a member supports.
     *
     * @param member its id.
     * @param version the newest that it knows.
     */
    public void put(final int member, final int version) {
        int place = 0;
        while (place < count && members[place] < member) {
            place++;
        }
        if (place == count || members[place] != member) {
            if (count == BOUND) {
                return;
            }
            System.arraycopy(members, place, members, place + 1, count - place);
            System.arraycopy(versions, place, versions, place + 1, count - place);
            count++;
        }
        members[place] = member;
        versions[place] = version;
    }

    /**
     * Returns whether every member has reported that it supports a logic version.
     *
     * @return false if a member does not support it or has not reported yet.
     */
    public boolean allKnow(final int version) {
        if (voting < 1 || count < voting) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            if (versions[i] < version) {
                return false;
            }
        }
        return true;
    }

    /** Adds everything of it to a hash. */
    public void addTo(final Hasher hasher) {
        hasher.add(voting).add(count);
        for (int i = 0; i < count; i++) {
            hasher.add((long) members[i] << 32 | versions[i] & 0xFFFFFFFFL);
        }
    }

    /** Clears all reports, because the members have changed. */
    public void clear() {
        count = 0;
        disks.clear();
    }

    /** {@return the members' reports about their disks, which are hashed and stored separately} */
    public DiskShortage disks() {
        return disks;
    }
}
