package io.everbook.testkit.verify;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.testing.Suite;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.process.JavaCommand;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class VerifyTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    @TempDir
    private Path directory;

    @Test
    void shouldFindThatRealSitesSurviveOrSayThatItCannotTell() {
        final int exitCode = new CommandLine(new VerifyCommand()).setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err)).execute("--json", "--minutes", "0.2", "--dir", directory.toString());
        final List<String> lines = out.toString().lines().toList();
        final JsonObject report = JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();

        if (VirtualNetwork.unavailable() == null) {
            assertThat(report.get("correctness").getAsString()).as(() -> report + "\n" + err).isEqualTo("VALID");
            assertThat(report.get("verdict")).isEqualTo(report.get("timing"));
            assertThat(exitCode).isEqualTo(Verdict.valueOf(report.get("verdict").getAsString()).exitCode());
            assertThat(report.get("rpoRecords").getAsLong()).isZero();
            assertThat(report.getAsJsonObject("faults").size()).isPositive();
        } else {
            assertThat(exitCode).isEqualTo(ExitCode.NOT_ABLE);
            assertThat(report.get("verdict").getAsString()).isEqualTo("UNKNOWN");
            assertThat(err.toString()).contains(VirtualNetwork.unavailable());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"promotion", "kill-in-move", "replacement", "restored-disk"})
    void shouldCheckEveryInvariantAcrossAnOperation(final String kind) {
        Assumptions.assumeTrue(VirtualNetwork.unavailable() == null, VirtualNetwork::unavailable);

        new CommandLine(new VerifyCommand()).setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(
            "--json", "--minutes", "0.1", "--seed", "1", "--faults", kind + ",loss", "--dir", directory.toString());

        final List<String> lines = out.toString().lines().toList();
        final JsonObject report = JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();
        assertThat(report.get("correctness").getAsString()).as(() -> report + "\n" + err).isEqualTo("VALID");
        assertThat(report.getAsJsonObject("faults").keySet()).contains(kind);
    }

    /** The first three mounts prepare the sites, and the fourth follows a power cut. */
    @ParameterizedTest
    @CsvSource({"1, --scenario=all-power-lost", "3, --scenario=all-power-lost", "3, --faults=power-cut"})
    void shouldReportUnknownWhenTheRigCannotMountADisk(final int mounts, final String option) throws Exception {
        Assumptions.assumeTrue(VirtualNetwork.unavailable() == null, VirtualNetwork::unavailable);
        final Path mount = Files.writeString(directory.resolve("mount"), """
            #!/bin/sh
            echo >>"$0.calls"
            [ "$(wc -l <"$0.calls")" -le %d ] || { echo "no free loop device"; exit 32; }
            PATH=${PATH#*:} exec mount "$@"
            """.formatted(mounts));
        assertThat(mount.toFile().setExecutable(true)).isTrue();
        final ProcessBuilder verify = new ProcessBuilder(new JavaCommand().of(Everbook.class.getName(),
            "verify", "--json", option, "--dir", directory.resolve("run").toString()));
        verify.environment().merge("PATH", directory.toString(), (path, first) -> first + ":" + path);

        final Process process = verify.redirectError(Redirect.DISCARD).start();
        final String report = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(report).contains("\"verdict\":\"UNKNOWN\"", "no free loop device").doesNotContain("INVALID");
        assertThat(process.waitFor()).isEqualTo(ExitCode.NOT_ABLE);
    }
}
