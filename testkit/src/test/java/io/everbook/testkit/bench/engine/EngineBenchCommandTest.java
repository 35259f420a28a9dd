package io.everbook.testkit.bench.engine;

import io.everbook.api.EverbookException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

class EngineBenchCommandTest {
    private final StringWriter output = new StringWriter();

    @TempDir
    private Path data;

    @Test
    void shouldSelectTheGeneratedFlowsAndNameTheMissingOnes() {
        assertThat(select()).containsExactly(entry("trading", "trading"), entry("wide", "wide"));
        assertThat(output.toString().lines()).satisfiesExactly(
            line -> assertThat(line).startsWith("Skipping the flow goog: there is no recorded flow " + data),
            line -> assertThat(line).startsWith("Skipping the flow normal: there is no recorded flow " + data));
    }

    @Test
    void shouldSelectTheFilesOfTheDataDirectory() throws IOException {
        final Path flows = Files.createDirectory(data.resolve("flow"));
        final Path trading = Files.createFile(flows.resolve("trading.csv.gz"));
        final Path normal = Files.createFile(flows.resolve("normal.csv.gz"));

        assertThat(select()).containsExactly(
            entry("trading", trading.toString()), entry("normal", normal.toString()), entry("wide", "wide"));
    }

    @Test
    void shouldRefuseAMissingFlowThatWasRequested() {
        assertThatThrownBy(() -> select("--flows", "trading,goog")).isInstanceOf(EverbookException.class)
            .hasMessageStartingWith("there is no recorded flow " + data.resolve("goog-2012-06-21-orders.csv.gz"));
    }

    private Map<String, String> select(final String... options) {
        final EngineBenchCommand command = new EngineBenchCommand();
        new CommandLine(command).setOut(new PrintWriter(output, true))
            .parseArgs(Stream.concat(Stream.of("--data", data.toString()), Stream.of(options)).toArray(String[]::new));
        return command.selectFlows();
    }
}
