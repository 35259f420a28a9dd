package io.everbook.site;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.everbook.api.MassCancel;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.FaultyEngine;
import io.everbook.engine.InjectedBugEngine;
import io.everbook.journal.SkippingJournal;
import io.everbook.site.state.SiteParts;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sites with a mistake in them, for runs that must find it.
 */
public final class FaultySites {
    private static final int MEMBER = 1;

    private FaultySites() {
    }

    /**
     * Starts one in this process.
     *
     * @param mistake    by name.
     * @param config     of the site.
     * @param stopPoints reached on the way.
     * @param wall       in place of the machine's clock.
     * @return the running site.
     */
    public static Site launch(
        final String mistake, final SiteConfig config, final StopPoints stopPoints, final EpochNanoClock wall) {
        return Site.launch(config, parts(
            mistake, config, SiteParts.real(stopPoints, Halt.PROCESS, System.out).with(wall)));
    }

    private static SiteParts parts(final String mistake, final SiteConfig config, final SiteParts real) {
        final boolean here = config.member() == MEMBER;
        return switch (mistake) {
            case "JOURNAL_APPEND_SKIPPED" -> here ? real.withJournals(SkippingJournal::open) : real;
            case "SWALLOWED_EXCEPTION" -> here ? real.withServices(Swallowing::new) : real;
            case "FORGETS_WHEN_TOLD" ->
                real.withServices(service -> new Forgetting(service, config.directory().resolve("forget").toFile()));
            case "OFFER_FROM_LEADER" -> real.withServices(Offering::new);
            case "STANDSTILL" -> real.withServices(Stalling::new);
            case "ACK_BEFORE_COMMIT" -> early(config, real, true);
            case "STALE_LEADER" -> early(config, real, false);
            case "POISONED" -> real.withEngines(
                InjectedBugSites.engines(InjectedBugEngine.POISONED::create, InjectedBugEngine.POISONED::restore));
            default -> real.withEngines(InjectedBugSites.engines(
                FaultyEngine.valueOf(mistake)::create, FaultyEngine.valueOf(mistake)::restore));
        };
    }

    private static SiteParts early(final SiteConfig config, final SiteParts real, final boolean always) {
        EarlyCommit.start(config, always);
        return real;
    }

    /** A callback that fails once, and whose exception nobody sees. */
    private static final class Swallowing extends ServiceProxy {
        private static final int AT = 700;
        private int messages;

        Swallowing(final ClusteredService service) {
            super(service);
        }

        @Override
        public void onSessionMessage(
            final ClientSession session, final long timestamp, final DirectBuffer buffer, final int offset,
            final int length, final Header header) {
            if (++messages != AT) {
                super.onSessionMessage(session, timestamp, buffer, offset, length, header);
            }
        }
    }

    /** Passes over a message now and then, from when a file is there. */
    private static final class Forgetting extends ServiceProxy {
        private static final int EVERY = 500;
        private final File sign;
        private int messages;

        Forgetting(final ClusteredService service, final File sign) {
            super(service);
            this.sign = sign;
        }

        @Override
        public void onSessionMessage(
            final ClientSession session, final long timestamp, final DirectBuffer buffer, final int offset,
            final int length, final Header header) {
            if (++messages % EVERY != 0 || !sign.exists()) {
                super.onSessionMessage(session, timestamp, buffer, offset, length, header);
            }
        }
    }

    /** A callback that takes its time, on every site at once. */
    private static final class Stalling extends ServiceProxy {
        private static final long LASTS_NS = TimeUnit.SECONDS.toNanos(2);

        Stalling(final ClusteredService service) {
            super(service);
        }

        @Override
        public void onTakeSnapshot(final ExclusivePublication snapshot) {
            final long startNs = System.nanoTime();
            while (System.nanoTime() - startNs < LASTS_NS) {
                LockSupport.parkNanos(LASTS_NS);
            }
            super.onTakeSnapshot(snapshot);
        }
    }

    /** A service that says what it wants to say into the log itself, where it leads. */
    private static final class Offering extends ServiceProxy {
        private static final int EVERY = 300;
        private static final int SESSION = 111;
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        private Cluster cluster;
        private int messages;

        Offering(final ClusteredService service) {
            super(service);
        }

        @Override
        public void onStart(final Cluster started, final Image snapshotImage) {
            cluster = started;
            super.onStart(started, snapshotImage);
        }

        @Override
        public void onSessionMessage(
            final ClientSession session, final long timestamp, final DirectBuffer message, final int offset,
            final int length, final Header header) {
            super.onSessionMessage(session, timestamp, message, offset, length, header);
            if (++messages % EVERY == 0 && cluster.role() == Cluster.Role.LEADER) {
                cluster.offer(buffer, 0, new MassCancel().encode(buffer, 0, 1, SESSION, 0, 0));
            }
        }
    }
}
