package io.everbook.testkit.verify.simulation;

import io.everbook.api.Withdrawal;
import io.everbook.protocol.CancelWithdrawalDecoder;
import io.everbook.protocol.MarkSafeDecoder;
import io.everbook.protocol.RequestWithdrawalDecoder;
import io.everbook.protocol.WithdrawalState;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the bank pays no withdrawal that any history has cancelled. Every decided cancellation counts, because
 * its response may have reached the customer.
 */
final class CancellationChecks {
    private final World world;
    private final Map<Withdrawal, List<DecidedRecord>> cancellations = new HashMap<>();
    private final Map<Withdrawal, List<Release>> releases = new HashMap<>();
    /** The first records of the generations that did not begin with a planned migration. */
    private final Set<DecidedRecord> cuts = new HashSet<>();
    private final Set<Submission> submissions = new HashSet<>();

    /** A request that a customer passed to its client, and the generation to which that client was logged on. */
    private record Submission(Withdrawal terms, int generation) {
    }

    private record Release(DecidedRecord commit, DecidedRecord mark) {
    }

    CancellationChecks(final World world) {
        this.world = world;
    }

    void onSubmitted(final Withdrawal terms, final int generation) {
        submissions.add(new Submission(terms, generation));
    }

    void onRecord(final DecidedRecord record, final boolean isPlanned) {
        if (record.parent == null || !isPlanned && record.stored.origin() != record.parent.stored.origin()) {
            cuts.add(record);
        }
        for (final DecidedRecord.Update update : record.updates) {
            if (update.state() == WithdrawalState.CANCELLED && record.stored.is(CancelWithdrawalDecoder.TEMPLATE_ID)) {
                cancellations.computeIfAbsent(update.terms(), key -> new ArrayList<>()).add(record);
            } else if (update.state() == WithdrawalState.RELEASED && record.stored.is(MarkSafeDecoder.TEMPLATE_ID)) {
                releases.computeIfAbsent(update.terms(), key -> new ArrayList<>())
                    .add(new Release(record.at(update.commitSequence()), record));
            }
        }
    }

    void onPaying(final Withdrawal terms) {
        final Set<String> limits = new HashSet<>();
        for (final DecidedRecord cancellation : cancellations.getOrDefault(terms, List.of())) {
            releases.get(terms).forEach(release -> limits.add(limitFor(terms, cancellation, release)));
        }
        world.checks.require(Violation.Check.CANCELLED_NOT_PAID, !limits.contains(null),
            () -> "the wallet service pays " + terms + ", which was cancelled by " + cancellations.get(terms));
        limits.forEach(limit -> world.coverage.onOutcome("cancelled-paid-" + limit));
    }

    /** The documented limit that allows both records, or null. */
    private String limitFor(final Withdrawal terms, final DecidedRecord cancellation, final Release release) {
        if (isCutAfterParting(release.commit, cancellation)) {
            return isRequestedAgain(terms, release.commit) ? "on-new-request" : null;
        }
        if (!isCutAfterParting(cancellation, release.commit)) {
            return null;
        }
        // Without a fork, the generation that cancelled has dropped a safe commit. SafeMarkChecks demands a limit then.
        return isCutAfterParting(release.mark, cancellation) ? "after-fork" : "after-safe-commit-dropped";
    }

    private boolean isCutAfterParting(final DecidedRecord record, final DecidedRecord other) {
        return record.without(other).stream().anyMatch(cuts::contains);
    }

    /** Whether the withdrawal began after the last cut, with a request that its customer submitted after that cut. */
    private boolean isRequestedAgain(final Withdrawal terms, final DecidedRecord commit) {
        boolean isRequested = false;
        for (DecidedRecord record = commit; !cuts.contains(record); record = record.parent) {
            isRequested |= record.stored.is(RequestWithdrawalDecoder.TEMPLATE_ID) && record.updates.stream()
                .anyMatch(update -> update.state() == WithdrawalState.HELD && update.terms().equals(terms));
            if (isRequested && submissions.contains(new Submission(terms, record.stored.end().generation()))) {
                return true;
            }
        }
        return false;
    }
}
