package io.everbook.client.connection;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The thread that serves all {@link ReturnPath}s of a process, with one {@link RelayLink} for each port of a site. It
 * runs while a path is open.
 */
final class Relay {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** A new path is announced at once, and a few more times at this interval in case of loss. */
    private static final long REPEAT_MS = 50;
    private static final int REPEATS = 3;

    /** The open paths, each with the number of quick announcements that it still needs. */
    private static final Map<ReturnPath, Integer> PATHS = new HashMap<>();
    private static Relay running;

    private final Map<InetSocketAddress, RelayLink> links = new HashMap<>();
    private final Selector selector;
    private volatile boolean hasNews;

    private Relay() {
        try {
            selector = Selector.open();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    static synchronized void add(final ReturnPath path) {
        if (null == running) {
            running = new Relay();
            final Thread thread = new Thread(running::run, "everbook-relay");
            thread.setDaemon(true);
            thread.start();
        }
        PATHS.put(path, REPEATS);
        running.hasNews = true;
        running.selector.wakeup();
    }

    static synchronized void remove(final ReturnPath path) {
        if (null != PATHS.remove(path) && PATHS.isEmpty()) {
            final Relay ended = running;
            running = null;
            ended.hasNews = true;
            ended.selector.wakeup();
        }
    }

    /** Returns the paths to announce, or null if the relay has ended. */
    private static synchronized List<ReturnPath> due(final Relay relay, final boolean isAll) {
        if (relay != running) {
            return null;
        }
        final List<ReturnPath> due = PATHS.keySet().stream().filter(path -> isAll || PATHS.get(path) > 0).toList();
        due.forEach(path -> PATHS.put(path, Math.max(0, PATHS.get(path) - 1)));
        return due;
    }

    private void run() {
        long allNs = System.nanoTime();
        while (true) {
            hasNews = false;
            final long nowNs = System.nanoTime();
            final boolean isAll = nowNs - allNs >= 0;
            final List<ReturnPath> due = due(this, isAll);
            if (null == due) {
                links.values().forEach(RelayLink::close);
                CloseHelper.quietClose(selector);
                return;
            }
            announce(due, isAll);
            allNs = isAll ? nowNs + INTERVAL_NS : allNs;
            forwardUntil(due.isEmpty() ? allNs : nowNs + TimeUnit.MILLISECONDS.toNanos(REPEAT_MS));
        }
    }

    private void announce(final List<ReturnPath> paths, final boolean isAll) {
        final Map<String, List<ReturnPath>> byEndpoint = new HashMap<>();
        paths.forEach(path -> path.endpoints().forEach(
            endpoint -> byEndpoint.computeIfAbsent(endpoint, missing -> new ArrayList<>()).add(path)));
        final Map<InetSocketAddress, List<ReturnPath>> bySite = new HashMap<>();
        byEndpoint.forEach((endpoint, some) -> {
            final InetSocketAddress site = address(endpoint);
            if (null != site) {
                bySite.computeIfAbsent(site, missing -> new ArrayList<>()).addAll(some);
            }
        });
        if (isAll) {
            links.forEach((site, link) -> link.forgetOld());
            links.entrySet().removeIf(link -> !bySite.containsKey(link.getKey()) && link.getValue().close());
        }
        bySite.forEach((site, some) -> links.computeIfAbsent(site, to -> new RelayLink(to, selector)).announce(some));
    }

    /** Returns null for an invalid endpoint, which its requester reports, and which must not end the other paths. */
    private static InetSocketAddress address(final String endpoint) {
        try {
            return HostNames.SYSTEM.socketAddress(endpoint);
        } catch (final RuntimeException invalid) {
            return null;
        }
    }

    private void forwardUntil(final long endNs) {
        for (long leftNs = endNs - System.nanoTime(); leftNs > 0 && !hasNews; leftNs = endNs - System.nanoTime()) {
            try {
                selector.select(key -> ((Runnable) key.attachment()).run(), TimeUnit.NANOSECONDS.toMillis(leftNs) + 1);
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }
    }
}
