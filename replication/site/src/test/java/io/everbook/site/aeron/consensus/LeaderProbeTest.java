package io.everbook.site.aeron.consensus;

import io.everbook.logging.Log;
import io.everbook.site.Deadline;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteTimers;
import io.everbook.site.state.Roster;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.assertj.core.api.Assertions.assertThat;

class LeaderProbeTest {
    private static final int LEADER = 1;
    private static final SiteTimers TIMERS = SiteTimers.of(Map.of());

    private final int port = FreePorts.reserve(12);
    private final List<SiteMember> members =
        SiteMember.parseAll("alpha=0@127.0.0.1:" + port + ";beta=1@127.0.0.1:" + (port + 6));
    private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();

    @Test
    void shouldFindALeaderLostOnceItsProcessHasEndedAndItsHeartbeatIsLate() {
        try (LeaderProbe follower = start(0)) {
            final LeaderProbe leader = start(LEADER);
            awaitReached(follower, 1);
            assertThat(follower.isLost(LEADER, 1, System.nanoTime())).isFalse();
            leader.close();

            Deadline.await(20, () -> "the loss", () -> follower.isLost(LEADER, 1, System.nanoTime()));
            assertThat(follower.isLost(LEADER, 2, System.nanoTime())).as("after a heartbeat").isFalse();
        }
    }

    @Test
    void shouldFindALeaderLostOnlyWhileItStepsAside() {
        try (LeaderProbe follower = start(0); LeaderProbe leader = start(LEADER)) {
            awaitReached(follower, 1);

            leader.refuse(true);
            Deadline.await(20, () -> "the loss", () -> follower.isLost(LEADER, 1, System.nanoTime()));

            leader.refuse(false);
            Deadline.await(20, () -> "an accepted probe", () -> !follower.isLost(LEADER, 1, System.nanoTime()));
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldNotFindAPausedLeaderLost() throws IOException {
        try (ServerSocket neverAccepts = listenAsLeader(); LeaderProbe follower = start(0)) {
            awaitReached(follower, 1);

            assertNotLostWithoutHeartbeats(follower);
            assertThat(neverAccepts.isClosed()).isFalse();
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLeaveALeaderThatHasNeverListenedToTheHeartbeatTimeout() {
        try (LeaderProbe follower = start(0)) {
            assertNotLostWithoutHeartbeats(follower);
            assertThat(follower.reached()).containsExactly(Map.entry("1", 0L));
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLeaveALeaderWhosePortWasBlockedLaterToTheHeartbeatTimeout() throws IOException {
        try (LeaderProbe follower = start(0)) {
            final ServerSocket listener = listenAsLeader();
            awaitReached(follower, 1);
            listener.close();
            awaitReached(follower, 0);

            assertNotLostWithoutHeartbeats(follower);
        }
    }

    @Test
    void shouldWarnAndStillProbeIfItsOwnPortIsTaken() throws IOException {
        try (ServerSocket other = listenAsLeader(); LeaderProbe peer = start(0); LeaderProbe probe = start(LEADER)) {
            awaitReached(probe, 1);

            assertThat(peer.reached()).containsOnlyKeys("1");
            assertThat(warnings.toString()).contains("cannot listen on the TCP port 127.0.0.1:" + other.getLocalPort());
        }
    }

    private static void assertNotLostWithoutHeartbeats(final LeaderProbe follower) {
        for (int i = 0; i < 300; i++) {
            assertThat(follower.isLost(LEADER, 1, System.nanoTime())).isFalse();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private static void awaitReached(final LeaderProbe probe, final long expected) {
        Deadline.await(20, () -> "probes " + probe.reached(), () -> probe.reached().containsValue(expected));
    }

    private ServerSocket listenAsLeader() throws IOException {
        final ServerSocket listener = new ServerSocket();
        listener.bind(IpEndpoint.address(members.get(LEADER).consensus()), 128);
        return listener;
    }

    private LeaderProbe start(final int self) {
        return new LeaderProbe(
            new Roster(members, List.of(), self), () -> TIMERS, () -> { }, Log.to(new PrintStream(warnings)));
    }
}
