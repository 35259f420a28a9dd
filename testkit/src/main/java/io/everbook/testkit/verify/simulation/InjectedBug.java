package io.everbook.testkit.verify.simulation;

import io.everbook.site.protocol.Safeguard;

import java.util.Locale;
import java.util.Set;

/**
 * Protocol bugs that a run can enable, to show that the simulator detects them.
 */
enum InjectedBug {
    HASTY_HAND_OVER(Safeguard.DURABLE_HAND_OVER),
    HIGHER_NUMBER_WINS(Safeguard.ANCESTRY),
    /** This one is in the model of the log: a new leader counts the stale tail of a voter as a copy of its own log. */
    STALE_TAIL_COUNTED,
    /** So is this: as in Aeron alone, a new leader commits older entries before a majority has stored its term. */
    COMMIT_BEFORE_TERM,
    LOST_LOG_TRUSTED(Safeguard.REMEMBERED_POSITIONS),
    EARLY_VOTE(Safeguard.COVER_BEFORE_VOTE),
    LOSS_WITHOUT_CONSENT(Safeguard.CONSENT),
    OWN_CLOCK(Safeguard.AGREED_CLOCK),
    STANDBY_RECORDS_IGNORED(Safeguard.STANDBY_RECORDS),
    BACKUP_TRUSTED(Safeguard.COPY_DETECTION),
    SILENT_LOST_TAIL(Safeguard.LOST_TAIL_GENERATION),
    REMOVED_SITES_IGNORED(Safeguard.REMOVED_SITES),
    NO_GENERATION_CHECK(Safeguard.GENERATION_FENCE),
    PROMOTION_BELOW(Safeguard.COPY_BEFORE_PROMOTION),
    RELEASE_ON_ACKNOWLEDGEMENT(Safeguard.SYNC_BEFORE_MARK),
    /** See {@link ForgottenCommit}. */
    CANCEL_AFTER_COMMIT,
    HELD_OUTLIVES_PROMOTION,
    MARK_WITHOUT_THE_RIGHT(Safeguard.MARK_OF_RIGHT_HOLDER),
    PEERS_MEMORY_IGNORED(Rule.PEERS_MEMORY),
    POSITIONS_NOT_READ(Rule.STORED_POSITIONS),
    SYNCED_WITHOUT_CHECKSUM(Rule.CHECKSUM_OF_SYNCED),
    PROMOTION_NOT_SYNCED(Rule.SYNC_BEFORE_PROMOTION),
    POSITION_WITHOUT_TERM(Rule.TERM_OF_POSITION);

    final Set<Safeguard> disabled;
    /** The rule that it switches off, or null. */
    final Rule rule;

    InjectedBug(final Safeguard... missing) {
        disabled = Set.of(missing);
        rule = null;
    }

    InjectedBug(final Rule missing) {
        disabled = Set.of();
        rule = missing;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
