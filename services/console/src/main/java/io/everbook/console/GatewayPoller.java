package io.everbook.console;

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

/** Reads the metrics of gateways. Each has its own thread, so that an unreachable one does not delay the others. */
final class GatewayPoller implements AutoCloseable {
    private static final int INTERVAL_MS = 1_000;
    private static final int TIMEOUT_MS = 3_000;
    private static final int MAX_LENGTH = 1 << 16;
    private static final Pattern METRIC = Pattern.compile("(?m)^everbook_gateway_(\\w+) (\\d+(?:\\.\\d+)?(?:E\\d+)?)$");

    private final Map<String, Status> latest = new ConcurrentSkipListMap<>();
    private final ScheduledExecutorService threads;

    /** The numbers are null unless the gateway has responded. */
    record Status(String address, String state, Long connections, Long sequence) {
    }

    GatewayPoller(final Collection<InetSocketAddress> gateways) {
        threads = Executors.newScheduledThreadPool(gateways.size(), task -> {
            final Thread thread = new Thread(task, "console-gateway");
            thread.setDaemon(true);
            return thread;
        });
        for (final InetSocketAddress gateway : gateways) {
            final String host = gateway.getHostString();
            final String address = (host.contains(":") ? '[' + host + ']' : host) + ':' + gateway.getPort();
            latest.put(address, new Status(address, "being queried", null, null));
            threads.scheduleWithFixedDelay(
                () -> latest.put(address, poll(address)), 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    List<Status> statuses() {
        return List.copyOf(latest.values());
    }

    Stream<HealthWarnings.Concern> concerns() {
        return latest.values().stream().filter(gateway -> !"ready".equals(gateway.state()))
            .map(gateway -> new HealthWarnings.Concern("Gateway " + gateway.address() + " is " + gateway.state() + ".",
                "Check its output, and that this is its --metrics address."));
    }

    private static Status poll(final String address) {
        final Map<String, Long> values = new HashMap<>();
        try {
            METRIC.matcher(read(address)).results()
                .forEach(metric -> values.put(metric.group(1), (long) Double.parseDouble(metric.group(2))));
        } catch (final IOException | IllegalArgumentException ex) {
            return new Status(address, "unreachable", null, null);
        }
        final Long ready = values.get("ready");
        return new Status(address, ready == null ? "not recognised" : ready == 1 ? "ready" : "not ready",
            values.get("connections"), values.get("records_total"));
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
