package io.everbook.testkit.verify;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.testing.Suite;
import io.everbook.testing.Timing;
import io.everbook.testkit.fault.network.SendFaults;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.verify.run.Disruption;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class MatrixTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    @TempDir
    private Path directory;

    @BeforeAll
    static void requireRootAndFirewall() {
        assumeTrue(VirtualNetwork.unavailable() == null, VirtualNetwork::unavailable);
        assumeTrue(SendFaults.firewallUnavailable() == null, SendFaults::firewallUnavailable);
    }

    /** An election in each cell also shows that the filter, the frozen disk and the suspension take effect. */
    @Test
    void shouldReplaceALeaderThatCannotServe() {
        final Timing timing = Timing.start();
        verify("(consensus-out|log-out|clients-out|disk-journal|thread-service)/leader/steady/3");
        final List<String> lines = out.toString().lines().toList();
        final JsonObject report = JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();

        assertThat(report.get("size").getAsInt()).isEqualTo(5);
        assertThat(report.getAsJsonArray("cells")).hasSize(5).map(JsonElement::getAsJsonObject).allSatisfy(cell -> {
            assertThat(cell.get("epochs").getAsLong()).as(cell::toString).isPositive();
            assertThat(cell.get("outageMs").getAsLong()).as(cell::toString).isLessThan(2 * Disruption.LIMIT_MS);
        });
        assertThat(report.getAsJsonArray("clusters")).singleElement().extracting(JsonElement::getAsJsonObject)
            .satisfies(each -> assertThat(each.get("correctness").getAsString()).as(each::toString).isEqualTo("VALID"));
        timing.atMost("outage in a partial fault, ms", report.get("longestOutageMs").getAsLong(), Disruption.LIMIT_MS);
    }

    @Test
    void shouldRefuseAFilterThatSelectsNothing() {
        assertThat(verify("log-out/standby")).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(verify("log-(")).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(err.toString()).contains("matches no cell", "thread-driver", "a regular expression");
    }

    private int verify(final String cells) {
        return new CommandLine(new VerifyCommand()).setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
            .execute("--json", "--matrix", cells, "--dir", directory.toString());
    }
}
