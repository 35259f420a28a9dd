package io.everbook.console;

import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** A console on loopback for the three sites of a test cluster, which need not be running. */
final class ConsoleRig implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Console console;

    /** Port 0 selects a free port. */
    ConsoleRig(final TestCluster sites, final int port) {
        final ConsoleConfig config =
            new ConsoleConfig().listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        for (int site = 0; site < TestCluster.NAMES.size(); site++) {
            config.site(SiteConfig.load(sites.writeConfig(site)));
        }
        console = Console.launch(config);
    }

    int port() {
        return console.port();
    }

    /** Returns the status code, a space and the body. */
    String get(final String path) {
        final HttpResponse<String> response = HTTP.sendAsync(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path)).timeout(Duration.ofSeconds(30))
                .build(), HttpResponse.BodyHandlers.ofString()).join();
        return response.statusCode() + " " + response.body();
    }

    /** Returns the value of a metric, given with its labels, or NaN if it is not served. */
    double value(final String metric) {
        return get("/metrics").lines().filter(line -> line.startsWith(metric + ' ')).findFirst()
            .map(line -> Double.parseDouble(line.substring(metric.length()))).orElse(Double.NaN);
    }

    @Override
    public void close() {
        console.close();
    }
}
