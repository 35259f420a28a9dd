package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;

/** Thrown when a leader change invalidates a measurement. */
final class ElectionException extends EverbookException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param what the evidence of the election.
     */
    ElectionException(final String what) {
        super("an election interrupted the measurement: " + what);
    }
}
