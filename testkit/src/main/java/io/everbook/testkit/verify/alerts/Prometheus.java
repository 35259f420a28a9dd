package io.everbook.testkit.verify.alerts;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.everbook.api.EverbookException;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A Prometheus server on the loopback interface that scrapes one console. It uses the shipped alert rules with their
 * durations shortened to seconds.
 */
final class Prometheus implements AutoCloseable {
    private static final Map<String, String> SHORTER = Map.of(
        "for: \\w+", "for: 4s", "\\[10m]", "[12s]", "\\[1h], 6 \\* 3600", "[20s], 120", "offset 15m", "offset 10s");
    private static final long START_MS = 30_000;

    final int consolePort = freePort();
    private final int port = freePort();
    private final ChildProcess process;

    Prometheus(final Workspace workspace) throws IOException {
        final Path home = Files.createDirectories(workspace.disk().resolve("prometheus"));
        Files.writeString(home.resolve("alerts.yml"), rules());
        final Path config = Files.writeString(home.resolve("prometheus.yml"), """
            global: {scrape_interval: 1s, evaluation_interval: 1s}
            rule_files: [alerts.yml]
            scrape_configs: [{job_name: everbook, static_configs: [{targets: ['127.0.0.1:%d']}]}]
            """.formatted(consolePort));
        process = ChildProcess.start("prometheus", List.of("prometheus", "--config.file=" + config,
            "--storage.tsdb.path=" + home.resolve("data"), "--web.listen-address=127.0.0.1:" + port),
            workspace.logs(), line -> { });
    }

    void awaitReady() {
        Waiting.until(() -> Consoles.get(port, "/-/ready").startsWith("200"), START_MS, () -> "Prometheus to start");
    }

    static Set<String> alerts() throws IOException {
        return Pattern.compile("alert: (\\w+)").matcher(rules()).results().map(alert -> alert.group(1))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    Set<String> firing() {
        final String answer = Consoles.get(port, "/api/v1/alerts");
        if (!answer.startsWith("200 ")) {
            throw new EverbookException("the Prometheus alert query failed: " + answer);
        }
        return JsonParser.parseString(answer.substring("200 ".length())).getAsJsonObject().getAsJsonObject("data")
            .getAsJsonArray("alerts").asList().stream().map(JsonElement::getAsJsonObject)
            .filter(alert -> alert.get("state").getAsString().equals("firing"))
            .map(alert -> alert.getAsJsonObject("labels").get("alertname").getAsString()).collect(Collectors.toSet());
    }

    private static String rules() throws IOException {
        try (InputStream in = Prometheus.class.getResourceAsStream("alerts.yml")) {
            String rules = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (final Map.Entry<String, String> shorter : SHORTER.entrySet()) {
                rules = rules.replaceAll(shorter.getKey(), shorter.getValue());
            }
            return rules;
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Override
    public void close() {
        process.kill();
    }
}
