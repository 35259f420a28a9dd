package io.everbook.testkit.verify.alerts;

import io.everbook.console.Console;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** The console's page in a browser, for real exchanges with two standbys. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class ConsoleLayoutTest {
    private static final List<String> MEMBERS =
        List.of("aws-tokyo", "azure-singapore", "onprem-equinix", "gcp-osaka", "oracle-seoul");

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void shouldNeitherClipNorOverlapALabel(final int members) throws IOException {
        Tools.assumeInstalled("node", "npm", "chromium");
        final List<String> names =
            Stream.concat(MEMBERS.stream().limit(members), Stream.of("standby-frankfurt", "standby-virginia")).toList();
        final Path place = OperatorViewsTest.browser();
        final Workspace workspace = new Workspace("console-layout", null);
        try (Rig sites = new Rig(names, workspace, Map.of(1, "operator"), RunComponents.real(), Hosts.LOOPBACK);
            Console console = Consoles.launch(sites, 0)) {
            sites.start();
            try (ChildProcess node = ChildProcess.start("browser", List.of("node", place.resolve("page.mjs").toString(),
                "http://127.0.0.1:" + console.port() + "/", place.toString()), place, line -> { })) {
                assertThat(node.awaitExit(OperatorViewsTest.BROWSER_TIMEOUT_MS) && node.exitCode() == 0)
                    .as(Files.readString(place.resolve("browser.err"))).isTrue();
            }
        } finally {
            workspace.removeMemory();
            workspace.removeFiles();
            workspace.removeTemporary();
        }
    }
}
