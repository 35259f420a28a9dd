package io.everbook.testkit.verify.simulation;

import io.everbook.api.Withdrawal;
import io.everbook.protocol.CancelWithdrawalDecoder;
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
    private final Map<Withdrawal, Set<DecidedRecord>> releasedCommits = new HashMap<>();
    /** The first records of the generations that did not begin with a planned migration. */
    private final Set<DecidedRecord> cuts = new HashSet<>();
    private final Set<Submission> submissions = new HashSet<>();

    /** A request that a customer passed to its client, and the generation to which that client was logged on. */
    private record Submission(Withdrawal terms, int generation) {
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
            } else if (update.state() == WithdrawalState.RELEASED) {
                releasedCommits.computeIfAbsent(update.terms(), key -> new HashSet<>())
                    .add(record.at(update.commitSequence()));
            }
        }
    }

    void onPaying(final Withdrawal terms) {
        final Set<String> limits = new HashSet<>();
        for (final DecidedRecord cancellation : cancellations.getOrDefault(terms, List.of())) {
            releasedCommits.get(terms).forEach(commit -> limits.add(limitFor(terms, cancellation, commit)));
        }
        world.checks.require(Violation.Check.CANCELLED_NOT_PAID, !limits.contains(null),
            () -> "the wallet service pays " + terms + ", which was cancelled by " + cancellations.get(terms));
        limits.forEach(limit -> world.coverage.onOutcome("cancelled-paid-" + limit));
    }

    /** The documented limit that allows both records, or null. */
    private String limitFor(final Withdrawal terms, final DecidedRecord cancellation, final DecidedRecord commit) {
        if (commit.without(cancellation).stream().anyMatch(cuts::contains)) {
            return isRequestedAgain(terms, commit) ? "on-new-request" : null;
        }
        // A promotion has dropped this commit, which is safe. SafeMarkChecks demands a limit for that.
        return cancellation.without(commit).stream().anyMatch(cuts::contains) ? "after-safe-commit-dropped" : null;
    }

    /** Whether the withdrawal began after the last cut, with a request that its customer submitted after that cut. */
    private boolean isRequestedAgain(final Withdrawal terms, final DecidedRecord commit) {
        boolean isRequested = false;
        for (DecidedRecord record = commit; !cuts.contains(record); record = record.parent) {
            isRequested |= record.stored.is(RequestWithdrawalDecoder.TEMPLATE_ID)
                && record.reports(WithdrawalState.HELD) && record.updates.get(0).terms().equals(terms);
            if (isRequested && submissions.contains(new Submission(terms, record.stored.end().generation()))) {
                return true;
            }
        }
        return false;
    }
}
