package io.everbook.site.state;

import io.aeron.exceptions.AeronEvent;
import io.everbook.logging.Log;
import io.everbook.site.aeron.AeronTexts;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;

/**
 * Handles the media driver's errors for packets that the kernel refused to send, for lack of a route, permission,
 * buffer, neighbour or tunnel key. They are counted as packet loss. For each host, the start and the end of the failure
 * are logged once. All other errors go to the next handler.
 *
 * <p>Thread safe, because the driver's sender and receiver both send. No lock is taken while all sends succeed.
 */
public final class SendFailures implements ErrorHandler {
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long FORGOTTEN_NS = TimeUnit.MINUTES.toNanos(1);
    /** Bounds the log output if an attacker makes the site respond to many unreachable hosts. */
    private static final int MAX_HOSTS = 16;

    private final Map<String, Outage> outages = new ConcurrentHashMap<>();
    private final ErrorHandler others;
    private final Log log;
    private final NanoClock clock;
    private volatile long count;

    /** Reports failed sends on {@code log} and passes other errors to {@code others}. */
    public SendFailures(final ErrorHandler others, final Log log, final NanoClock clock) {
        this.others = others;
        this.log = log;
        this.clock = clock;
    }

    /** A packet is about to leave for that address. */
    public void sending(final InetSocketAddress to) {
        if (!outages.isEmpty()) {
            endOutage(to.getAddress().getHostAddress());
        }
    }

    @Override
    public void onError(final Throwable error) {
        final Matcher failure = AeronTexts.SEND_FAILURE.matcher(error instanceof AeronEvent ? error.getMessage() : "");
        if (failure.find()) {
            onFailure(failure.group(1), failure.group());
        } else {
            others.onError(error);
        }
    }

    /** How many packets were not sent. */
    public long count() {
        return count;
    }

    private synchronized void onFailure(final String host, final String what) {
        count++;
        final long nowNs = clock.nanoTime();
        final Outage known = outages.get(host);
        if (known != null) {
            known.failed(nowNs);
            return;
        }
        outages.values().removeIf(outage -> nowNs - outage.lastNs > FORGOTTEN_NS);
        if (outages.size() < MAX_HOSTS) {
            outages.put(host, new Outage(nowNs));
            log.warn("driver: " + what + "; these packets are counted as lost until sending succeeds again");
        }
    }

    private synchronized void endOutage(final String host) {
        final Outage outage = outages.get(host);
        if (outage != null && clock.nanoTime() - outage.lastNs > QUIET_NS) {
            outages.remove(host);
            log.info("driver: datagrams to " + host + " are sent again; " + outage.packets + " were lost in "
                + TimeUnit.NANOSECONDS.toMillis(outage.lastNs - outage.sinceNs) + " ms");
        }
    }

    private static final class Outage {
        private final long sinceNs;
        private long lastNs;
        private long packets = 1;

        private Outage(final long nowNs) {
            sinceNs = nowNs;
            lastNs = nowNs;
        }

        private void failed(final long nowNs) {
            lastNs = nowNs;
            packets++;
        }
    }
}
