package io.everbook.testkit.verify.check;

import io.everbook.engine.EngineConfig;
import io.everbook.site.SiteConfig;
import io.everbook.testkit.process.Workspace;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/** Runs all checks on the client history and the journals of a run. */
public final class RunChecks {
    /** The session of a client in another process, which is not part of the history. */
    public static final int GUEST_SESSION = 119;

    private final Tally tally;
    private HistoryFacts history;
    private Fills fills;
    private long lost;
    private long duplicated;
    private long lastSequence;
    private int initialLogicVersion;

    /**
     * Creates the checks.
     *
     * @param tally counts checks and violations.
     */
    public RunChecks(final Tally tally) {
        this.tally = tally;
    }

    /**
     * The input of the checks.
     *
     * @param history file of the clients' history.
     * @param level the sites that must have reached {@code upTo}.
     * @param upTo the sequence that those sites must have reached.
     * @param engine the sites' bounds of the engine.
     * @param skipped whether the command of a sequence is quarantined.
     * @param complete whether the run has ended, so that every event must have been seen.
     */
    public record Evidence(
        Path history, Map<String, Path> journals, Map<String, Path> snapshots, List<String> level, long upTo,
        EngineConfig engine, LongPredicate skipped, boolean complete) {
        /**
         * {@return the evidence in a run's workspace}
         *
         * @param sites the sites that took part.
         * @param level the sites that must have reached {@code upTo}.
         * @param upTo the sequence that those sites must have reached.
         * @param complete whether the run has ended, so that every event must have been seen.
         */
        public static Evidence of(
            final Workspace workspace, final List<String> sites, final List<String> level, final long upTo,
            final boolean complete) {
            final SiteConfig site = SiteConfig.load(workspace.configuration(sites.get(0)));
            final Map<String, Path> journals = new LinkedHashMap<>();
            final Map<String, Path> snapshots = new LinkedHashMap<>();
            for (final String name : sites) {
                journals.put(name, workspace.journal(name));
                snapshots.put(name, workspace.site(name).resolve("snapshots"));
            }
            return new Evidence(workspace.history(), journals, snapshots, level, upTo, site.engine(),
                site.quarantine()::contains, complete);
        }
    }

    /**
     * Counts of fills. Each trade has one fill for each side.
     *
     * @param passive the fills of resting orders.
     * @param different the fills that a client missed or received with different content.
     */
    public record Fills(long all, long passive, long different) {
    }

    public void check(final Evidence evidence) {
        history = HistoryFacts.read(evidence.history(), tally);
        final DecisionCheck decisions = new DecisionCheck(history, tally);
        final OrderCheck order = new OrderCheck(tally);
        final EventCheck events = new EventCheck(history, decisions, tally, evidence.complete());
        final EngineCheck engine = new EngineCheck(
            evidence.engine(), evidence.snapshots(), evidence.skipped(), tally);
        final ParsedRecord record = new ParsedRecord();
        lastSequence = new Journals(tally).read(evidence.journals(), evidence.level(), evidence.upTo(), view -> {
            record.wrap(view);
            if (record.view().connection() == 0 || record.session() != GUEST_SESSION) {
                decisions.accept(record);
                events.accept(record);
            }
            order.accept(record);
            engine.accept(record);
        });
        events.end(lastSequence);
        engine.end();
        final ResponseCheck answers = new ResponseCheck(history, decisions, tally);
        answers.check();
        lost = answers.lost();
        duplicated = decisions.duplicated();
        initialLogicVersion = decisions.initialLogicVersion();
        fills = new Fills(record.fills(), record.passiveFills(), events.fillsDifferent());
    }

    /** Commands that were acknowledged and are not in the journal as acknowledged. */
    public long lost() {
        return lost;
    }

    /** Commands and orders that were decided more than once. */
    public long duplicated() {
        return duplicated;
    }

    /** {@return the logic version at which the exchange started} */
    public int initialLogicVersion() {
        return initialLogicVersion;
    }

    /** {@return the counts of fills in the journal} */
    public Fills fills() {
        return fills;
    }

    /** {@return descriptions of the commands that never had a response, including those known as never sequenced} */
    public List<String> unanswered() {
        return history.submissions().filter(each -> !each.answered).map(Submission::toString).toList();
    }

    /**
     * {@return the commands without a response at a given time, ordered by session and number}
     *
     * @param timeNs a {@link System#nanoTime()} value.
     */
    public List<InDoubt> inDoubtAt(final long timeNs) {
        return history.sessions().stream().sorted(Comparator.comparingInt(SessionFacts::session))
            .flatMap(session -> session.inDoubtAt(timeNs)).toList();
    }

    /** The last sequence of the longest journal. */
    public long lastSequence() {
        return lastSequence;
    }
}
