package io.everbook.testkit.verify.gateway;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalReader;
import io.everbook.api.KeyRight;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.journal.Journals;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.site.access.NewKey;
import io.everbook.standby.Promotion;
import io.everbook.standby.PromotionReport;
import io.everbook.standby.Standby;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.ControlledSite;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.ReaderKey;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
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
    private static final int PORTS = 4;
    private static final String SECRET = "operator";

    private final Map<Integer, Signer> signers = new TreeMap<>();
    private final ChildProcess[] gateways = new ChildProcess[NAMES.size()];
    private final int[] ports = freePorts(PORTS * NAMES.size());
    private final Set<Integer> ready = ConcurrentHashMap.newKeySet();
    private final Map<Integer, NewKey> passwords = new TreeMap<>();
    private final Workspace workspace;
    private final JavaCommand java;
    private final Rig rig;
    private final ReaderKey gatewayKey;
    private MediaDriver driver;
    private IntPredicate servesText = at -> true;
    private IntPredicate servesBinary = at -> false;

    /**
     * Prepares the sites without starting them.
     *
     * @param java the command line of the processes.
     */
    public Providers(final Workspace workspace, final JavaCommand java, final String... further) {
        this(workspace, java, Stream.concat(NAMES.stream(), Stream.of(further)).toList());
    }

    Providers(final Workspace workspace, final JavaCommand java, final List<String> siteNames) {
        this.workspace = workspace;
        this.java = java;
        rig = new Rig(siteNames, workspace, Map.of(SandboxMarket.OPERATOR, SECRET),
            new RunComponents(java, ControlledSite.class.getName(), ExchangeClient::new,
                Map.of("engine.risk", "SPOT", "engine.extensions", Perpetuals.NAME)),
            Hosts.LOOPBACK).timeoutMs(START_MS);
        gatewayKey = new ReaderKey(rig, "symbol.1=BTC/USDT\nsymbol.2=ETH/USDT");
    }

    /**
     * Starts the sites and gateways. The operator also gets a signing key, which is authorised for all drop copies.
     *
     * @param traders the number of traders to define.
     */
    public void start(final int traders, final int gatewayCount) {
        rig.start();
        driver = MediaDriver.launch(new MediaDriver.Context().dirDeleteOnShutdown(true).termBufferSparseFile(true)
            .aeronDirectoryName(workspace.shm().resolve("clients").toString()).threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new BackoffIdleStrategy(10, 5, 1_000, 50_000)));
        final List<Command<?>> commands = new ArrayList<>(SandboxMarket.market());
        commands.add(gatewayKey.definition().name("gateways")
            .rights(KeyRight.TRADER, KeyRight.GATEWAY, KeyRight.JOURNAL, KeyRight.ENROL));
        for (int id = SandboxMarket.OPERATOR; id < SandboxMarket.FIRST_TRADER + traders; id++) {
            final NewKey key = NewKey.pair();
            signers.put(id, new Signer(key));
            commands.addAll(id == SandboxMarket.OPERATOR ? List.of() : SandboxMarket.trader(id));
            commands.add(SandboxMarket.key(id, SandboxMarket.KEY, key));
        }
        administer(commands);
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
        rig.administer(config(SandboxMarket.OPERATOR, session, SECRET), commands);
    }

    /**
     * Opens a Java client.
     *
     * @return the client, which the caller must close.
     */
    public ExchangeClient client(
        final int participant, final int session, final String secret, final EventListener listener) {
        return new ExchangeClient(config(participant, session, secret).listener(listener));
    }

    private ClientConfig config(final int participant, final int session, final String secret) {
        return rig.client().participant(participant).secret(secret).session(session)
            .resumeFromEvent(ClientConfig.NEW_EVENTS).aeronDirectory(driver.aeronDirectoryName());
    }

    /** Writes the configuration file of a gateway. */
    Path gatewayFile(final int at) {
        final String text = String.join("\n", "fix.listen=127.0.0.1:" + fixPort(at),
            "json.listen=127.0.0.1:" + jsonPort(at), "json.weight=0", "json.orders=0");
        final String binary =
            "binary.listen=127.0.0.1:" + binaryPort(at) + "\nbinary.feedListen=127.0.0.1:" + feedPort(at);
        return gatewayKey.configure("gateway", "gateway-" + NAMES.get(at),
            servesText.test(at) ? text : "", servesBinary.test(at) ? binary : "");
    }

    /** Selects, by their providers' indexes, the gateways for FIX and JSON and those with the binary ports. */
    public void protocols(final IntPredicate text, final IntPredicate binary) {
        servesText = text;
        servesBinary = binary;
    }

    /** {@return the CPU time that the gateway of a provider has used} */
    public Duration gatewayCpu(final int at) {
        return ProcessHandle.of(gateways[at].pid()).flatMap(process -> process.info().totalCpuDuration()).orElseThrow();
    }

    void startGateway(final int at) {
        ready.remove(at);
        gatewayFile(at);
        gateways[at] = rig.startService("gateway-" + NAMES.get(at), java, line -> {
            if (line.startsWith("READY")) {
                ready.add(at);
            }
        }, "gateway");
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
        try (JournalReader journal = Journals.open(leaderJournal())) {
            decided = journal.lastSequence();
        }
        final SiteProcess standby = rig.site(STANDBY);
        rig.await("the standby to catch up", () -> {
            standby.askState();
            return standby.state().sequence() >= decided;
        });
        standby.kill();
    }

    /** Starts the standby again and promotes it. The members must be down. */
    PromotionReport promoteStandby(final Promotion promotion) {
        rig.site(STANDBY).start();
        rig.await("the standby to start", () -> "STANDBY".equals(rig.site(STANDBY).state().role()));
        return new Standby(rig.config(STANDBY)).promote(promotion);
    }

    /** Reads the orders in the leader's journal. */
    JournalOrders journal() {
        return JournalOrders.read(leaderJournal());
    }

    Path leaderJournal() {
        return workspace.journal(rig.leader().name());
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

    Rig rig() {
        return rig;
    }

    /**
     * {@return the FIX port of a gateway}
     *
     * @param at the index of the provider.
     */
    public int fixPort(final int at) {
        return ports[PORTS * at];
    }

    /**
     * {@return the HTTP and WebSocket port of a gateway}
     *
     * @param at the index of the provider.
     */
    public int jsonPort(final int at) {
        return ports[PORTS * at + 1];
    }

    /** {@return the binary order entry port of a provider's gateway} */
    public int binaryPort(final int at) {
        return ports[PORTS * at + 2];
    }

    int feedPort(final int at) {
        return ports[PORTS * at + 3];
    }

    /** {@return the signer of a participant's requests} */
    public Signer signer(final int participant) {
        return signers.get(participant);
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
        CloseHelper.quietCloseAll(rig, driver);
    }
}
