package io.everbook.testkit.verify.simulation;

import io.everbook.testkit.patch.MethodPatch;

import java.util.Locale;

/**
 * The safety rules of {@code site.protocol}, each of which is one method. A rule decides an outcome when its method
 * returns the value that restricts the site. A method without a result decides whenever it runs. {@link RuleLoader}
 * makes these methods report to the run of their thread, which counts them and may switch some off.
 */
public enum Rule {
    /** A member that may have lost entries waits until the others hold them. */
    COVER_BEFORE_VOTE("Admission", "isCoveredByMajority", false),
    /** An election needs a majority of intact members. */
    INTACT_MAJORITY("Admission", "needsRecovery", true),
    /** An election needs an intact log that reaches every known record. */
    RECORD_IN_A_LOG("Admission", "isInAnIntactLog", false),
    /** A recovery needs an operator's consent. */
    CONSENT("Admission", "hasConsent", false),
    /** A consent that was left in the file counts only once. */
    SPENT_CONSENT("Admission", "isSpent", true),
    /** A recovery stops if its conditions have ceased to hold. */
    RECOVERY_STILL_DUE("Admission", "mayFinishRecovery", false),
    /** An accepted lost tail starts a generation. */
    LOST_TAIL_GENERATION("Admission", "needsNewGeneration", true),
    /** The holder of the promotion right is removed only after it has given the right up. */
    HOLDER_RENOUNCES_FIRST("AdminRequests", "isRightSettled", false),
    /** A member with a wrong clock asks for votes last. */
    WRONG_CLOCK("Clocks", "isWrong", true),
    /** The log's clock follows the median of the sites' clocks. */
    AGREED_CLOCK("Clocks", "follow", true),
    /** A directory that was restored from a copy is not trusted. */
    COPY_DETECTION("DiskTrust", "checkForCopy", true),
    /** An empty directory is a loss if another site shows a history. */
    EMPTY_DIRECTORY("DiskTrust", "hasHistory", true),
    /** A journal without its log is a loss. */
    MISSING_LOG("DiskTrust", "hasLostLog", true),
    /** Remembered positions without the files of a log are a loss. */
    MISSING_LOG_FILES("DiskTrust", "hasLostLogFiles", true),
    /** Records of the current generation show that a log has existed. */
    RECORDS_WITHOUT_LOG("DiskTrust", "hasRecordsOfThisGeneration", true),
    /** A standby that hears of its own promotion has gone back. */
    FORGOTTEN_PROMOTION("DiskTrust", "hasForgottenPromotion", true),
    /** A site whose source has other records is superseded. */
    LEFT_BEHIND("FeedControl", "isLeftBehind", true),
    /** A site whose records a new generation lacks is superseded. */
    RECORDS_IN_HISTORY("History", "contains", false),
    /** A site compares its generation with those of the other sites. */
    GENERATION_FENCE("HistoryComparison", "compare", true),
    /** A later generation that is not serving discards no records and ends no service. */
    HARMLESS_SUCCESSOR("HistoryComparison", "isHarmless", false),
    /** A fork or a later generation prevents elections. */
    FORK_BLOCKS("HistoryComparison", "blocks", true),
    /** One of two serving branches pauses. */
    BRANCH_YIELDS("HistoryComparison", "mustYield", true),
    /** Members keep their log until a majority has synced the hand-over. */
    DURABLE_HAND_OVER("JournalSyncSchedule", "isOnMajority", false),
    /** Only force begins a generation below a known safe mark. */
    SAFE_MARK_IN_REACH("KnownSafeMark", "isOutOfReach", true),
    /** Sites stay in contact with those that were removed from the list. */
    REMOVED_SITES("Listing", "contactsUnlisted", true),
    /** A log that is long enough, but ends in an earlier term, lacks the entry. */
    TERM_OF_POSITION("LogPosition", "isOfEarlierTerm", true),
    /** A member has gone back if its log is shorter than any site remembers. */
    SHORTER_LOG("MemberPositions", "hasPassed", true),
    /** A member has gone back if another site remembers more than its log holds. */
    PEERS_MEMORY("MemberPositions", "isLostByPeersMemory", true),
    /** A site reads the remembered positions when it starts. */
    STORED_POSITIONS("MemberPositions", "readPositions", true),
    /** The safe mark waits for a holder that may have missed its migration. */
    HOLDER_HAS_MIGRATED("MemberPositions", "hasSeen", false),
    /** A site that has given up the promotion right is not promoted. */
    RENOUNCED_RIGHT("PromotionRight", "hasRenounced", true),
    /** A standby that has lost synced records is not promoted. */
    DAMAGED_HOLDER("PromotionRight", "hasLostRecords", true),
    /** What a site has synced counts only if its checksum agrees. */
    CHECKSUM_OF_SYNCED("SiteView", "hasOtherRecords", true),
    LATE_ELECTION("StandbyFence", "isElectionLate", true),
    /** A takeover waits until the members have stopped voting. */
    MEMBERS_STOPPED("Takeover", "hasStopped", false),
    /** A takeover first copies what other sites hold. */
    LONGEST_JOURNAL("Takeover", "hasLongestJournal", false),
    /** A takeover syncs the records from which its generation continues. */
    SYNC_BEFORE_PROMOTION("Takeover", "syncRecords", true);

    private static final Rule[] ALL = values();

    final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final String type;
    private final String method;
    private final boolean restricts;

    Rule(final String type, final String method, final boolean restricts) {
        this.type = type;
        this.method = method;
        this.restricts = restricts;
    }

    MethodPatch patch() {
        return new MethodPatch(RuleLoader.PROTOCOL + type, method, Rule.class, "decide", ordinal());
    }

    /**
     * Called by the methods of the rules.
     *
     * @param result what the method is about to return; true if it has no result and is about to run.
     * @return what the method returns instead, or whether it runs.
     */
    public static boolean decide(final boolean result, final int ordinal) {
        final Rule rule = ALL[ordinal];
        if (result != rule.restricts) {
            return result;
        }
        final World world = World.PLAYING.get();
        world.coverage.onRule(rule);
        return world.bug != null && world.bug.rules.contains(rule) ? !result : result;
    }
}
