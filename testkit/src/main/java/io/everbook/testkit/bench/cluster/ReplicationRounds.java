package io.everbook.testkit.bench.cluster;

import io.aeron.Aeron;
import io.everbook.cli.support.Report;
import io.everbook.client.connection.Mtu;
import io.everbook.site.SiteDurability;
import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.demo.FailoverRun;
import io.everbook.testkit.process.JavaCommand;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs and reports the rounds of the replication benchmark. Only one cluster runs at a time, and their order is
 * reversed in every round.
 */
final class ReplicationRounds {
    private static final String ECHO = "echo";
    private static final String EXCHANGE = "exchange";
    private static final String AGAINST = "against";
    private static final String ROW = "%5s %-9s %11s %11s %13s %8s %8s";
    private static final double THOUSANDTHS = 1_000;
    private static final int MAX_ELECTIONS = 3;
    private final MessageSizes sizes = MessageSizes.ofScript();
    private final Map<String, Function<Aeron, MeasuredCluster>> sides = new LinkedHashMap<>();
    private final List<Map<String, RoundResult>> rounds = new ArrayList<>();
    private final ReplicationSettings settings;
    private final Report report;
    private final Consumer<String> progress;
    private int elections;

    /** Prepares the rounds. The other build may be null. */
    ReplicationRounds(
        final ReplicationSettings settings, final boolean withEcho, final JavaCommand other, final Report report,
        final Consumer<String> progress) {
        this.settings = settings;
        this.report = report;
        this.progress = progress;
        if (withEcho) {
            sides.put(ECHO, aeron -> new EchoCluster(settings, aeron, sizes));
        }
        sides.put(EXCHANGE, aeron -> new ExchangeCluster(settings, aeron));
        if (other != null) {
            sides.put(AGAINST, aeron -> new ExchangeCluster(settings.forOtherBuild(), aeron, other, Mtu.MAX_FRAME));
        }
    }

    /** Runs the rounds and reports the results. */
    void run() {
        describeFlow();
        describeStorage();
        report.line(ROW, "round", "side", "commands/s", "unbatched", "with readers", "p50, µs", "p99, µs");
        final List<String> order = new ArrayList<>(sides.keySet());
        for (int round = 1; round <= settings.rounds(); round++) {
            final Map<String, RoundResult> results = new TreeMap<>();
            for (final String side : order) {
                progress.accept("round " + round + " of " + settings.rounds() + ": " + side);
                final RoundResult result = measure(side);
                results.put(side, result);
                report.line(ROW, round, side, cell(result.throughput()), cell(result.oneByOne()),
                    cell(result.withReaders()), cell(result.p50Us()), cell(result.p99Us()));
            }
            rounds.add(results);
            Collections.reverse(order);
        }
        conclude();
    }

    /** Repeats a measurement that an election has interrupted. */
    private RoundResult measure(final String side) {
        while (true) {
            try (LoadDriver driver = new LoadDriver()) {
                return sides.get(side).apply(driver.aeron()).measure();
            } catch (final ElectionException ex) {
                if (++elections > MAX_ELECTIONS * settings.rounds()) {
                    throw ex;
                }
                progress.accept(ex.getMessage() + "; repeating it");
            }
        }
    }

    private void describeFlow() {
        final Map<String, Object> flow = new LinkedHashMap<>();
        final double commands = sizes.commands().length;
        flow.put("commandBytes", rounded(IntStream.of(sizes.commands()).sum() / commands));
        flow.put("answerBytes", rounded(IntStream.of(sizes.responses()).sum() / commands));
        flow.put("eventsPerCommand", rounded(sizes.events() / commands));
        flow.put("sessions", Script.SESSIONS);
        flow.put("window", settings.window());
        flow.put("rate", settings.rate());
        report.field("flow", flow).field("settings", settings.sites());
        report.line("Uncompressed, the flow averages %s bytes per command and %s bytes per response (%s events).",
            flow.get("commandBytes"), flow.get("answerBytes"), flow.get("eventsPerCommand"));
        report.line("Every side has %d sessions that send batches, with %d commands in flight or, for latency, %d/s.",
            Script.SESSIONS, settings.window(), settings.rate());
    }

    private void describeStorage() {
        final boolean syncs = SiteDurability.DISK_QUORUM.name().equals(settings.sites().get("durability"));
        final String log = "each member stores the Raft log and " + (syncs ? "syncs" : "does not sync")
            + " it before a response";
        final Map<String, String> storage = new LinkedHashMap<>();
        sides.keySet().forEach(side -> storage.put(side, log + (ECHO.equals(side) ? "; it stores nothing else"
            : "; it also journals every command with its events, and no response waits for a sync of the journal")));
        storage.forEach((side, text) -> report.line("%s: %s.", side, text));
        report.field("storage", storage);
    }

    private void conclude() {
        compare(ECHO, "");
        ratio("throughputRatioOneByOne", RoundResult::oneByOne, ECHO, RoundResult::oneByOne);
        ratio("throughputRatioWithReaders", RoundResult::withReaders, ECHO, RoundResult::throughput);
        compare(AGAINST, "Against");
        report.line("CPU µs per command in the last round:");
        rounds.get(rounds.size() - 1).forEach((side, result) -> {
            report.line("%s %s", side, result.workload().isEmpty() ? "" : result.workload());
            result.threads().forEach((process, threads) ->
                report.line("  %-14s %5.2f %s", process, result.cpu().get(process), threads));
        });
        report.field("elections", elections);
        report.line("%-28s %d (measurements repeated)", "elections without a fault", elections);
        report.field("rounds", rounds.stream().map(round -> round.keySet().stream()
            .collect(Collectors.toMap(side -> side, side -> round.get(side).described()))).toList());
    }

    private void compare(final String side, final String suffix) {
        ratio("throughputRatio" + suffix, RoundResult::throughput, side, RoundResult::throughput);
        ratio("p50Ratio" + suffix, RoundResult::p50Us, side, RoundResult::p50Us);
        ratio("p99Ratio" + suffix, RoundResult::p99Us, side, RoundResult::p99Us);
        ratio("p999Ratio" + suffix, RoundResult::p999Us, side, RoundResult::p999Us);
    }

    /** Reports the median ratio of the exchange to another side, if it was measured. */
    private void ratio(
        final String key, final ToDoubleFunction<RoundResult> own, final String side,
        final ToDoubleFunction<RoundResult> other) {
        if (sides.containsKey(side) && rounds.stream().anyMatch(round -> own.applyAsDouble(round.get(EXCHANGE)) > 0)) {
            final double median = rounded(FailoverRun.median(rounds.stream()
                .mapToDouble(round -> own.applyAsDouble(round.get(EXCHANGE)) / other.applyAsDouble(round.get(side)))
                .toArray()));
            report.field(key, median);
            report.line("%-28s %.3f", key, median);
        }
    }

    private static String cell(final double value) {
        return value > 0 ? Long.toString(Math.round(value)) : "-";
    }

    private static double rounded(final double value) {
        return Math.round(value * THOUSANDTHS) / THOUSANDTHS;
    }
}
