package io.everbook.testkit.verify.client;

import io.aeron.Aeron;
import io.everbook.api.TradingSession;
import io.everbook.client.ClientConfig;
import io.everbook.client.InDoubt;
import io.everbook.testkit.flow.SessionOpener;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.SiteGroup;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The host of a run's clients. It provides their media driver and the settings for connecting to the sites.
 */
public final class ClientHost implements AutoCloseable {
    /** The host's name. */
    public static final String NAME = "clients";
    /** The name of a second host, which only some runs have. */
    public static final String OTHER = "clients-2";
    private static final long START_MS = 20_000;
    private final Market market;
    private final String members;
    private final String standbys;
    private final String address;
    private final SessionOpener opener;
    private final Hosts hosts;
    private final Workspace workspace;
    private final List<ChildProcess> drivers = new ArrayList<>();
    private final Aeron aeron;

    /**
     * Starts the media driver.
     *
     * @param market the market that the clients trade on.
     * @param sites the sites that they trade at.
     * @param hosts the hosts of which {@link #NAME} is one.
     * @param workspace the directories of the run.
     * @param opener creates the clients.
     */
    public ClientHost(
        final Market market, final SiteGroup sites, final Hosts hosts, final Workspace workspace,
        final SessionOpener opener) {
        this.market = market;
        this.members = sites.members();
        this.standbys = sites.standbys();
        this.opener = opener;
        this.hosts = hosts;
        this.workspace = workspace;
        this.address = hosts.address(NAME);
        this.aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(startDriver(NAME))
            .idleStrategy(new SleepingMillisIdleStrategy(1))
            .driverTimeoutMs(TimeUnit.SECONDS.toMillis(30)).errorHandler(error -> { }));
    }

    /** {@return the directory of the clients' media driver} */
    public String driverDirectory() {
        return aeron.context().aeronDirectoryName();
    }

    TradingSession open(final ClientTape tape, final InDoubt inDoubt) {
        final int session = tape.recorder().session();
        final ClientConfig config = config(session)
            .listener(tape)
            .observer(tape)
            .window(market.windowOf(session))
            .batching(market.isBatching(session))
            .resumeFromEvent(tape.recorder().nextEvent())
            .inDoubt(inDoubt);
        return opener.open(standbys.isEmpty() ? config : config.standbys(standbys).lossListener(tape));
    }

    /** Returns the configuration of a client that knows only the members. */
    ClientConfig config(final int session) {
        final int participant = Market.participantOf(session);
        return new ClientConfig().members(members).session(session).participant(participant)
            .secret(market.secret(participant)).aeron(aeron).localAddress(address);
    }

    RawConnection connect(final int participant, final RawConnection.Listener listener) {
        return new RawConnection(
            aeron, members + ";" + standbys, address, participant + ":" + market.secret(participant), listener);
    }

    ClientProcess guest(final JavaCommand java, final String host) {
        final int participant = Market.participantOf(ClientProcess.SESSION);
        final String directory = host.equals(NAME) ? driverDirectory() : startDriver(host);
        return new ClientProcess(
            hosts.inside(host, java.of(ClientProcessMain.class.getName(), members, hosts.address(host), directory,
            Integer.toString(participant), market.secret(participant))), workspace.logs());
    }

    Market market() {
        return market;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(aeron);
        CloseHelper.quietCloseAll(drivers);
    }

    /** Returns the driver's directory. */
    private String startDriver(final String host) {
        final String directory = workspace.shm().resolve(host).toString();
        final AtomicBoolean isReady = new AtomicBoolean();
        drivers.add(ChildProcess.start(host, hosts.inside(host, new JavaCommand().flag("-Xmx128m").flag("-Xmn8m")
            .flag("-XX:+UseSerialGC").of(DriverProcess.class.getName(), directory)),
            workspace.logs(), line -> isReady.compareAndSet(false, line.equals(DriverProcess.READY))));
        Waiting.until(isReady::get, START_MS, () -> "the clients' media driver; see " + workspace.logs());
        return directory;
    }
}
