package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.api.JvmFlags;
import io.everbook.api.internal.Internal;
import io.everbook.embedded.StopPoints;
import io.everbook.journal.Platform;
import io.everbook.logging.FatalErrors;
import io.everbook.logging.Log;
import io.everbook.site.aeron.AeronRelease;
import io.everbook.site.aeron.driver.DriverSpace;
import io.everbook.site.lifecycle.JitWarmUp;
import io.everbook.site.lifecycle.MemberRuntime;
import io.everbook.site.lifecycle.ReaderLauncher;
import io.everbook.site.lifecycle.SiteRoleAgent;
import io.everbook.site.lifecycle.TunnelCheck;
import io.everbook.site.protocol.GenerationState;
import io.everbook.site.service.KeyFileAgent;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.FatalSiteError;
import io.everbook.site.state.SiteParts;
import org.agrona.CloseHelper;
import org.agrona.concurrent.EpochNanoClock;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A running site: one replica of the exchange in one process.
 *
 * <p>A member runs a media driver, an archive, a consensus module, the exchange as the clustered service, and the
 * inquiry agent, each on its own thread. A standby runs the driver, the inquiry agent and the exchange. A promotion or
 * a planned migration changes the role without a restart. The readers that the configuration lists start and stop with
 * the site.
 */
public final class Site implements AutoCloseable {
    private static final Log LOGGER = Log.of(Site.class);
    private static final long CLOSE_TIMEOUT_SECONDS = 60;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final SiteResources resources;
    private final SiteRoleAgent roleAgent;
    private AutoCloseable readers;
    private volatile Thread joiner;

    private Site(final SiteConfig config, final SiteParts parts) {
        JvmFlags.require();
        DriverSpace.require(config);
        Platform.loadLibraries(config.directory());
        AeronRelease.require();
        config.engine().requirePolicies();
        SiteBeginning.checkInPlace(config);
        resources = new SiteResources(config, parts, ended::countDown);
        roleAgent = new SiteRoleAgent(resources);
    }

    /**
     * Starts a site and blocks until it follows as a standby or votes as a member. A member votes only after enough
     * other sites have responded. Status lines go to standard output.
     *
     * <p>A later fatal error halts the JVM. To prevent that, use {@link #launch(SiteConfig, FatalErrorHandler)}.
     *
     * @param config a concluded configuration.
     * @return the running site.
     * @throws EverbookException if the site refuses to start.
     */
    public static Site launch(final SiteConfig config) {
        return launch(config, StopPoints.NONE, Halt.PROCESS, System.out);
    }

    /**
     * Starts a site inside an application, like {@link #launch(SiteConfig)}, but logs its status lines at INFO and lets
     * the application handle a fatal error. Unless the handler is {@link FatalErrorHandler#HALT}, the failed site is
     * closed first, which releases its ports and its directory. If that takes over a minute, the handler is called
     * anyway.
     *
     * @param config a concluded configuration.
     * @param handler is called if the site fails after this method has returned.
     * @return the running site.
     * @throws EverbookException if the site refuses to start or fails while starting.
     */
    public static Site launch(final SiteConfig config, final FatalErrorHandler handler) {
        final Halt halt = Objects.requireNonNull(handler) == FatalErrorHandler.HALT ? Halt.PROCESS : status -> { };
        return launch(config, SiteParts.real(StopPoints.NONE, halt, LOGGER), handler);
    }

    /**
     * Starts a site like {@link #launch(SiteConfig)}, with hooks for tests.
     *
     * @param config a concluded configuration.
     * @param stopPoints fault injection points; {@link StopPoints#NONE} outside tests.
     * @param halt called after a fatal error; {@link Halt#PROCESS} outside tests.
     * @param out receives the status lines.
     * @return the running site.
     * @throws EverbookException if the site refuses to start.
     */
    public static Site launch(
        final SiteConfig config, final StopPoints stopPoints, final Halt halt, final PrintStream out) {
        return launch(config, SiteParts.real(stopPoints, halt, out));
    }

    /**
     * Starts a site with hooks for tests and a substitute for the machine's clock.
     *
     * @param config a concluded configuration.
     * @param stopPoints fault injection points.
     * @param halt called after a fatal error.
     * @param out receives the status lines.
     * @param wall the wall clock to use.
     * @return the running site.
     * @throws EverbookException if the site refuses to start.
     */
    public static Site launch(
        final SiteConfig config,
        final StopPoints stopPoints,
        final Halt halt,
        final PrintStream out,
        final EpochNanoClock wall) {
        return launch(config, SiteParts.real(stopPoints, halt, out).with(wall));
    }

    static Site launch(final SiteConfig config, final SiteParts parts) {
        return launch(config, parts, FatalErrorHandler.KEEP_RUNNING);
    }

    static Site launch(final SiteConfig config, final SiteParts parts, final FatalErrorHandler handler) {
        final Site site = new Site(config, parts);
        site.startOrClose(() -> {
            site.startLocally();
            site.join();
        });
        site.resources.halt.failure().thenAccept(cause -> site.closeAfterFailure(handler, cause));
        return site;
    }

    /**
     * Performs the part of a start that involves no other site. Its status lines are logged at INFO.
     *
     * @param config the concluded configuration.
     * @return the site, for {@link #joinInBackground}.
     * @hidden
     */
    @Internal
    public static Site prepare(final SiteConfig config) {
        final Site site = new Site(config, SiteParts.real(StopPoints.NONE, status -> { }, LOGGER));
        site.startOrClose(site::startLocally);
        return site;
    }

    /**
     * Lets a prepared site join its cluster on another thread.
     *
     * @param handler is called after the site has failed, also while it joins, and has closed itself.
     * @hidden
     */
    @Internal
    public void joinInBackground(final FatalErrorHandler handler) {
        joiner = new Thread(() -> {
            try {
                join();
            } catch (final FatalSiteError ex) {
                resources.halt.report(1, ex.getCause());
            } catch (final Throwable ex) {
                resources.fail("the site cannot start: " + (ex instanceof EverbookException ? ex.getMessage() : ex));
            }
        }, "site-join");
        joiner.start();
        resources.halt.failure().thenAccept(cause -> closeAfterFailure(handler, cause));
    }

    /**
     * {@return the site's parts, for the application in its process}
     *
     * @hidden
     */
    @Internal
    public SiteResources resources() {
        return resources;
    }

    private void startOrClose(final Runnable start) {
        try {
            start.run();
        } catch (final FatalSiteError ex) {
            try (Site site = this) {
                site.resources.halt.report(1, ex.getCause());
                throw new EverbookException(EverbookException.Category.FATAL, ex.getMessage(), ex.getCause());
            }
        } catch (final Throwable ex) {
            close();
            throw ex;
        }
    }

    private void closeAfterFailure(final FatalErrorHandler handler, final Throwable cause) {
        final Thread closer = new Thread(this::close, "site-close");
        closer.start();
        FatalErrors.deliver(failure -> {
            CloseHelper.quietClose(() -> TimeUnit.SECONDS.timedJoin(closer, CLOSE_TIMEOUT_SECONDS));
            if (closer.isAlive()) {
                LOGGER.error("the failed site did not close in " + CLOSE_TIMEOUT_SECONDS + " s; stop this process");
            }
            ended.countDown();
            handler.onFatalError(failure);
        }, cause);
    }

    /**
     * Runs a site in this process until it is stopped or fails, as {@code everbook site} does.
     *
     * @param configFile the site's properties file.
     * @param stopPoints fault injection points; {@link StopPoints#NONE} outside tests.
     * @return the exit status: 0 after a requested stop, 2 if the site refused to run.
     */
    public static int run(final Path configFile, final StopPoints stopPoints) {
        return run(configFile, SiteParts.real(stopPoints, Halt.PROCESS, System.out));
    }

    /**
     * Runs a site like {@link #run(Path, StopPoints)}, but also ends it when an operator resolves a fork against it.
     *
     * @param configFile  the site's properties.
     * @param onStarted   receives a thread-safe function that returns why the site is not ready, or an empty string.
     * @param onAbandoned then receives the name of a site to seed it from.
     * @return the exit code.
     * @hidden
     */
    @Internal
    public static int runUntilAbandoned(
        final Path configFile, final Consumer<Supplier<String>> onStarted, final Consumer<String> onAbandoned) {
        return run(configFile, SiteParts.real(StopPoints.NONE, Halt.PROCESS, LOGGER), site -> {
            onStarted.accept(site::whyNotReady);
            site.awaitAbandonment(onAbandoned);
        });
    }

    private String whyNotReady() {
        final String reason = resources.isClosing() ? "stopping" : resources.state.notReady();
        return reason.isEmpty() && !resources.state.caughtUp() ? "catching up with the leader" : reason;
    }

    static int run(final Path configFile, final SiteParts parts) {
        return run(configFile, parts, Site::awaitEnd);
    }

    private static int run(final Path configFile, final SiteParts parts, final Consumer<Site> wait) {
        try (Site site = launch(SiteConfig.load(configFile), parts)) {
            warnOfReaders(SiteProperties.fileOfSecret(configFile));
            KeyFileAgent.warnOfConfigured(site.resources.config, site.resources.state.keyring(), LOGGER);
            final Thread hook = new Thread(site::close, "site-close");
            Runtime.getRuntime().addShutdownHook(hook);
            wait.accept(site);
            return 0;
        } catch (final EverbookException ex) {
            LOGGER.fatal(ex.getMessage());
            return 2;
        } catch (final RuntimeException ex) {
            LOGGER.fatal("the site cannot start or run: " + ex, ex);
            return 2;
        }
    }

    private static void warnOfReaders(final Path configFile) {
        try {
            if (configFile != null
                && Files.getPosixFilePermissions(configFile).contains(PosixFilePermission.OTHERS_READ)) {
                LOGGER.warn(configFile
                    + " contains the cluster secret and is readable by all users; restrict it with chmod 600");
            }
        } catch (final IOException | UnsupportedOperationException ex) {
            LOGGER.warn("cannot check the permissions of " + configFile + ": " + ex);
        }
    }

    /**
     * Returns the sequence of the last record that the site has applied. Thread safe.
     *
     * @return the sequence, or 0 before the first record.
     */
    public long sequence() {
        return resources.state.read().sequence();
    }

    /**
     * Estimates the failover time after the loss of the leader, from the timeouts in force. Thread safe.
     *
     * @return the estimate in nanoseconds.
     */
    public long promisedGapNs() {
        final MemberRuntime membership = roleAgent.membership();
        return membership == null ? resources.config.timers().promisedGapNs() : membership.promisedGapNs();
    }

    /**
     * Waits until the site ends: closed, failed, or shut down by an operator's cluster tool.
     */
    public void awaitEnd() {
        try {
            ended.await();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        synchronized (ended) {
            if (!resources.isClosing()) {
                resources.beginClosing();
                CloseHelper.quietClose(joiner == null ? null : joiner::join);
                CloseHelper.closeAll(roleAgent, readers, resources);
            }
        }
        ended.countDown();
    }

    /** One more interval passes, so that readers notice the end and the other branch becomes ready. */
    private void awaitAbandonment(final Consumer<String> onAbandoned) {
        final GenerationState shared = resources.state.standing();
        try {
            for (boolean isAbandoned = false; !ended.await(2, TimeUnit.SECONDS); isAbandoned = shared.isAbandoned()) {
                if (isAbandoned) {
                    onAbandoned.accept(resources.config.known().name(shared.generation().founder()));
                    return;
                }
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    private void startLocally() {
        new TunnelCheck().run(resources.config, resources.reporter, LOGGER);
        resources.claimDriverDirectory();
        warmUp();
        resources.launchDriver();
        // The outcome queries use the site's driver.
        readers = ReaderLauncher.launchConfigured(resources.config);
        // This comes as late as possible, so that a start that is refused leaves an embedded exchange as it was.
        SiteBeginning.convertInPlace(resources.config);
    }

    private void join() {
        final boolean isStandby = roleAgent.start();
        if (isStandby && !resources.warmsUp()) {
            // This only loads a member's classes, which a promotion would otherwise wait for.
            warmUp(resources.config, 0);
        }
    }

    /** Trades on a temporary exchange, and returns the number of commands. */
    static long warmUp(final SiteConfig config, final long tradingNs) {
        return JitWarmUp.run(config, tradingNs, (temporary, work) -> {
            try (Site site =
                launch(temporary, StopPoints.NONE, status -> { }, new PrintStream(OutputStream.nullOutputStream()))) {
                return work.applyAsLong(site::sequence);
            }
        });
    }

    private void warmUp() {
        if (resources.warmsUp()) {
            resources.reporter.log("role=STARTING warming up");
            final long commands = warmUp(resources.config, resources.config.warmUpNs());
            resources.reporter.log("role=STARTING warmed up by " + commands + " commands");
        }
    }
}
