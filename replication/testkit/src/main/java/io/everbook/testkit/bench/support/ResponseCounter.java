package io.everbook.testkit.bench.support;

import org.agrona.DirectBuffer;

/**
 * Counts the commands of a load whose responses have arrived completely.
 */
public interface ResponseCounter {
    /**
     * Takes what came.
     *
     * @param buffer contains the message.
     * @param offset the offset of its first byte.
     * @param length in bytes.
     * @return the number of responses that the message completes.
     * @throws io.everbook.api.EverbookException if something before it is missing.
     */
    int completed(DirectBuffer buffer, int offset, int length);
}
