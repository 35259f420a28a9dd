package io.everbook.jmh.pipeline;

import io.everbook.api.Durability;
import io.everbook.cli.support.Report;
import io.everbook.jmh.engine.CyclicFlow;
import io.everbook.journal.Platform;
import io.everbook.testkit.bench.engine.PipelineOptions;
import io.everbook.testkit.bench.support.Machine;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the results of {@code bench pipeline}, and states what each exchange did to achieve them. */
final class PipelineReport {
    private final Map<String, Object> own = new LinkedHashMap<>();
    private final Map<String, Object> other = new LinkedHashMap<>();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Report report;
    private final PipelineOptions options;
    private final Results rounds;

    PipelineReport(final Report report, final PipelineOptions options, final Results rounds) {
        this.report = report;
        this.options = options;
        this.rounds = rounds;
    }

    void write(final CyclicFlow flow, final Contender everbook, final List<Contender> peers) {
        describe(flow);
        describeEverbook();
        if (!peers.isEmpty()) {
            describePeer();
        }
        report.line("%n%-26s %12s %14s %9s  %s", "", "Everbook", "exchange-core", "ratio", "best setting");
        for (final Figure figure : Figure.values()) {
            if (rounds.has(everbook, figure)) {
                row(figure, everbook, rounds.ranking(peers, figure));
            }
        }
        report.line("%nMedians of %d rounds.%s", options.rounds(), options.rate() == 0 ? ""
            : " Latency is open loop, at " + options.rate() + " commands/s, over the commands of all rounds.");
        report.field("everbook", own);
        if (!peers.isEmpty()) {
            other.put("settings", settings);
            report.field("exchange-core", other);
        }
    }

    /** Shows how much the CPU ratio depends on the waiting of exchange-core's threads. */
    void writeBounds(final Contender everbook, final Contender serial, final Contender untuned) {
        final double withoutWaiting = rounds.ratio(everbook, serial, Figure.CPU);
        final double withoutTuning = rounds.ratio(everbook, untuned, Figure.CPU);
        report.field("cpuRatioWithoutWaiting", withoutWaiting).field("cpuRatioUntuned", withoutTuning);
        report.line("The threads of exchange-core spin while they wait, so the CPU ratio depends on its settings:");
        report.line("  %.2f with its authors' ring and group sizes (%s)", withoutTuning, PeerSetting.STANDARD);
        report.line("  %.2f with its stages called on one thread, which never waits", withoutWaiting);
    }

    /** Shows the other variants, and their ratios to exchange-core and to the other build. */
    void writeVariants(
        final Map<Variant, Contender> variants, final List<Contender> against, final List<Contender> peers) {
        report.line("%nA batch has up to %d commands. A venue has %,d sessions, and a snapshot every %,d commands.",
            BatchPipeline.CAPACITY, Pipeline.ACCOUNTS, EverbookPipeline.SNAPSHOT_COMMANDS);
        report.line("Its CPU time includes a further snapshot at the end of each round.");
        report.line("The controls are %s.", MarketsPipeline.CONTROLS);
        report.line("%n%-26s%s", "", cells(figure -> figure.key));
        variants.forEach((variant, contender) -> {
            values(variant.key, contender);
            if (variant == Variant.CONTROLS) {
                ratios(variant.key, contender, "no controls", List.of(variants.get(Variant.MARKETS)));
            } else if (variant != Variant.MARKETS) {
                ratios(variant.key, contender, "exchange-core", peers);
                ratios(key(variant.key, "against"), contender, "the other build", against);
            }
        });
        against.forEach(other -> values("against", other));
    }

    /** Shows the contenders of which only the latency is measured. */
    void writePaced(final List<Contender> large, final Contender idle) {
        if (options.rate() == 0) {
            return;
        }
        if (!large.isEmpty()) {
            final List<Contender> other = large.subList(1, large.size());
            report.field("resting", options.resting());
            values("largeVenue", large.get(0));
            ratios("largeVenueAgainst", large.get(0), "the other build", other);
            other.forEach(venue -> values("largeVenueAgainst", venue));
        }
        values("idleLoop", idle);
    }

    private void values(final String key, final Contender contender) {
        final Map<String, Long> values = new LinkedHashMap<>();
        Stream.of(Figure.values()).filter(figure -> rounds.has(contender, figure))
            .forEach(figure -> values.put(figure.key, Math.round(rounds.value(contender, figure))));
        if (!key.isEmpty()) {
            report.field(key, values);
        }
        report.line("%-26s%s", contender.name(),
            cells(figure -> values.containsKey(figure.key) ? String.format(Locale.ROOT, "%,d", values.get(figure.key))
                : ""));
    }

    private void ratios(final String key, final Contender contender, final String name, final List<Contender> others) {
        final Map<Figure, String> ratios = new EnumMap<>(Figure.class);
        for (final Figure figure : Figure.values()) {
            final List<Contender> ranking = rounds.ranking(others, figure);
            if (rounds.has(contender, figure) && !ranking.isEmpty()) {
                final double ratio = rounds.ratio(contender, ranking.get(0), figure);
                report.field(key(key, figure.ratioKey), ratio);
                ratios.put(figure, String.format(Locale.ROOT, "%.3g", ratio));
            }
        }
        if (!ratios.isEmpty()) {
            report.line("  ratio to %-15s%s", name, cells(figure -> ratios.getOrDefault(figure, "")));
        }
    }

    private static String key(final String prefix, final String name) {
        return prefix.isEmpty() ? name : prefix + Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static String cells(final Function<Figure, String> text) {
        return Stream.of(Figure.values()).filter(figure -> figure != Figure.BYTES)
            .map(figure -> "%13s".formatted(text.apply(figure))).collect(Collectors.joining()).stripTrailing();
    }

    private void describe(final CyclicFlow flow) {
        final Map<String, Object> cycle = flow.expected(flow.size()).summary();
        Machine.describe(report);
        report.line("Flow %s: %,d commands and %,d trades per cycle. Every round made the reference book's trades.",
            options.source(), flow.size(), cycle.get("trades"));
        cycle.put("commands", flow.size());
        report.field("flow", options.flow()).field("source", options.source()).field("cycle", cycle)
            .field("tradesEqual", true).field("durability", options.durability().name()).field("rate", options.rate())
            .field("latencySeconds", options.latencySeconds());
    }

    private void describeEverbook() {
        report.line("%nEverbook, embedded, with spot risk and fees");
        fact(own, "called", "on the sender's thread, without a queue");
        fact(own, "stores", "each command with all its events and a chained checksum");
        fact(own, "syncs", options.durability() == Durability.DISK
            ? "before it responds: one fsync for up to " + EverbookPipeline.GROUP + " commands"
            : "nothing: it writes to the page cache of a file in " + options.directory());
        fact(own, "snapshots", "none");
    }

    private void describePeer() {
        report.line("exchange-core, with spot risk and fees");
        fact(other, "called", "through its ring buffer, which five threads process");
        fact(other, "stores", "commands without events, compressed with LZ4 in large batches");
        fact(other, "syncs", options.durability() == Durability.DISK
            ? "before it responds: one O_DSYNC write for each batch"
            : (Platform.hasSharedMemory() ? "nothing: its O_DSYNC writes go to memory, in "
                : "each batch, which slows it: this system has no shared memory, so it writes to ")
                + PipelineBenchmark.MEMORY);
        fact(other, "snapshots", "none");
    }

    private void fact(final Map<String, Object> side, final String key, final String text) {
        side.put(key, text);
        report.line("  %-10s %s", key, text);
    }

    private void row(final Figure figure, final Contender everbook, final List<Contender> ranking) {
        own.put(figure.key, Math.round(rounds.value(everbook, figure)));
        if (ranking.isEmpty()) {
            report.line("%-26s %,12d", figure.label, own.get(figure.key));
            return;
        }
        final Contender best = ranking.get(0);
        final double ratio = rounds.ratio(everbook, best, figure);
        other.put(figure.key, Math.round(rounds.value(best, figure)));
        settings.put(figure.key, best.name());
        report.line("%-26s %,12d %,14d %9.3g  %s",
            figure.label, own.get(figure.key), other.get(figure.key), ratio, best.name());
    }
}
