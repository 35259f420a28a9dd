package io.everbook.testkit.bench.exchange;

import com.sun.management.OperatingSystemMXBean;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.CancelOrder;
import io.everbook.api.NewOrder;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.Table;
import io.everbook.client.AsyncClient;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.exchange.Exchange;
import io.everbook.protocol.Side;
import io.everbook.site.Participants;
import io.everbook.testkit.bench.support.Machine;
import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.process.Workspace;
import io.everbook.venue.Venue;
import io.everbook.venue.VenueFile;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Implements {@code everbook bench exchange}, which measures what futures cost an application. */
@Command(
    name = "exchange",
    description = "Measure the latency and the CPU time of Exchange, alone and as the only member of a cluster,"
        + " compared with a direct session and with the Java clients.")
public final class ExchangeBenchCommand implements Callable<Integer> {
    private static final int SESSION = 7;
    private static final int IN_FLIGHT = 256;
    private static final String VENUE = """
        assets: {BTC: {decimals: 0}, USD: {decimals: 0}}
        instruments: {BTC/USD: {id: 1, tick: 1, lot: 1}}
        firms: {7: {sessions: {7: {window: 256}}}}
        """;

    private final Table table = new Table("API", ">median µs", ">p99 µs", ">commands/s", ">CPU µs per command");
    private final NewOrder order = new NewOrder().instrument(1).side(Side.BUY).quantity(1);
    private final CancelOrder cancel = new CancelOrder().instrument(1);
    private long commands;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--seconds", paramLabel = "N", defaultValue = "5",
        description = "Duration of each measurement, and of the warm-up before it (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--port", paramLabel = "PORT", defaultValue = "24900",
        description = "The first of the site's six UDP ports on loopback (default: ${DEFAULT-VALUE}).")
    private int port;

    public ExchangeBenchCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--seconds");
        final Workspace workspace = new Workspace("bench-exchange", null);
        try {
            measureAlone(workspace);
            measureSite(workspace);
        } finally {
            workspace.removeMemory();
            workspace.removeTemporary();
        }
        table.print(report);
        Machine.describe(report);
        report.end();
        return ExitCode.DONE;
    }

    private void measureAlone(final Workspace workspace) {
        try (EmbeddedExchange exchange =
            EmbeddedExchange.open(EmbeddedConfig.builder().directory(workspace.site("direct")).conclude())) {
            Venue.of(exchange).apply(VenueFile.parse(VENUE));
            measure("direct", "Direct session", new Caller.Polling(exchange.logon(SESSION, Caller.Polling.LISTENER)));
        }
        try (Exchange exchange = Exchange.builder().set("site.dir", workspace.site("alone")).open()) {
            measure("alone", "Exchange, alone", exchange);
        }
    }

    private void measureSite(final Workspace workspace) {
        final String members = "only=0@127.0.0.1:" + port;
        final String driver = workspace.shm().resolve("only").toString();
        final String secret = UUID.randomUUID().toString();
        try (Exchange exchange = Exchange.builder().set("site.dir", workspace.site("only")).set("site.name", "only")
            .set("site.aeronDir", driver).set("site.warmUp", 0).set("cluster.members", members)
            .set("cluster.secret", UUID.randomUUID()).set("auth." + SESSION, Participants.digest(secret)).open()) {
            measure("site", "Exchange, on a site", exchange);
            measureClients(members, workspace.shm().resolve("clients").toString(), secret);
        }
    }

    private void measureClients(final String members, final String directory, final String secret) {
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(directory)
            .threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(Caller.idleStrategy())
            .termBufferSparseFile(true))) {
            try (ExchangeClient client = new ExchangeClient(
                client(members, driver, secret).listener(Caller.Polling.LISTENER))) {
                measure("client", "ExchangeClient", new Caller.Polling(client));
            }
            try (AsyncClient client = new AsyncClient(client(members, driver, secret))) {
                measure("asyncClient", "AsyncClient", new Caller.Waiting(client::submit));
            }
        }
    }

    private static ClientConfig client(final String members, final MediaDriver driver, final String secret) {
        return new ClientConfig().members(members).aeronDirectory(driver.aeronDirectoryName()).participant(SESSION)
            .secret(secret).session(SESSION).window(IN_FLIGHT).resumeFromEvent(ClientConfig.NEW_EVENTS);
    }

    private void measure(final String key, final String name, final Exchange exchange) {
        exchange.whenActive().join();
        exchange.venue().apply(VenueFile.parse(VENUE));
        measure(key, name, new Caller.Waiting(command -> exchange.submit(SESSION, command)));
    }

    private void measure(final String key, final String name, final Caller caller) {
        final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        run(caller, IN_FLIGHT);
        final long cpuNs = system.getProcessCpuTime();
        final Timed loaded = run(caller, IN_FLIGHT);
        final long count = loaded.latency().getTotalCount();
        final double cpuUs = Timed.rounded((system.getProcessCpuTime() - cpuNs) / 1e3 / count);
        run(caller, 1);
        final Map<String, Object> figures = Timed.described(run(caller, 1).latency());
        figures.put("commandsPerSecond", Math.round(Timed.perSecond(count, loaded.tookNs())));
        figures.put("cpuUs", cpuUs);
        report.field(key, figures);
        table.row(Table.Tone.PLAIN, name, figures.get("p50Us"), figures.get("p99Us"), figures.get("commandsPerSecond"),
            cpuUs);
    }

    /** Enters and cancels orders. With one command in flight, the time of each step is that command's latency. */
    private Timed run(final Caller caller, final int inFlight) {
        final Histogram steps = new Histogram(3);
        final long startNs = System.nanoTime();
        long nowNs = startNs;
        while (nowNs - startNs < TimeUnit.SECONDS.toNanos(seconds)) {
            final long id = 1 + commands / 2;
            caller.submit(commands++ % 2 == 0 ? order.clientOrderId(0, id).limit(1 + id % 100)
                : cancel.clientOrderId(0, id));
            caller.await(inFlight - 1);
            final long beforeNs = nowNs;
            nowNs = System.nanoTime();
            steps.recordValue(nowNs - beforeNs);
        }
        caller.await(0);
        // The next variant may use another exchange, and so must begin with an order.
        commands += commands % 2;
        return new Timed(steps, System.nanoTime() - startNs);
    }
}
