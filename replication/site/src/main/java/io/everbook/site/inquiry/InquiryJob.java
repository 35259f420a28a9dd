package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.everbook.site.driver.SiteDriver;
import io.everbook.site.validation.ResponseChannels;
import org.agrona.CloseHelper;

import java.util.concurrent.TimeUnit;

/**
 * One answer under way to whoever asked: a publication of its own, bounded in time, that never waits.
 */
abstract class InquiryJob implements AutoCloseable {
    static final int TERM_LENGTH = 1 << 19;

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(60);

    private final Aeron aeron;
    private final long registrationId;
    private long limitNs;
    private long deadlineNs;
    private ExclusivePublication publication;

    InquiryJob(final Aeron aeron, final String responseChannel, final int responseStream, final long nowNs) {
        this(aeron, responseChannel, responseStream, nowNs, TERM_LENGTH);
    }

    /** With terms of a length of its own: an answer has an eighth of it at most. */
    InquiryJob(
        final Aeron aeron,
        final String responseChannel,
        final int responseStream,
        final long nowNs,
        final int termLength) {
        this.aeron = aeron;
        registrationId = aeron.asyncAddExclusivePublication(
            ResponseChannels.reduce(responseChannel, responseStream)
                + "|mtu=" + SiteDriver.MTU_LENGTH + "|term-length=" + termLength, responseStream);
        renew(nowNs);
    }

    /** Gives it as much time as a new one has. */
    final void renew(final long nowNs) {
        deadlineNs = nowNs + PATIENCE_NS;
        limitNs = nowNs + LIMIT_NS;
    }

    /**
     * Does a bounded amount of work.
     *
     * @return true when there is nothing left to do, the time limit being reached included.
     */
    final boolean doWork(final long nowNs) {
        if (nowNs - deadlineNs > 0 || nowNs - limitNs > 0) {
            return true;
        }
        if (publication == null) {
            publication = aeron.getExclusivePublication(registrationId);
        }
        if (!isHeard()) {
            return isAnswered();
        }
        final long before = publication.position();
        final boolean done = answer(publication);
        if (publication.position() > before) {
            deadlineNs = nowNs + PATIENCE_NS;
        }
        return done;
    }

    /** The bytes sent so far. */
    final long position() {
        return publication == null ? 0 : publication.position();
    }

    /** Whether whoever asked listens for the answer. */
    final boolean isHeard() {
        return publication != null && publication.isConnected();
    }

    /** Whether nothing is owed to whoever asked, and the job goes on only in case that more is asked. */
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
