package io.everbook.testkit.bench.cluster;

import io.everbook.testkit.bench.cluster.SustainedLoad.Cost;
import io.everbook.testkit.bench.cluster.SustainedLoad.Reader;
import io.everbook.testkit.process.HistoryProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.ReaderKey;
import io.everbook.testkit.process.ReleasedBuild;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import org.agrona.concurrent.SystemNanoClock;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures one build's whole venue: three sites, a gateway, and the history writer with PostgreSQL. */
final class VenueRun {
    static final String GATEWAY = "gateway";

    private static final double GATEWAY_LAG_SECONDS = 0.5;
    /** A busy writer commits once a second. */
    private static final double WRITER_LAG_SECONDS = 2.5;
    /** The rig keeps a gateway's files in memory. */
    private static final String SPOOL = "fix.spoolMb=256";

    private final Path jar;
    private final double warmUpSeconds;
    private final double seconds;
    private final StepLog progress;
    private Rig rig;
    private ReaderKey key;
    private SustainedLoad load;
    private boolean hasSettled = true;

    /** Another build lacks the settings for {@code fills} and {@code group}, which are then null. */
    record Result(
        Cost full, Cost fills, Cost group, Cost sites, long databaseBytes, long sentBytes, boolean hasSettled) {
    }

    /** The jar is that of another build, or null for this one. */
    VenueRun(final Path jar, final double warmUpSeconds, final double seconds, final StepLog progress) {
        this.jar = jar;
        this.warmUpSeconds = warmUpSeconds;
        this.seconds = seconds;
        this.progress = progress;
    }

    Result measure() {
        final ReplicationSettings settings =
            new ReplicationSettings(warmUpSeconds, SpotCustomers.IN_FLIGHT, Map.of("engine.risk", "SPOT"));
        final JavaCommand own = RunComponents.measuredSiteJava().flag("-Xmx1g");
        try (LoadDriver driver = new LoadDriver()) {
            final ExchangeCluster cluster = new ExchangeCluster(settings, driver.aeron(),
                jar == null ? own : ReleasedBuild.siteJava(own, jar).orElseThrow(), settings.clientMtu());
            return cluster.started(sites -> {
                rig = sites;
                key = new ReaderKey(rig, SpotCustomers.symbols());
                SpotCustomers.definitions().forEach(cluster::alsoDefine);
                cluster.alsoDefine(key.definition()).prepare(rig);
                final SpotCustomers customers =
                    new SpotCustomers(key.client().aeron(driver.aeron()), rig.workspace().disk().resolve("snapshot"));
                try (LoadClient client =
                    new LoadClient(List.of(customers), SystemNanoClock.INSTANCE, LoadDriver.backoff())) {
                    client.together(true);
                    load = new SustainedLoad(client, customers);
                    final Result venue = measureVenue(client, customers);
                    final Cost alone = measureSites(driver, customers.sequence());
                    return new Result(venue.full, venue.fills, venue.group, alone, venue.databaseBytes,
                        customers.bytesPerRecord(), hasSettled);
                }
            });
        }
    }

    private Result measureVenue(final LoadClient client, final SpotCustomers customers) {
        try (MeasuredGateway gateway = new MeasuredGateway(rig, key)) {
            gateway.start(readerJava(), SPOOL);
            final Cost full;
            final long bytes;
            try (MeasuredWriter writer = writer(client, "full-history")) {
                writer.start(readerJava());
                full = measure("the full history", writer, gateway, Double.MAX_VALUE);
                bytes = client.withoutLoad(writer::bytes) / customers.sequence();
            }
            if (jar != null) {
                return new Result(full, null, null, null, bytes, 0, hasSettled);
            }
            try (MeasuredWriter writer = writer(client, "fills-history")) {
                writer.start(readerJava(), "history.detail=FILLS");
                final Cost fills = measure("only orders with a fill", writer, gateway, Double.MAX_VALUE);
                gateway.start(readerJava(), SPOOL, "gateway.participants=" + SpotCustomers.firstTenth());
                final Cost group = measure("a gateway for a tenth of the sessions", writer, gateway, full.perSecond());
                return new Result(full, fills, group, null, bytes, 0, hasSettled);
            }
        }
    }

    private MeasuredWriter writer(final LoadClient client, final String name) {
        return client.withoutLoad(() -> new MeasuredWriter(url -> new HistoryProcess(rig, name, key, url)));
    }

    private JavaCommand readerJava() {
        return jar == null ? ReaderRate.java() : ReaderRate.java().classPath(jar.toAbsolutePath().toString());
    }

    private Cost measure(
        final String what, final MeasuredWriter writer, final MeasuredGateway gateway, final double maxRate) {
        final Map<String, Long> pids = sitePids();
        pids.put(GATEWAY, gateway.pid());
        pids.putAll(writer.pids());
        return measure(what, List.of(new Reader(gateway::sequence, GATEWAY_LAG_SECONDS),
            new Reader(writer::sequence, WRITER_LAG_SECONDS)), pids, maxRate);
    }

    /** The load generator is the first reader. */
    private Cost measureSites(final LoadDriver driver, final long sequence) {
        try (PassiveReader second = new PassiveReader(key.client().aeron(driver.aeron()),
            rig.workspace().disk().resolve("second snapshot"), sequence, progress)) {
            return measure("three sites with two readers", List.of(new Reader(second::sequence, GATEWAY_LAG_SECONDS)),
                sitePids(), Double.MAX_VALUE);
        }
    }

    private Cost measure(
        final String what, final List<Reader> readers, final Map<String, Long> pids, final double maxRate) {
        progress.accept((jar == null ? "this build" : "the other build") + ", " + what);
        hasSettled &= load.warmUp(readers, pids, warmUpSeconds);
        final Cost cost = load.measure(readers, pids, seconds, maxRate);
        progress.accept("%,.0f commands/s; CPU microseconds per command: %s".formatted(cost.perSecond(), cost.cpuUs()));
        return cost;
    }

    private Map<String, Long> sitePids() {
        final Map<String, Long> pids = new LinkedHashMap<>();
        final Map<String, Long> all = MeasuredCluster.pids(rig);
        all.keySet().stream().filter("leader"::equals).forEach(name -> pids.put(name, all.get(name)));
        all.keySet().stream().filter(name -> name.startsWith("follower"))
            .forEach(name -> pids.put("follower " + pids.size(), all.get(name)));
        return pids;
    }
}
