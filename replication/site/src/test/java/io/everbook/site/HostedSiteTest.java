package io.everbook.site;

import io.everbook.api.FatalErrorHandler;
import io.everbook.embedded.StopPoint;
import io.everbook.publish.Readers;
import io.everbook.publish.ReadersConfig;
import io.everbook.site.state.SiteParts;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A site inside an application that handles fatal errors. If the site halted the JVM, the test run would end. */
@Tag(Suite.SYSTEM)
class HostedSiteTest {
    private static final int HERE = 2;
    private static final long FAILING_SEQUENCE = 60;
    private static final Duration DEADLINE = Duration.ofSeconds(50);

    private final CompletableFuture<Throwable> reported = new CompletableFuture<>();

    @Test
    void shouldStopAtTheFailedCommandAndRejoinInTheSameProcess() {
        final Error fault = new OutOfMemoryError("injected");
        try (TestCluster sites = new TestCluster("fatal")) {
            sites.startAll();
            TestFlow.define(sites);
            sites.process(HERE).kill();
            sites.awaitLeader();
            final Path file = sites.writeConfig(HERE);
            final SiteParts parts = SiteParts.real((point, sequence) -> {
                if (point == StopPoint.BEFORE_APPEND && sequence == FAILING_SEQUENCE) {
                    throw fault;
                }
            }, status -> { }, System.out);
            try (Site failed = Site.launch(SiteConfig.load(file), parts, reported::complete)) {
                assertThat(TestFlow.trade(sites, "trader-1", 1, 100)).hasSizeGreaterThanOrEqualTo(100);

                assertThat(reported).succeedsWithin(DEADLINE).isSameAs(fault);
                assertThat(failed.sequence()).isLessThan(FAILING_SEQUENCE);
                assertThat(sites.directory(HERE).resolve("failures").toFile().list()).hasSize(1);
                assertThat(sites.directory(HERE).resolve("running")).as("the mark of a crash").exists();
                try (Site again = Site.launch(SiteConfig.load(file), FatalErrorHandler.KEEP_RUNNING)) {
                    sites.await(() -> "the site catches up", () -> again.sequence() > 100);
                    Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 100);
                }
            }
            sites.succeeded();
        }
    }

    @Test
    void shouldEndItsThreadsAndReadersWhenTheDriverDirectoryIsLost(@TempDir final Path directory) {
        final SiteConfig config = loneSite(directory);
        final Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (Site site = Site.launch(config, reported::complete)) {
            Deadline.await(DEADLINE.toSeconds(), () -> "the site leads, and its readers run",
                () -> site.sequence() > 0 && Files.exists(directory.resolve("site-readers/outcomes/store.state")));
            assertThat(directory.resolve("site/engine.config")).content().contains("maxOrders=1024");

            IoUtil.delete(Path.of(config.aeronDirectory(), "cnc.dat").toFile(), false);

            assertThat(reported).succeedsWithin(DEADLINE).asString().contains("was deleted or replaced");
            final Supplier<List<Thread>> left = () -> Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && !before.contains(thread)).toList();
            Deadline.await(DEADLINE.toSeconds(), () -> "threads end: " + left.get(), () -> left.get().isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLeaveReadersToAnApplicationThatStartsThemItself(final boolean isFirst, @TempDir final Path directory) {
        final SiteConfig config = loneSite(directory);
        final ReadersConfig own = ReadersConfig.of(config, Set.of(ReaderKind.MARKET_DATA)).conclude();
        Readers readers = isFirst ? Readers.launch(own) : null;
        final Site site = Site.launch(config, reported::complete);
        try {
            readers = isFirst ? readers : Readers.launch(own);
            site.close();

            assertThatThrownBy(() -> Readers.launch(own)).hasMessageContaining("readers are already running");
            assertThat(reported).isNotDone();
        } finally {
            CloseHelper.closeAll(site, readers);
        }
    }

    private static SiteConfig loneSite(final Path directory) {
        final Properties file = new Properties();
        file.putAll(Map.of("site.name", "one", "site.dir", directory.resolve("site").toString(),
            "site.aeronDir", directory.resolve("driver").toString(), "site.warmUp", "0", "engine.maxOrders", "1024",
            "cluster.members", "one=0@127.0.0.1:" + FreePorts.reserve(6), "cluster.secret", "shared",
            "auth.1", Participants.digest("operator"), "readers", "outcomes"));
        return SiteProperties.of(file).conclude();
    }
}
