package io.everbook.examples;

import io.everbook.api.JvmFlags;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** One instance of the web exchange in a process of its own. */
final class WebInstance {
    static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    static final Path VENUE = ROOT.resolve("examples/web/venue.yaml");

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final long DEADLINE_S = 90;

    /** The entry for this instance in a list of sites. */
    final String site;
    final Path directory;
    final Path properties;

    private final String name;
    private final int id;
    private final int port = FreePorts.reserve(2) + 1;
    private final Path database;
    private final Path log;
    private Process process;

    WebInstance(final Path parent, final String name, final int id, final Path database) {
        this.name = name;
        this.id = id;
        this.database = database;
        site = name + "=" + id + "@127.0.0.1:" + FreePorts.reserve(6);
        directory = parent.resolve(name);
        properties = parent.resolve(name + ".properties");
        log = parent.resolve(name + ".log");
    }

    /** Returns the keys with which this instance is a site. */
    List<String> siteKeys() {
        return List.of("site.name=" + name, "site.member=" + id, "site.aeronDir=" + directory + "-driver",
            "site.warmUp=0", "cluster.secret=shared-by-the-sites", "auth.1=" + "0".repeat(64));
    }

    void start(final List<String> keys) throws IOException {
        final List<String> lines = new ArrayList<>(keys);
        lines.add("site.dir=" + directory);
        Files.write(properties, lines);
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.required());
        command.addAll(Suite.SITE_GC_FLAGS);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Dchronicle.analytics.disable=true", "-cp",
            System.getProperty("java.class.path"), WebServer.class.getName(), properties.toString(), VENUE.toString(),
            database.toString(), Integer.toString(port)));
        process = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
    }

    void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    boolean isActive() {
        return post("active", "").equals("200 true");
    }

    String post(final String route, final String body) {
        return post(port, route, body);
    }

    String log() {
        try {
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the status and the body, or a description of why there was no response. */
    static String post(final int port, final String route, final String body) {
        try {
            final HttpResponse<String> response = HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + route))
                    .timeout(Duration.ofSeconds(DEADLINE_S)).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body().strip();
        } catch (final IOException | InterruptedException ex) {
            return "no response: " + ex;
        }
    }

    /** Returns each row of a query as its columns, separated by spaces. */
    static List<String> rows(final Path database, final String sql) {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database + "?busy_timeout=10000");
            Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(sql)) {
            final List<String> rows = new ArrayList<>();
            while (result.next()) {
                final StringJoiner row = new StringJoiner(" ");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(result.getString(i));
                }
                rows.add(row.toString());
            }
            return rows;
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
    }

    static void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_S);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("not within " + DEADLINE_S + " s: " + what);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }
}
