package io.everbook.site.inquiry;

import io.everbook.site.validation.Refusals;
import io.everbook.site.validation.TokenBucket;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The answers under way to one kind of askers. They are bounded in number, and in how many are begun in a second, since
 * each takes memory and time of the media driver. When all places are taken, the eldest that its asker doesn't listen
 * to makes way: questions that can't be answered cost the others nothing. There are so many places that whoever is far
 * away has most of a second to begin to listen. One thread.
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

    /** Begins an answer, if there is room for it or room can be made. */
    void begin(final Supplier<InquiryJob> answer) {
        begin(job -> false, answer);
    }

    /**
     * The same, unless one under way takes the question too.
     *
     * @param goesOn whether it does.
     * @param answer to begin if none does.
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

    private boolean removeUnheard() {
        for (int i = 0; i < jobs.size(); i++) {
            if (!jobs.get(i).isHeard()) {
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

    /** Whatever one of them throws, an Error too, ends that one alone. */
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
