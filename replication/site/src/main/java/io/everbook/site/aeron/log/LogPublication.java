package io.everbook.site.aeron.log;

import io.aeron.AeronCounters;
import io.aeron.driver.status.StreamCounter;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.state.CounterIds;
import org.agrona.concurrent.status.CountersReader;

import java.util.Comparator;

/**
 * Reads how far a leader has appended to its log, from the media driver's counters. It waits for no other thread. Not
 * thread safe.
 */
public final class LogPublication {
    private static final int NONE = CountersReader.NULL_COUNTER_ID;

    private final CountersReader counters;
    private int appended = NONE;
    private int sent = NONE;
    private int limit = NONE;
    private long registration;

    /** Creates a reader of the driver's counters. */
    public LogPublication(final CountersReader counters) {
        this.counters = counters;
    }

    /** Whether the log holds entries after a position, or accepts no further one. Call it on a leader. */
    public boolean isWaiting(final long position) {
        if (!isFound() && !find()) {
            return false;
        }
        final long end = Math.max(counters.getCounterValue(appended), counters.getCounterValue(sent));
        return end > position || end >= counters.getCounterValue(limit);
    }

    /** Forgets the publication when its term ends. */
    public void forget() {
        appended = NONE;
    }

    /** The bytes that the archive has read for other sites and for replays. */
    public long replayedBytes() {
        return CounterIds.ofType(counters, AeronCounters.ARCHIVE_REPLAYER_TOTAL_READ_BYTES_TYPE_ID)
            .mapToLong(counters::getCounterValue).sum();
    }

    private boolean isFound() {
        return appended != NONE && counters.getCounterState(appended) == CountersReader.RECORD_ALLOCATED
            && registrationOf(appended) == registration;
    }

    private boolean find() {
        limit = newest(AeronCounters.DRIVER_PUBLISHER_LIMIT_TYPE_ID);
        sent = newest(AeronCounters.DRIVER_SENDER_POSITION_TYPE_ID);
        appended = limit == NONE || sent == NONE ? NONE : newest(AeronCounters.DRIVER_PUBLISHER_POS_TYPE_ID);
        registration = appended == NONE ? 0 : registrationOf(appended);
        return appended != NONE;
    }

    /** The publication of an earlier term may still linger. */
    private int newest(final int type) {
        return CounterIds.ofType(counters, type).filter(id -> AeronTexts.isOfLog(counters.getCounterLabel(id))).boxed()
            .max(Comparator.comparingLong(this::registrationOf)).orElse(NONE);
    }

    private long registrationOf(final int counter) {
        return counters.metaDataBuffer().getLong(
            CountersReader.metaDataOffset(counter) + CountersReader.KEY_OFFSET + StreamCounter.REGISTRATION_ID_OFFSET);
    }
}
