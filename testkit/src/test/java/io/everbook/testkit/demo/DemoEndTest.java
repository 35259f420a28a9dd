package io.everbook.testkit.demo;

import io.everbook.cli.Everbook;
import io.everbook.journal.Platform;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class DemoEndTest {
    private static final long TIMEOUT_MS = 60_000;
    @TempDir
    private Path directory;
    private Process demo;

    @AfterEach
    void end() {
        demo.destroyForcibly();
    }

    @Test
    void shouldLeaveNoProcessAndNoMemoryWhenTheDemoItselfIsKilled() throws IOException {
        startUntil("steady flow");
        final List<ProcessHandle> sites = demo.descendants().toList();
        assertThat(sites).as("the sites, and the clients' media driver").hasSize(DemoConfig.SITES.size() + 1);
        assertThat(memory()).hasSize(1);

        demo.destroyForcibly();

        Waiting.until(() -> sites.stream().noneMatch(ProcessHandle::isAlive), TIMEOUT_MS, () -> "the sites to end");
        Waiting.until(() -> memory().isEmpty(), TIMEOUT_MS, () -> "the memory to be removed: " + memory());
    }

    @Test
    void shouldLeaveNoProcessAndNoMemoryWhenTheDemoIsToldToEnd() throws IOException {
        startUntil("steady flow");
        final List<ProcessHandle> sites = demo.descendants().toList();

        demo.destroy();

        Waiting.until(() -> !demo.isAlive(), TIMEOUT_MS, () -> "the demo to end");
        assertThat(sites).noneMatch(ProcessHandle::isAlive);
        assertThat(memory()).isEmpty();
    }

    private void startUntil(final String phase) throws IOException {
        final Path live = directory.resolve("live");
        final List<String> command =
            new JavaCommand().of(Everbook.class.getName(), "demo", "--dir", directory.resolve("run").toString());
        demo = new ProcessBuilder(command).redirectError(live.toFile())
            .redirectOutput(directory.resolve("out").toFile()).start();
        Waiting.until(() -> text(live).contains(phase), TIMEOUT_MS, () -> phase + " in " + text(live));
    }

    private List<Path> memory() {
        try (Stream<Path> paths = Files.list(Platform.sharedMemory())) {
            return paths.filter(path -> path.getFileName().toString().startsWith("everbook-demo-" + demo.pid() + "-"))
                .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
