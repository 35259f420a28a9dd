package io.everbook.testkit.verify.history;

/** The types of history entry. Each constant lists the meaning of the entry's six numbers. */
public enum EntryKind {
    /** A command was submitted: its number, digest, template, tag, 0, 0. */
    SUBMITTED,
    /** A command was sent that must not be decided under its number: number, digest, template, 0, 0, 0. */
    PROBED,
    /** A command was sent again by its client: its number, 0, 0, 0, 0, 0. */
    RESENT,
    /** A numbered event arrived: number, sequence, template, command number or 0, hash of its bytes, result or -1. */
    EVENT,
    /** A signal came: template, sequence, hash of its bytes, command number, decided sequence or 0, result. */
    SIGNAL,
    /** A client of the session was opened: 1 if it must miss no event, else 0; the first event it wants; 0, 0, 0, 0. */
    OPENED,
    /** A client of the session was closed. */
    CLOSED,
    /** The session continued in a new generation: the last sequence kept, 0, 0, 0, 0, 0. */
    GENERATION,
    /** A loss was reported: the last sequence kept, the first and the last command, the first event, 0, 0. */
    LOST
}
