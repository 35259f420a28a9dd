package io.everbook.testkit.verify.gateway;

import io.everbook.api.Bytes32;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.Withdrawal;
import io.everbook.embedded.MoneyFlow;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the curl and ccxt examples of the JSON page. The ccxt tests need Node.js, and install the library with npm.
 */
@Tag(Suite.SYSTEM)
class ConnectPageTest extends GatewayFixture {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final long TIMEOUT_MS = 90_000;

    @Test
    void shouldTradeByTheCurlExample() throws IOException {
        Tools.assumeInstalled("curl", "openssl");
        assertThat(run(directory, List.of("bash", example("sh", directory.resolve("example.sh")).toString()),
            line -> { })).anyMatch(line -> line.contains("\"status\":\"NEW\""));
    }

    @Test
    void shouldServeCcxtAsItComes() throws IOException {
        Tools.assumeInstalled("node", "npm");
        final Path script = example("js", NodeLibraries.install().resolve("example.mjs"));
        assertThat(run(directory, List.of("node", script.toString()), line -> { })).contains("open", "canceled");
        assertThat(run(directory, check(served.gateway().jsonPort(), signers.get(ANN)), line -> { })).contains("DONE");
    }

    @Test
    void shouldKeepTheBalanceOfCcxtUpToDate() throws IOException {
        Tools.assumeInstalled("node", "npm");
        final MoneyFlow flow = new MoneyFlow(served.exchange(), served::administer);
        final NewKey key = NewKey.pair();
        served.administer(SandboxMarket.key(MoneyFlow.FIRM, SandboxMarket.KEY, key));
        assertThat(run(directory, script("balance.mjs", served.gateway().jsonPort(), new Signer(key)), line -> {
            if ("SUBSCRIBED".equals(line)) {
                flow.play();
                served.administer(new RequestWithdrawal().terms(
                    new Withdrawal(new UUID(0, 9), MoneyFlow.ACCOUNT, MoneyFlow.ASSET, 40, 0, 1, Bytes32.ZERO)));
            }
        })).contains("free 0.00046 used 0.00004 total 0.0005");
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldServeCcxtOverAFailover() throws IOException {
        Tools.assumeInstalled("node", "npm");
        final Workspace workspace = new Workspace("ccxt", directory.resolve("providers"));
        try (Providers providers = new Providers(workspace, RunComponents.siteJava())) {
            providers.start(1, 1);
            final SiteProcess leader = providers.rig().leader();

            assertThat(run(directory, check(providers.jsonPort(0), providers.signer(ANN)), line -> {
                if ("HALFWAY".equals(line)) {
                    leader.kill();
                }
            })).contains("DONE");
            assertThat(providers.rig().leader()).isNotSameAs(leader);
        } finally {
            workspace.removeMemory();
        }
    }

    private List<String> check(final int port, final Signer signer) throws IOException {
        return script("check.mjs", port, signer);
    }

    private List<String> script(final String name, final int port, final Signer signer) throws IOException {
        final Path script = NodeLibraries.install().resolve(name);
        try (InputStream in = getClass().getResourceAsStream(name)) {
            Files.write(script, in.readAllBytes());
        }
        return List.of("node", script.toString(), Integer.toString(port),
            Files.writeString(directory.resolve("check.pem"), signer.pem()).toString());
    }

    /** The page's last block of a language, with this exchange's ports and key. */
    private Path example(final String language, final Path file) throws IOException {
        final String page = Files.readString(ROOT.resolve("docs/integrate/json.md"));
        final int start = page.indexOf('\n', page.lastIndexOf("```" + language + '\n'));
        final Path key = Files.writeString(directory.resolve("2.pem"), signers.get(ANN).pem());
        return Files.writeString(file, page.substring(start, page.indexOf("```", start))
            .replace("9881", Integer.toString(served.gateway().jsonPort()))
            .replace("practice/keys/2.pem", key.toString()));
    }

    private static List<String> run(final Path logs, final List<String> command, final Consumer<String> onLine)
        throws IOException {
        final List<String> lines = new CopyOnWriteArrayList<>();
        try (ChildProcess process = ChildProcess.start("example", command, logs, onLine.andThen(lines::add))) {
            assertThat(process.awaitExit(TIMEOUT_MS) && process.exitCode() == 0)
                .as("%s%n%s", lines, Files.readString(logs.resolve("example.err"))).isTrue();
        }
        return lines;
    }
}
