package io.everbook.testkit.verify.run;

import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.Tally;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the sequences that sites report (I5). They must never decrease within one process, and a site that has
 * rejoined must hold at least what it reported before.
 */
final class PositionWatch {
    private final Map<String, Long> highest = new HashMap<>();
    private final Map<String, Long> ofProcess = new HashMap<>();
    private final Tally tally;

    PositionWatch(final Tally tally) {
        this.tally = tally;
    }

    void check(final List<SiteProcess> sites) {
        sites.stream().filter(site -> site.isAlive() && site.state().ready()).forEach(this::check);
    }

    /** Forgets the positions that a promotion has abandoned. */
    void abandonAbove(final long lastSequence) {
        highest.replaceAll((site, sequence) -> Math.min(sequence, lastSequence));
    }

    private void check(final SiteProcess site) {
        final long sequence = site.state().sequence();
        final String process = site.name() + " " + site.pid();
        final long before = ofProcess.getOrDefault(process, 0L);
        if (sequence != before) {
            tally.check(Invariant.I5, sequence > before,
                () -> site.name() + " reported sequence " + sequence + " after " + before);
            ofProcess.put(process, sequence);
            highest.merge(site.name(), sequence, Math::max);
        }
    }

    /**
     * Checks that a site's journal contains every sequence that the site reported.
     *
     * @param lastSequence the last sequence in its journal.
     */
    void end(final String site, final long lastSequence) {
        final long reported = highest.getOrDefault(site, 0L);
        tally.check(Invariant.I5, lastSequence >= reported,
            () -> site + " reported sequence " + reported + ", but its journal ends at " + lastSequence);
    }
}
