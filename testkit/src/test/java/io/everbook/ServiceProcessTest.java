package io.everbook;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.Everbook;
import io.everbook.cli.log.ProcessLog;
import io.everbook.journal.Platform;
import io.everbook.site.Participants;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs services as containers and systemd do: configured by the environment, probed over HTTP, and logged. */
@Tag(Suite.SYSTEM)
class ServiceProcessTest {
    private static final long TIMEOUT_MS = 180_000;
    private static final String TIME = "[-\\d]{10}T[:\\d]{8}\\.\\d{3}Z";

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> prefix = new ArrayList<>();
    @TempDir
    private Path directory;
    private Path shared;
    private Process process;

    /** Logs in every way that a library can. */
    static final class Libraries {
        private Libraries() {
        }

        public static void main(final String[] args) {
            ProcessLog.install(System.getenv(), List.of("site"));
            LoggerFactory.getLogger("slf4j").info("hidden");
            LoggerFactory.getLogger("slf4j").warn("one {}", "\nREADY");
            Logger.getLogger("jul").severe("two");
            System.out.println("three\nREADY");
            System.err.println("WARNING: four");
            throw new IllegalStateException("five");
        }
    }

    @BeforeEach
    void configure() throws IOException {
        shared = Files.createTempDirectory(Platform.sharedMemory(), "everbook-service-");
        environment.putAll(Map.of("EVERBOOK_SITE_NAME", "a", "EVERBOOK_SITE_DIR", directory.resolve("a").toString(),
            "EVERBOOK_SITE_AERON_DIR", shared.resolve("a").toString(), "EVERBOOK_CLUSTER_SECRET", "unprinted",
            "EVERBOOK_CLUSTER_MEMBERS", "a=0@127.0.0.1:" + FreePorts.reserve(6), "EVERBOOK_SITE_WARMUP", "0",
            "EVERBOOK_AUTH_1", Participants.digest("operator")));
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
        IoUtil.delete(shared.toFile(), true);
    }

    @Test
    void shouldRunAReadySiteFromTheEnvironmentWithATimeAndALevelOnEveryLine() throws IOException {
        environment.putAll(Map.of("EVERBOOK_READERS", "market-data", "EVERBOOK_SITE_IDEL_US", "unprinted",
            "EVERBOOK_AUTH_PORT", "tcp://127.0.0.1:1", "EVERBOOK_GATEWAY_ARGS", "", "EVERBOOK_HISTORY_DIR", "h"));
        final String url = startSite("site.name=overridden");

        Waiting.until(() -> status(url) == 200 && log().contains("CAUGHT_UP"), TIMEOUT_MS, this::log);
        assertThat(log().lines()).allMatch(line -> line.matches("(INFO|WARN) " + TIME + " .*")
            || line.matches("(HEALTH|SITE a|READY a|CAUGHT_UP a) .* time=" + TIME + " level=INFO"));
        assertThat(log()).doesNotContain("Exception", "unprinted").containsOnlyOnce("is unknown")
            .contains("EVERBOOK_SITE_IDEL_US is unknown and is ignored; did you mean EVERBOOK_SITE_IDLE_US?");
    }

    @Test
    void shouldBeLiveButNotReadyWithoutAMajority() throws IOException {
        environment.merge("EVERBOOK_CLUSTER_MEMBERS",
            ";b=1@127.0.0.1:" + FreePorts.reserve(6) + ";c=2@127.0.0.1:" + FreePorts.reserve(6), String::concat);
        final String url = startSite("");

        Waiting.until(() -> log().contains("state=WAITING"), TIMEOUT_MS, this::log);
        assertThat(status(url)).isEqualTo(503);
        assertThat(status(url.replace("ready", "live"))).isEqualTo(200);
    }

    @Test
    void shouldStateTheSharedMemoryThatASiteNeedsAndChangeNothing() throws IOException, InterruptedException {
        Tools.assumeInstalled("unshare");
        assumeTrue(Platform.isRoot(), "mounting a file system needs root");
        prefix.addAll(List.of("unshare", "--mount", "sh", "-c",
            "mount -t tmpfs -o size=64m tmpfs \"$0\" && exec \"$@\"", shared.toString()));

        assertThat(run(Everbook.class, "site", "--config", "/dev/null")).isEqualTo(2);
        assertThat(log()).containsPattern("FATAL .* needs at least 152 MiB, but its file system has 64 MiB free");
        assertThat(directory.resolve("a")).doesNotExist();
    }

    @Test
    void shouldNameTheVariableOfAnInvalidSettingInJson() throws IOException, InterruptedException {
        environment.putAll(Map.of(ProcessLog.FORMAT, "JSON", ProcessLog.LEVEL, "warn", "EVERBOOK_GATEWAY_DIR", "g",
            "EVERBOOK_GATEWAY_CREDENTIALS_FILE", "key", "EVERBOOK_GATEWAY_HOST", "127.0.0.1",
            "EVERBOOK_ENGINE_MAX_ORDERS", "4096", "EVERBOOK_FIX_SPOOL_MB", "many"));
        Files.writeString(directory.resolve("key"), "1:ed25519:" + "0".repeat(64));

        assertThat(run(Everbook.class, "gateway", "--config", "/dev/null")).isEqualTo(2);
        final JsonObject record = JsonParser.parseString(log()).getAsJsonObject();
        assertThat(record.get("level").getAsString()).isEqualTo("FATAL");
        assertThat(record.get("message").getAsString()).startsWith("EVERBOOK_FIX_SPOOL_MB: 'many'");
    }

    @Test
    void shouldNotApplyAnExchangesSettingsToTheDemo() throws IOException, InterruptedException {
        assertThat(run(Everbook.class, "demo")).isEqualTo(2);
        assertThat(log()).contains("unset", "EVERBOOK_SITE_DIR");
    }

    @Test
    void shouldGiveTheJournalThePriorityOfEveryLineOfALibrary() throws IOException, InterruptedException {
        assumeTrue(Files.exists(Platform.proc("self/fd")), "systemd needs Linux");
        final Path log = Files.createFile(directory.resolve("log"));
        environment.put("JOURNAL_STREAM",
            Files.getAttribute(log, "unix:dev") + ":" + Files.getAttribute(log, "unix:ino"));

        run(Libraries.class);
        assertThat(log().replaceAll(TIME, "T").lines()).allMatch(line -> line.matches("<\\d>[A-Z]+ T .*")).startsWith(
            "<4>WARN T slf4j: one ", "<4>WARN T | READY", "<3>ERROR T jul: two", "<6>INFO T three", "<6>INFO T | READY",
            "<4>WARN T four", "<3>ERROR T the thread main has failed",
            "<3>ERROR T | java.lang.IllegalStateException: five");

        environment.put("JOURNAL_STREAM", "1:1");
        run(Libraries.class);
        assertThat(log()).startsWith("WARN ");
    }

    /** Returns the URL of the readiness check. */
    private String startSite(final String file) throws IOException {
        final Path url = directory.resolve("url");
        environment.putAll(Map.of("EVERBOOK_HEALTH", "0", "EVERBOOK_HEALTH_FILE", url.toString()));
        start(Everbook.class, "site", "--config", Files.writeString(directory.resolve("file"), file).toString());
        Waiting.until(() -> log().contains("HEALTH port="), TIMEOUT_MS, this::log);
        return Files.readString(url);
    }

    private int run(final Class<?> main, final String... arguments) throws IOException, InterruptedException {
        start(main, arguments);
        assertThat(process.waitFor(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
        return process.exitValue();
    }

    private void start(final Class<?> main, final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(prefix);
        command.addAll(new JavaCommand().flag("-XX:TieredStopAtLevel=1").of(main.getName(), arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile())
            .redirectErrorStream(true).redirectOutput(directory.resolve("log").toFile());
        builder.environment().keySet().removeIf(name -> name.matches("EVERBOOK_.*|.*JAVA.*_OPTIONS"));
        builder.environment().putAll(environment);
        process = builder.start();
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("log"));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static int status(final String url) {
        try {
            return ((HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY)).getResponseCode();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
