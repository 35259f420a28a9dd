package io.everbook.testkit.bench.cluster;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.testing.Suite;
import io.everbook.testkit.fault.network.RealisticMap;
import io.everbook.testkit.fault.network.VirtualNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class FailoverCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void shouldMeasureAKillAndASilentLossOnTheMap() {
        final JsonObject map = onMap(ExitCode.DONE, "--kills", "1", "--losses", "1").getAsJsonObject("map");

        for (final String event : List.of("kill", "silentLoss")) {
            assertThat(map.getAsJsonObject(event).getAsJsonObject("outageMs").get("median").getAsDouble()).as(event)
                .isGreaterThan(RealisticMap.FAR_MS);
        }
    }

    /**
     * The seed pauses the leader for 154 ms. The heartbeat timeout is shorter than that, but three of them must cover
     * the round trips in which the far member copies a missed term, or that member may never join.
     */
    @Test
    void shouldCountTheElectionsThatPausesCauseUnderUnsafeTimers() {
        final JsonObject calm = onMap(ExitCode.CHECK_FAILED, "--calm", "0.1", "--seed", "2",
            "--set", "timers.profile=WAN", "--set", "timers.heartbeatInterval=10",
            "--set", "timers.heartbeatTimeout=110", "--set", "timers.electionTimeout=60",
            "--set", "timers.statusInterval=5").getAsJsonObject("calm");

        assertThat(calm.get("elections").getAsInt()).isPositive();
    }

    @Test
    void shouldFindNoElectionWhereNothingIsDone() {
        final CommandLine command = Everbook.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));

        final int exitCode = command.execute("bench", "failover", "--json", "--calm", "0.05", "--set",
            "timers.profile=WAN");

        assertThat(exitCode).as(err::toString).isEqualTo(ExitCode.DONE);
        final List<String> lines = out.toString().lines().toList();
        final JsonObject calm =
            JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject().getAsJsonObject("calm");
        assertThat(lines.get(lines.size() - 1)).contains("\"standstills\":{", "\"totalMs\":");
        assertThat(calm.get("elections").getAsInt()).isZero();
        assertThat(calm.get("throughput").getAsLong()).isPositive();
    }

    private JsonObject onMap(final int exitCode, final String... options) {
        assumeTrue(VirtualNetwork.unavailable() == null, VirtualNetwork::unavailable);
        final String[] words = Stream.concat(Stream.of("bench", "failover", "--json", "--network", "map"),
            Stream.of(options)).toArray(String[]::new);
        assertThat(Everbook.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(words))
            .as(() -> out + "\n" + err).isEqualTo(exitCode);
        return JsonParser.parseString(out.toString()).getAsJsonObject();
    }
}
