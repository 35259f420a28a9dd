package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.everbook.client.connection.Mtu;
import io.everbook.site.aeron.validation.ResponseChannels;
import org.agrona.CloseHelper;

import java.util.concurrent.TimeUnit;

/** One response in flight. It has its own publication and a deadline, and never blocks. Used by the inquiry thread. */
abstract class InquiryJob implements AutoCloseable {
    static final int TERM_LENGTH = 1 << 19;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(60);

    private final Aeron aeron;
    private final long registrationId;
    private long limitNs;
    private long deadlineNs;
    private ExclusivePublication publication;

    InquiryJob(final Aeron aeron, final String responseChannel, final int responseStream, final long nowNs) {
        this(aeron, responseChannel, responseStream, nowNs, TERM_LENGTH);
    }

    /** Creates a job with a custom term length. A message can be at most an eighth of it. */
    InquiryJob(
        final Aeron aeron,
        final String responseChannel,
        final int responseStream,
        final long nowNs,
        final int termLength) {
        this.aeron = aeron;
        registrationId = aeron.asyncAddExclusivePublication(
            ResponseChannels.reduce(responseChannel, responseStream)
                + Mtu.requestedBy(responseChannel) + "|term-length=" + termLength, responseStream);
        renew(nowNs);
    }

    /** Resets the deadline. */
    final void renew(final long nowNs) {
        deadlineNs = nowNs + TIMEOUT_NS;
        limitNs = nowNs + LIMIT_NS;
    }

    /**
     * Does a bounded amount of work.
     *
     * @return true when the job is complete or has timed out.
     */
    final boolean doWork(final long nowNs) {
        if (nowNs - deadlineNs > 0 || nowNs - limitNs > 0) {
            return true;
        }
        if (publication == null) {
            publication = aeron.getExclusivePublication(registrationId);
        }
        if (!isConnected()) {
            return isAnswered();
        }
        final long before = publication.position();
        final boolean done = answer(publication);
        if (publication.position() > before) {
            deadlineNs = nowNs + TIMEOUT_NS;
        }
        return done;
    }

    /** The bytes sent so far. */
    final long position() {
        return publication == null ? 0 : publication.position();
    }

    /** Whether the requester is connected to its response stream. */
    final boolean isConnected() {
        return publication != null && publication.isConnected();
    }

    /** Whether all responses are sent, and the job stays open only for further requests. */
    boolean isAnswered() {
        return false;
    }

    /**
     * Sends what it can at once.
     *
     * @return true when everything is sent, and nothing more may be asked.
     */
    abstract boolean answer(ExclusivePublication to);

    @Override
    public void close() {
        if (publication == null) {
            aeron.asyncRemovePublication(registrationId);
        } else {
            CloseHelper.quietClose(publication);
        }
    }
}
