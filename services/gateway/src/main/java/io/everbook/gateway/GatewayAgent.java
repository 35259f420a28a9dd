package io.everbook.gateway;

import io.everbook.api.EverbookException;
import io.everbook.files.PrivateDirectories;
import io.everbook.gateway.admin.AdminServer;
import io.everbook.gateway.admin.CapacityWatch;
import io.everbook.gateway.binary.EntryServer;
import io.everbook.gateway.binary.FeedServer;
import io.everbook.gateway.checkpoint.CheckpointWriter;
import io.everbook.gateway.checkpoint.Recovery;
import io.everbook.gateway.fix.FixAcceptor;
import io.everbook.gateway.futures.FuturesRoutes;
import io.everbook.gateway.history.HistoryQueries;
import io.everbook.gateway.history.MarketSeeder;
import io.everbook.gateway.json.JsonServer;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.SymbolStyle;
import io.everbook.gateway.transport.CustomerAuthenticator;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.Listeners;
import io.everbook.gateway.transport.ProtocolServer;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.gateway.upstream.ExchangeLink;
import io.everbook.gateway.upstream.RequestCorrelator;
import io.everbook.journal.OsLock;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.SslContext;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Runs a gateway's duty cycle, which polls the sockets, the link to the exchange and the timers on one thread. */
final class GatewayAgent implements AutoCloseable {
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long DRAIN_POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** The longest outage that customers wait out. After it they are disconnected, so that they try another gateway. */
    private static final long OUTAGE_NS = TimeUnit.SECONDS.toNanos(5);

    private final ManualIoEventLoop loop = new ManualIoEventLoop(Thread.currentThread(), NioIoHandler.newFactory());
    private final IdleStrategy idle = new BackoffIdleStrategy(0, 4, 10_000, 20_000);
    private final CompletableFuture<Void> ready;
    private final List<ProtocolServer> servers = new ArrayList<>();
    private final Map<Port, Integer> portNumbers = new EnumMap<>(Port.class);
    private final GatewayConfig config;
    private final ExchangeView exchange;
    private final CapacityWatch capacity;
    private final RequestMetrics requests;
    private OsLock lock;
    private ExchangeLink link;
    private CheckpointWriter checkpoints;
    private RequestCorrelator correlator;
    private HistoryQueries queries;
    private MarketSeeder seeder;
    private Listeners ports;
    private Listeners adminPorts;
    private JsonServer json;
    private FixAcceptor fix;
    private EntryServer binary;
    private FeedServer feed;
    /**
     * Closed while the gateway is not ready, because FIX engines try their next address only if they cannot connect.
     */
    private Channel fixServer;
    private String notReady = "the gateway is starting";
    private boolean isDraining;
    private long servedNs;
    private long tickedNs = System.nanoTime() - TICK_NS;
    private volatile Instant certificateExpiry;
    private volatile GatewayStatus status = new GatewayStatus(notReady, 0, 0, 0, 0, 0);

    GatewayAgent(
        final GatewayConfig config, final int partition, final CompletableFuture<Void> ready,
        final RequestMetrics requests) {
        this.requests = requests;
        this.config = config;
        this.ready = ready;
        exchange = new ExchangeView(
            config.symbols, partition, new SymbolStyle(config.hasPairNames, config.hasAuctionStatuses), config.group);
        capacity = new CapacityWatch(text -> config.messages.accept(text));
    }

    /** An agent that replaces a previous one keeps its ports, which the system may have chosen. */
    void start(final Function<ExchangeView, ExchangeLink> links, final GatewayAgent previous) {
        if (previous != null) {
            portNumbers.putAll(previous.portNumbers);
        }
        lockDirectory();
        final SslContext tls = config.certificate == null ? null : Listeners.tls(config.certificate, config.privateKey);
        certificateExpiry = tls == null ? null : Listeners.expiry(config.certificate);
        adminPorts = new Listeners(loop, tls, AdminServer.CONNECTIONS_MAX, AdminServer.CONNECTIONS_MAX);
        ports = new Listeners(
            loop, tls, config.maxConnections, config.maxConnectionsOfAddress, config.balancer.proxies,
            text -> config.messages.accept(text));
        link = links.apply(exchange);
        correlator = new RequestCorrelator(exchange, link);
        final CustomerAuthenticator customers = new CustomerAuthenticator(
            exchange, config.keys, config.secrets, loop, text -> config.messages.accept(text));
        final GatewayContext gateway = new GatewayContext(
            exchange, correlator, customers, () -> notReady, text -> config.messages.accept(text), requests);
        queries = new HistoryQueries(
            exchange, config.history == null ? null : config.history.database(), loop, gateway.messages());
        seeder = new MarketSeeder(exchange, queries);
        if (config.fix != null) {
            fix = new FixAcceptor(gateway, link.remarks(), config.fixSettings(), config.directory, config.spoolMb);
            open(Port.FIX, config.fix, fix);
            fixServer.close();
        }
        if (config.json != null) {
            json = new JsonServer(gateway, config.jsonSettings(), queries);
            FuturesRoutes.add(json.shared(), gateway, queries);
            open(Port.JSON, config.json, json);
        }
        openBinaryPorts(gateway);
        if (config.admin != null) {
            open(Port.ADMIN, config.admin.address(), new AdminServer(gateway, config.admin, config.secrets));
            if (tls == null && !config.admin.address().getAddress().isLoopbackAddress()) {
                config.messages.accept("admin.listen has no TLS, so tokens and secrets cross the network in clear"
                    + " text; set tls.certificate and tls.key");
            }
        }
        exchange.add(correlator);
        final Recovery recovery = new Recovery(exchange, config.directory, config.messages);
        if (config.history != null && config.history.startsAtSnapshot) {
            recovery.allowSnapshotStart();
        }
        link.start(recovery);
        checkpoints = new CheckpointWriter(exchange, recovery, config.directory, this::syncSpools, config.messages);
    }

    private void openBinaryPorts(final GatewayContext gateway) {
        if (config.binary != null) {
            binary = new EntryServer(gateway, config.directory, config.binarySpoolMb);
            open(Port.BINARY, config.binary, binary);
        }
        if (config.feed != null) {
            feed = new FeedServer(gateway);
            open(Port.FEED, config.feed, feed);
        }
        if (!servers.isEmpty() && fix == null && json == null && config.admin == null) {
            exchange.omitOrders();
        }
    }

    private void syncSpools() {
        Optional.ofNullable(fix).ifPresent(FixAcceptor::sync);
        Optional.ofNullable(binary).ifPresent(EntryServer::sync);
    }

    private void lockDirectory() {
        try {
            lock = OsLock.tryAcquire(PrivateDirectories.create(config.directory).resolve("gateway.lock"));
            GatewayConfig.require(lock != null, "another gateway uses " + config.directory);
        } catch (final IOException ex) {
            throw new EverbookException("the gateway cannot lock " + config.directory + ": " + ex, ex);
        }
    }

    private void open(final Port port, final InetSocketAddress address, final ProtocolServer server) {
        servers.add(server);
        exchange.add(server);
        final int number = portNumbers.getOrDefault(port, address.getPort());
        portNumbers.put(port, listen(port,
            number == address.getPort() ? address : new InetSocketAddress(address.getAddress(), number), server));
    }

    private int listen(final Port port, final InetSocketAddress address, final ProtocolServer server) {
        final ChannelFuture bound = (port == Port.ADMIN ? adminPorts : ports).open(address, server, switch (port) {
            case FIX -> config.balancer.hasFixHeader;
            case JSON -> config.balancer.hasJsonHeader;
            case BINARY, FEED -> config.balancer.hasBinaryHeader;
            case ADMIN -> false;
        });
        while (!bound.isDone()) {
            loop.runNow();
        }
        if (!bound.isSuccess()) {
            throw new EverbookException("cannot listen on " + address.getHostString() + ":" + address.getPort() + ": "
                + bound.cause().getMessage(), bound.cause());
        }
        fixServer = server == fix ? bound.channel() : fixServer;
        return ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }

    /**
     * Runs one duty cycle. Sockets wake the thread but the link does not, so the thread sleeps for long only while no
     * command is in flight.
     */
    void cycle() {
        int work = link.poll();
        for (int i = 0; i < servers.size(); i++) {
            work += servers.get(i).flush();
        }
        final long nowNs = System.nanoTime();
        if (nowNs - tickedNs >= TICK_NS) {
            tickedNs = nowNs;
            tick(nowNs);
        }
        if (work == 0 && undecided() == 0 && !config.spins) {
            loop.run(SLEEP_NS);
            idle.reset();
        } else if (!config.spins) {
            idle.idle(work + loop.runNow());
        } else {
            loop.runNow();
        }
    }

    private void tick(final long nowNs) {
        final String now = correlator.notReady();
        if (now == null) {
            if (notReady != null) {
                exchange.onCaughtUp();
            }
            servedNs = nowNs;
            notReady = null;
            if (fix != null && !fixServer.isOpen() && !isDraining) {
                listen(Port.FIX, new InetSocketAddress(config.fix.getAddress(), port(Port.FIX)), fix);
            }
        } else if (notReady != null || nowNs - servedNs >= OUTAGE_NS && !link.isCatchingUp()) {
            stopServing(now);
        }
        servers.forEach(server -> server.tick(nowNs));
        if (notReady == null) {
            // The first checkpoint copies the engine on this thread, so it precedes the report of readiness.
            checkpoints.poll(nowNs);
        }
        publishStatus();
        if (notReady == null) {
            capacity.update(exchange.engine(), ports.connections(), config.maxConnections);
            ready.complete(null);
            seeder.tick(nowNs);
        }
    }

    private void publishStatus() {
        status = new GatewayStatus(isDraining ? ProtocolServer.DRAINING : notReady == null ? "" : notReady,
            exchange.sequence(), ports.connections(), ports.refused(), undecided(),
            correlator.decided() + (binary == null ? 0 : binary.decided()));
    }

    /** Fails the health check, serves on for the delay, and then ends connections as their requests finish. */
    void drain(final BooleanSupplier isCutShort) {
        isDraining = true;
        servers.forEach(ProtocolServer::announceDrain);
        publishStatus();
        cycleUntil(config.balancer.drainDelay, () -> notReady != null || isCutShort.getAsBoolean());
        ports.close();
        if (!cycleUntil(config.balancer.drainTimeout, () -> drainServers() || isCutShort.getAsBoolean())) {
            config.messages.accept("gateway.drainTimeoutSeconds has passed with " + ports.connections()
                + " connections open and " + undecided() + " commands undecided");
        }
    }

    private boolean drainServers() {
        boolean isDone = true;
        for (final ProtocolServer server : servers) {
            isDone &= server.drain();
        }
        return isDone && correlator.waiting() == 0;
    }

    /** Returns false on a timeout. The condition may visit every connection, so it is not tested in each cycle. */
    private boolean cycleUntil(final Duration timeout, final BooleanSupplier isDone) {
        final long beganNs = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            final long testedNs = System.nanoTime();
            if (testedNs - beganNs >= timeout.toNanos()) {
                return false;
            }
            do {
                cycle();
            } while (System.nanoTime() - testedNs < DRAIN_POLL_NS);
        }
        return true;
    }

    private void stopServing(final String reason) {
        final boolean served = notReady == null;
        if (!reason.equals(notReady) && (served || link.isCaughtUp())) {
            config.messages.accept(reason);
        }
        notReady = reason;
        if (served) {
            Optional.ofNullable(fixServer).ifPresent(Channel::close);
            correlator.abandon(reason);
            servers.forEach(server -> server.disconnect(reason));
        }
    }

    /** Returns 0 if the port is not enabled. */
    int port(final Port port) {
        return portNumbers.getOrDefault(port, 0);
    }

    private int undecided() {
        return correlator.waiting() + (binary == null ? 0 : binary.undecided());
    }

    Map<String, Double> limitsUsed() {
        return capacity.shares();
    }

    GatewayStatus status() {
        return status;
    }

    Instant certificateExpiry() {
        return certificateExpiry;
    }

    @Override
    public void close() {
        notReady = "the gateway has shut down";
        status = new GatewayStatus(notReady, exchange.sequence(), 0, 0, 0, 0);
        if (correlator != null) {
            correlator.abandon(notReady);
        }
        servers.forEach(server -> server.disconnect(notReady));
        Optional.ofNullable(json).ifPresent(JsonServer::close);
        CloseHelper.closeAll(feed, ports, adminPorts, queries);
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        while (!loop.isTerminated()) {
            loop.runNow();
        }
        CloseHelper.closeAll(checkpoints, link, fix, binary, lock);
    }
}
