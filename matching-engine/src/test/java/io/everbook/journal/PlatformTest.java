package io.everbook.journal;

import io.everbook.api.DefineInstrument;
import io.everbook.api.EventListener;
import io.everbook.api.JvmFlags;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.outcome.OutcomeConfig;
import io.everbook.outcome.OutcomeStore;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import net.openhft.posix.PosixAPI;
import net.openhft.posix.internal.PosixAPIHolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** Embeds an exchange and an outcome store in a JVM that lacks parts of the platform. */
@Timeout(120)
@Tag(Suite.MEDIUM)
class PlatformTest {
    private static final String PORTABLE = "-D" + Platform.PORTABLE + "=true";
    private static final String WARNING = "native calls are not available";

    @TempDir
    private Path directory;

    @Test
    void shouldRunAndRecoverFromACrashWithEveryFallback() {
        assertThat(run(PORTABLE)).contains("rebuilt", "stored=true native=false boot=false").doesNotContain(WARNING);
        assertThat(run(PORTABLE)).contains("stored=true").doesNotContain("rebuilt");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldWarnAndRunIfTheNativeLibraryDoesNotLoad() {
        assertThat(run("-Djffi.extract.dir=" + directory.resolve("missing")))
            .contains("stored=true native=false").containsOnlyOnce(WARNING);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldWarnAndRunIfTheCLibraryLacksAFunction() {
        assertThat(run("-Dmissing=fallocate")).contains("stored=true native=false").containsOnlyOnce(WARNING);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldUnpackNativeLibrariesInTheDataDirectoryIfNoOtherIsUsable() throws IOException {
        final Path file = Files.createFile(directory.resolve("file"));

        assertThat(run("-Djava.io.tmpdir=" + file, "-Duser.home=" + file, "-Duser.dir=" + file))
            .contains("stored=true native=true boot=true cpus=true");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("file", "exchange", "outcomes");
    }

    private String run(final String... flags) {
        final List<String> command = new ArrayList<>(JvmFlags.required());
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(flags));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dchronicle.analytics.disable=true",
            "-cp", System.getProperty("java.class.path"), Application.class.getName(), directory.toString()));
        return Tools.run(command.toArray(String[]::new));
    }

    /** Submits one command, closes the outcome store, and ends without closing the exchange. */
    static final class Application {
        private Application() {
        }

        public static void main(final String[] args) {
            if (System.getProperty("missing") != null) {
                removeFunction(System.getProperty("missing"));
            }
            final Path directory = Path.of(args[0]);
            final EmbeddedExchange exchange =
                EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory.resolve("exchange")).conclude());
            exchange.logon(1, new EventListener() { })
                .submit(new DefineInstrument().instrument((int) exchange.sequence() + 1));
            final Path journal = directory.resolve("exchange/journal");
            try (OutcomeStore store = new OutcomeStore(OutcomeConfig.builder().directory(directory.resolve("outcomes"))
                .journal(journal).expectedOutcomes(1_024).expectedOrders(1_024).expectedTrades(1_024)
                .messages(System.out::println).conclude())) {
                for (int i = 0; i < 1_000 && store.sequence() < exchange.sequence(); i++) {
                    store.doWork();
                }
                System.out.printf("stored=%b native=%b boot=%b cpus=%b%n", store.sequence() == exchange.sequence(),
                    Platform.open(journal, false) != Platform.NONE, BootId.read() != 0, !Platform.cpus().isEmpty());
            }
            Runtime.getRuntime().halt(0);
        }

        private static void removeFunction(final String name) {
            final PosixAPI complete = PosixAPI.posix();
            PosixAPIHolder.POSIX_API = (PosixAPI) Proxy.newProxyInstance(PosixAPI.class.getClassLoader(),
                new Class<?>[] {PosixAPI.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals(name)) {
                        throw new UnsatisfiedLinkError(name);
                    }
                    return method.invoke(complete, arguments);
                });
        }
    }
}
