package io.everbook.testkit.verify.simulation;

import java.util.Locale;
import java.util.Set;

/**
 * Protocol bugs that a run can enable, to show that the simulator detects them. Those that change the protocol,
 * by switching off rules or through {@link FaultyResults}, work only in the copy that {@link RuleLoader} makes.
 */
enum InjectedBug {
    HASTY_HAND_OVER(Rule.DURABLE_HAND_OVER),
    HIGHER_NUMBER_WINS(Rule.HARMLESS_SUCCESSOR),
    /** This one is in the model of the log: a new leader counts the stale tail of a voter as a copy of its own log. */
    STALE_TAIL_COUNTED,
    /** So is this: as in Aeron alone, a new leader commits older entries before a majority has stored its term. */
    COMMIT_BEFORE_TERM,
    LOST_LOG_TRUSTED(Rule.MISSING_LOG_FILES, Rule.RECORDS_WITHOUT_LOG, Rule.SHORTER_LOG),
    EARLY_VOTE(Rule.COVER_BEFORE_VOTE),
    LOSS_WITHOUT_CONSENT(Rule.CONSENT),
    OWN_CLOCK(Rule.AGREED_CLOCK),
    STANDBY_RECORDS_IGNORED(Rule.RECORD_IN_A_LOG),
    BACKUP_TRUSTED(Rule.COPY_DETECTION),
    SILENT_LOST_TAIL(Rule.LOST_TAIL_GENERATION),
    REMOVED_SITES_IGNORED(Rule.REMOVED_SITES),
    NO_GENERATION_CHECK(Rule.GENERATION_FENCE),
    PROMOTION_BELOW(Rule.LONGEST_JOURNAL),
    RELEASE_ON_ACKNOWLEDGEMENT,
    /** See {@link ForgottenCommit}. */
    CANCEL_AFTER_COMMIT,
    HELD_OUTLIVES_PROMOTION,
    MARK_WITHOUT_THE_RIGHT,
    PEERS_MEMORY_IGNORED(Rule.PEERS_MEMORY),
    POSITIONS_NOT_READ(Rule.STORED_POSITIONS),
    SYNCED_WITHOUT_CHECKSUM(Rule.CHECKSUM_OF_SYNCED),
    PROMOTION_NOT_SYNCED(Rule.SYNC_BEFORE_PROMOTION),
    POSITION_WITHOUT_TERM(Rule.TERM_OF_POSITION);

    /** The rules that it switches off. */
    final Set<Rule> rules;

    InjectedBug(final Rule... missing) {
        rules = Set.of(missing);
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
