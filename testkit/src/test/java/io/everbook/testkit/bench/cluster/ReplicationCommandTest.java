package io.everbook.testkit.bench.cluster;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.engine.MatchingEngine;
import io.everbook.testing.Suite;
import io.everbook.testkit.fault.network.VirtualNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class ReplicationCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    /** In the second case, the period is shorter than any wait for the safe mark. */
    @ParameterizedTest
    @CsvSource({"2, 3", "0.001, 0.001"})
    void shouldMeasureNoLessThanThePhysicalLimitsOnTheMap(final String warmUpSeconds, final String seconds) {
        assumeTrue(VirtualNetwork.unavailable() == null, VirtualNetwork::unavailable);

        final int exitCode = Everbook.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
            .execute("bench", "replication", "--json", "--map", "--warm-up", warmUpSeconds, "--map-seconds", seconds);

        assertThat(exitCode).as(err::toString).isEqualTo(ExitCode.DONE);
        final JsonObject map = JsonParser.parseString(out.toString()).getAsJsonObject().getAsJsonObject("map");
        assertThat(map.getAsJsonObject("order").get("p50Ms").getAsDouble()).isGreaterThan(2);
        assertThat(map.getAsJsonObject("safe").get("p50Ms").getAsDouble()).isGreaterThan(72);
    }

    @Test
    void shouldMeasureBothSidesWithNothingDropped() {
        final CommandLine command = Everbook.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));

        final int exitCode = command.execute("bench", "replication", "--json",
            "--rounds", "1", "--warm-up", "1", "--seconds", "1", "--quiet", "2",
            "--kills", "0", "--default-kills", "0", "--map-seconds", "0");

        assertThat(exitCode).as(err::toString).isEqualTo(ExitCode.DONE);
        final List<String> lines = out.toString().lines().toList();
        final JsonObject report = JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();
        for (final String key : List.of(
            "throughputRatio", "p50Ratio", "p99Ratio", "p999Ratio",
            "throughputRatioOneByOne", "throughputRatioWithReaders")) {
            assertThat(report.get(key).getAsDouble()).as(key).isPositive();
        }
        assertThat(report.keySet()).contains("machine", "jdk", "commit", "flow", "standstills", "storage");
        assertThat(err.toString()).contains("round 1 of 1: echo", "round 1 of 1: exchange");
        final JsonObject quiet = report.getAsJsonObject("quiet");
        assertThat(quiet.get("firstAnswerMs").getAsDouble()).isPositive();
        assertThat(quiet.getAsJsonObject("cpuPercent").get("leader").getAsDouble()).isPositive();
        final JsonObject round = report.get("rounds").getAsJsonArray().get(0).getAsJsonObject();
        final JsonObject exchange = round.getAsJsonObject("exchange");
        assertThat(exchange.get("logicVersion").getAsInt()).isEqualTo(MatchingEngine.LOGIC_VERSION);
        assertThat(exchange.getAsJsonObject("threadUsPerCommand").asMap().values())
            .allMatch(threads -> threads.getAsJsonObject().get("compilers").getAsDouble() >= 0)
            .filteredOn(threads -> threads.getAsJsonObject().get("service").getAsDouble() > 0).hasSize(3);
        for (final String side : List.of("echo", "exchange")) {
            assertThat(round.getAsJsonObject(side).get("timed").getAsInt()).as(side).isEqualTo(4 * 1_000);
            assertThat(round.getAsJsonObject(side).get("throughput").getAsLong()).as(side).isPositive();
            final JsonObject stages = round.getAsJsonObject(side).getAsJsonObject("leaderUsPerCommand");
            assertThat(List.of("driver", "consensus", "archive", "service")).as("%s: %s", side, stages)
                .allMatch(stage -> stages.get(stage).getAsDouble() > 0);
        }
    }
}
