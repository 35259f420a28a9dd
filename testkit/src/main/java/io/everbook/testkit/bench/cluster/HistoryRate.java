package io.everbook.testkit.bench.cluster;

import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.process.HistoryProcess;
import io.everbook.testkit.process.ReaderKey;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import org.agrona.concurrent.SystemNanoClock;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares the history writer with that of a release, and the writer and a gateway with three sites. Each works alone
 * on the flow of {@link SpotCustomers}. Not thread-safe.
 */
public final class HistoryRate {
    /** Every release that has a history writer knows this version. */
    private static final String RELEASED_LOGIC_VERSION = "7";
    private static final double FULL_LOAD_SECONDS = 5;
    private static final double STEP_SECONDS = 0.05;
    private static final double NS_PER_SECOND = 1e9;

    private final Map<String, Object> figures = new LinkedHashMap<>();
    private final List<String> failed = new ArrayList<>();
    private final double seconds;
    private final Path against;
    private final StepLog progress;
    private long records;
    private Rig rig;
    private ReaderKey key;
    private SpotCustomers customers;
    private LoadClient client;

    /**
     * Prepares a run.
     *
     * @param seconds the duration of the sites' warm-up, and of the live load.
     * @param records the length of the journal that the writers store.
     * @param against the jar of a release, or null.
     * @param live receives the progress.
     */
    public HistoryRate(final double seconds, final long records, final Path against, final PrintWriter live) {
        this.seconds = seconds;
        this.records = records;
        this.against = against;
        progress = new StepLog(live);
    }

    /**
     * Runs the benchmark once.
     *
     * @return its figures by name.
     */
    public Map<String, Object> measure() {
        final Map<String, String> sites = new HashMap<>(Map.of("engine.risk", "SPOT"));
        if (against != null) {
            sites.put(ReplicationSettings.LOGIC_VERSION, RELEASED_LOGIC_VERSION);
        }
        final ReplicationSettings settings = new ReplicationSettings(seconds, SpotCustomers.IN_FLIGHT, sites);
        try (LoadDriver driver = new LoadDriver()) {
            final ExchangeCluster cluster = new ExchangeCluster(
                settings, driver.aeron(), RunComponents.measuredSiteJava().flag("-Xmx1g"), settings.clientMtu());
            return cluster.started(group -> {
                rig = group;
                key = new ReaderKey(rig, SpotCustomers.symbols());
                SpotCustomers.definitions().forEach(cluster::alsoDefine);
                cluster.alsoDefine(key.definition()).prepare(rig);
                customers =
                    new SpotCustomers(key.client().aeron(driver.aeron()), rig.workspace().disk().resolve("snapshot"));
                return measure(cluster, group);
            });
        }
    }

    /** {@return whether the writer has stored fees, and all compared tables were equal} */
    public boolean hasPassed() {
        return failed.isEmpty();
    }

    private Map<String, Object> measure(final ExchangeCluster cluster, final Rig sites) {
        try (LoadClient load = new LoadClient(List.of(customers), SystemNanoClock.INSTANCE, LoadDriver.backoff())) {
            client = load;
            client.together(true);
            progress.accept("three sites decide " + records + " commands of " + SpotCustomers.COUNT + " sessions");
            while (customers.sequence() < records) {
                client.windowed(STEP_SECONDS, SpotCustomers.IN_FLIGHT);
            }
            records = end();
            put("records", records);
            final double writerRate = measureWriter();
            final double sitesRate = measureSites(cluster, sites);
            put("ratio", Timed.rounded(writerRate / sitesRate));
            measureGateway(sitesRate);
            figures.put("failed", failed);
            return figures;
        }
    }

    private double measureWriter() {
        try (MeasuredWriter writer = client.withoutLoad(() -> writer(HistoryProcess.NAME))) {
            final double rate = client.withoutLoad(() -> store(writer));
            progress.accept("the writer follows a live load of half its rate");
            final long first = end();
            final CpuMeter cpu = writer.meter();
            put("livePerSecond", Math.round(client.windowed(seconds, SpotCustomers.IN_FLIGHT, rate / 2)));
            final long last = end();
            final long endNs = System.nanoTime();
            client.withoutLoad(() -> ReaderRate.await(writer::sequence, last));
            put("liveCatchUpSeconds", Timed.rounded((System.nanoTime() - endNs) / NS_PER_SECOND));
            put("liveCpuUsPerRecord", cpu.perCommand(last - first));
            return rate;
        }
    }

    private MeasuredWriter writer(final String name) throws SQLException {
        return new MeasuredWriter(url -> new HistoryProcess(rig, name, key, url));
    }

    private double store(final MeasuredWriter writer) throws SQLException {
        progress.accept("the writer stores the journal");
        final ReaderRate rate = writer.store(ReaderRate.java(), records);
        final double bytes = writer.bytesPerRecord(records, progress);
        final double rows = Stream.of("orders", "executions", "trades", "fills", "postings", "candles")
            .mapToLong(table -> writer.number("SELECT COUNT(*) FROM " + table)).sum();
        final double fees = writer.number("SELECT COUNT(*) FROM fills WHERE fee > 0");
        put("writerPerSecond", Math.round(rate.perSecond()));
        put("cpuUsPerRecord", rate.cpuUsPerRecord());
        put("bytesPerRecord", Math.round(bytes));
        put("rowsPerRecord", Timed.rounded(rows / records));
        put("rowsPerSecond", Math.round(rate.perSecond() * rows / records));
        check("feesPerRecord", Timed.rounded(fees / records), fees > 0);
        if (against != null) {
            try (MeasuredWriter released = writer("released")) {
                compareCost(released, rate.totalCpuUs(), bytes);
                compareRows(released, writer);
            }
        }
        return rate.perSecond();
    }

    private void compareCost(final MeasuredWriter released, final double cpuUs, final double bytes) {
        progress.accept("the writer of " + against + " stores the journal");
        final ReaderRate rate = released.store(ReaderRate.java().classPath(against.toString()), records);
        released.kill();
        final double releasedBytes = released.bytesPerRecord(records, progress);
        put("againstPerSecond", Math.round(rate.perSecond()));
        put("againstCpuUsPerRecord", rate.cpuUsPerRecord());
        put("againstBytesPerRecord", Math.round(releasedBytes));
        put("againstCpuRatio", Timed.rounded(cpuUs / rate.totalCpuUs()));
        put("againstBytesRatio", Timed.rounded(bytes / releasedBytes));
    }

    private void compareRows(final MeasuredWriter released, final MeasuredWriter writer) {
        final List<String> queries = released.digestQueries();
        final List<String> expected = released.digests(queries);
        check("tablesCompared", queries.size(), !queries.isEmpty());
        checkEqual("tablesEqual", expected, writer.digests(queries));
        if (released.hasOlderSchema()) {
            progress.accept("the writer migrates the release's database, and is killed once");
            released.migrateWithKill();
            checkEqual("migratedTablesEqual", expected, released.digests(queries));
        }
    }

    private void checkEqual(final String name, final List<String> expected, final List<String> found) {
        for (int i = 0; i < expected.size(); i++) {
            if (!expected.get(i).equals(found.get(i))) {
                progress.accept("table, rows and hash are " + found.get(i) + "; expected " + expected.get(i));
            }
        }
        check(name, expected.equals(found), expected.equals(found));
    }

    private double measureSites(final ExchangeCluster cluster, final Rig sites) {
        progress.accept("three sites at full load");
        cluster.warmUp(client, 1);
        final CpuMeter cpu = new CpuMeter(MeasuredCluster.pids(sites));
        final long first = client.answered();
        final int connections = customers.connections();
        final double rate = client.windowed(Math.min(seconds, FULL_LOAD_SECONDS), SpotCustomers.IN_FLIGHT);
        client.drain();
        if (customers.connections() != connections) {
            throw new ElectionException("the load lost its connection while the sites were timed");
        }
        put("sitesPerSecond", Math.round(rate));
        put("sitesCpuUsPerRecord", cpu.perCommand(client.answered() - first));
        put("sentBytesPerRecord", customers.bytesPerRecord());
        return rate;
    }

    private void measureGateway(final double sitesRate) {
        final long last = end();
        progress.accept("a gateway reads " + last + " records");
        try (MeasuredGateway gateway = new MeasuredGateway(rig, key)) {
            final ReaderRate rate = client.withoutLoad(() -> gateway.read(last));
            put("gatewayPerSecond", Math.round(rate.perSecond()));
            put("gatewayCpuUsPerRecord", rate.totalCpuUs());
            put("gatewayRatio", Timed.rounded(rate.perSecond() / sitesRate));
        }
    }

    private long end() {
        client.drain();
        return customers.sequence();
    }

    private void check(final String name, final Object value, final boolean holds) {
        put(name, value);
        if (!holds) {
            failed.add(name);
        }
    }

    private void put(final String name, final Object value) {
        figures.put(name, value);
        progress.accept(name + ": " + value);
    }
}
