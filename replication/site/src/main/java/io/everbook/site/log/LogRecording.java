package io.everbook.site.log;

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
 * The recording of the log in this site's archive, which can be stopped: the consensus module then elects. It has a
 * session of its own with the archive. One thread.
 */
public final class LogRecording implements AutoCloseable {
    private static final String STREAM = String.valueOf(ConsensusModule.Configuration.logStreamId());

    private final Aeron aeron;
    private final AeronArchive.Context context;
    private AeronArchive archive;
    private int counter = CountersReader.NULL_COUNTER_ID;

    /**
     * Connects to the archive, so that a switchover needn't. Where a busy machine doesn't let that answer in time, the
     * first question connects: it is no reason for a site not to start.
     *
     * @param aeron   the owner's client.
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

    /** Stops it, if it runs; it may end at any moment by itself, and its counter with it. */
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

    /**
     * Has the log's snapshots recorded that are due.
     *
     * @return how many were.
     */
    public int record(final LogSnapshots snapshots) {
        return ask(snapshots::record);
    }

    /**
     * What the archive holds of it, whether or not it is recorded now.
     */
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
     * @return the position, -1 if it isn't recorded now.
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
