package io.everbook.testkit.verify.alerts;

import io.everbook.cli.Everbook;
import io.everbook.cli.support.SystemCommand;
import io.everbook.console.Console;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.client.Market;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

/** What an operator sees of three real sites under order flow: the commands' tables, and the page in a browser. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class OperatorViewsTest {
    /** The deadline for the whole browser script, even on a slow machine. Each wait in it has a shorter timeout. */
    static final long BROWSER_TIMEOUT_MS = 600_000;

    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final List<String> SITES = List.of("aws-tokyo", "azure-singapore", "onprem-equinix");
    private static final long TIMEOUT_MS = 120_000;

    private static Workspace workspace;
    private static Rig rig;
    private static Clients clients;
    private static Console console;

    @BeforeAll
    static void start() {
        workspace = new Workspace("console", null);
        final Market market = Market.orderly(1, DeepBook::new);
        rig = new Rig(SITES, workspace, market.secrets(), RunComponents.real().with(Map.of("readers", "market-data")),
            Hosts.LOOPBACK);
        clients = new Clients(rig, market, 1, 1_000);
        console = Consoles.launch(rig, 0);
        rig.start();
        clients.define();
        clients.awaitLoggedOn(TIMEOUT_MS);
        clients.flow(true);
    }

    @BeforeEach
    void awaitReady() {
        Waiting.until(() -> get("/health/ready").equals("200 ready\n"), TIMEOUT_MS, () -> get("/health/ready"));
    }

    @AfterAll
    static void end() {
        CloseHelper.closeAll(console, clients, rig);
        workspace.removeMemory();
        workspace.removeFiles();
        workspace.removeTemporary();
    }

    @Test
    void shouldPrintTablesOfRunningSites() {
        final SiteProcess leader = rig.leader();

        assertThat(run("doctor --config " + config(leader))).containsPattern("ok +site +" + leader.name() + " runs as")
            .containsPattern("ok +settings .* has the same settings").containsPattern("ok +clock")
            .contains("days at the present rate");
        assertThat(run("journal dump --format table " + workspace.journal(leader.name()) + " --to 40"))
            .containsPattern("^ +sequence +time, UTC +session +message +fields\n +1  20")
            .containsPattern(" 1 +DefineInstrument +instrument=1 tickSize=5 ");
    }

    @Test
    void shouldShowAFailoverInABrowser() throws IOException {
        Tools.assumeInstalled("node", "npm", "chromium");
        final SiteProcess leader = rig.leader();
        final Path place = browser();
        final Map<String, Runnable> deeds = Map.of("KILL", leader::kill, "START", leader::start);
        try (ChildProcess node = ChildProcess.start("browser", List.of("node", place.resolve("page.mjs").toString(),
            "http://127.0.0.1:" + console.port() + "/", place.toString(), leader.name()), place,
            line -> deeds.getOrDefault(line, () -> { }).run())) {
            assertThat(node.awaitExit(BROWSER_TIMEOUT_MS) && node.exitCode() == 0)
                .as(Files.readString(place.resolve("browser.err"))).isTrue();
        } finally {
            if (!leader.isAlive()) {
                leader.start();
            }
        }
    }

    /** The screenshots stay there. */
    static Path browser() throws IOException {
        final Path place = Files.createDirectories(Path.of("target", "browser").toAbsolutePath());
        if (Files.notExists(place.resolve("node_modules/playwright-core"))) {
            SystemCommand.run("npm", "install", "--prefix", place.toString(), "--ignore-scripts",
                "playwright-core@1.64.1");
        }
        Files.copy(ROOT.resolve("testkit/src/test/js/page.mjs"), place.resolve("page.mjs"),
            StandardCopyOption.REPLACE_EXISTING);
        Files.deleteIfExists(place.resolve("browser.err"));
        return place;
    }

    private static String run(final String line) {
        final StringWriter out = new StringWriter();
        final int exit = Everbook.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(out))
            .execute(line.split(" "));
        return out + "exit " + exit;
    }

    private static Path config(final SiteProcess site) {
        return workspace.configuration(site.name());
    }

    private static String get(final String path) {
        return Consoles.get(console.port(), path);
    }
}
