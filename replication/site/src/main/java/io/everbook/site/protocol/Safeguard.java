package io.everbook.site.protocol;

/** The rules that a test can switch off, to show that the checks notice their absence. */
public enum Safeguard {
    /** A site leaves its generation when it learns of a later one. */
    GENERATION_FENCE,
    /** A site copies what other sites hold before it is promoted. */
    COPY_BEFORE_PROMOTION,
    /** Members keep their log until a majority of them has synced the hand-over record. */
    DURABLE_HAND_OVER,
    /** Generations are compared by ancestry, and not by number. */
    ANCESTRY,
    /** Members that start take the records of standbys into account. */
    STANDBY_RECORDS,
    /** A directory that was restored from a copy is not trusted. */
    COPY_DETECTION,
    /** An accepted lost tail starts a generation. */
    LOST_TAIL_GENERATION,
    /** Sites stay in contact with those that were removed from the list. */
    REMOVED_SITES,
    /** A record is marked safe when it has been synced, and not as soon as it is acknowledged. */
    SYNC_BEFORE_MARK,
    /** Only the standby that holds the promotion right counts towards the safe mark. */
    MARK_OF_RIGHT_HOLDER,
    /** A member notices that its log is missing, or shorter than the sites remember. */
    REMEMBERED_POSITIONS,
    /** The log's clock follows the median of the sites' clocks. */
    AGREED_CLOCK,
    /** A member that may have lost log entries votes only when the other members cover them. */
    COVER_BEFORE_VOTE,
    /** A lost tail is accepted only with an operator's consent. */
    CONSENT
}
