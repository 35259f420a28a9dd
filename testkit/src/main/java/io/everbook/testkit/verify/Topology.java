package io.everbook.testkit.verify;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.Table;
import io.everbook.testkit.fault.network.Link;
import io.everbook.testkit.fault.network.LinkFault;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;
import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The script of {@code everbook plan}. It adds delays between three members, but not on client links. It measures and
 * kills the leader, and repeats this with the next leader.
 */
final class Topology implements RunScript {
    static final int WAYS = 3;

    private static final long WARM_MS = 6_000;
    private static final long MEASURE_MS = 5_000;
    private static final int[][] ENDS = {{0, 1}, {0, 2}, {1, 2}};

    private final List<Lead> leads = new ArrayList<>();
    private final List<Double> roundTripsMs;

    /** What was measured while one site led, and when it was killed. */
    record Lead(int leader, double p50Ms, double p99Ms, long commandsASecond, double gigabytesADay, long gapMs) {
    }

    Topology(final List<Double> roundTripsMs) {
        this.roundTripsMs = roundTripsMs;
    }

    @Override
    public void play(final RunContext context) {
        for (int way = 0; way < WAYS; way++) {
            context.targets().links().impose(
                LinkFault.delayed(Duration.ofNanos(Math.round(roundTripsMs.get(way) * 1e6 / 2)), Duration.ZERO),
                Link.between(List.of(VerifyConfig.SITES.get(ENDS[way][0])),
                    List.of(VerifyConfig.SITES.get(ENDS[way][1]))));
        }
        context.targets().links().bypassSoundLinks();
        leads.add(measure(context));
        leads.add(measure(context));
    }

    private static Lead measure(final RunContext context) {
        context.clients().flow(true);
        context.steady(WARM_MS);
        final SiteProcess leader = context.targets().leader()
            .orElseThrow(() -> new EverbookException("there is no leader"));
        context.clients().takeRoundTrips();
        final double bytes = aSecond(context, () -> followersBytes(context, leader));
        final Histogram roundTrips = context.clients().takeRoundTrips();
        final long most = throughput(context);
        return new Lead(leader.member() + 1, roundTrips.getValueAtPercentile(50) / 1e6,
            roundTrips.getValueAtPercentile(99) / 1e6, most, bytes * TimeUnit.DAYS.toSeconds(1) / 1e9, kill(context));
    }

    private static long throughput(final RunContext context) {
        context.clients().floodByAll(TimeUnit.MILLISECONDS.toNanos(MEASURE_MS));
        final long most = Math.round(aSecond(context, context.clients()::answered));
        context.steady(1_000);
        return most;
    }

    private static long kill(final RunContext context) {
        final ActiveFault struck = context.strike(FaultKind.KILL_LEADER);
        context.requireAnswers("the loss of the leader");
        struck.last(1_000).recover();
        struck.record().measure(context.clients().answerTimes());
        return TimeUnit.NANOSECONDS.toMillis(struck.record().gapNs());
    }

    private static double aSecond(final RunContext context, final LongSupplier count) {
        final long before = count.getAsLong();
        final long startNs = System.nanoTime();
        context.steady(MEASURE_MS);
        return (count.getAsLong() - before) * 1e9 / (System.nanoTime() - startNs);
    }

    /** Clients communicate only with the leader, so the followers' traffic is the traffic between providers. */
    private static long followersBytes(final RunContext context, final SiteProcess leader) {
        return context.targets().sites().stream().filter(site -> site != leader).mapToLong(Topology::bytes).sum();
    }

    private static long bytes(final SiteProcess site) {
        try (Stream<String> lines = Files.lines(Path.of("/proc", Long.toString(site.pid()), "net", "dev"))) {
            return lines.map(line -> line.strip().split("[:\\s]+")).skip(2).filter(words -> !words[0].equals("lo"))
                .mapToLong(words -> Long.parseLong(words[1]) + Long.parseLong(words[9])).sum();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    void report(final Report report) {
        final Table table =
            new Table(">leader", ">p50, ms", ">p99, ms", ">max commands/s", ">GB a day", ">failover, ms");
        leads.forEach(lead -> table.row(Table.Tone.PLAIN, lead.leader(), tenths(lead.p50Ms()), tenths(lead.p99Ms()),
            lead.commandsASecond(), tenths(lead.gigabytesADay()), lead.gapMs()));
        report.line("The results assume no delay between clients and the leader.");
        table.print(report);
        report.field("leads", leads).end();
    }

    private static String tenths(final double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
