package io.everbook.site.aeron.log;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.exceptions.TimeoutException;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.state.CounterIds;
import io.everbook.site.state.LogExtent;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;

import java.util.function.Function;

/**
 * Controls the recording of the log through its own archive session. Stopping the recording makes the consensus module
 * start an election. Not thread safe.
 */
public final class LogRecording implements AutoCloseable {
    private static final String STREAM = String.valueOf(ConsensusModule.Configuration.logStreamId());

    private final Aeron aeron;
    private final AeronArchive.Context context;
    private AeronArchive archive;
    private int counter = CountersReader.NULL_COUNTER_ID;

    /**
     * Connects to the archive in advance of a switchover. A timeout does not prevent the site from starting; the first
     * use then connects.
     *
     * @param aeron the owner's client.
     * @param context for this use alone.
     */
    public LogRecording(final Aeron aeron, final AeronArchive.Context context) {
        this.aeron = aeron;
        this.context = context.aeron(aeron).ownsAeronClient(false);
        try {
            connect();
        } catch (final TimeoutException late) {
            archive = null;
        }
    }

    /** Stops the recording if it is active. It may also end by itself at any time, which frees its counter. */
    public void stop() {
        final int running = find();
        final long recordingId = running == CountersReader.NULL_COUNTER_ID
            ? RecordingPos.NULL_RECORDING_ID : RecordingPos.getRecordingId(aeron.countersReader(), running);
        if (recordingId == RecordingPos.NULL_RECORDING_ID) {
            return;
        }
        ask(session -> session.tryStopRecordingByIdentity(recordingId));
    }

    /**
     * Deletes the log's beginning.
     *
     * @return where the log begins from now on.
     */
    public long purge(final LogPurge purge) {
        return ask(purge::run);
    }

    /** Records the log snapshots that are due. */
    public int record(final LogSnapshots snapshots) {
        return ask(snapshots::record);
    }

    /** The extent of the log in the archive, whether or not it is being recorded. */
    public LogExtent extent() {
        return ask(LogExtent::of);
    }

    private <T> T ask(final Function<AeronArchive, T> question) {
        try {
            return question.apply(archive == null ? connect() : archive);
        } catch (final RuntimeException ex) {
            return question.apply(connect());
        }
    }

    private AeronArchive connect() {
        CloseHelper.quietClose(archive);
        archive = AeronArchive.connect(context.clone());
        return archive;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(archive);
    }

    /**
     * Up to where it is recorded.
     *
     * @return the position, -1 if it is not recorded now.
     */
    public long position() {
        final CountersReader counters = aeron.countersReader();
        if (counter == CountersReader.NULL_COUNTER_ID
            || RecordingPos.getRecordingId(counters, counter) == RecordingPos.NULL_RECORDING_ID) {
            counter = find();
        }
        return counter == CountersReader.NULL_COUNTER_ID ? -1 : counters.getCounterValue(counter);
    }

    private int find() {
        final CountersReader counters = aeron.countersReader();
        return CounterIds.ofType(counters, RecordingPos.RECORDING_POSITION_TYPE_ID)
            .filter(id -> AeronTexts.recordedStream(counters.getCounterLabel(id)).equals(STREAM))
            .findFirst().orElse(CountersReader.NULL_COUNTER_ID);
    }
}
