package io.everbook.site.health;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.protocol.SiteReportDecoder;
import io.everbook.site.state.Roster;
import io.everbook.site.state.Seed;

import java.util.concurrent.TimeUnit;

/**
 * Detects divergence by comparing the reports in the log with this site's own values (design rule 11): the chains of
 * its last 65,536 records and the full hashes of its last snapshots.
 *
 * <p>A mismatch does not show which site is wrong. After the first mismatch the watch therefore waits for all sites to
 * report ({@link Contradictions}), for at most {@value #WAIT_INTERVALS} report intervals or five seconds of log
 * time, whichever is longer. A site halts if more sites disagree with it than agree, counting itself. In a tie all
 * sites except the leader halt, which ends the quorum. Runs on the service's thread of every member, also during log
 * replay.
 */
public final class DivergenceWatch {
    private static final int CHAINS = 1 << 16;
    private static final int HASHES = 64;
    private static final int WAIT_INTERVALS = 3;
    private static final long MIN_WAIT_NS = TimeUnit.SECONDS.toNanos(5);

    private final Contradictions chains;
    private final Contradictions hashes;
    private final int self;
    private final long timeoutNs;
    private final Complaint complaint;
    private final Seed promise;
    private volatile long differing;

    /**
     * Creates a watch.
     *
     * @param intervalNs between the sites' checksum reports.
     * @param roster     of the site's generation.
     * @param complaint  takes what is wrong with others, in words.
     * @param promise    what a peer had when this site was seeded from it.
     */
    public DivergenceWatch(final long intervalNs, final Roster roster, final Complaint complaint, final Seed promise) {
        self = roster.self();
        timeoutNs = Math.max(MIN_WAIT_NS, WAIT_INTERVALS * intervalNs);
        this.promise = promise;
        this.complaint = complaint;
        chains = new Contradictions("chain", CHAINS, roster);
        hashes = new Contradictions("full hash", HASHES, roster);
    }

    /** Keeps the chain of a record. */
    public void applied(final long sequence, final long chain) {
        promise.require(sequence, chain);
        chains.hold(sequence, chain);
    }

    /** Stores the full hash of a snapshot, which may complete after other sites have reported theirs. */
    public void hashed(final long sequence, final long fullHash, final long timeNs) {
        hashes.holdLate(sequence, fullHash, timeNs);
    }

    /**
     * Takes a report that the log brought.
     *
     * @param leader the member that leads.
     * @throws EverbookException if this site must halt, saying where it differs and from whom.
     */
    public void onReport(final SiteReportDecoder report, final long timeNs, final int leader) {
        if (!chains.knows(report.member())) {
            return;
        }
        chains.onReport(report.member(), report.reportedSequence(), report.chain(), timeNs);
        hashes.onReport(report.member(), report.hashedSequence(), report.fullHash(), timeNs);
        differing = Math.max(chains.count(), hashes.count());
        evaluate(chains, timeNs, leader);
        evaluate(hashes, timeNs, leader);
    }

    /** How many sites contradict this one; any thread. */
    public long differing() {
        return differing;
    }

    private void evaluate(final Contradictions against, final long timeNs, final int leader) {
        if (against.count() == 0 || !against.allHaveSpoken() && timeNs - against.contradictedNs() < timeoutNs) {
            return;
        }
        final long surplus = against.count() - against.holding();
        if (surplus > 0 || surplus == 0 && leader != self) {
            complaint.outvoted();
            throw new EverbookException(Category.FATAL,
                "this site has diverged from the other sites: " + against.inWords() + ". It last agreed with a peer at"
                + " sequence " + chains.agreedSequence() + ". Keep its directory as evidence, find the difference with"
                + " everbook journal diff, and rebuild the site with everbook site --config FILE --seed-from PEER");
        }
        if (against.takeUnreported()) {
            complaint.about(against.inWords());
        }
    }

    /** Takes a complaint about other sites. */
    @FunctionalInterface
    public interface Complaint {
        /**
         * Reports that another site has diverged.
         *
         * @param what is wrong, in words.
         */
        void about(String what);

        /** Called when this site has diverged and halts, possibly before its own report has reached the others. */
        default void outvoted() {
        }
    }
}
