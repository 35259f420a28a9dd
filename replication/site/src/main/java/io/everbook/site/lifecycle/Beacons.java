package io.everbook.site.lifecycle;

import io.everbook.site.SiteConfig;
import io.everbook.site.aeron.driver.InquiryClient;
import io.everbook.site.aeron.idle.Sleeper;
import io.everbook.site.aeron.idle.ThreadWaker;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.SiteProtocol;
import io.everbook.site.replication.ReplicationAgent;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.PartThreads;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Starts the thread of a site's {@link ReplicationAgent}. */
final class Beacons {
    /** A standby's lag grows by half of this. In return, the service never has to wake the replication thread. */
    private static final long FEED_NS = TimeUnit.MICROSECONDS.toNanos(700);

    private Beacons() {
    }

    /** Sends the state machine's beacons and receives those of the other sites until the result is closed. */
    static AutoCloseable start(final SiteResources site, final SiteProtocol protocol, final Peers peers) {
        final SiteConfig config = site.config;
        final ReplicationAgent replication =
            new ReplicationAgent(InquiryClient.connectUnattended(config.aeronDirectory(), "courier", site.halt),
            config.self().consensus(), config.known(), site.directory.journal(), config.standbys().catchUp(),
            config.clusterSecret().stamp(), peers, protocol, () -> site.state.read().sequence());
        final AgentRunner runner =
            new AgentRunner(idling(site.waker, replication), site.errors("courier"), null, replication);
        AgentRunner.startOnThread(runner, new PartThreads(() -> site.partEnded("courier")));
        return runner;
    }

    private static IdleStrategy idling(final ThreadWaker waker, final ReplicationAgent replication) {
        return waker.add(new Sleeper(waker, ThreadWaker.REPLICATION) {
            @Override
            public void sleep(final long ns) {
                LockSupport.parkNanos(replication.isFeeding() ? FEED_NS : ns);
            }

            @Override
            public void wake(final Thread sleeping) {
                LockSupport.unpark(sleeping);
            }

            /** It also rests after work, so that records gather and leave in fewer packets. */
            @Override
            public int concerned(final int workCount) {
                if (workCount > 0) {
                    waker.ring(this, ThreadWaker.DRIVER);
                    LockSupport.parkNanos(FEED_NS);
                }
                return 0;
            }
        });
    }
}
