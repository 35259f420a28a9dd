package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.site.service.LeaderMoves;
import io.everbook.site.state.Roster;
import io.everbook.testing.Suite;
import io.everbook.testing.Timing;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class SystemSessionTest {
    /** Long enough for the followers to send a client on to a leader that is dead. */
    private static final String NOTICED_MS = "500";
    /** Half of what an attempt takes that nobody answers. */
    private static final long LIMIT_MS = 1_000;

    @Test
    void shouldTurnToTheNewLeaderWhenTheOneItWasSentToIsLost() {
        try (TestCluster sites = new TestCluster("session").set("timers.heartbeatTimeout", NOTICED_MS)) {
            sites.startAll();
            final int leader = sites.awaitLeader();
            final SiteConfig config = SiteConfig.load(sites.writeConfig((leader + 1) % TestCluster.NAMES.size()));
            try (MediaDriver driver = driver(sites);
                Aeron aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(driver.aeronDirectoryName()).useConductorAgentInvoker(true));
                SystemSession session = new SystemSession(config, Roster.of(config), aeron)) {
                sites.process(leader).kill();
                sites.await(() -> "a new leader", () -> {
                    assertThat(poll(aeron, session, true)).as("connected to the dead").isFalse();
                    return IntStream.range(0, TestCluster.NAMES.size())
                        .anyMatch(site -> site != leader && "LEADER".equals(sites.process(site).role()));
                });
                poll(aeron, session, false);
                final Timing timing = Timing.start();
                sites.await(() -> "a session", () -> poll(aeron, session, true));

                timing.elapsedAtMost("a site's session with the new leader", LIMIT_MS);
            }
            sites.succeeded();
        }
    }

    @Test
    void shouldLetAFollowerRequestASwitchoverButNotBeginOne() {
        try (TestCluster sites = new TestCluster("session")) {
            sites.startAll();
            final int follower = (sites.awaitLeader() + 1) % TestCluster.NAMES.size();
            final SiteConfig config = SiteConfig.load(sites.writeConfig(follower));
            try (MediaDriver driver = driver(sites);
                Aeron aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(driver.aeronDirectoryName()).useConductorAgentInvoker(true));
                SystemSession session = new SystemSession(config, Roster.of(config), aeron)) {
                sites.await(() -> "a sent request",
                    () -> poll(aeron, session, true) && session.move(1, follower, LeaderMoves.ASKED));

                assertThat(session.moveAsLeader(2, follower, LeaderMoves.BEGUN)).isFalse();
                assertThat(session.moveAsLeader(2, follower, LeaderMoves.ELECT)).isFalse();
            }
            sites.succeeded();
        }
    }

    private static boolean poll(final Aeron aeron, final SystemSession session, final boolean isLeaderKnown) {
        aeron.conductorAgentInvoker().invoke();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        return session.poll(System.nanoTime(), isLeaderKnown);
    }

    private static MediaDriver driver(final TestCluster sites) {
        return MediaDriver.launchEmbedded(new MediaDriver.Context()
            .aeronDirectoryName(sites.aeronDirectory("session"))
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
            .publicationTermBufferLength(1 << 16)
            .ipcTermBufferLength(1 << 16));
    }
}
