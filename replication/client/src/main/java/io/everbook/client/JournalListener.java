package io.everbook.client;

import org.agrona.DirectBuffer;

import java.nio.file.Path;

/**
 * Receives the journal from a {@link JournalClient}, on the thread that polls. If a method throws an exception, the
 * poll rethrows it and the client can no longer be used.
 */
public interface JournalListener {
    /**
     * Called once, before the first record.
     *
     * @param snapshot a site's newest engine snapshot, or null if the site has none. The listener must check that it
     *     matches the journal.
     */
    void onBeginning(Path snapshot);

    /**
     * Called with each record in sequence. The first record is the oldest that a site retains, and may be older than
     * the snapshot.
     *
     * @param buffer the buffer that contains the record, valid only during the call.
     * @param offset the offset of the record's header.
     * @param length the length in bytes, including the checksum, which the client has not verified.
     */
    void onRecord(DirectBuffer buffer, int offset, int length);

    /**
     * Called after a new connection or a change of leader. Messages offered earlier may have been lost, and sessions
     * must log on again.
     */
    void onLeader();

    /**
     * Called when a connection has ended or failed, or a site has not responded. The client keeps retrying.
     *
     * @param reason a human-readable reason.
     */
    void onTrouble(String reason);
}
