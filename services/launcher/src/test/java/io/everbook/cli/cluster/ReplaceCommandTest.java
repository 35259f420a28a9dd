package io.everbook.cli.cluster;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.DefineParticipant;
import io.everbook.api.EventListener;
import io.everbook.cli.Commands;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.site.Journals;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.TestCluster;
import io.everbook.standby.Replacement;
import io.everbook.standby.SiteChange;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * An operator's way through change.md, on real sites, with a client that knows the first three alone.
 */
@Tag(Suite.SYSTEM)
class ReplaceCommandTest {
    private static final int DELTA = 3;
    /** Longer than a survey keeps a site's status. */
    private static final Duration PAUSE = Duration.ofMillis(2_500);

    @TempDir
    private Path directory;
    private final TestCluster sites = new TestCluster("replace", "delta").set("cluster.standbys", "")
        .set("timers.profile", "METRO");
    private final String withDelta = "replace --site alpha --with delta@" + sites.ingressEndpoint(DELTA);
    private final String deltaAsStandby = "delta=3@" + sites.ingressEndpoint(DELTA);
    private final Deque<AutoCloseable> open = new ArrayDeque<>(List.of(sites));
    private MediaDriver driver;
    private ExchangeClient trader;
    private int defined = 1;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(open);
    }

    @Test
    void shouldReplaceASiteThatIsGone() {
        start();
        aSiteIsMadeSafeToStop();
        aFileIsCheckedBeforeItsRestart();
        nothingChangesUntilTheNewSiteRuns();
        aPausedCommandStillKnowsTheMembers();
        theNewSiteVotes();
        theOldSiteStaysOut();
        aMemberReturnsWithItsOldFileAndNoDisk();

        Journals.assertEqual(Stream.of(1, 2, DELTA).map(sites::directory).toList(), 1);
        assertThat(run("audit " + sites.directory(DELTA).resolve("journal"))).contains("reason: bankrupt");
        sites.succeeded("was taken off the list");
    }

    private void start() {
        IntStream.range(0, DELTA).forEach(sites::start);
        IntStream.range(0, DELTA).forEach(sites::awaitReady);
        driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(sites.aeronDirectory("clients"))
            .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).dirDeleteOnShutdown(true));
        open.push(driver);
        trader = new ExchangeClient(new ClientConfig().participant(1).session(1).secret(TestCluster.OPERATOR_SECRET)
            .members(SiteMember.renderAll(SiteConfig.load(sites.writeConfig(0)).members()))
            .aeronDirectory(driver.aeronDirectoryName()).resumeFromEvent(ClientConfig.NEW_EVENTS)
            .listener(new EventListener() { }));
        open.push(trader);
        aCommandIsDecided();
    }

    private void aSiteIsMadeSafeToStop() {
        sites.await(() -> "alpha to give up the leadership",
            () -> at(1, "switchover --from alpha").matches("(?s).*alpha is not the leader.*exit 0.*"));
        assertThat(at(1, "switchover --from omega")).contains("there is no site omega", "exit 1");
        assertThat(at(1, "status --wait 60")).contains("exit 0");
    }

    private void aFileIsCheckedBeforeItsRestart() {
        sites.set("durability", "DISK_QUORUM");
        assertThat(at(1, "config check")).contains("durability", "rolling restart", "can be restarted", "exit 0");
        assertThat(at(1, withDelta)).contains("durability is DISK_QUORUM here", "exit 1");
        sites.set("durability", "MEMORY_QUORUM").set("engine.maxOrders", "2000000");
        assertThat(at(1, "config check --json")).contains("everbook limits", "\"safe\":false", "exit 1");
        sites.set("engine.maxOrders", "1048576");

        sites.process(0).kill();
        aCommandIsDecided();
        assertThat(at(1, "config check")).contains("alpha does not respond", "no majority is ready", "exit 1");
        assertThat(at(1, "status --wait 1")).contains("had caught up within 1 s", "exit 1");
    }

    private void nothingChangesUntilTheNewSiteRuns() {
        assertThat(at(1, withDelta + " --wait 1")).contains(
            "everbook init --site delta", "--standbys \"" + deltaAsStandby + '"',
            "delta does not respond", "exit 1");
        assertThat(sites.directory(1).resolve("sites")).doesNotExist();
    }

    private void aPausedCommandStillKnowsTheMembers() {
        final SiteConfig config = SiteConfig.load(sites.writeConfig(1));
        final SiteChange change = new SiteChange("test").without("alpha").with("delta@" + sites.ingressEndpoint(DELTA));
        final List<String> lines = new ArrayList<>();
        final Replacement replacement = new Replacement(config).waitFor(Duration.ZERO).progress(line -> {
            if (lines.isEmpty()) {
                final long startNs = System.nanoTime();
                sites.await(() -> "the statuses to expire", () -> System.nanoTime() - startNs > PAUSE.toNanos());
            }
            lines.add(line);
        });

        assertThatThrownBy(() -> replacement.run(change)).hasMessageContaining("delta does not respond");
        assertThat(lines).last().asString().contains("--members \"" + SiteMember.renderAll(config.members()) + '"');
    }

    private void theNewSiteVotes() {
        sites.set("cluster.standbys", deltaAsStandby).start(DELTA);
        sites.set("cluster.standbys", "");

        assertThat(at(1, withDelta + " --reason bankrupt")).containsSubsequence(
            "delta added", "beta,gamma,delta vote from sequence", "alpha taken off the list", "exit 0");
        aCommandIsDecided();
        assertThat(at(0, "status")).contains("delta", "exit 0").doesNotContain("alpha");
        assertThat(at(0, "status --wait 60 --json")).contains('"' + deltaAsStandby + "\"],\"standbys\":[]", "exit 0");
        sites.await(() -> "the members to watch delta", () -> at(1, "status --json").contains("roundTripUsTo" + DELTA));
        doctorLearnsTheSitesFromTheOthers();
    }

    private void doctorLearnsTheSitesFromTheOthers() {
        final Path stale = directory.resolve("stale.properties");
        try {
            Files.writeString(stale, Files.readString(sites.writeConfig(1))
                .replace("site.dir=" + sites.directory(1), "site.dir=" + directory.resolve("empty")));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        sites.await(() -> "the doctor to ask delta",
            () -> run("doctor --wait 1 --config " + stale).matches("(?s).*reach +delta .*"));
    }

    private void theOldSiteStaysOut() {
        assertThat(sites.start(0).awaitExit(30)).isEqualTo(2);
        assertThat(sites.process(0).err()).contains("alpha, was taken off the list of sites");
    }

    private void aMemberReturnsWithItsOldFileAndNoDisk() {
        sites.process(2).kill();
        IoUtil.delete(sites.directory(2).toFile(), false);
        aCommandIsDecided();
        sites.start(2, "seed", "beta");
        sites.await(() -> "gamma to vote", () -> sites.process(2).out().contains("CAUGHT_UP gamma member=2 role=FOL"));

        sites.process(1).kill();
        aCommandIsDecided();
        sites.start(1);
        sites.awaitReady(1);
    }

    private void aCommandIsDecided() {
        final DefineParticipant command = new DefineParticipant().participant(++defined);
        sites.await(() -> "a logon", () -> trader.poll() >= 0 && trader.submit(command) > 0);
        sites.await(() -> "an answer", () -> trader.poll() >= 0 && trader.unanswered() == 0);
    }

    private String at(final int site, final String words) {
        return run(words + " --config " + sites.writeConfig(site));
    }

    private static String run(final String words) {
        return Commands.run(words);
    }
}
