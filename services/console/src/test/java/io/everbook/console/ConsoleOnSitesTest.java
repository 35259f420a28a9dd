package io.everbook.console;

import com.google.gson.JsonParser;
import io.everbook.api.CancelOrder;
import io.everbook.site.BareClient;
import io.everbook.site.CommandStage;
import io.everbook.site.SiteProcess;
import io.everbook.site.TestCluster;
import io.everbook.site.TestFlow;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemEpochNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** The metrics of a console that was started before its three real sites. */
@Tag(Suite.SYSTEM)
class ConsoleOnSitesTest {
    private static final Path MONITORING = Path.of(System.getProperty("everbook.root"), "distribution/monitoring");
    private static final int PARTITION = 1;
    private static final int COMMANDS = 1_100;

    private static TestCluster sites;
    private static ConsoleRig console;
    private static long nextCommand = 1;

    @BeforeAll
    static void start() {
        sites = new TestCluster("console");
        console = new ConsoleRig(sites, 0);
        sites.startAll();
        TestFlow.define(sites);
    }

    /** Sites time only a sample of the commands, so this sends some until the leader has timed some. */
    @BeforeEach
    void awaitReadyAndMeasured() {
        sites.await(() -> console.get("/health/ready"), () -> console.get("/health/ready").equals("200 ready\n"));
        sites.await(() -> console.get("/metrics"), () -> {
            sendCommands();
            return console.value("everbook_command_stage_seconds_count{" + leader() + ",stage=\"answer\"}") >= 2;
        });
    }

    @AfterAll
    static void end() {
        CloseHelper.closeAll(console, sites);
    }

    @Test
    void shouldMeasureEverySiteAndEveryStage() {
        final String leader = leader();
        for (final CommandStage stage : CommandStage.values()) {
            final String labels = "{" + leader + ",stage=\"" + stage.label() + "\"}";
            assertThat(console.value("everbook_command_stage_seconds_sum" + labels)
                / console.value("everbook_command_stage_seconds_count" + labels))
                .as(labels).isStrictlyBetween(0.0, 60.0);
        }
        assertThat(console.value("everbook_members_spare")).isOne();
        assertThat(console.value("everbook_site_leader{" + leader + "}")).isOne();
        for (final String site : TestCluster.NAMES) {
            Stream.of("records_total", "disk_free_bytes", "journal_files", "aeron_bytes_sent_total",
                "jvm_heap_used_bytes", "site_ready").map(name -> "everbook_" + name + "{site=\"" + site + "\"}")
                .forEach(metric -> assertThat(console.value(metric)).as(metric).isPositive());
        }
    }

    @Test
    void shouldCountAnElectionWhileTheLeaderPauses() {
        final int leader = sites.awaitLeader();
        final SiteProcess paused = sites.process(leader);
        final String lostTerms = "everbook_terms_lost_alive_total{site=\"" + TestCluster.NAMES.get(leader) + "\"}";
        final double before = console.value(lostTerms);

        paused.signal("STOP");
        try {
            sites.await(() -> "another leader", () -> IntStream.range(0, TestCluster.NAMES.size())
                .anyMatch(site -> site != leader && "LEADER".equals(sites.process(site).role())));
        } finally {
            paused.signal("CONT");
        }

        sites.await(() -> "the pause to be counted", () -> console.value(lostTerms) > before);
    }

    @Test
    void shouldServeEveryMetricThatAlertsAndDashboardUse() throws IOException {
        final String served = console.get("/metrics");
        final String used = Files.readString(MONITORING.resolve("alerts.yml"))
            + JsonParser.parseString(Files.readString(MONITORING.resolve("dashboard.json")));
        final String absent = "gateway|history|standby|round_trip|reader|extension|perpetual|unplanned_auction";
        assertThat(Pattern.compile("everbook_(?!" + absent + ")\\w+")
            .matcher(used).results().map(MatchResult::group)).isNotEmpty()
            .allMatch(name -> served.contains('\n' + name));
    }

    @Test
    void shouldPassPromtool(@TempDir final Path directory) throws IOException {
        Tools.assumeInstalled("promtool");
        final Path metrics =
            Files.writeString(directory.resolve("metrics"), console.get("/metrics").substring("200 ".length()));

        Tools.run("sh", "-c", "promtool check metrics <\"$0\"", metrics.toString());
        assertThat(Tools.run("promtool", "test", "rules", MONITORING.resolve("alerts-test.yml").toString()))
            .contains("SUCCESS");
    }

    /** Each command carries its send time, from which the first stage is measured. */
    private static void sendCommands() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        try (BareClient trader = new BareClient(sites, "trader-" + nextCommand, "2:trader")) {
            trader.logon(TestFlow.TRADER);
            trader.awaitSignals(1);
            for (int i = 0; i < COMMANDS; i++) {
                final int length = new CancelOrder().orderId(1).encode(
                    buffer, 0, PARTITION, TestFlow.TRADER, nextCommand++, SystemEpochNanoClock.INSTANCE.nanoTime());
                trader.send(Arrays.copyOf(buffer.byteArray(), length));
                if (i % 20 == 19) {
                    trader.awaitNumbered(i + 1);
                }
            }
        }
    }

    private static String leader() {
        return "site=\"" + TestCluster.NAMES.get(sites.awaitLeader()) + '"';
    }
}
