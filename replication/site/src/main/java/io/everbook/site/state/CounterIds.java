package io.everbook.site.state;

import org.agrona.concurrent.status.CountersReader;

import java.util.stream.IntStream;

/**
 * Finds a media driver's counters by type. Agrona's iteration allocates a string for every label, and each client has
 * about a dozen counters. Stateless.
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
