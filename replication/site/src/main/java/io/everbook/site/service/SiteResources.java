package io.everbook.site.service;

import io.aeron.driver.MediaDriver;
import io.everbook.api.EverbookException;
import io.everbook.embedded.EngineFile;
import io.everbook.logging.Log;
import io.everbook.site.SiteClock;
import io.everbook.site.SiteConfig;
import io.everbook.site.aeron.driver.DriverDirectory;
import io.everbook.site.aeron.driver.DriverMetrics;
import io.everbook.site.aeron.driver.PathMtuAgent;
import io.everbook.site.aeron.driver.SiteDriver;
import io.everbook.site.aeron.idle.CpuPlan;
import io.everbook.site.aeron.idle.ParkingSleeper;
import io.everbook.site.aeron.idle.SocketSleeper;
import io.everbook.site.aeron.idle.ThreadWaker;
import io.everbook.site.aeron.log.ServiceSnapshot;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.generation.Origin;
import io.everbook.site.inquiry.InquiryAgent;
import io.everbook.site.protocol.Peers;
import io.everbook.site.state.DeletedLog;
import io.everbook.site.state.DiskReserve;
import io.everbook.site.state.FailStop;
import io.everbook.site.state.PartThreads;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteDirectory;
import io.everbook.site.state.SiteErrors;
import io.everbook.site.state.SiteParts;
import io.everbook.site.state.SiteReporter;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.status.CountersReader;

/**
 * The resources that a site holds for its whole lifetime, as a member or a standby: its directory, media driver,
 * records and inquiry thread.
 */
public final class SiteResources implements AutoCloseable {
    private static final Log LOGGER = Log.of(SiteResources.class);

    public final SiteState state = new SiteState(this::wakeEngine);
    public final ConnectionOwners owners = new ConnectionOwners();
    public final Peers peers = new Peers();
    public final SiteConfig config;
    public final SiteParts parts;
    public final FailStop halt;
    public final SiteClock clock;
    public final SiteReporter reporter;
    public final SiteDirectory directory;
    public final CpuPlan cpus;
    public final ThreadWaker waker;
    private final Runnable onTermination;
    private final boolean wasEmpty;
    private final Slot watch = new Slot();
    private final PartThreads driverThreads = new PartThreads(() -> partEnded("driver"));
    private volatile boolean isTerminated;
    private volatile boolean hasLackedSpace;
    private DriverDirectory driverDirectory;
    private SocketSleeper driverSleeper;
    private MediaDriver driver;
    private AgentRunner inquiry;
    private volatile SiteRecords records;
    private Origin originOfRecords = Origin.CONFIGURED;

    /** Holds a member's watch on the inquiry thread. */
    private static final class Slot implements Agent {
        private Agent agent;

        synchronized void set(final Agent next) {
            if (agent != null) {
                agent.onClose();
            }
            agent = next;
        }

        @Override
        public synchronized int doWork() throws Exception {
            return agent == null ? 0 : agent.doWork();
        }

        @Override
        public String roleName() {
            return "watch";
        }
    }

    /** Locks the directory. The hook is run when an operator's cluster tool ends the site. */
    public SiteResources(final SiteConfig config, final SiteParts parts, final Runnable onTermination) {
        this.config = config;
        this.parts = parts;
        this.onTermination = onTermination;
        halt = new FailStop(parts.halt());
        clock = new SiteClock(parts.wall(), SystemNanoClock.INSTANCE);
        reporter = new SiteReporter(config.name(), config.member(), parts.out(), this::recordEngine);
        cpus = new CpuPlan(config.cpus());
        waker = new ThreadWaker(SystemNanoClock.INSTANCE, cpus.idleNs(config.idleNs()));
        directory = SiteDirectory.open(config.directory());
        state.fresh(directory.isFresh());
        state.firstStart().configure(config);
        wasEmpty = !directory.hasJournal();
        if (wasEmpty) {
            recordEngine();
        }
    }

    private void wakeEngine() {
        waker.ring(null, state.standing().state().votes() ? ThreadWaker.SERVICE : ThreadWaker.DUTIES);
    }

    /** Not at every start: the settings of a start that is refused must not replace those of the journal. */
    private void recordEngine() {
        EngineFile.record(config.directory(), origin().applyTo(config.engine()));
    }

    private Origin origin() {
        return state.standing().generation().origin();
    }

    /** An empty standby creates its engine before it learns the exchange's origin from another site. */
    private boolean mustOpen() {
        return records == null || records.isClosed() || records.sequence() == 0 && !origin().equals(originOfRecords);
    }

    /** The warm-up is skipped after a crash, because the other members may be waiting for this site's vote. */
    public boolean warmsUp() {
        return config.warmUpNs() > 0 && !directory.hasCrashed();
    }

    /** Claims {@code site.aeronDir} until the resources are closed. Throws if another driver uses it. */
    public void claimDriverDirectory() {
        driverDirectory = DriverDirectory.claim("site.aeronDir", config.aeronDirectory());
    }

    /** Starts the site's media driver in the claimed directory. The site halts if that directory is deleted. */
    public void launchDriver() {
        driverSleeper = waker.add(new SocketSleeper(waker));
        final MediaDriver.Context context = SiteDriver.context(
            config, state, owners, driverSleeper, driverThreads, errors("driver"));
        driver = MediaDriver.launch(SiteDriver.dedicate(context, cpus, driverThreads));
        DriverMetrics.add(state.figures(), driver);
        driverDirectory.watch(cause -> fail(cause + ": the site halts. Find what deleted it"
            + " (for example RemoveIPC in logind.conf), and start the site again"));
    }

    /** The idle strategy of the driver's thread. */
    public SocketSleeper driverSleeper() {
        return driverSleeper;
    }

    /** The counters of the running driver. */
    public CountersReader counters() {
        return driver.context().countersManager();
    }

    /** Starts serving inquiries. */
    public void answer() {
        if (inquiry == null) {
            inquiry = new AgentRunner(waker.add(new ParkingSleeper(waker, ThreadWaker.WATCH, () -> ThreadWaker.DRIVER)),
                errors("inquiry agent"), null,
                new CompositeAgent(new KeyFileAgent(config, state, LOGGER), watch,
                    new PathMtuAgent(config, LOGGER),
                    new DiskReserve(config.directory(), config.diskReserveMb(), state.disk(),
                        config.directory().toFile()::getUsableSpace),
                    new InquiryAgent(config, state, clock, directory.journal(), reporter, LOGGER, halt)));
            AgentRunner.startOnThread(inquiry, new PartThreads(() -> partEnded("inquiry agent")));
        }
    }

    /** Closes the current watch and installs the next, which may be null. */
    public void watch(final Agent next) {
        watch.set(next);
    }

    /** The sites, as the generation in force divides them. */
    public Roster roster() {
        return Roster.of(config, state.standing().generation());
    }

    /** The records at the journal's end. */
    public SiteRecords records() {
        if (mustOpen()) {
            open(ServiceSnapshot.END);
        }
        return records.level();
    }

    /** Returns the records at a log snapshot, or at the start if it is null. A standby's records are already open. */
    public SiteRecords records(final ServiceSnapshot at) {
        if (mustOpen() || at == null || records.sequence() != at.sequence()
            || records.chain() != at.chain()) {
            open(at);
        }
        return records;
    }

    private void open(final ServiceSnapshot at) {
        CloseHelper.close(records);
        records = SiteRecords.open(config, directory, parts, state, at);
        originOfRecords = origin();
        if (!originOfRecords.isConfigured() && (wasEmpty || records.sequence() == 0)) {
            recordEngine();
        }
        if (records.sequence() > 0) {
            reporter.log("role=STARTING restored sequence=" + records.sequence());
        }
    }

    /** Creates the error handler of the named component. */
    public SiteErrors errors(final String part) {
        return new SiteErrors(part, LOGGER, halt, new DeletedLog()).onShortage(() -> hasLackedSpace = true);
    }

    /** Records that the site has terminated and notifies its owner. */
    public void terminated() {
        isTerminated = true;
        onTermination.run();
    }

    /** Treats the end of a component as fatal, unless the site is stopping. */
    public void partEnded(final String part) {
        if (!isTerminated) {
            fail("the " + part + " ended because of the error logged above: the site halts. "
                + (hasLackedSpace ? SiteErrors.FREE_SPACE : "If its files are damaged, move its directory away, keep it"
                + " as evidence, and start the site with --seed-from"));
        }
    }

    /** Stops the site from a thread that has nothing more to do, unless the site is already stopping. */
    public void fail(final String reason) {
        if (!halt.isClosing() && !halt.hasFailed()) {
            try {
                LOGGER.fatal(reason);
            } finally {
                halt.report(1, new EverbookException(EverbookException.Category.FATAL, reason));
            }
        }
    }

    /** Whether the site is being closed, or is closed. */
    public boolean isClosing() {
        return halt.isClosing();
    }

    /** From now on no part's end is a failure. */
    public void beginClosing() {
        halt.beginClosing();
        // A failed driver is closed last, because other threads still read the counters that it has mapped.
        halt.closeAbortedAgents(factory -> factory != driverThreads);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(this::closeParts, driverDirectory);
    }

    private void closeParts() {
        beginClosing();
        CloseHelper.quietCloseAll(records, inquiry, driver);
        halt.closeAbortedAgents(factory -> true);
        CloseHelper.quietClose(driverSleeper);
        try (directory) {
            if (directory.hasRun() && !halt.hasFailed()) {
                directory.markStopped();
            }
        }
    }
}
