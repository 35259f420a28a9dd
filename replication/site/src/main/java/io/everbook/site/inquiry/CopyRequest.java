package io.everbook.site.inquiry;

import io.everbook.protocol.SiteCopyRequestDecoder;

import java.nio.charset.StandardCharsets;

/**
 * A request of another site for what it needs to come back, copied out of its message.
 *
 * @param correlationId   echoed by the answer.
 * @param fromSequence    of the first record asked for; 0: asks for Aeron's recording log; below: for a snapshot of the
 *                        engine, from the byte whose complement it is.
 * @param toSequence      of the last record asked for, or of the newest snapshot.
 * @param responseStream  to answer on.
 * @param responseChannel to answer on.
 * @param credentials     that the sites share.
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
