package io.everbook.testkit.verify;

import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.Tally;
import io.everbook.testkit.verify.scenario.Scenario;

import java.util.List;
import java.util.Locale;

/**
 * Bugs that are injected to show that the checks work. A run of the default length must detect each one. The faulty
 * code exists only in the test classes.
 */
enum InjectedBug {
    /** The leader responds before the commit. */
    ACK_BEFORE_COMMIT("a command is acknowledged before a quorum holds it"),
    /** Duplicates are not detected. */
    NO_DEDUPE("a resent command is decided a second time"),
    /** Uncommitted commands are not resent. */
    RESEND_LOST("a client does not resend commands that are missing from the log"),
    /** A refusal for a gap replaces the command. */
    GAP_AS_OUTCOME("a refusal for a gap in command numbers is stored as the command's outcome"),
    /** A reject does not consume its command number. */
    REJECT_KEEPS_NUMBER("a reject does not advance the session's command number"),
    /** An earlier connection stays usable after a new logon. */
    NO_FENCE("a logon does not fence earlier connections"),
    /** A client skips missed events. */
    EGRESS_HOLE_UNNOTICED("a client does not detect a gap in its event numbers"),
    /** A restored site has forgotten what was decided. */
    WINDOW_NOT_IN_SNAPSHOT("the window of decided commands is not in the snapshot"),
    /** A record is missing. */
    JOURNAL_APPEND_SKIPPED("one append to a journal is skipped"),
    /** A site skips a message. */
    SWALLOWED_EXCEPTION("an exception in a callback is swallowed, and the message skipped"),
    /** A service writes to the log by itself. */
    OFFER_FROM_LEADER("only the leader's service submits a message to the cluster log"),
    /** Time goes back with the log. */
    TIME_NOT_CLAMPED("engine time decreases when log timestamps decrease"),
    /** Sites decide at different times. */
    WALL_CLOCK("the engine reads the wall clock"),
    /** Sites iterate in different orders. */
    HASH_ORDER("a loop runs in the order of identity hashes"),
    /** Snapshots cause an outage. */
    STANDSTILL("matching pauses for two seconds during every snapshot"),
    /** A cut-off leader does not stop. */
    STALE_LEADER("a leader that has lost its quorum continues to respond"),
    /** Old members continue to serve after a standby was promoted. */
    NO_GENERATION_CHECK("a site ignores a later generation"),
    /** A promotion loses more than it must. */
    PROMOTION_BELOW("a standby is promoted without the later records that another site holds"),
    /** The application is not notified of a loss. */
    LOSS_KEPT_SILENT("a client does not report acknowledged commands that were lost");

    private final String words;

    InjectedBug(final String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /** A bug needs a scenario if the random faults do not reach it. */
    List<String> options() {
        return switch (this) {
            case TIME_NOT_CLAMPED -> List.of("--scenario", Scenario.CLOCK_STEPS.label());
            case STALE_LEADER -> List.of("--scenario", Scenario.STALE_SITE.label());
            case NO_GENERATION_CHECK, PROMOTION_BELOW, LOSS_KEPT_SILENT ->
                List.of("--scenario", Scenario.SUPERSEDED.label());
            default -> List.of();
        };
    }

    /** A busy machine misses timing bounds without any bug, so a miss counts only for the bug that causes outages. */
    List<Invariant> detectedBy(final Tally tally) {
        return tally.violations().stream()
            .filter(invariant -> this == STANDSTILL ? invariant == Invariant.I28 : tally.incorrect(invariant) > 0)
            .toList();
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static InjectedBug of(final String label) {
        return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
