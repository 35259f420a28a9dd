package io.everbook.client;

import org.agrona.concurrent.UnsafeBuffer;

/** The state of one outcome query in flight. Instances are reused and are not thread safe. */
final class PendingQuery {
    private static final int LENGTH_MAX = 128;

    final UnsafeBuffer query = new UnsafeBuffer(new byte[LENGTH_MAX]);
    int length;
    long correlationId;
    long deadlineNs;
    long nextAskNs;
    int site;

    void begin(final long id, final int queryLength, final int firstSite, final long nowNs, final long timeoutNs) {
        correlationId = id;
        length = queryLength;
        site = firstSite;
        nextAskNs = nowNs;
        deadlineNs = nowNs + timeoutNs;
    }
}
