package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.testkit.bench.support.EchoMessage;
import io.everbook.testkit.bench.support.ResponseCounter;
import org.agrona.DirectBuffer;

/**
 * Counts the responses of the echo baseline, which arrive as one message each in counter order.
 */
final class EchoResponses implements ResponseCounter {
    private long next;

    @Override
    public int completed(final DirectBuffer buffer, final int offset, final int length) {
        final long counter = EchoMessage.counter(buffer, offset);
        if (counter != next) {
            throw new EverbookException("echo response " + next + " was dropped; received " + counter);
        }
        next++;
        return 1;
    }
}
