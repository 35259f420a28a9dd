package io.everbook.testkit.bench.cluster;

import io.everbook.api.DefineInstrument;
import io.everbook.api.Explain;
import io.everbook.cli.Everbook;
import io.everbook.cli.admin.OperatorSession;
import io.everbook.cli.admin.SiteOptions;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ClusterCommandTest {
    @TempDir
    private Path directory;

    @Test
    void shouldHaveNoDefaultAddress() {
        assertThat(run("bench cluster --yes")).contains("specify the sites").endsWith("exit 2");
    }

    @Test
    void shouldSendNothingWithoutConfirmationAndKeepEarlierResults() throws IOException {
        final String bench = "bench cluster --rates 1000,3000 --host 127.0.0.1 --members solo=0@127.0.0.1:"
            + FreePorts.reserve(6) + " --out " + directory;
        assertThat(run(bench)).contains("60,000 commands to the journals of solo", "add --yes").endsWith("exit 2");

        Files.createFile(directory.resolve("latency.svg"));
        assertThat(run(bench + " --yes")).contains("--out must be a new or empty directory").endsWith("exit 2");
    }

    @Test
    @Tag(Suite.SYSTEM)
    @Tag(Suite.SLOW)
    void shouldMeasureASpotExchangeWithoutTradingAndRemoveOnlyItsOwnInstrument() throws IOException {
        try (TestCluster sites = new TestCluster("bench").set("engine.risk", "SPOT").set("timers.profile", "WAN")) {
            sites.startAll();
            final Path config = sites.writeConfig(0);
            final Path out = directory.resolve("out");
            final String bench = "bench cluster --yes --json --rates 500 --seconds 1 --warm-up 0 --out " + out;
            assertTakenIdIsLeftAlone(SiteConfig.load(config));

            assertThat(run(bench + asOperator(config))).contains("\"timed\":500").endsWith("exit 0");

            try (HistogramLogReader log = new HistogramLogReader(out.resolve("rate-500.hlog").toFile())) {
                assertThat(((Histogram) log.nextIntervalHistogram()).getTotalCount()).isEqualTo(500);
            }
            assertThat(out.resolve("latency.svg")).content().contains("<circle", "p99.9");
            assertThat(run("journal dump " + sites.directory(sites.awaitLeader()).resolve("journal")))
                .contains("OrderAccepted", "RevokeKey").containsOnlyOnce("InstrumentRemoved")
                .doesNotContain("OrderExecuted");
            sites.succeeded();
        }
    }

    @Test
    @Tag(Suite.SYSTEM)
    @Tag(Suite.SLOW)
    void shouldAskForAnUpgradeOfAnOutdatedExchange() throws IOException {
        try (TestCluster sites = new TestCluster("bench-outdated").set("cluster.initialLogicVersion", "1")) {
            sites.set("cluster.members", "alpha=0@" + sites.ingressEndpoint(0)).start(0);
            sites.awaitReady(0);

            assertThat(run("bench cluster --yes --out " + directory.resolve("out") + asOperator(sites.writeConfig(0))))
                .contains("upgrade commit").endsWith("exit 2");
            sites.succeeded();
        }
    }

    private String asOperator(final Path config) throws IOException {
        return " --config " + config + " --as-session 1 --reason test --credentials-file "
            + Files.writeString(directory.resolve("key"), "1:" + TestCluster.OPERATOR_SECRET);
    }

    private static void assertTakenIdIsLeftAlone(final SiteConfig site) {
        final Supplier<OperatorSession> logon = () -> OperatorSession.open(SiteOptions.client(site, null)
            .participant(1).session(1).secret(TestCluster.OPERATOR_SECRET), new Explain().text("test"));
        final BenchVenue venue = new BenchVenue(7, 1);
        try (OperatorSession operator = logon.get()) {
            operator.send(new DefineInstrument().instrument(7));
            assertThatThrownBy(() -> venue.define(operator, 0)).hasMessageContaining("ALREADY_DEFINED");
        }
        venue.remove(logon);
    }

    private static String run(final String line) {
        final StringWriter text = new StringWriter();
        final PrintWriter writer = new PrintWriter(text);
        final int exitCode = Everbook.commandLine().setOut(writer).setErr(writer).execute(line.split(" "));
        return text + "exit " + exitCode;
    }
}
