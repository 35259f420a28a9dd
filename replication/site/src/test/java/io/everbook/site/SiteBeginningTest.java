package io.everbook.site;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.FatalErrorHandler;
import io.everbook.api.KeyRight;
import io.everbook.api.NewOrder;
import io.everbook.api.RaiseLimits;
import io.everbook.api.RegisteredReader;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.EngineStart;
import io.everbook.embedded.JournalVerification;
import io.everbook.embedded.Retention;
import io.everbook.embedded.SnapshotFile;
import io.everbook.embedded.Submitter;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RegisteredReaders;
import io.everbook.protocol.Reason;
import io.everbook.site.generation.Generation;
import io.everbook.site.state.SiteDirectory;
import io.everbook.standby.Drill;
import io.everbook.standby.Promotion;
import io.everbook.standby.Replacement;
import io.everbook.standby.SiteChange;
import io.everbook.standby.Standby;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The directory of an embedded exchange becomes that of a site. */
class SiteBeginningTest {
    private static final String SETTINGS = "maxOrders=4096\nrisk=SPOT\nlaterRisk=POSITION";
    private static final EngineConfig ENGINE = EngineConfig.ofCanonical(SETTINGS);
    private static final Map<String, String> STANDBY = Map.of("site.role", "STANDBY", "site.member", "1");
    private static final int ORDERS = 20;

    private final int port = FreePorts.reserve(12);

    @TempDir
    private Path root;

    @Test
    @Tag(Suite.SYSTEM)
    void shouldGrowFromAnEmbeddedExchangeToAStandbyAndThreeMembers() {
        try (TestCluster sites = new TestCluster("converted")) {
            sites.set("cluster.members", entry(sites, 0)).set("cluster.standbys", entry(sites, 1));
            SETTINGS.lines().forEach(line -> sites.set("engine." + line.split("=")[0], line.split("=")[1]));
            final long last = trade(embedded(sites.directory(0), ENGINE));
            sites.start(0);
            sites.set("site.role", "STANDBY").start(1);
            sites.awaitReady(0);
            TestFlow.trade(sites, "at-alpha", ORDERS + 1, ORDERS);
            Journals.assertEqual(TestFlow.directories(sites, List.of(0, 1)), last + ORDERS);
            sites.awaitReady(1);

            sites.process(0).kill();
            final SiteConfig beta = SiteConfig.load(sites.writeConfig(1));
            new Standby(beta).promote(new Promotion("alpha is lost").keepTrading(true));
            sites.set("site.role", "MEMBER").start(0);
            sites.set("cluster.standbys", entry(sites, 1) + ";" + entry(sites, 2)).set("site.role", "STANDBY").start(2);
            sites.awaitReady(0);
            new Replacement(beta).run(new SiteChange("three members").with("alpha").with(entry(sites, 2)));

            sites.process(1).kill();
            sites.awaitLeader();
            TestFlow.trade(sites, "without-beta", 2 * ORDERS + 1, ORDERS);
            Journals.assertEqual(TestFlow.directories(sites, List.of(0, 2)), last + 2 * ORDERS);
            final MatchingEngine engine = verify(sites.directory(2));
            assertThat(engine.accessChanges()).as("the rules of sites apply").isPositive();
            assertThat(engine.logicVersion()).isEqualTo(MatchingEngine.LOGIC_VERSION);
            sites.succeeded();
        }
    }

    @ParameterizedTest
    @Tag(Suite.SYSTEM)
    @ValueSource(strings = {"47fd193", "e0f4ec1", "3d74e7a", "0c799e4"})
    void shouldContinueTheExchangeOfAReleaseWithAnEmptyStandby(final String release) throws Exception {
        final Path archive =
            Path.of(System.getProperty("everbook.root"), "..", "shared", "released", release, "exchange.tar.gz");
        assumeTrue(Files.isReadable(archive), archive + " is missing");
        assertThat(new ProcessBuilder("tar", "xzf", archive.toString(), "-C", root.toString()).start().waitFor())
            .isZero();
        Files.move(root.resolve("exchange"), a());
        final EngineConfig kept = EngineFile.read(a().resolve(EngineFile.NAME));

        assertThat(replicate(kept.beginningWith(1).canonical()).logicVersion()).isEqualTo(kept.logicVersion());
    }

    @ParameterizedTest
    @Tag(Suite.SYSTEM)
    @Tag(Suite.SLOW)
    @CsvSource({"1, false", "1, true", "7, false", "7, true"})
    void shouldContinueAnExchangeThatHasRaisedItsVersionInEitherMode(final int version, final boolean isAmongSites)
        throws IOException {
        final EngineConfig engine = isAmongSites ? ENGINE.amongSites() : ENGINE;
        EngineFile.record(Files.createDirectory(a()), engine.beginningWith(version));
        trade(embedded(a(), engine));

        assertThat(replicate(SETTINGS).logicVersion()).isEqualTo(MatchingEngine.LOGIC_VERSION);
        assertThatThrownBy(() -> open(engine)).hasMessageContaining("is the directory of a site");
    }

    @Test
    @Tag(Suite.SYSTEM)
    @Tag(Suite.SLOW)
    void shouldContinueAnExchangeWhoseFirstRecordsAreDeletedAndDrillItsStandby() {
        final long day = TimeUnit.DAYS.toNanos(1);
        final AtomicLong clock = new AtomicLong(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - 5 * day);
        final EmbeddedConfig.Builder config = embedded(a(), ENGINE).clock(clock::get).retention(new Retention(0, 1));
        trade(config);
        for (int i = 0; i < 3; i++) {
            clock.addAndGet(day);
            try (EmbeddedExchange exchange = EmbeddedExchange.open(config.conclude())) {
                exchange.submitter(TestFlow.TRADER).submit(order(100 + i)).join();
                exchange.call(EmbeddedExchange::snapshot).join().join();
            }
        }
        try (JournalReader reader = JournalReader.open(a().resolve("journal"))) {
            assertThat(reader.firstSequence()).isGreaterThan(1);
        }

        assertThat(replicate(SETTINGS).logicVersion()).isEqualTo(MatchingEngine.LOGIC_VERSION);
        assertThat(new Drill(config("b", SETTINGS, STANDBY)).run().sequence()).isPositive();
    }

    @Test
    @Tag(Suite.SYSTEM)
    @Tag(Suite.SLOW)
    void shouldBeginANewExchangeInADirectoryWithoutRecords() {
        open(ENGINE);

        assertThat(replicate(SETTINGS).logicVersion()).isEqualTo(MatchingEngine.LOGIC_VERSION);
        assertThatThrownBy(() -> open(ENGINE)).hasMessageContaining("is the directory of a site");
    }

    @Test
    @Tag(Suite.SYSTEM)
    @Tag(Suite.SLOW)
    void shouldNotReplayACopiedJournalOnAStandbyBeforeItKnowsTheOrigin() throws IOException {
        trade(embedded(a(), ENGINE));
        final Path copy = Files.createDirectories(root.resolve("b/journal"));
        for (final Path file : SiteDirectory.entries(a().resolve("journal"))) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }

        assertThat(replicate(SETTINGS).logicVersion()).isEqualTo(MatchingEngine.LOGIC_VERSION);
    }

    @Test
    void shouldStayEmbeddedUntilTheLastStepOfAConversion() throws IOException {
        trade(embedded(a(), ENGINE));
        SiteBeginning.convertInPlace(config(Map.of()));
        Files.delete(a().resolve(Generation.FILE));
        try (EmbeddedExchange exchange = EmbeddedExchange.open(embedded(a(), ENGINE).conclude())) {
            assertThat(exchange.submitter(1).submit(new ChangePolicy().risk("SPOT")).join().isAccepted()).isTrue();
        }
        try (RegisteredReader reader = RegisteredReaders.open(a().resolve("journal"), "fills", 5)) {
            reader.commit();
        }

        SiteBeginning.convertInPlace(config(Map.of()));

        assertThat(Generation.read(a()).sequence()).isEqualTo(verify(a()).sequence());
        assertThat(RegisteredReaders.positions(a().resolve("journal")))
            .containsExactly(new RegisteredReaders.Position("fills", 5, 0));
        assertThatThrownBy(() -> open(ENGINE))
            .hasMessageContainingAll("is the directory of a site", "set cluster.members");
    }

    @Test
    void shouldMoveTheSandboxsDatabaseOutOfTheWayOfTheSitesHistory() throws IOException {
        Files.writeString(Files.createDirectories(a().resolve("history")).resolve("history.db"), "rows");
        trade(embedded(a(), ENGINE.amongSites()));

        SiteBeginning.convertInPlace(config(Map.of()));

        assertThat(Generation.read(a()).sequence()).isPositive();
        assertThat(a().resolve("history-embedded/history.db")).hasContent("rows");
    }

    @Test
    void shouldSetASnapshotOfLostRecordsAside() throws IOException {
        final long last = trade(embedded(a(), ENGINE));
        Files.writeString(Files.createDirectories(a().resolve("snapshots"))
            .resolve("snapshot-00000000000000009999.everbook"), "");

        SiteBeginning.convertInPlace(config(Map.of()));

        assertThat(SnapshotFile.list(a().resolve("snapshots"))).map(SnapshotFile::sequenceOf).containsExactly(last);
    }

    @Test
    void shouldLeaveTheExchangeEmbeddedWhenTheSiteIsRefused() throws IOException {
        trade(embedded(a(), ENGINE));
        final String settings = Files.readString(a().resolve(EngineFile.NAME));

        assertRefused(Map.of("engine.maxOrders", "5000"), "must match", "maxOrders=4096", "maxOrders=5000");
        assertRefused(Map.of("engine.laterRisk", "SPOT"), "POSITION", "engine.laterRisk");
        assertRefused(Map.of("cluster.members", "a=0@127.0.0.1:" + port + ";c=2@127.0.0.1:1000;d=3@127.0.0.1:2000"),
            "only a in cluster.members", "everbook replace");
        assertRefused(Map.of("site.name", "b", "site.role", "STANDBY", "site.member", "1"), "an empty site.dir");
        final Path own = Files.createDirectories(a().resolve("archive/2026"));
        assertRefused(Map.of(), "archive is not empty");
        Files.delete(own);
        try (DatagramSocket taken = new DatagramSocket(port + 4, InetAddress.getLoopbackAddress())) {
            assertRefused(Map.of(), "cannot listen on 127.0.0.1:" + taken.getLocalPort());
        }
        try (EmbeddedExchange exchange = EmbeddedExchange.open(embedded(a(), ENGINE).conclude())) {
            assertRefused(Map.of(), "must be closed");
            assertThat(exchange.submitter(TestFlow.TRADER).submit(order(100)).join().isAccepted()).isTrue();
        }

        assertThat(a().resolve(EngineFile.NAME)).hasContent(settings);
        assertThat(a().resolve("site.lock")).doesNotExist();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCopyAStandaloneExchangeIntoAnEmptyDirectory() {
        final Path exchange = root.resolve("exchange");
        final long last = trade(embedded(exchange, ENGINE));

        SiteBeginning.prepare(config(Map.of()), exchange);

        assertThat(verify(a()).sequence()).isEqualTo(last).isEqualTo(Generation.read(a()).sequence());
    }

    @Test
    void shouldStartAnExchangeWithTheRulesOfSitesAtTheNewestVersionAndKeepThoseRules() {
        open(ENGINE.amongSites());

        try (EmbeddedExchange exchange = EmbeddedExchange.open(embedded(a(), ENGINE).conclude())) {
            assertThat(exchange.submitter(1).submit(key()).join().reason()).isEqualTo(Reason.NONE);
        }
    }

    private void assertRefused(final Map<String, String> keys, final String... message) {
        assertThatThrownBy(() -> Site.launch(config(keys), FatalErrorHandler.KEEP_RUNNING).close())
            .hasMessageContainingAll(message);
    }

    /** Starts the member on its directory and an empty standby, and replays what the standby has copied. */
    private MatchingEngine replicate(final String settings) {
        final long last = Journals.lastSequence(a());
        final CompletableFuture<Site> member = launch(config("a", settings, Map.of()));
        final CompletableFuture<Site> standby = launch(config("b", settings, STANDBY));
        try (Site b = standby.join(); Site a = member.join()) {
            Deadline.await(30, () -> "a is at " + a.sequence() + ", b at " + b.sequence(),
                () -> b.sequence() > last + 3 && b.sequence() == a.sequence());
            Journals.assertEqual(List.of(a(), root.resolve("b")), last);
        }
        verify(a());
        return verify(root.resolve("b"));
    }

    /** A member's start waits for its standby. */
    private static CompletableFuture<Site> launch(final SiteConfig config) {
        return CompletableFuture.supplyAsync(
            () -> Site.launch(config, FatalErrorHandler.KEEP_RUNNING), task -> new Thread(task).start())
            .orTimeout(60, TimeUnit.SECONDS);
    }

    /** Replays a site's journal as {@code journal verify} does. */
    private static MatchingEngine verify(final Path site) {
        final Path snapshots = site.resolve("snapshots");
        try (JournalVerification verification = new JournalVerification(
            site.resolve("journal"), new EngineStart(EngineFile.read(site.resolve(EngineFile.NAME)), snapshots))) {
            assertThat(verification.run(0, sequence -> false, snapshots, sequence -> { })).isNull();
            return verification.engine();
        }
    }

    /** Includes the commands that the two modes decide differently, and returns the last sequence. */
    private static long trade(final EmbeddedConfig.Builder config) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config.conclude())) {
            final Submitter operator = exchange.submitter(1);
            for (int version = 2; version <= MatchingEngine.LOGIC_VERSION; version++) {
                operator.submit(new ChangeLogicVersion().logicVersion(version)).join();
            }
            operator.submit(key()).join();
            Stream.<Command<?>>of(new DefineParticipant().participant(2), new RaiseLimits().maxOrders(8192),
                new DefineSession().newSession(TestFlow.TRADER).participant(2).window(64),
                new DefineAccount().account(5).participant(2),
                new ChangeSession().targetSession(TestFlow.TRADER).account(5), new ChangePolicy().risk("POSITION"),
                new DefineInstrument().instrument(TestFlow.INSTRUMENT).tickSize(1).lotSize(1),
                new ChangeInstrumentRules().instrument(TestFlow.INSTRUMENT).assets(1, 2))
                .forEach(command -> assertThat(operator.submit(command).join().reason()).isEqualTo(Reason.NONE));
            final Submitter trader = exchange.submitter(TestFlow.TRADER);
            for (int i = 1; i <= ORDERS; i++) {
                assertThat(trader.submit(order(i)).join().reason()).isEqualTo(Reason.NONE);
            }
        }
        return Journals.lastSequence(config.conclude().directory());
    }

    private static DefineKey key() {
        return new DefineKey().participant(1).name("spare").proof(TestCluster.PUBLIC_KEY).rights(KeyRight.TRADER);
    }

    private static NewOrder order(final long id) {
        return new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, id).limit(100).quantity(10);
    }

    private static String entry(final TestCluster sites, final int site) {
        return TestCluster.NAMES.get(site) + "=" + site + "@" + sites.ingressEndpoint(site);
    }

    private static EmbeddedConfig.Builder embedded(final Path directory, final EngineConfig engine) {
        return EmbeddedConfig.builder().directory(directory).engine(engine);
    }

    private void open(final EngineConfig engine) {
        EmbeddedExchange.open(embedded(a(), engine).conclude()).close();
    }

    private Path a() {
        return root.resolve("a");
    }

    private SiteConfig config(final Map<String, String> more) {
        return config("a", SETTINGS, more);
    }

    private SiteConfig config(final String name, final String settings, final Map<String, String> more) {
        final Properties file = new Properties();
        file.putAll(Map.of("site.name", name, "site.dir", root.resolve(name).toString(), "site.warmUp", "0",
            "site.aeronDir", root.resolve(name + "-driver").toString(), "cluster.members", "a=0@127.0.0.1:" + port,
            "cluster.standbys", "b=1@127.0.0.1:" + (port + 6), "cluster.secret", "shared",
            "auth.1", Participants.digest("operator")));
        settings.lines().forEach(line -> file.put("engine." + line.split("=")[0], line.split("=")[1]));
        file.putAll(more);
        return SiteProperties.of(file).conclude();
    }
}
