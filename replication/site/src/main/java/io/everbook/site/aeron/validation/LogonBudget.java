package io.everbook.site.aeron.validation;

import com.sun.management.UnixOperatingSystemMXBean;
import io.everbook.logging.Log;

import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Bounds the file descriptors that unauthenticated logons hold, over all ports of a site.
 *
 * <p>Aeron opens a socket and a buffer file for each logon before it checks the credentials. If the sender never
 * listens, they stay open for the session timeout and the linger time. Each logon therefore occupies a place for that
 * long. The places cover half of the process's descriptors, and an address gets another place only while it holds fewer
 * than are free. Used by the driver's receiver.
 */
final class LogonBudget {
    private static final Log LOGGER = Log.of(LogonBudget.class);

    /** Each logon also takes about eight of the driver's 65,536 counters. */
    private static final int PLACES_MAX = 6_144;
    private static final int DESCRIPTORS_PER_PLACE = 4;
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(6);

    private final Deque<Place> places = new ArrayDeque<>();
    private final Map<InetAddress, Integer> held = new HashMap<>();
    private final Refusals refusals = new Refusals("logons", LOGGER::warn);
    private final LongSupplier descriptorLimit;
    private final long holdNs;

    private record Place(InetAddress source, long sinceNs) {
    }

    LogonBudget(final LongSupplier descriptorLimit, final long sessionTimeoutNs) {
        this.descriptorLimit = descriptorLimit;
        holdNs = sessionTimeoutNs + LINGER_NS;
    }

    /** The limit is read each time, since an operator can change it while the site runs. */
    static LogonBudget ofProcess(final long sessionTimeoutNs) {
        return new LogonBudget(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix::getMaxFileDescriptorCount : () -> Long.MAX_VALUE, sessionTimeoutNs);
    }

    boolean take(final InetAddress source, final long nowNs) {
        while (!places.isEmpty() && nowNs - places.peek().sinceNs() >= holdNs) {
            held.computeIfPresent(places.remove().source(), (address, count) -> count == 1 ? null : count - 1);
        }
        final long free = Math.min(PLACES_MAX, descriptorLimit.getAsLong() / DESCRIPTORS_PER_PLACE) - places.size();
        if (held.getOrDefault(source, 0) >= free) {
            refusals.add("too many recent logons; if they are legitimate, check that ulimit -n is 65536", source);
            return false;
        }
        places.add(new Place(source, nowNs));
        held.merge(source, 1, Integer::sum);
        return true;
    }
}
