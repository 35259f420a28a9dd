package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.CncFileDescriptor;
import io.aeron.Subscription;
import io.aeron.cluster.ClusterControl;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.Deadline;
import io.everbook.site.SiteMember;
import io.everbook.site.TestCluster;
import io.everbook.site.state.CounterIds;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.File;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag(Suite.SYSTEM)
class LogPortsTest {
    private static final SiteMember SELF = SiteMember.parseAll("alpha=0@127.0.0.1:" + FreePorts.reserve(10)).get(0);
    private static final String LIVE = "aeron:udp?endpoint=" + SELF.log();
    private static final String CATCHUP = "aeron:udp?endpoint=" + SELF.catchup();
    private static final int STREAM = 100;

    @Test
    void shouldLeaveThePortsToTheNextLogWhileTheLastOneDrains() {
        final String channel = channelOfARealFollower().replaceFirst("session-id=-?\\d+", "session-id=7");
        try (MediaDriver driver = MediaDriver.launchEmbedded(slowToDrain());
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            receive(aeron, aeron.addSubscription(channel, STREAM), 7).close();
            final Subscription next = aeron.addSubscription("aeron:udp?control-mode=manual", STREAM);
            assertThatThrownBy(() -> next.addDestination(LIVE)).hasMessageContaining("Address already in use");

            LogPorts.free(aeron, SELF);

            receive(aeron, next, 8);
        }
    }

    private static Subscription receive(final Aeron aeron, final Subscription log, final int session) {
        log.addDestination(CATCHUP);
        log.addDestination(LIVE);
        aeron.addExclusivePublication(LIVE + "|term-length=64k|session-id=" + session, STREAM);
        Deadline.await(30, () -> "the log " + session, () -> log.imageBySessionId(session) != null);
        return log;
    }

    /** Another Aeron may write it otherwise. */
    private static String channelOfARealFollower() {
        try (TestCluster sites = new TestCluster("log-ports")) {
            sites.startAll();
            final String follower = TestCluster.NAMES.get((sites.awaitLeader() + 1) % TestCluster.NAMES.size());
            final CountersReader counters =
                ClusterControl.mapCounters(new File(sites.aeronDirectory(follower), CncFileDescriptor.CNC_FILE));
            final String label = CounterIds.ofType(counters, AeronCounters.DRIVER_RECEIVE_CHANNEL_STATUS_TYPE_ID)
                .mapToObj(counters::getCounterLabel).filter(each -> each.contains("control-mode=manual"))
                .findFirst().orElseThrow();
            sites.succeeded();
            return label.split(" ")[1];
        }
    }

    /** A stream drains for several of its status messages' intervals. */
    private static MediaDriver.Context slowToDrain() {
        return new MediaDriver.Context().threadingMode(ThreadingMode.SHARED).asyncExecutorEnabled(false)
            .statusMessageTimeoutNs(TimeUnit.MINUTES.toNanos(1)).dirDeleteOnShutdown(true).errorHandler(error -> { });
    }
}
