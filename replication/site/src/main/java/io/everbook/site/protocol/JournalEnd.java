package io.everbook.site.protocol;

/** The last record of a journal. All values are 0 if the journal is empty. */
public record JournalEnd(int generation, long sequence, long checksum, LogPosition logPosition) {
    /** The end of an empty journal. */
    public static final JournalEnd EMPTY = new JournalEnd(0, 0, 0, LogPosition.START);
}
