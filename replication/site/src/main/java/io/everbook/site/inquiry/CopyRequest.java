package io.everbook.site.inquiry;

import io.everbook.protocol.SiteCopyRequestDecoder;

import java.nio.charset.StandardCharsets;

/**
 * A decoded request for journal records, an engine snapshot or Aeron's recording log.
 *
 * @param correlationId echoed in the response.
 * @param fromSequence the first record to send; 0 requests the recording log; a negative value requests an engine
 *     snapshot, and is the complement of the byte offset.
 * @param toSequence of the last record asked for, or of the newest snapshot.
 * @param credentials the requester's credentials.
 */
public record CopyRequest(
    long correlationId,
    long fromSequence,
    long toSequence,
    int responseStream,
    String responseChannel,
    byte[] credentials) {

    /** Encodes an offset in a snapshot as the start position of a request. */
    public static long snapshotFrom(final long offset) {
        return ~offset;
    }

    boolean isForSettings() {
        return fromSequence == -1 && toSequence == -1;
    }

    boolean isForSnapshot() {
        return fromSequence < 0;
    }

    long snapshotOffset() {
        return ~fromSequence;
    }

    static CopyRequest of(final SiteCopyRequestDecoder decoder) {
        final byte[] channel = new byte[decoder.responseChannelLength()];
        decoder.getResponseChannel(channel, 0, channel.length);
        final byte[] credentials = new byte[decoder.credentialsLength()];
        decoder.getCredentials(credentials, 0, credentials.length);
        return new CopyRequest(
            decoder.correlationId(),
            decoder.fromSequence(),
            decoder.toSequence(),
            decoder.responseStream(),
            new String(channel, StandardCharsets.US_ASCII),
            credentials);
    }
}
