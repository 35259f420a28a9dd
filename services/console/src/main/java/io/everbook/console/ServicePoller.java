package io.everbook.console;

import io.everbook.console.RequestWindow.Requests;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the metrics of gateways or of history writers. Each has its own thread, so that an unreachable one does not
 * delay the others.
 */
final class ServicePoller implements AutoCloseable {
    private static final int INTERVAL_MS = 1_000;
    private static final int TIMEOUT_MS = 3_000;
    private static final int MAX_LENGTH = 1 << 20;
    private static final long MAX_LAG_MS = 5_000;
    private static final Pattern METRIC =
        Pattern.compile("(?m)^everbook_([a-z]+)_(\\w+) (\\d+(?:\\.\\d+)?(?:E-?\\d+)?)$");

    private final Map<String, Status> latest = new ConcurrentSkipListMap<>();
    private final ScheduledExecutorService threads;
    private final Kind kind;

    enum Kind {
        GATEWAY("Gateway", "gateway", "records_total"),
        HISTORY_WRITER("History writer", "history", "sequence");

        private final String title;
        private final String prefix;
        private final String sequence;

        Kind(final String title, final String prefix, final String sequence) {
            this.title = title;
            this.prefix = prefix;
            this.sequence = sequence;
        }
    }

    /** A number is null unless the service has reported it. */
    record Status(String address, String state, Long connections, Long sequence, Long lagMs, Requests requests) {
    }

    ServicePoller(final Kind kind, final Collection<InetSocketAddress> services) {
        this.kind = kind;
        threads = Executors.newScheduledThreadPool(services.size(), task -> {
            final Thread thread = new Thread(task, "console-" + kind.prefix);
            thread.setDaemon(true);
            return thread;
        });
        for (final InetSocketAddress service : services) {
            final String host = service.getHostString();
            final String address = (host.contains(":") ? '[' + host + ']' : host) + ':' + service.getPort();
            latest.put(address, new Status(address, "being queried", null, null, null, null));
            final RequestWindow window = new RequestWindow();
            threads.scheduleWithFixedDelay(
                () -> latest.put(address, poll(address, window)), 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    List<Status> statuses() {
        return List.copyOf(latest.values());
    }

    Stream<HealthWarnings.Concern> concerns() {
        return latest.values().stream().filter(status -> !"ready".equals(status.state())).map(status ->
            new HealthWarnings.Concern(kind.title + " " + status.address() + " is " + status.state() + ".",
                "Check its output, and that this is its --metrics address."));
    }

    private Status poll(final String address, final RequestWindow window) {
        final Map<String, Double> values = new HashMap<>();
        final Requests requests;
        try {
            final String text = read(address);
            requests = window.add(text, System.nanoTime());
            METRIC.matcher(text).results().filter(metric -> metric.group(1).equals(kind.prefix))
                .forEach(metric -> values.put(metric.group(2), Double.parseDouble(metric.group(3))));
        } catch (final IOException | IllegalArgumentException ex) {
            return new Status(address, "unreachable", null, null, null, null);
        }
        final Double ready = values.get("ready");
        final Long lagMs = whole(values.get("lag_seconds"), 1_000);
        final String state = ready == null ? "not recognised" : ready != 1 ? "not ready"
            : lagMs != null && lagMs > MAX_LAG_MS ? "lagging" : "ready";
        return new Status(address, state, whole(values.get("connections"), 1), whole(values.get(kind.sequence), 1),
            lagMs, requests);
    }

    private static Long whole(final Double value, final int factor) {
        return value == null ? null : Long.valueOf(Math.round(value * factor));
    }

    private static String read(final String address) throws IOException {
        final HttpURLConnection connection =
            (HttpURLConnection) URI.create("http://" + address + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readNBytes(MAX_LENGTH), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
