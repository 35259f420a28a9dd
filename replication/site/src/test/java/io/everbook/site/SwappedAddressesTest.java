package io.everbook.site;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three members with the same ports, each of which has its own view of their host names. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class SwappedAddressesTest {
    private final List<String> addresses = new ArrayList<>(List.of("127.0.0.11", "127.0.0.12", "127.0.0.13"));
    private final int port = FreePorts.reserve(10);
    @TempDir
    private Path views;

    @Test
    void shouldFollowNamesToAddressesAtWhichAnotherMemberStillResponds() throws IOException {
        try (TestCluster sites = new TestCluster("swapped").set("cluster.leaders", "ANY")) {
            start(sites, 0, 1, 2);
            IntStream.range(0, addresses.size()).forEach(sites::awaitReady);
            final int one = sites.awaitLeader();
            final int other = (one + 1) % addresses.size();
            final int staying = (one + 2) % addresses.size();
            sites.process(one).kill();
            sites.process(other).kill();
            Collections.swap(addresses, one, other);
            start(sites, one, other);
            // The third member's streams connect to the wrong members.
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));

            publish(staying);

            sites.set("cluster.members", members(addresses::get));
            try (MediaDriver driver = MediaDriver.launchEmbedded(
                new MediaDriver.Context().threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true));
                Switchover operator =
                    new Switchover(SiteConfig.load(sites.writeConfig(0)), null, driver.aeronDirectoryName())) {
                sites.await(() -> "three ready members in one term", () -> areReady(operator.states().values()));
            }
            sites.succeeded();
        }
    }

    private boolean areReady(final Collection<PeerStatus> members) {
        return members.stream().filter(member -> member.notReady().isEmpty()).count() == addresses.size()
            && members.stream().map(PeerStatus::epoch).distinct().count() == 1;
    }

    private void start(final TestCluster sites, final int... members) throws IOException {
        sites.set("cluster.members", members(member -> TestCluster.NAMES.get(member) + ".test"));
        for (final int member : members) {
            sites.start(member, "hosts", publish(member).toString());
        }
        sites.await(() -> "the members to vote",
            () -> IntStream.of(members).allMatch(member -> sites.process(member).out().contains("state=VOTING")));
    }

    /** Gives a member the present addresses, and returns its hosts file. */
    private Path publish(final int member) throws IOException {
        final Path next = Files.write(views.resolve("next"), IntStream.range(0, addresses.size())
            .mapToObj(id -> addresses.get(id) + " " + TestCluster.NAMES.get(id) + ".test").toList());
        return Files.move(next, views.resolve(TestCluster.NAMES.get(member)), StandardCopyOption.ATOMIC_MOVE);
    }

    private String members(final IntFunction<String> host) {
        return IntStream.range(0, addresses.size())
            .mapToObj(id -> TestCluster.NAMES.get(id) + "=" + id + "@" + host.apply(id) + ":" + port)
            .collect(Collectors.joining("; "));
    }
}
