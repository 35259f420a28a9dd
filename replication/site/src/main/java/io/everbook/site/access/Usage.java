package io.everbook.site.access;

import io.everbook.api.Quota;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks a participant's use of its quota. It may send one second's messages in a burst. After exceeding that, it
 * cannot connect until its rate limit has made up for the excess. Written by the service's thread and read by the
 * consensus module's thread.
 */
public final class Usage {
    private static final long BURST_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long DEBT_MAX_NS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicLong paidUntilNs = new AtomicLong();
    private final AtomicInteger connections = new AtomicInteger();
    private final int participant;
    private volatile Quota quota = Quota.NONE;

    /** Starts with an unused quota. */
    public Usage(final int participant) {
        this.participant = participant;
    }

    /** Applies the current quota. A changed quota clears any excess. */
    public void follow(final Keyring keyring) {
        if (quota != keyring.quota(participant)) {
            quota = keyring.quota(participant);
            paidUntilNs.set(0);
        }
    }

    /** Counts a connection; false if that is one too many. */
    public boolean connect() {
        return connections.incrementAndGet() <= quota.connections() || quota.connections() == 0;
    }

    /** Counts a closed connection. */
    public void disconnect() {
        connections.decrementAndGet();
    }

    /** Counts messages at a time of the log; false if they are too many. Allocates nothing. */
    public boolean send(final int messages, final long timeNs) {
        final int perSecond = quota.messages();
        if (perSecond == 0) {
            return true;
        }
        final long owedNs = owedNs(paidUntilNs.getPlain(), timeNs) + messages * BURST_NS / perSecond;
        paidUntilNs.setRelease(timeNs + Math.min(owedNs, BURST_NS + DEBT_MAX_NS));
        return owedNs <= BURST_NS;
    }

    /** {@return why the participant may not connect at this time, or null if it may} */
    public String refusal(final long timeNs) {
        final Quota now = quota;
        if (owedNs(paidUntilNs.get(), timeNs) > BURST_NS) {
            return "participant " + participant + " has exceeded its limit of " + now.messages()
                + " messages per second";
        }
        return now.connections() > 0 && connections.get() >= now.connections()
            ? "participant " + participant + " has reached its limit of " + now.connections() + " connections" : null;
    }

    /** A debt far above the maximum was counted by a clock that was ahead, and is void. */
    private static long owedNs(final long untilNs, final long timeNs) {
        return untilNs - timeNs > 2 * DEBT_MAX_NS ? 0 : Math.max(0, untilNs - timeNs);
    }
}
