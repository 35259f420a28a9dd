package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.api.JvmFlags;
import io.everbook.api.internal.Internal;
import io.everbook.embedded.StopPoints;
import io.everbook.logging.FatalErrors;
import io.everbook.logging.Log;
import io.everbook.site.aeron.AeronRelease;
import io.everbook.site.lifecycle.JitWarmUp;
import io.everbook.site.lifecycle.MemberRuntime;
import io.everbook.site.lifecycle.ReaderLauncher;
import io.everbook.site.lifecycle.SiteDriverClaim;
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
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One site in one process. A member has a media driver, an archive, a consensus module, the exchange as the clustered
 * service, and the inquiry agent, each on a thread of its own. A standby has the driver, the inquiry agent and the
 * exchange. A promotion or a planned move makes one of the other while the process runs.
 * The readers that its configuration lists start and end with it.
 */
public final class Site implements AutoCloseable {
    private static final Log LOGGER = Log.of(Site.class);
    private static final long CLOSE_TIMEOUT_SECONDS = 60;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final SiteResources ground;
    private final SiteRoleAgent duties;
    private SiteDriverClaim claim;
    private AutoCloseable readers;

    private Site(final SiteConfig config, final SiteParts parts) {
        JvmFlags.require();
        AeronRelease.require();
        config.engine().requirePolicies();
        ground = new SiteResources(config, parts, ended::countDown);
        duties = new SiteRoleAgent(ground);
    }

    /**
     * Starts a site; returns when it follows as a standby, or votes, for which the other sites must have answered.
     * If it can't go on later it ends the process; the lines that tell its state go to the standard output.
     *
     * @param config concluded.
     * @return the running site.
     * @throws EverbookException if it must not run, saying why.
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
     * @param config  concluded.
     * @param handler is called if the site fails after this method has returned.
     * @return the running site.
     * @throws EverbookException if it must not run, or fails while it starts.
     */
    public static Site launch(final SiteConfig config, final FatalErrorHandler handler) {
        final Halt halt = Objects.requireNonNull(handler) == FatalErrorHandler.HALT ? Halt.PROCESS : status -> { };
        return launch(config, SiteParts.real(StopPoints.NONE, halt, LOGGER), handler);
    }

    /**
     * Starts a site; returns when it follows as a standby, or votes, for which the other sites must have answered.
     *
     * @param config     concluded.
     * @param stopPoints reached on the way; {@link StopPoints#NONE} outside tests.
     * @param halt       what ends the process when the site can't go on; {@link Halt#PROCESS} outside tests.
     * @param out        for the lines that tell its state.
     * @return the running site.
     * @throws EverbookException if it must not run, saying why.
     */
    public static Site launch(
        final SiteConfig config, final StopPoints stopPoints, final Halt halt, final PrintStream out) {
        return launch(config, SiteParts.real(stopPoints, halt, out));
    }

    /**
     * Starts a site on another clock than the machine's own.
     *
     * @param config     concluded.
     * @param stopPoints reached on the way.
     * @param halt       what ends the process when the site can't go on.
     * @param out        for the lines that tell its state.
     * @param wall       in place of the machine's clock.
     * @return the running site.
     * @throws EverbookException if it must not run, saying why.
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
        try {
            site.start();
        } catch (final FatalSiteError ex) {
            try (site) {
                site.ground.halt.report(1, ex.getCause());
                throw new EverbookException(EverbookException.Category.FATAL, ex.getMessage(), ex.getCause());
            }
        } catch (final Throwable ex) {
            site.close();
            throw ex;
        }
        site.ground.halt.failure().thenAccept(cause -> site.closeAfterFailure(handler, cause));
        return site;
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
     * Runs a site in this process until it is told to end or can't go on: the whole of the {@code site} command.
     *
     * @param configFile the site's properties file.
     * @param stopPoints reached on the way; {@link StopPoints#NONE} outside tests.
     * @return the exit status: 0 ended as asked, 2 refused to run.
     */
    public static int run(final Path configFile, final StopPoints stopPoints) {
        return run(configFile, SiteParts.real(stopPoints, Halt.PROCESS, System.out));
    }

    /**
     * Runs a site like {@link #run(Path, StopPoints)}, but also ends it when an operator resolves a fork against it.
     *
     * @param configFile  the site's properties.
     * @param onAbandoned then receives the name of a site to seed it from.
     * @return the exit code.
     */
    @Internal
    public static int runUntilAbandoned(final Path configFile, final Consumer<String> onAbandoned) {
        return run(configFile, SiteParts.real(StopPoints.NONE, Halt.PROCESS, System.out),
            site -> site.awaitAbandonment(onAbandoned));
    }

    static int run(final Path configFile, final SiteParts parts) {
        return run(configFile, parts, Site::awaitEnd);
    }

    private static int run(final Path configFile, final SiteParts parts, final Consumer<Site> wait) {
        try (Site site = launch(SiteConfig.load(configFile), parts)) {
            warnOfReaders(SiteProperties.fileOfSecret(configFile));
            KeyFileAgent.warnOfConfigured(site.ground.config, site.ground.state.keyring(), LOGGER);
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
     * The newest sequence that the site has applied; any thread may ask.
     *
     * @return 0 before the first.
     */
    public long sequence() {
        return ground.state.read().sequence();
    }

    /**
     * How long no command is answered when the leader is lost, by the time limits in force; any thread may ask.
     *
     * @return nanoseconds, about.
     */
    public long promisedGapNs() {
        final MemberRuntime membership = duties.membership();
        return membership == null ? ground.config.timers().gapNs() : membership.promisedGapNs();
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
            if (!ground.isClosing()) {
                ground.beginClosing();
                CloseHelper.closeAll(duties, readers, ground, claim);
            }
        }
        ended.countDown();
    }

    /** One more interval passes, so that readers notice the end and the other branch becomes ready. */
    private void awaitAbandonment(final Consumer<String> onAbandoned) {
        final GenerationState shared = ground.state.standing();
        try {
            for (boolean isAbandoned = false; !ended.await(2, TimeUnit.SECONDS); isAbandoned = shared.isAbandoned()) {
                if (isAbandoned) {
                    onAbandoned.accept(ground.config.known().name(shared.generation().founder()));
                    return;
                }
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    private void start() {
        new TunnelCheck().run(ground.config, ground.reporter, LOGGER);
        claim = new SiteDriverClaim(ground);
        readers = ReaderLauncher.launchConfigured(ground.config);
        warmUp();
        claim.launchDriver();
        duties.start();
    }

    private void warmUp() {
        if (ground.warmsUp()) {
            ground.reporter.say("role=STARTING warming up");
            final long commands = JitWarmUp.run(ground.config, ground.config.warmUpNs());
            ground.reporter.say("role=STARTING warmed up by " + commands + " commands");
        }
    }
}
