package io.everbook;

import io.everbook.cli.Everbook;
import io.everbook.gateway.sandbox.BinaryClient;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.journal.Platform;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs {@code serve} and {@code demo} where the platform lacks what Linux usually has. */
@Tag(Suite.SYSTEM)
class PortableCommandsTest {
    private static final long TIMEOUT_MS = 180_000;
    private static final String ORDER = System.getProperty("everbook.root") + "/distribution/examples/order.sh";
    /** Child processes inherit the environment, but not the system properties. */
    private static final List<String> PORTABLE = List.of("env", "JAVA_TOOL_OPTIONS=-D" + Platform.PORTABLE + "=true");

    @TempDir
    private Path directory;

    @Test
    void shouldServeAndRecoverFromAKillWithEveryFallback() throws IOException {
        assertThat(serveOrder(PORTABLE, new JavaCommand(), 2, "SELL")).contains("\"status\":\"NEW\"");
        assertThat(directory.resolve("served/journal/writer.boot")).hasContent("0");
        assertThat(serveOrder(PORTABLE, new JavaCommand(), 3, "BUY")).contains("\"status\":\"FILLED\"");
    }

    @Test
    void shouldServeIfOnlyTheDataDirectoryAllowsExecution() throws IOException {
        Tools.assumeInstalled("unshare");
        assumeTrue(Platform.isRoot(), "mounting a file system needs root");
        final Path noexec = Files.createDirectory(directory.resolve("noexec"));
        final List<String> mounted = List.of("unshare", "--mount", "sh", "-c",
            "mount -t tmpfs -o noexec tmpfs \"$0\" && cd \"$0\" && exec \"$@\"", noexec.toString());
        final JavaCommand java = new JavaCommand().flag("-Djava.io.tmpdir=" + noexec).flag("-Duser.home=" + noexec);

        assertThat(serveOrder(mounted, java, 2, "SELL")).contains("\"status\":\"NEW\"");
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldLoseNothingInTheDemoWithEveryFallback() throws IOException {
        final StringBuffer output = new StringBuffer();
        try (ChildProcess demo = start(PORTABLE, new JavaCommand(), output, "demo", "--json", "--kills", "1",
            "--steady", "1000", "--keep", "--dir", directory.resolve("run").toString())) {
            assertThat(demo.awaitExit(TIMEOUT_MS)).isTrue();
        }

        assertThat(output).as(Files.readString(directory.resolve("demo.err")))
            .contains("\"correctness\":\"VALID\"", "\"lost\":0,\"duplicated\":0");
        assertThat(directory.resolve("run/sites").toFile().listFiles()).hasSize(3)
            .allSatisfy(site -> assertThat(site.toPath().resolve("files/running")).hasContent("unknown"));
    }

    /** Starts {@code serve}, sends one order, and kills the process. */
    private String serveOrder(final List<String> prefix, final JavaCommand java, final int trader, final String side)
        throws IOException {
        Tools.assumeInstalled("curl", "openssl");
        final Path served = directory.resolve("served");
        final StringBuffer output = new StringBuffer();
        final ChildProcess serve =
            start(prefix, java, output, "serve", "--dir", served.toString(), "--fix-port", "0", "--json-port", "0");
        try {
            Waiting.until(() -> output.indexOf("READY") >= 0 || !serve.isAlive(), TIMEOUT_MS, output::toString);
            assertThat(Files.readString(directory.resolve("serve.err"))).doesNotContain("native", "Exception");
            assertThat(served.resolve("history/history.db")).isNotEmptyFile();
            assertBinaryPortsRespond(output);
            final String url = Pattern.compile("JSON at (\\S+)").matcher(output).results().findFirst().orElseThrow()
                .group(1);
            return Tools.run("sh", ORDER, url, trader + ".api", served.resolve("keys/" + trader + ".pem").toString(),
                "symbol=ETHUSDT&type=LIMIT&timeInForce=GTC&price=2000&quantity=1&side=" + side);
        } finally {
            serve.kill();
        }
    }

    private static void assertBinaryPortsRespond(final CharSequence output) {
        final MatchResult ports = Pattern.compile("Binary order entry on port (\\d+), and its feed on port (\\d+)")
            .matcher(output).results().findFirst().orElseThrow();
        try (BinaryClient entry = new BinaryClient(SocketClient.connect(Integer.parseInt(ports.group(1))));
            BinaryClient feed = new BinaryClient(SocketClient.connect(Integer.parseInt(ports.group(2))))) {
            assertThat(entry.login("", 0).send('U', new byte[1]).receive().type()).as("a refusal").isEqualTo('+');
            assertThat(feed.login("", 1).receive().type()).as("Login Accepted").isEqualTo('A');
        }
    }

    private ChildProcess start(
        final List<String> prefix, final JavaCommand java, final StringBuffer output, final String... arguments) {
        final List<String> command = new ArrayList<>(prefix);
        command.addAll(java.flag("-XX:TieredStopAtLevel=1").of(Everbook.class.getName(), arguments));
        return ChildProcess.start(arguments[0], command, directory, line -> output.append(line).append('\n'));
    }
}
