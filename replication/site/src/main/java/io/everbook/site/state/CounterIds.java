package io.everbook.site.state;

import org.agrona.concurrent.status.CountersReader;

import java.util.stream.IntStream;

/**
 * Finds counters of a media driver. Agrona's own walk makes a string of every label, and each client has a dozen.
 */
public final class CounterIds {
    private CounterIds() {
    }

    /** The ids of the allocated counters of a type. */
    public static IntStream ofType(final CountersReader counters, final int type) {
        final IntStream.Builder ids = IntStream.builder();
        for (int id = 0; isInUse(counters, id); id++) {
            if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
                && counters.getCounterTypeId(id) == type) {
                ids.add(id);
            }
        }
        return ids.build();
    }

    private static boolean isInUse(final CountersReader counters, final int id) {
        return id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
    }
}
