package io.everbook.testkit.verify.simulation;

/** An entry of the consensus log. */
final class LogEntry {
    static final Chain<LogEntry> EMPTY_LOG = Chain.empty(new LogEntry(0, 0, 0, Kind.TERM, 0, null));

    final int position;
    final int term;
    final long timeNs;
    final Kind kind;
    /** The connection, or the leader of a new term. */
    final long source;
    final byte[] message;
    /** The sites that have ever stored it. Only the checks read this. */
    int holders;

    /** What an entry reports. A stored term is not part of Aeron's log, but ranks it as an entry does. */
    enum Kind {
        STORED_TERM, TERM, CONNECT, MESSAGE, DECREE,
        /** Takes room in the log, and becomes no record. */
        FILLER
    }

    LogEntry(
        final int position, final int term, final long timeNs, final Kind kind, final long source,
        final byte[] message) {
        this.position = position;
        this.term = term;
        this.timeNs = timeNs;
        this.kind = kind;
        this.source = source;
        this.message = message;
    }
}
