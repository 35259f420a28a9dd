package io.everbook.site.inquiry;

import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.aeron.validation.TokenBucket;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Holds the responses in flight for one class of requesters. Their number and their rate are limited, because each
 * costs the media driver memory and time. When all slots are taken, the oldest job whose requester has not connected is
 * evicted, so undeliverable responses do not block others. There are enough slots to give a distant requester most of a
 * second to connect. Not thread safe.
 */
final class InquirySlots implements AutoCloseable {
    private static final int PLACES = 256;
    private static final int BEGUN_AT_ONCE = 64;
    private static final int BEGUN_PER_SECOND = 250;

    private final TokenBucket begun = new TokenBucket(BEGUN_AT_ONCE, BEGUN_PER_SECOND);
    private final List<InquiryJob> jobs = new ArrayList<>();
    private final Refusals refusals;

    InquirySlots(final Refusals refusals) {
        this.refusals = refusals;
    }

    /** Starts a job if a slot is free or can be freed. */
    void begin(final Supplier<InquiryJob> answer) {
        begin(job -> false, answer);
    }

    /**
     * Starts a job unless a running job accepts the request.
     *
     * @param goesOn offers the request to a running job.
     */
    void begin(final Predicate<InquiryJob> goesOn, final Supplier<InquiryJob> answer) {
        final boolean isAllowed = begun.take(System.nanoTime());
        if (isAllowed && jobs.stream().anyMatch(goesOn)) {
            return;
        }
        if (isAllowed && (jobs.size() < PLACES || removeUnheard())) {
            jobs.add(answer.get());
        } else {
            refusals.add("too many concurrent requests");
        }
    }

    /** Offers an authorised request to the running jobs. That opens nothing, so its rate is not limited. */
    boolean continues(final Predicate<InquiryJob> goesOn) {
        return jobs.stream().anyMatch(goesOn);
    }

    private boolean removeUnheard() {
        for (int i = 0; i < jobs.size(); i++) {
            if (!jobs.get(i).isConnected()) {
                CloseHelper.quietClose(jobs.remove(i));
                return true;
            }
        }
        return false;
    }

    int doWork(final long nowNs) {
        int workCount = 0;
        for (int i = jobs.size() - 1; i >= 0; i--) {
            final InquiryJob job = jobs.get(i);
            final long before = job.position();
            if (isDone(job, nowNs)) {
                CloseHelper.quietClose(jobs.remove(i));
                workCount++;
            } else if (job.position() > before) {
                workCount++;
            }
        }
        return workCount;
    }

    /** Any Throwable ends only the job that threw it. */
    private boolean isDone(final InquiryJob job, final long nowNs) {
        try {
            return job.doWork(nowNs);
        } catch (final Throwable ex) {
            refusals.add(ex);
            return true;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(jobs);
    }
}
