package io.everbook.site.lifecycle;

import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.logging.Log;
import io.everbook.site.Participants;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteTimers;
import io.everbook.site.TimerProfile;
import io.everbook.site.aeron.driver.SiteDriver;
import io.everbook.site.generation.Loopback;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Warms up the JVM by trading on a temporary single-member exchange on loopback. The code is then loaded and compiled
 * before the first real order or a standby's promotion. The temporary exchange shares no state, port, secret or policy
 * with the site. It blocks the calling thread.
 */
public final class JitWarmUp {
    private static final Log LOGGER = Log.of(JitWarmUp.class);

    /** A term, the site's own connection, and its report. */
    private static final long RECORDS = 3;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int ORDERS = 1 << 14;
    /** Its client shares its driver, and does not wake that. */
    private static final int IDLE_US = 1_000;

    /** Runs a site that prints nothing and never halts the JVM. */
    public interface Launcher {
        /** Starts the site, calls the work with the site's last sequence, closes the site, and returns the result. */
        long run(SiteConfig config, ToLongFunction<LongSupplier> work);
    }

    private JitWarmUp() {
    }

    /** Returns the number of commands that were traded. A failure is only logged. */
    public static long run(final SiteConfig of, final long tradingNs, final Launcher launcher) {
        final Path directory = of.directory().resolve("dry-run");
        final String secret = UUID.randomUUID().toString();
        IoUtil.delete(directory.toFile(), true);
        try {
            final SiteConfig config = config(of, directory, secret);
            return launcher.run(config, sequence -> {
                awaitStart(sequence);
                return tradingNs > 0 ? new WarmUpOrders(config, secret).run(tradingNs) : 0;
            });
        } catch (final IOException | RuntimeException ex) {
            LOGGER.warn("the warm-up with a temporary exchange failed, and the real exchange may fail in the same way: "
                + ex);
            return 0;
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private static void awaitStart(final LongSupplier sequence) {
        final long startNs = System.nanoTime();
        while (sequence.getAsLong() < RECORDS && System.nanoTime() - startNs < TIMEOUT_NS) {
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private static SiteConfig config(final SiteConfig of, final Path directory, final String secret)
        throws IOException {
        final Iterator<String> at = Loopback.endpoints(1);
        return new SiteConfig().name("dry").directory(directory).aeronDirectory(of.aeronDirectory() + "-dry")
            .members(List.of(
                new SiteMember(0, "dry", at.next(), at.next(), at.next(), at.next(), at.next(), at.next())))
            .engine(EngineConfig.builder().maxOrders(ORDERS).conclude()).clusterSecret(secret).warmUpMs(0)
            .timers(SiteTimers.of(TimerProfile.WAN, Map.of())).logTermLength(SiteDriver.TERM_LENGTH).idleUs(IDLE_US)
            .participant(Genesis.OPERATOR_PARTICIPANT, Participants.digest(secret)).diskReserveMb(0).conclude();
    }
}
