package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.site.aeron.idle.CpuPlan;
import io.everbook.site.state.PartThreads;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import net.openhft.affinity.Affinity;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The setting {@code site.cpus}, as the kernel reports it in {@code /proc}. */
@EnabledOnOs(OS.LINUX)
class PinnedThreadsTest {
    private static final Path SELF = Path.of("/proc/thread-self");
    private final String all = status(SELF, "Cpus_allowed_list");
    private final String first = Integer.toString(Affinity.getAffinity().nextSetBit(0));
    private final String last = Integer.toString(Affinity.getAffinity().length() - 1);
    private final String setting = (first + ",").repeat(5) + last;

    @ParameterizedTest
    @ValueSource(strings = {"2-6", "2-8", "7-2,2-7", "2-7,", "a", "-1,2-6", "1019-1024", "99999999999"})
    void shouldRefuseAnythingButSixCpus(final String list) {
        assertThatThrownBy(() -> new SiteConfig().cpus(list)).hasMessageContaining("site.cpus=" + list + " must list");
    }

    @Test
    void shouldRefuseAMissingCpuAtTheStartAndChangeNothing(@TempDir final Path directory) {
        final SiteConfig config = new SiteConfig().name("solo").directory(directory.resolve("site"))
            .aeronDirectory(directory.resolve("driver").toString())
            .members(SiteMember.parseAll("solo=0@127.0.0.1:" + FreePorts.reserve(6))).clusterSecret("secret")
            .participant(1, Participants.digest("operator")).cpus(first + ", 1019-1023").conclude();

        assertThatThrownBy(() -> Site.launch(config, FatalErrorHandler.KEEP_RUNNING).close())
            .isInstanceOf(EverbookException.class).hasMessageContaining("cannot pin a thread to CPU 1019");
        assertThat(directory).isEmptyDirectory();
        assertThat(status(SELF, "Cpus_allowed_list")).isEqualTo(all);
    }

    @Test
    void shouldPinAnAgentButNeitherItsLauncherNorItsChildren() {
        assumeTrue(!first.equals(last), "needs two CPUs");
        final PartThreads threads = new PartThreads(() -> { });
        final IdleStrategy idle = new CpuPlan(setting).idle(CpuPlan.Role.SERVICE, null, threads::isCurrent);
        final List<String> seen = new ArrayList<>();
        final Runnable look = () -> seen.add(status(SELF, "Cpus_allowed_list"));

        idle.idle(0);
        look.run();
        CompletableFuture.runAsync(() -> {
            idle.idle(0);
            look.run();
            CompletableFuture.runAsync(look, Suite.NEW_THREAD).join();
            idle.idle(1);
            look.run();
        }, agent -> threads.newThread(agent).start()).join();

        assertThat(seen).containsExactly(all, last, all, last);
    }

    @Test
    @Tag(Suite.SYSTEM)
    @Tag(Suite.SLOW)
    void shouldTradeAndFailOverWithExactlySixPinnedThreads() {
        assumeTrue(!first.equals(last), "needs two CPUs");
        try (TestCluster sites = new TestCluster("pinned").set("timers.profile", "WAN")
            .set("site.cpus", (first + ",").repeat(3) + String.join(",", last, last, last))) {
            sites.startAll();
            TestFlow.define(sites);
            assertThat(TestFlow.trade(sites, "trader-1", 1, 50)).hasSize(50);
            TestFlow.snapshot(sites);
            final int leader = sites.awaitLeader();
            final List<String> expected = List.of("archive-conduct " + last, "clustered-servi " + last,
                "consensus-modul " + last, "driver-conducto " + first, "receiver " + first, "sender " + first);
            for (final int site : TestFlow.ALL) {
                final long pid = sites.process(site).pid();
                sites.await(() -> "pinned: " + pinned(pid), () -> pinned(pid).equals(expected));
            }

            sites.process(leader).kill();
            sites.awaitLeader();
            assertThat(TestFlow.trade(sites, "trader-2", 51, 50)).hasSize(50);
            sites.start(leader);
            sites.awaitReady(leader);

            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 100);
            sites.succeeded();
        }
    }

    private List<String> pinned(final long pid) {
        return Stream.of(new File("/proc/" + pid + "/task").listFiles()).map(File::toPath)
            .map(task -> status(task, "Name") + " " + status(task, "Cpus_allowed_list"))
            // The journal's and the snapshots' threads avoid the engine's CPU, with or without the setting.
            .filter(thread -> !thread.endsWith(" " + all) && !thread.matches("(everbook-journa|snapshot-follow) .*"))
            .sorted().toList();
    }

    private static String status(final Path task, final String field) {
        try {
            return Files.readAllLines(task.resolve("status")).stream().filter(line -> line.startsWith(field + ":"))
                .findFirst().orElseThrow().substring(field.length() + 1).strip();
        } catch (final IOException ended) {
            return "ended";
        }
    }
}
