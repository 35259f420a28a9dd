package io.everbook.cli.watch;

import com.google.gson.JsonParser;
import io.everbook.cli.Everbook;
import io.everbook.cli.SystemCommand;
import io.everbook.cli.trial.ChildProcess;
import io.everbook.cli.trial.SiteProcess;
import io.everbook.cli.trial.TrialParts;
import io.everbook.cli.trial.Waiting;
import io.everbook.cli.trial.Workspace;
import io.everbook.cli.verify.client.Market;
import io.everbook.console.Console;
import io.everbook.site.CommandStage;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A console beside three real sites under order flow. Chromium and promtool take {@code -Deverbook.tools=true}. */
class ConsoleTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final List<String> SITES = List.of("aws-tokyo", "azure-singapore", "onprem-equinix");
    private static final long TIMEOUT_MS = 120_000;

    private static Workspace workspace;
    private static Watched watched;
    private static Console console;

    @BeforeAll
    static void start() {
        workspace = new Workspace("console", null);
        watched = new Watched(SITES, Market.orderly(1, DeepBook::new),
            TrialParts.real().with(Map.of("readers", "market-data")), workspace);
        console = watched.console(0);
        assertThat(get("/health/ready")).startsWith("503 aws-tokyo: no answer");
        assertThat(get("/health/live")).isEqualTo("200 live\n");
        assertThat(value("everbook_leader_present")).isZero();
        watched.start();
    }

    @BeforeEach
    void awaitReady() {
        Waiting.until(() -> get("/health/ready").equals("200 ready\n"), TIMEOUT_MS, () -> get("/health/ready"));
    }

    @AfterAll
    static void end() {
        CloseHelper.closeAll(console, watched);
        workspace.removeMemory();
        workspace.removeFiles();
        workspace.removeTemporary();
    }

    @Test
    void shouldMeasureEverySiteAndEveryStage() {
        final String leader = "site=\"" + watched.leader().name() + '"';
        Waiting.until(() -> value("everbook_command_stage_seconds_count{" + leader + ",stage=\"answer\"}") >= 2,
            TIMEOUT_MS, () -> get("/metrics"));
        for (final CommandStage stage : CommandStage.values()) {
            final String labels = "{" + leader + ",stage=\"" + stage.label() + "\"}";
            assertThat(value("everbook_command_stage_seconds_sum" + labels)
                / value("everbook_command_stage_seconds_count" + labels)).as(labels).isStrictlyBetween(0.0, 60.0);
        }
        assertThat(value("everbook_members_spare")).isOne();
        assertThat(value("everbook_site_leader{" + leader + "}")).isOne();
        for (final String site : SITES) {
            Stream.of("records_total", "disk_free_bytes", "journal_files", "aeron_bytes_sent_total",
                "jvm_heap_used_bytes", "site_ready").map(name -> "everbook_" + name + "{site=\"" + site + "\"}")
                .forEach(metric -> assertThat(value(metric)).as(metric).isPositive());
        }
    }

    @Test
    void shouldCountAnElectionWhileTheLeaderPauses() {
        final SiteProcess paused = watched.leader();
        final double before = lostAlive(paused);

        SystemCommand.run("kill", "-STOP", Long.toString(paused.pid()));
        try {
            Waiting.until(() -> watched.leader() != paused, TIMEOUT_MS, () -> "another leader");
        } finally {
            SystemCommand.run("kill", "-CONT", Long.toString(paused.pid()));
        }

        Waiting.until(() -> lostAlive(paused) > before, TIMEOUT_MS, () -> "the pause to be counted");
    }

    @Test
    void shouldPrintTablesOfRunningSites() {
        final SiteProcess leader = watched.leader();

        assertThat(run("doctor --config " + config(leader))).containsPattern("ok +site +" + leader.name() + " runs as")
            .containsPattern("ok +settings .* has the same settings").containsPattern("ok +clock")
            .contains("days at the present rate");
        assertThat(run("journal dump --format table " + workspace.journal(leader.name()) + " --to 40"))
            .containsPattern("^ +sequence +time, UTC +session +message +fields\n +1  20")
            .containsPattern(" 1 +DefineInstrument +instrument=1 tickSize=5 ");
    }

    @Test
    void shouldSayWhatIsWrongWithARequestOrAPort() {
        assertThat(get("/state?instrument=x")).startsWith("400 ").contains("instrument=NUMBER");
        assertThat(get("/../etc/passwd")).startsWith("404 ").contains("/health/ready");
        assertThatThrownBy(() -> watched.console(console.port())).hasMessageContaining("can't listen at");
    }

    @Test
    void shouldServeEveryMetricThatAlertsAndDashboardUse() throws IOException {
        final String served = get("/metrics");
        final String used = Files.readString(ROOT.resolve("monitoring/alerts.yml"))
            + JsonParser.parseString(Files.readString(ROOT.resolve("monitoring/dashboard.json")));
        assertThat(Pattern.compile("everbook_(?!gateway|standby|round_trip|reader)\\w+").matcher(used).results()
            .map(name -> name.group())).isNotEmpty().allMatch(name -> served.contains('\n' + name));
    }

    @Test
    @EnabledIfSystemProperty(named = "everbook.tools", matches = "true")
    void shouldPassPromtool() {
        SystemCommand.feed(get("/metrics").substring("200 ".length()), "promtool", "check", "metrics");
        assertThat(
            SystemCommand.run("promtool", "test", "rules", ROOT.resolve("monitoring/alerts-test.yml").toString()))
            .contains("SUCCESS");
    }

    @Test
    @EnabledIfSystemProperty(named = "everbook.tools", matches = "true")
    void shouldShowAFailoverInABrowser() throws IOException {
        final SiteProcess leader = watched.leader();
        final Path place = browser();
        final Map<String, Runnable> deeds = Map.of("KILL", leader::kill, "START", leader::start);
        try (ChildProcess node = ChildProcess.start("browser", List.of("node", place.resolve("page.mjs").toString(),
            "http://127.0.0.1:" + console.port() + "/", place.toString(), leader.name()), place,
            line -> deeds.getOrDefault(line, () -> { }).run())) {
            assertThat(node.awaitExit(TIMEOUT_MS) && node.exitCode() == 0)
                .as(Files.readString(place.resolve("browser.err"))).isTrue();
        } finally {
            if (!leader.isAlive()) {
                leader.start();
            }
        }
    }

    /** The screenshots stay there. */
    private static Path browser() throws IOException {
        final Path place = Files.createDirectories(Path.of("target", "browser").toAbsolutePath());
        if (Files.notExists(place.resolve("node_modules/playwright-core"))) {
            SystemCommand.run("npm", "install", "--prefix", place.toString(), "--ignore-scripts",
                "playwright-core@1.64.1");
        }
        Files.copy(ROOT.resolve("replication/rehearsal/src/test/js/page.mjs"), place.resolve("page.mjs"),
            StandardCopyOption.REPLACE_EXISTING);
        Files.deleteIfExists(place.resolve("browser.err"));
        return place;
    }

    private static String run(final String line) {
        final StringWriter out = new StringWriter();
        final int exit = Everbook.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(out))
            .execute(line.split(" "));
        return out + "exit " + exit;
    }

    private static Path config(final SiteProcess site) {
        return workspace.configuration(site.name());
    }

    private static double lostAlive(final SiteProcess site) {
        return value("everbook_terms_lost_alive_total{site=\"" + site.name() + "\"}");
    }

    private static String get(final String path) {
        return Consoles.get(console.port(), path);
    }

    private static double value(final String metric) {
        return get("/metrics").lines().filter(line -> line.startsWith(metric + ' ')).findFirst()
            .map(line -> Double.parseDouble(line.substring(metric.length()))).orElse(Double.NaN);
    }
}
