package io.everbook.site.state;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import org.agrona.collections.MutableLong;

/**
 * The range of the log that an archive holds.
 *
 * @param start the position of the first byte; 0 if the log is complete or absent.
 * @param end the position after the last byte; 0 if there is no log.
 */
public record LogExtent(long start, long end) {
    public static final LogExtent NOTHING = new LogExtent(0, 0);

    /** The log of the newest recording; one that is being recorded ends where it does now. */
    public static LogExtent of(final AeronArchive archive) {
        final MutableLong start = new MutableLong();
        final MutableLong end = new MutableLong();
        final MutableLong newest = new MutableLong(Aeron.NULL_VALUE);
        archive.listRecordings(0, Integer.MAX_VALUE,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition,
                stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId,
                strippedChannel, originalChannel, sourceIdentity) -> {
                if (streamId == ConsensusModule.Configuration.logStreamId()) {
                    newest.value = recordingId;
                    start.value = startPosition;
                    end.value = stopPosition;
                }
            });
        if (newest.value != Aeron.NULL_VALUE && end.value == AeronArchive.NULL_POSITION) {
            // The recording may have stopped since it was listed.
            end.value = archive.getMaxRecordedPosition(newest.value);
        }
        return new LogExtent(start.value, end.value);
    }
}
