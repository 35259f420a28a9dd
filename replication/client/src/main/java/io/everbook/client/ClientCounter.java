package io.everbook.client;

/**
 * The counters of an {@link ExchangeClient}. Read them with {@link ExchangeClient#counter(ClientCounter)}.
 */
public enum ClientCounter {
    /** Connections opened to a leader, including the first. */
    CONNECTS,
    /** Attempts to connect that failed. */
    CONNECT_FAILURES,
    /** Connections that were lost or abandoned. Each is followed by another attempt to connect. */
    RECONNECTS,
    /** Changes of leader within a connection. */
    LEADER_CHANGES,
    /** Successful logons. */
    LOGONS,
    /** Logons that were repeated because the response was late or outdated. */
    LOGON_REPEATS,
    /** Logon responses that were ignored because they came from a superseded generation. */
    LOWER_GENERATIONS_REFUSED,
    /** Test requests sent. */
    TEST_REQUESTS,
    /** Commands that were resent. Each resend is counted. */
    RESENDS,
    /** AlreadyDecided responses received. */
    REPEATS_ANSWERED,
    /** Refusals with the reason SEQUENCE_GAP received. */
    SEQUENCE_GAPS,
    /** Numbered events delivered to the listener. */
    EVENTS_DELIVERED,
    /** Duplicate numbered events that were dropped. */
    EVENTS_DUPLICATE,
    /** Gaps detected in the event numbers. */
    HOLES_FOUND,
    /** Gaps in the event numbers that were filled. */
    HOLES_FILLED,
    /** Numbered events delivered from a replay. */
    EVENTS_REPLAYED,
    /** Replays requested. */
    REPLAYS_ASKED,
    /** Replays that timed out or were incomplete, and were then requested from another site. */
    REPLAYS_FAILED,
    /** Live events that could not be buffered while a gap was being filled. They are replayed later. */
    HELD_EVENTS_DROPPED,
    /** Calls of {@code submit} that failed because of a full window, a missing logon or back pressure. */
    SUBMITS_NOT_TAKEN,
    /** Messages that could not be decoded or were not expected. */
    MESSAGES_UNKNOWN
}
