package io.everbook.testkit.verify.gateway;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.Command;
import io.everbook.api.DefineKey;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalReader;
import io.everbook.api.KeyRight;
import io.everbook.cli.Everbook;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.journal.Journals;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.protocol.Reason;
import io.everbook.site.SiteConfig;
import io.everbook.site.access.NewKey;
import io.everbook.standby.Promotion;
import io.everbook.standby.PromotionReport;
import io.everbook.standby.Standby;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.ControlledSite;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteGroup;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three simulated providers on this machine, each with a site process and a gateway process, which together run the
 * sandbox market. Used by the thread that runs the test or benchmark.
 */
public final class Providers implements AutoCloseable {
    static final List<String> NAMES = List.of("aws", "gcp", "onprem");
    static final String STANDBY = "standby-oslo";

    private static final long START_MS = 120_000;
    private static final String SECRET = "operator";

    private final Map<Integer, Signer> signers = new TreeMap<>();
    private final ChildProcess[] gateways = new ChildProcess[NAMES.size()];
    private final int[] ports = freePorts(2 * NAMES.size());
    private final Set<Integer> ready = ConcurrentHashMap.newKeySet();
    private final Map<Integer, NewKey> passwords = new TreeMap<>();
    private final Workspace workspace;
    private final JavaCommand java;
    private final SiteGroup sites;
    private MediaDriver driver;

    /**
     * Prepares the sites without starting them.
     *
     * @param workspace the directories of the run.
     * @param java the command line of the processes.
     * @param further the names of additional sites.
     */
    public Providers(final Workspace workspace, final JavaCommand java, final String... further) {
        this(workspace, java, Stream.concat(NAMES.stream(), Stream.of(further)).toList());
    }

    Providers(final Workspace workspace, final JavaCommand java, final List<String> siteNames) {
        this.workspace = workspace;
        this.java = java;
        sites = new SiteGroup(siteNames, workspace, Map.of(SandboxMarket.OPERATOR, SECRET),
            new RunComponents(java, ControlledSite.class.getName(), ExchangeClient::new,
                Map.of("engine.risk", "SPOT", "engine.extensions", Perpetuals.NAME)),
            Hosts.LOOPBACK);
    }

    /**
     * Starts the sites and gateways. The operator also gets a signing key, which is authorised for all drop copies.
     *
     * @param traders the number of traders to define.
     * @param gatewayCount the number of gateways to start.
     */
    public void start(final int traders, final int gatewayCount) {
        sites.start();
        driver = MediaDriver.launch(new MediaDriver.Context().dirDeleteOnShutdown(true).termBufferSparseFile(true)
            .aeronDirectoryName(workspace.shm().resolve("clients").toString()).threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new BackoffIdleStrategy(10, 5, 1_000, 50_000)));
        final NewKey own = NewKey.pair();
        final List<Command<?>> commands = new ArrayList<>(SandboxMarket.market());
        commands.add(new DefineKey().participant(SandboxMarket.OPERATOR).name("gateways").proof(own.known())
            .rights(KeyRight.TRADER, KeyRight.GATEWAY, KeyRight.JOURNAL, KeyRight.ENROL));
        for (int id = SandboxMarket.OPERATOR; id < SandboxMarket.FIRST_TRADER + traders; id++) {
            final NewKey key = NewKey.pair();
            signers.put(id, new Signer(key));
            commands.addAll(id == SandboxMarket.OPERATOR ? List.of() : SandboxMarket.trader(id));
            commands.add(SandboxMarket.key(id, SandboxMarket.KEY, key));
        }
        administer(commands);
        write(workspace.configuration("gateway-key"), SandboxMarket.OPERATOR + ":" + own.own());
        IntStream.range(0, gatewayCount).forEach(this::startGateway);
        IntStream.range(0, gatewayCount).forEach(this::awaitGateway);
    }

    /**
     * Sends commands as the operator. A logic upgrade is refused until every site has reported its support.
     *
     * @param commands the commands, in order.
     */
    public void administer(final List<Command<?>> commands) {
        administer(SandboxMarket.OPERATOR, commands);
    }

    /** Sends commands from one of the operator's sessions. */
    void administer(final int session, final List<Command<?>> commands) {
        final AtomicReference<Reason> outcome = new AtomicReference<>();
        final EventListener listener = new EventListener() {
            @Override
            public void onCommandDecided(final long number, final Reason reason, final long sequence) {
                outcome.set(reason);
            }
        };
        try (ExchangeClient operator = client(SandboxMarket.OPERATOR, session, SECRET, listener)) {
            for (final Command<?> command : commands) {
                Waiting.holds(() -> {
                    decide(operator, command);
                    return outcome.get() != Reason.LOGIC_VERSION_UNSUPPORTED;
                }, START_MS);
                SandboxMarket.require(command, outcome.getAndSet(null));
            }
        }
    }

    private static void decide(final ExchangeClient client, final Command<?> command) {
        pollUntil(client, "to submit " + command, () -> client.submit(command) > 0);
        pollUntil(client, "for a response to " + command, () -> client.unanswered() == 0);
    }

    /** A client needs many polls within its connect timeout, so it is polled more often than other conditions. */
    private static void pollUntil(final ExchangeClient client, final String what, final BooleanSupplier isDone) {
        for (final long startNs = System.nanoTime(); !isDone.getAsBoolean(); client.poll()) {
            if (System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(START_MS)) {
                throw new EverbookException("the operator's client is " + client.state() + " and still waits " + what);
            }
            LockSupport.parkNanos(100_000);
        }
    }

    /**
     * Opens a Java client.
     *
     * @param participant the participant id.
     * @param session the session id.
     * @param secret the participant's secret.
     * @param listener receives the session's events.
     * @return the client, which the caller must close.
     */
    public ExchangeClient client(
        final int participant, final int session, final String secret, final EventListener listener) {
        final ClientConfig config = new ClientConfig().members(sites.members());
        if (!sites.standbys().isEmpty()) {
            config.standbys(sites.standbys());
        }
        return new ExchangeClient(config.participant(participant).secret(secret)
            .session(session).resumeFromEvent(ClientConfig.NEW_EVENTS).aeronDirectory(driver.aeronDirectoryName())
            .listener(listener));
    }

    /** Writes the configuration file of a gateway. */
    Path gatewayFile(final int at) {
        final String name = "gateway-" + NAMES.get(at);
        write(workspace.configuration(name), String.join("\n", "gateway.dir=" + workspace.shm().resolve(name),
            "gateway.host=127.0.0.1", "gateway.credentialsFile=" + workspace.configuration("gateway-key"),
            "cluster.members=" + sites.members(), "cluster.standbys=" + sites.standbys(),
            "fix.listen=127.0.0.1:" + fixPort(at), "json.listen=127.0.0.1:" + jsonPort(at), "json.weight=0",
            "json.orders=0", "symbol.1=BTC/USDT", "symbol.2=ETH/USDT"));
        return workspace.configuration(name);
    }

    void startGateway(final int at) {
        final String name = "gateway-" + NAMES.get(at);
        ready.remove(at);
        gateways[at] = ChildProcess.start(name, java.of(Everbook.class.getName(), "gateway", "--config",
            gatewayFile(at).toString()), workspace.logs(), line -> {
                if (line.startsWith("READY")) {
                    ready.add(at);
                }
            });
    }

    void awaitGateway(final int at) {
        Waiting.holds(() -> ready.contains(at) || !gateways[at].isAlive(), START_MS);
        if (!ready.contains(at)) {
            throw new EverbookException("the gateway at " + NAMES.get(at) + " is not ready; see " + workspace.logs());
        }
    }

    void killGateway(final int at) {
        gateways[at].kill();
    }

    /** Stops a gateway with SIGTERM, as a service manager does. */
    void stopGateway(final int at) {
        ProcessHandle.of(gateways[at].pid()).ifPresent(ProcessHandle::destroy);
        if (!gateways[at].awaitExit(START_MS)) {
            throw new EverbookException("the gateway at " + NAMES.get(at) + " did not stop; see " + workspace.logs());
        }
    }

    /** Kills the standby once it has caught up, so that it misses everything that the members decide from now on. */
    void cutOffStandby() {
        final long decided;
        try (JournalReader journal = Journals.open(workspace.journal(leader().name()))) {
            decided = journal.lastSequence();
        }
        Waiting.until(() -> {
            standby().askState();
            return standby().state().sequence() >= decided;
        }, START_MS, () -> "the standby to catch up");
        standby().kill();
    }

    /** Starts the standby again and promotes it. The members must be down. */
    PromotionReport promoteStandby(final Promotion promotion) {
        standby().start();
        Waiting.until(() -> "STANDBY".equals(standby().state().role()), START_MS, () -> "the standby to start");
        return new Standby(SiteConfig.load(workspace.configuration(STANDBY))).promote(promotion);
    }

    private SiteProcess standby() {
        return sites.sites().stream().filter(site -> STANDBY.equals(site.name())).findAny().orElseThrow();
    }

    /** Reads the orders in the leader's journal. */
    JournalOrders journal() {
        return JournalOrders.read(workspace.journal(leader().name()));
    }

    Workspace workspace() {
        return workspace;
    }

    /** Lets every participant log on with a generated {@link #password}. */
    void definePasswords() {
        signers.keySet().forEach(id -> passwords.put(id, NewKey.secret()));
        administer(signers.keySet().stream().<Command<?>>map(
            id -> SandboxMarket.key(id, SandboxMarket.PASSWORD, passwords.get(id))).toList());
    }

    String password(final int participant) {
        return passwords.get(participant).own();
    }

    boolean areGatewaysAlive() {
        return Stream.of(gateways).allMatch(gateway -> gateway == null || gateway.isAlive());
    }

    SiteGroup sites() {
        return sites;
    }

    SiteProcess leader() {
        Waiting.until(() -> {
            sites.askStates();
            return sites.leader().isPresent();
        }, START_MS, () -> "a leader");
        return sites.leader().orElseThrow();
    }

    /**
     * {@return the FIX port of a gateway}
     *
     * @param at the index of the provider.
     */
    public int fixPort(final int at) {
        return ports[2 * at];
    }

    /**
     * {@return the HTTP and WebSocket port of a gateway}
     *
     * @param at the index of the provider.
     */
    public int jsonPort(final int at) {
        return ports[2 * at + 1];
    }

    /**
     * {@return the signer of a participant's requests}
     *
     * @param participant the participant id.
     */
    public Signer signer(final int participant) {
        return signers.get(participant);
    }

    private static void write(final Path file, final String text) {
        try {
            Files.writeString(file, text + "\n");
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Below those that the machine gives to connections, one of which could take a killed gateway's. */
    private static int[] freePorts(final int count) {
        return IntStream.range(24_000 + (int) (ProcessHandle.current().pid() % 500) * count, 32_000).filter(port -> {
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.isBound();
            } catch (final IOException taken) {
                return false;
            }
        }).limit(count).toArray();
    }

    @Override
    public void close() {
        Stream.of(gateways).filter(Objects::nonNull).forEach(ChildProcess::kill);
        CloseHelper.quietCloseAll(driver, sites);
    }
}
