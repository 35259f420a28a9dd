package io.everbook.engine.session;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The hashes of the policies that each site has reported to the log, in report order. A policy change is decided from
 * these reports, so all sites reach the same result. A report is never withdrawn.
 */
public final class SitePolicies {
    private int[] policies = new int[8];
    private long[] sites = new long[8];
    private int count;

    /** Creates an empty list. */
    public SitePolicies() {
    }

    /**
     * Whether no site has reported a policy.
     *
     * @return true before the first.
     */
    public boolean isEmpty() {
        return count == 0;
    }

    /**
     * Records that a site has a policy.
     *
     * @param member the member id, which is ignored if it exceeds {@link SiteVersions#BOUND}.
     * @param policy the policy's hash, or 0 if the site reported none.
     */
    public void put(final int member, final int policy) {
        if (policy != 0 && member >= 0 && member < SiteVersions.BOUND) {
            add(policy, 1L << member);
        }
    }

    private void add(final int policy, final long members) {
        final int place = placeOf(policy);
        if (place == policies.length) {
            policies = Arrays.copyOf(policies, 2 * count);
            sites = Arrays.copyOf(sites, 2 * count);
        }
        count = Math.max(count, place + 1);
        policies[place] = policy;
        sites[place] |= members;
    }

    private int placeOf(final int policy) {
        int place = 0;
        while (place < count && policies[place] != policy) {
            place++;
        }
        return place;
    }

    /**
     * Whether any site has reported a policy.
     *
     * @param policy the hash.
     * @return true if one has.
     */
    public boolean anyHas(final int policy) {
        return placeOf(policy) < count;
    }

    /**
     * Whether every member has reported a policy.
     *
     * @param policy the policy's hash.
     * @return false if a member lacks it or has not reported yet.
     */
    public boolean allHave(final int policy, final SiteVersions voting) {
        final int place = placeOf(policy);
        boolean all = place < count && voting.allKnow(1);
        for (int i = 0; all && i < voting.count(); i++) {
            final int member = voting.memberAt(i);
            all = member >= 0 && member < SiteVersions.BOUND && (sites[place] >>> member & 1) != 0;
        }
        return all;
    }

    /** Writes the complete state. */
    public void write(final LongConsumer out) {
        out.accept(count);
        for (int i = 0; i < count; i++) {
            out.accept(policies[i]);
            out.accept(sites[i]);
        }
    }

    /** Reads what {@link #write} wrote into an empty list. */
    public void read(final LongSupplier in) {
        for (long left = in.getAsLong(); left > 0; left--) {
            add((int) in.getAsLong(), in.getAsLong());
        }
    }
}
