package io.everbook.site.aeron.validation;

import io.aeron.cluster.ConsensusModule;

/**
 * Computes the id of the stream on which members elect and commit. Each generation has its own stream, so a member that
 * missed the end of its generation cannot request votes from the next. Stateless.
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
     * {@return the first generation's stream for any consensus stream, and any other stream unchanged}
     *
     * @param stream of a packet.
     */
    public static int plain(final int stream) {
        return (short) stream == FIRST ? FIRST : stream;
    }
}
