package io.everbook.cli.journal;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.MissingPolicyException;
import io.everbook.api.NewOrder;
import io.everbook.api.PolicyProvider;
import io.everbook.api.PolicyProviders;
import io.everbook.api.SetFees;
import io.everbook.cli.support.ExitCode;
import io.everbook.client.ClientConfig;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.site.Site;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteSeed;
import io.everbook.standby.Drill;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The commands, with a journal whose policies exist only as jars in the plug-in directory. */
@Tag(Suite.MEDIUM)
class PluginPoliciesTest {
    private static final String SITE = """
        site.name=one
        site.dir=%1$s/site
        site.aeronDir=%1$s/driver
        cluster.members=one=0@127.0.0.1:1
        cluster.secret=shared
        auth.1=%2$s
        engine.risk=SPOT
        """;

    @TempDir
    private static Path built;

    @TempDir
    private Path directory;

    private Path plugins;
    private Path journal;

    @BeforeAll
    static void buildPlugins() throws IOException {
        build("Five", "MIN5", 5);
        build("Nine", "MIN9", 9);
        build("Rival", "MIN5", 6);
    }

    @BeforeEach
    void trade() throws IOException {
        plugins = Files.createDirectory(directory.resolve("my plugins"));
        System.setProperty(PolicyProviders.DIRECTORY_PROPERTY, plugins.toString());
        install("Five.jar", "Five.jar");
        install("Nine.jar", "Nine.jar");
        journal = directory.resolve("exchange/journal");
        final EngineConfig engine = SiteConfig.load(site("engine.fees=MIN5\nengine.laterFees= MIN9 ,")).engine();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(journal.getParent()).engine(engine.standalone()).conclude())) {
            submit(exchange, 1, new DefineInstrument().instrument(7).tickSize(1).lotSize(1),
                new ChangeInstrumentRules().instrument(7).assets(2, 1),
                new DefineParticipant().participant(2), new DefineSession().newSession(2).participant(2),
                new DefineAccount().account(1).participant(2), new SetFees().account(1).rates(1, 1),
                new AdjustBalance().account(1).asset(1).deposit(1_000),
                new AdjustBalance().account(1).asset(2).deposit(1_000));
            submit(exchange, 2, order(1, Side.SELL), order(2, Side.BUY));
            submit(exchange, 1, new ChangePolicy().fees("MIN9"));
            submit(exchange, 2, order(3, Side.SELL), order(4, Side.BUY));
            assertThat(exchange.call(it -> it.balance(0, 1)).join()).isEqualTo(2 * 5 + 2 * 9);
        }
    }

    @AfterEach
    void forgetPlugins() {
        System.clearProperty(PolicyProviders.DIRECTORY_PROPERTY);
    }

    @Test
    void shouldReplayWithTheFirstAndTheLaterPolicy() {
        for (final String command : List.of("verify", "replay")) {
            final JournalCli run = JournalCli.run(command, journal);
            assertThat(run.exitCode()).as(run::toString).isEqualTo(ExitCode.DONE);
        }
    }

    @ParameterizedTest
    @CsvSource({"Five.jar, MIN5", "Nine.jar, MIN9"})
    void shouldNameAMissingPolicyAndWhereItBelongs(final String jar, final String name) throws IOException {
        Files.delete(plugins.resolve(jar));

        assertNotAble("FEES policy '" + name + "' is not installed", plugins.toString());
        assertThat(JournalCli.run("dump", journal).exitCode()).isEqualTo(ExitCode.DONE);
    }

    @ParameterizedTest
    @CsvSource({"Rival.jar, several providers", "Five.jar, several jars", "Five.java, extra.jar is not a readable jar"})
    void shouldRefuseAnAmbiguousOrDamagedPlugin(final String source, final String expected) throws IOException {
        install(source, "extra.jar");

        assertNotAble("'MIN5'", expected);
    }

    @ParameterizedTest
    @CsvSource({"engine.policies, Add the name to engine.laterFees", "engine.config, Pass --config"})
    void shouldNotBlameTheJournalForSettingsThatWereNotRecorded(final String file, final String remedy)
        throws IOException {
        Files.delete(journal.resolveSibling(file));

        assertNotAble(remedy);
    }

    @Test
    void shouldNotBlameTheJournalForAFileThatOmitsThePolicy() throws IOException {
        final JournalCli run = JournalCli.run("verify", journal, "--config", site(""));

        assertThat(run.exitCode()).as(run::toString).isEqualTo(ExitCode.NOT_ABLE);
        assertThat(run.text()).contains("engine.fees=MIN5");
    }

    @Test
    void shouldLoadAFileWithoutItsPolicyButStartNothingFromIt() throws IOException {
        final Path file = site("engine.laterFees=ABSENT");
        final SiteConfig config = SiteConfig.load(file);

        final List<Runnable> starts = List.of(() -> Site.launch(config).close(), () -> SiteSeed.prepare(config, "two"),
            new Drill(config)::run,
            () -> Gateway.launch(new GatewayConfig().sites(new ClientConfig()).engine(config.engine())));
        starts.forEach(start -> assertThatThrownBy(start::run).isInstanceOf(MissingPolicyException.class)
            .hasMessageContainingAll("'ABSENT'", "[MIN5, MIN9]"));
        assertThat(config.directory()).doesNotExist();
        SiteConfig.load(file, engine -> engine.laterFees("ABSENT", (rate, notional) -> 0)).engine().requirePolicies();
    }

    private void assertNotAble(final String... expected) {
        for (final String command : List.of("verify", "replay")) {
            final JournalCli run = JournalCli.run(command, journal);
            assertThat(run.exitCode()).as(run::toString).isEqualTo(ExitCode.NOT_ABLE);
            assertThat(run.text()).contains(expected).doesNotContain("First invalid record");
        }
    }

    private Path site(final String more) throws IOException {
        return Files.writeString(directory.resolve("site.properties"), SITE.formatted(directory, "0".repeat(64))
            + more);
    }

    private void install(final String source, final String name) throws IOException {
        Files.copy(built.resolve(source), plugins.resolve(name));
    }

    private static NewOrder order(final int id, final Side side) {
        return new NewOrder().instrument(7).account(1).clientOrderId(0, id).side(side).limit(10).quantity(10);
    }

    private static void submit(final EmbeddedExchange exchange, final int session, final Command<?>... commands) {
        for (final Command<?> command : commands) {
            assertThat(exchange.submitter(session).submit(command).join().reason()).isEqualTo(Reason.NONE);
        }
    }

    private static void build(final String type, final String name, final int fee) throws IOException {
        final Path source = Files.writeString(built.resolve(type + ".java"), """
            public class %s implements io.everbook.api.PolicyProvider {
                public String name() { return "%s"; }
                public io.everbook.api.FeePolicy fees() { return (rate, notional) -> notional == 0 ? 0 : %d; }
            }
            """.formatted(type, name, fee));
        assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString()))
            .isZero();
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(built.resolve(type + ".jar")))) {
            jar.putNextEntry(new JarEntry(type + ".class"));
            Files.copy(built.resolve(type + ".class"), jar);
            jar.putNextEntry(new JarEntry("META-INF/services/" + PolicyProvider.class.getName()));
            jar.write(type.getBytes(UTF_8));
        }
    }
}
