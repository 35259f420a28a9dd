package io.everbook.site;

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
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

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
            sites.set("cluster.members", members());
            for (int member = 0; member < addresses.size(); member++) {
                sites.start(member, "hosts", publish(member).toString());
            }
            IntStream.range(0, addresses.size()).forEach(sites::awaitReady);
            IntStream.range(0, addresses.size()).forEach(member -> sites.process(member).kill());
            final Path stale = publish(2);
            Collections.swap(addresses, 0, 1);
            sites.start(0, "hosts", publish(0).toString());
            sites.start(1, "hosts", publish(1).toString());
            sites.awaitLeader();
            sites.start(2, "hosts", stale.toString());
            sites.await(() -> "the third member to vote", () -> sites.process(2).out().contains("state=VOTING"));
            // Its streams connect, each to the wrong member.
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
            assertThat(sites.process(2).isReady()).isFalse();

            publish(2);

            sites.awaitReady(2);
            sites.succeeded();
        }
    }

    /** Gives a member the present addresses, and returns its hosts file. */
    private Path publish(final int member) throws IOException {
        final Path next = Files.write(views.resolve("next"), IntStream.range(0, addresses.size())
            .mapToObj(id -> addresses.get(id) + " " + TestCluster.NAMES.get(id) + ".test").toList());
        return Files.move(next, views.resolve(TestCluster.NAMES.get(member)), StandardCopyOption.ATOMIC_MOVE);
    }

    private String members() {
        return IntStream.range(0, addresses.size())
            .mapToObj(id -> TestCluster.NAMES.get(id) + "=" + id + "@" + TestCluster.NAMES.get(id) + ".test:" + port)
            .collect(Collectors.joining("; "));
    }
}
