package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Feature;
import io.everbook.cli.admin.OperatorOptions;
import io.everbook.cli.admin.OperatorSession;
import io.everbook.cli.admin.SiteOptions;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.client.connection.Mtu;
import io.everbook.site.PeerStatus;
import io.everbook.testkit.bench.support.Machine;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Implements {@code everbook bench cluster}, which measures running sites with an open loop at increasing rates. */
@Command(
    name = "cluster",
    description = "Measure the latency of your running sites at a series of rates. This writes to their journals.")
public final class ClusterCommand implements Callable<Integer> {
    private static final int MAX_RATE = 10_000_000;
    private static final int FIRST_ID = 2_000_000_000;
    private static final int IDS = 100_000_000;
    /** A generous allowance for the journal and the Raft log. */
    private static final int DISK_BYTES_PER_COMMAND = 500;
    private static final long STATUS_TIMEOUT_MS = 5_000;
    private static final long KEY_MARGIN_SECONDS = 3_600;

    @Spec
    private CommandSpec spec;

    @Mixin
    private SiteOptions sites;

    @Mixin
    private OperatorOptions operator;

    @Mixin
    private Report report;

    @Option(names = "--rates", paramLabel = "N", split = ",", defaultValue = "1000,10000,25000,50000,100000,200000",
        description = "Commands per second. The series ends at the first rate that is not sustained (default:"
            + " ${DEFAULT-VALUE}).")
    private SortedSet<Integer> rates;

    @Option(names = "--seconds", paramLabel = "SECONDS", defaultValue = "10",
        description = "Seconds of measurement at each rate (default: ${DEFAULT-VALUE}).")
    private double seconds;

    @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "5",
        description = "Seconds of unmeasured load at each rate (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds;

    @Option(names = "--sessions", paramLabel = "N", defaultValue = "4",
        description = "Number of sessions, each with up to 1,024 commands in flight (default: ${DEFAULT-VALUE}).")
    private int sessions;

    @Option(names = "--mtu", paramLabel = "N", defaultValue = "" + Mtu.DEFAULT,
        description = "MTU in bytes of the commands sent (default: ${DEFAULT-VALUE}).")
    private int mtu;

    @Option(names = "--spin", description = "Busy-spin in the load generator, which then needs two free cores.")
    private boolean spin;

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "bench-cluster",
        description = "New or empty directory for the HdrHistogram logs and the chart (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(names = "--yes", description = "Run the benchmark. Without this option, only describe what it would do.")
    private boolean confirmed;

    public ClusterCommand() {
    }

    @Override
    public Integer call() throws IOException {
        checkOptions();
        final String effects = effects();
        if (!confirmed) {
            throw new EverbookException(effects + " Nothing was sent; add --yes to run it.");
        }
        prepareOutput();
        checkSites();
        final StepLog progress = new StepLog(spec.commandLine().getErr());
        progress.accept(effects);
        final int id = FIRST_ID + ThreadLocalRandom.current().nextInt(IDS);
        final BenchVenue venue = new BenchVenue(id, sessions);
        final Closeable removal = () -> venue.remove(() -> operator.logOn(sites.client()));
        try (removal) {
            try (OperatorSession session = operator.logOn(sites.client())) {
                progress.accept("defining instrument, participant and account " + id);
                venue.define(session, TimeUnit.SECONDS.toNanos(Instant.now().getEpochSecond() + KEY_MARGIN_SECONDS
                    + (long) (2 * rates.size() * (warmUpSeconds + seconds))));
            }
            Machine.describe(report);
            report.field("id", id).field("sessions", sessions).field("directory", out.toString())
                .field("rates", measure(venue, progress).stream().map(RateResult::described).toList())
                .line("The histograms and latency.svg are in %s", out);
        }
        report.end();
        return ExitCode.DONE;
    }

    private void checkOptions() {
        OptionRange.positive(spec, "--seconds");
        OptionRange.within(spec, 0, TimeUnit.HOURS.toSeconds(1), "--seconds", "--warm-up");
        OptionRange.within(spec, 1, 64, "--sessions");
        OptionRange.within(spec, Mtu.MIN, Mtu.MAX, "--mtu");
        if (rates.isEmpty() || rates.first() < 1 || rates.last() > MAX_RATE) {
            throw new ParameterException(spec.commandLine(), "--rates must be from 1 to " + MAX_RATE + ", not "
                + String.join(",", spec.findOption("--rates").originalStringValues()));
        }
    }

    private String effects() {
        final double commands = rates.stream().mapToDouble(rate -> rate * (warmUpSeconds + seconds)).sum();
        return String.format(Locale.ROOT, "This benchmark writes up to %,.0f commands to the journals of %s. Allow"
            + " %,.0f MB on each site. It delays other clients, and permanently uses one instrument, one participant,"
            + " one account and %d sessions of the exchange's limits.", commands,
            sites.members().stream().map(site -> site.name() + " (" + site.ingress() + ")")
                .collect(Collectors.joining(", ")), Math.ceil(commands * DISK_BYTES_PER_COMMAND / 1e6), sessions);
    }

    private void prepareOutput() {
        out.toFile().mkdirs();
        final String[] files = out.toFile().list();
        if (files == null || files.length > 0 || !Files.isWritable(out)) {
            throw new EverbookException("--out must be a new or empty directory that is writable, not " + out);
        }
    }

    private void checkSites() {
        final Collection<PeerStatus> statuses = sites.statuses(operator.credentials(), STATUS_TIMEOUT_MS).values();
        final PeerStatus leader = statuses.stream().filter(PeerStatus::leads).findAny().orElseThrow(
            () -> new EverbookException("no leader reported its status; check the sites with 'everbook status'"));
        if (!Feature.KEYS.isIn(leader.logicVersion())) {
            throw new EverbookException("the benchmark needs logic version " + Feature.KEYS.since() + " or later, but"
                + " the exchange is at " + leader.logicVersion() + "; run 'everbook upgrade commit' first");
        }
        report.field("leader", leader.name()).field("logicVersion", leader.logicVersion())
            .line("The leader is %s, at logic version %d", leader.name(), leader.logicVersion());
    }

    /** The files are written after each rate, so that a failure at a higher rate does not lose them. */
    private List<RateResult> measure(final BenchVenue venue, final StepLog progress) throws IOException {
        final List<RateResult> results = new ArrayList<>();
        try (LoadDriver driver = new LoadDriver(idle());
            LoadClient client = new LoadClient(
                venue.open(() -> sites.client().aeron(driver.aeron()).mtu(mtu)), SystemNanoClock.INSTANCE, idle())) {
            client.together(true);
            report.line("%10s %10s %10s %10s %10s %10s", "offered/s", "achieved/s", "p50, µs", "p99, µs", "p99.9, µs",
                "max, µs");
            for (final int rate : rates) {
                progress.accept(rate + " commands/s");
                client.paced(warmUpSeconds, rate);
                final RateResult result = RateResult.measure(client, seconds, rate);
                results.add(result);
                result.write(out);
                Files.writeString(out.resolve("latency.svg"), LatencyChart.of(results));
                report.line("%10d %10d %10.0f %10.0f %10.0f %10.0f%s", rate, result.throughput(), result.us(50),
                    result.us(99), result.us(99.9), result.us(100), result.isSustained() ? "" : "  not sustained");
                if (!result.isSustained()) {
                    break;
                }
            }
        }
        return results;
    }

    private IdleStrategy idle() {
        return spin ? BusySpinIdleStrategy.INSTANCE : LoadDriver.backoff();
    }
}
