package io.everbook.site.validation;

import io.aeron.cluster.ConsensusModule;

/**
 * The stream on which members elect and commit. Each generation has its own: a member that slept through the end of one
 * would else ask the next for votes, with a term and a log that mean nothing there.
 */
public final class ConsensusStream {
    private static final int FIRST = ConsensusModule.Configuration.consensusStreamId();

    private ConsensusStream() {
    }

    /**
     * {@return the stream of a generation}
     *
     * @param generation 0 for the first, which has Aeron's own.
     */
    public static int of(final int generation) {
        return generation << Short.SIZE | FIRST;
    }

    /**
     * {@return the first generation's for that of any; every other stream as it is}
     *
     * @param stream of a packet.
     */
    public static int plain(final int stream) {
        return (short) stream == FIRST ? FIRST : stream;
    }
}
