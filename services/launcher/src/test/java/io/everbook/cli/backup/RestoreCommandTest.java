package io.everbook.cli.backup;

import io.everbook.api.AwaitSafe;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.EventListener;
import io.everbook.api.TradingSession;
import io.everbook.cli.Commands;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.Origin;
import io.everbook.site.state.SiteDirectory;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Most of these restores are forced, which saves the wait for surviving sites. */
class RestoreCommandTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    @TempDir
    private Path root;

    /** The last sequence of each of three uploads, which are an hour apart. The second ends with a safe mark. */
    private final long[] ends = new long[3];
    private volatile long nowNs;
    private Path site;
    private Path target;
    private long hash;

    @BeforeEach
    void backUp() throws IOException {
        site = root.resolve("site");
        target = root.resolve("target");
        final EngineConfig engine = SiteConfig.load(configure(64)).engine();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(root.resolve("source")).engine(engine).clock(() -> nowNs).conclude())) {
            final TradingSession operator = exchange.logon(1, new EventListener() { });
            for (int version = 2; version <= MatchingEngine.LOGIC_VERSION; version++) {
                operator.submit(new ChangeLogicVersion().logicVersion(version));
            }
            for (int hour = 0; hour < ends.length; hour++) {
                nowNs = TimeUnit.SECONDS.toNanos(START.getEpochSecond()) + TimeUnit.HOURS.toNanos(hour);
                operator.submit(new DefineInstrument().instrument(hour + 1));
                operator.submit(hour == 1 ? new AwaitSafe() : new DefineParticipant().participant(hour + 2));
                exchange.commit();
                ends[hour] = new BackupWriter(root.resolve("source"), new DirectoryStore(target), text -> { }).copy();
            }
            hash = exchange.fullHash();
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldUseAHigherGenerationEachTime() throws IOException {
        assertThat(restore("--force --json --reason fire")).contains(Long.toHexString(hash)).endsWith("exit 0");
        final Generation first = Generation.read(site);
        assertThat(first).isEqualTo(
            new Generation(288, 1, ends[2], first.chain(), false, true, new Attribution("", "forced restore: fire"))
                .with(new Origin(MatchingEngine.LOGIC_VERSION, false)));
        assertThat(site.resolve("promotion-288.txt")).content().contains("session.1=participant 1");
        assertThat(restore("--force")).contains("must be empty").endsWith("exit 2");

        assertThat(again("--to-time " + START.plusSeconds(3_600))).contains("sequence " + ends[1] + ", of");
        assertThat(site.resolve("history")).content().contains("number=576").containsPattern("link=288 .* abandoned");
        assertThat(again("--after-generation 2000")).contains("generation 2016");
        Files.writeString(target.resolve("restores/576"), "damaged");
        assertThat(again("--json")).contains("\"generation\":864");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldGiveWayToARestoreThatHasWonTheVoteButNotRecordedItsGeneration() throws IOException {
        restore("--force");
        Files.delete(target.resolve("restores/288"));

        assertThat(again("--json")).contains("another restore").endsWith("exit 2");
        assertThat(site).doesNotExist();
        assertThat(again("--json")).contains("\"generation\":576");
    }

    @Test
    void shouldNameTheMissingRangeAndChangeNothing() {
        deleteSecondUpload();

        assertThat(restore("--force --json"))
            .contains("\"missingFrom\":" + (ends[0] + 1) + ",\"missingTo\":" + ends[1]).endsWith("exit 1");
        assertThat(site).doesNotExist();
        assertThat(target.resolve("restores")).doesNotExist();
        assertThat(restore("--force --to-sequence " + ends[0])).endsWith("exit 0");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepSafeRecordsUnlessForced() {
        final String embedded = "--dir " + site + " --to-sequence ";
        assertThat(restore(embedded + ends[0])).contains("the safe mark is " + (ends[1] - 1)).endsWith("exit 1");
        assertThat(restore(embedded + (ends[1] - 1))).endsWith("exit 0");
        assertThat(Commands.run("journal verify " + site.resolve("journal"))).endsWith("exit 0");

        IoUtil.delete(site.toFile(), false);
        deleteSecondUpload();
        assertThat(restore(embedded + ends[0])).contains("the safe mark is unknown").endsWith("exit 1");
        assertThat(site).doesNotExist();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRepeatAnInterruptedRestoreAndStartNoSiteBefore() throws IOException {
        restore("--force");
        Files.move(site.resolve("journal"), Files.createDirectory(site.resolve("restoring")).resolve("journal"));

        assertThatThrownBy(() -> SiteDirectory.open(site)).hasMessageContaining("run 'everbook restore' again");
        assertThat(restore("--force")).endsWith("exit 0");
        assertThat(site.resolve("promotion-288.txt")).doesNotExist();
        SiteDirectory.open(site).close();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldOutrankTheOldListOfSitesWithTheConfiguredOne() throws IOException {
        assertThat(restore("--force")).endsWith("exit 0");
        assertThat(site.resolve("sites")).doesNotExist();

        Files.writeString(root.resolve("source/sites"), "500 old=0@127.0.0.1:8000\n");
        target = root.resolve("replaced");
        new BackupWriter(root.resolve("source"), new DirectoryStore(target), text -> { }).copy();

        assertThat(again("--json")).endsWith("exit 0");
        final SiteConfig config = SiteConfig.load(configure(64));
        assertThat(config.known().list().number()).isGreaterThan(500);
        assertThat(config.known().ever()).isEqualTo(config.members());
    }

    @Test
    void shouldRefuseBadInput() throws IOException {
        assertThat(restore("--to-sequence 1 --to-time " + START)).contains("not both").endsWith("exit 2");
        assertThat(restore("--force --after-generation 32767")).contains("at most 32767").endsWith("exit 2");
        configure(128);
        assertThat(restore("--force")).contains("give [maxOrders=128], but the backup needs [maxOrders=64]");
        assertThat(site).doesNotExist();
    }

    private void deleteSecondUpload() {
        final ObjectStore store = new DirectoryStore(target);
        store.delete(new Catalogue(store).segments.get(1).name());
    }

    private String again(final String options) {
        IoUtil.delete(site.toFile(), false);
        return restore("--force " + options);
    }

    private String restore(final String options) {
        return Commands.run("restore --config " + root.resolve("a.properties") + " --from " + target + " " + options);
    }

    private Path configure(final int maxOrders) throws IOException {
        return Files.write(root.resolve("a.properties"), List.of("site.name=a", "site.member=0", "site.dir=" + site,
            "cluster.members=a=0@127.0.0.1:9000", "cluster.secret=between sites", "engine.maxOrders=" + maxOrders,
            "site.aeronDir=" + root.resolve("aeron"), "auth.1=" + TestCluster.PUBLIC_KEY));
    }
}
