package io.everbook.client;

import org.agrona.DirectBuffer;

import java.nio.file.Path;

/**
 * What a {@link JournalClient} tells, from within its poll. What a method throws is thrown by that poll, and the client
 * is of no use afterwards.
 */
public interface JournalListener {
    /**
     * Comes once, before any record.
     *
     * @param snapshot a site's newest snapshot of the engine, not verified yet; null if it has none.
     */
    void onBeginning(Path snapshot);

    /**
     * The next record. The first is the oldest that a site has, and may be older than the snapshot.
     *
     * @param buffer holding it during the call.
     * @param offset of its header.
     * @param length with its checksum, which isn't verified yet.
     */
    void onRecord(DirectBuffer buffer, int offset, int length);

    /** There is a new connection or a new leader: what was offered before may be lost, and sessions log on again. */
    void onLeader();

    /**
     * A connection ended or couldn't be made, or a site didn't answer; the client goes on trying.
     *
     * @param reason in words.
     */
    void onTrouble(String reason);
}
