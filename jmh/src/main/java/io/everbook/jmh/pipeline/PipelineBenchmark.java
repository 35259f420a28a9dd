package io.everbook.jmh.pipeline;

import io.everbook.api.Durability;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.jmh.engine.CyclicFlow;
import io.everbook.journal.Platform;
import io.everbook.testkit.bench.engine.PipelineOptions;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The child process of {@code bench pipeline}. It warms up, finds exchange-core's best settings in short trials, and
 * then measures the exchanges in alternating rounds. Only one exchange is open at a time, so all CPU time of the
 * process belongs to that exchange and its sender.
 */
@Command(name = "pipeline")
public final class PipelineBenchmark implements Callable<Integer> {
    /** exchange-core always writes its journal with O_DSYNC, which costs nothing in shared memory. */
    static final Path MEMORY = Platform.sharedMemory();

    private static final int WARM_UPS = 2;
    private static final int MAX_WARM_UPS = 8;
    /** The JIT has settled once its compilations take less than this share of a warm-up pass. */
    private static final double SETTLED_SHARE = 0.05;
    private static final int LATENCY_DIVISOR = 10;
    private static final long TRIAL_NS = TimeUnit.MILLISECONDS.toNanos(600);

    @Mixin
    private Report report;

    @Mixin
    private PipelineOptions options;

    private final Results trials = new Results();
    private final Results rounds = new Results();
    private final Map<Contender, Double> bytesPerCommand = new HashMap<>();
    private final Map<Variant, Contender> variants = new EnumMap<>(Variant.class);
    /** The other build, if there is one. */
    private final List<Contender> against = new ArrayList<>();
    /** The large venue of this build and then of the other, if there are any. */
    private final List<Contender> large = new ArrayList<>();
    private CyclicFlow flow;
    private CyclicFlow spreadFlow;

    private PipelineBenchmark() {
    }

    /**
     * Runs the benchmark and exits.
     *
     * @param arguments the options of {@code bench pipeline}.
     */
    public static void main(final String... arguments) {
        System.exit(commandLine().execute(arguments));
    }

    private static CommandLine commandLine() {
        return new CommandLine(new PipelineBenchmark()).setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionExceptionHandler((failure, command, parsed) -> {
                command.getErr().println(
                    "everbook: " + (failure instanceof EverbookException ? failure.getMessage() : failure));
                return ExitCode.NOT_ABLE;
            });
    }

    @Override
    public Integer call() throws IOException {
        final List<PeerSetting> settings = options.peer().isEmpty()
            ? PeerSetting.candidates(Runtime.getRuntime().availableProcessors())
            : options.peer().stream().map(PeerSetting::parse).distinct().toList();
        final Path disk = scratch(options.directory());
        final Path peerDirectory = options.durability() == Durability.DISK ? disk : scratch(MEMORY);
        for (final Variant variant : Variant.values()) {
            variants.put(variant, Contender.everbook(disk, options.durability(), variant));
        }
        final Contender everbook = variants.get(Variant.SINGLE);
        final Contender idle = Contender.idleLoop(disk);
        final Contender serial = Contender.serialPeer(peerDirectory);
        final Contender untuned = Contender.untunedPeer(peerDirectory);
        final List<Contender> peers = options.alone() ? List.of()
            : settings.stream().map(setting -> Contender.peer(peerDirectory, setting)).toList();
        flow = CyclicFlow.of(options.source());
        spreadFlow = CyclicFlow.of(options.source(), MarketsPipeline.INSTRUMENTS);
        try {
            addOptional(disk);
            for (int pass = 0; pass < WARM_UPS && !options.alone(); pass++) {
                warmUp(List.of(serial, peers.get(0)), List.of(serial, peers.get(0)));
            }
            tryOut(peers);
            // At a moderate rate a batch holds one command, so two more latency runs would only repeat these.
            final List<Contender> paced = large.isEmpty() ? builds(Variant.VENUE_BATCH) : new ArrayList<>(large);
            paced.add(idle);
            final List<Contender> saturated =
                builds(Variant.BATCH, Variant.VENUE, Variant.VENUE_BATCH, Variant.MARKETS, Variant.CONTROLS);
            settle(saturated, paced);
            measure(saturated, paced, options.alone() ? List.of() : List.of(serial, untuned), peers);
        } catch (final Round.WrongTradesException e) {
            report.line("TRADES DIFFER: %s", e.getMessage());
            report.field("tradesEqual", false).field("difference", e.getMessage()).end();
            return ExitCode.CHECK_FAILED;
        }
        final PipelineReport results = new PipelineReport(report, options, rounds);
        results.write(flow, everbook, peers);
        if (!options.alone()) {
            results.writeBounds(everbook, serial, untuned);
        }
        results.writeVariants(variants, against, peers);
        results.writePaced(large, idle);
        report.field("trials", trials.described()).field("rounds", rounds.described()).end();
        return ExitCode.DONE;
    }

    private void addOptional(final Path disk) throws IOException {
        if (options.resting() > 0) {
            large.add(Contender.largeVenue(disk, options.durability(), options.resting()));
        }
        if (options.against() != null) {
            final OtherBuild other = OtherBuild.load(options.against(), disk, options.durability(), flow);
            against.add(other.contender(0));
            if (options.resting() > 0) {
                large.add(other.contender(options.resting()));
            }
        }
    }

    /** Creates a directory that is deleted even if the run is interrupted. */
    private static Path scratch(final Path parent) throws IOException {
        if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
            throw new EverbookException("the journals need a writable directory, but " + parent + " is not one; "
                + (parent.equals(MEMORY) ? "use --durability DISK" : "set another with --dir"));
        }
        final Path directory = Files.createTempDirectory(parent, "everbook-bench-");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(directory.toFile(), true)));
        return directory;
    }

    /** Lists the contenders so that the other build's turn is next to those that it is compared with. */
    private List<Contender> builds(final Variant... others) {
        final List<Contender> builds = new ArrayList<>(List.of(variants.get(Variant.SINGLE)));
        builds.addAll(against);
        Stream.of(others).map(variants::get).forEach(builds::add);
        return builds;
    }

    /** Warms up until the JIT compiler has little left to do, so that all builds are equally warm. */
    private void settle(final List<Contender> saturated, final List<Contender> paced) throws IOException {
        final CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        double share = 1;
        for (int pass = 0; pass < WARM_UPS || share >= SETTLED_SHARE && pass < MAX_WARM_UPS; pass++) {
            final long compiledMs = compiler.getTotalCompilationTime();
            final long startNs = System.nanoTime();
            warmUp(saturated, paced);
            share = (double) TimeUnit.MILLISECONDS.toNanos(compiler.getTotalCompilationTime() - compiledMs)
                / (System.nanoTime() - startNs);
            System.err.printf(Locale.ROOT, "warm-up: the JIT compiler was busy for %.0f %% of the pass%n", 100 * share);
        }
        report.field("jitSettled", share < SETTLED_SHARE);
        if (share >= SETTLED_SHARE) {
            report.line("The JIT compiler was still busy after the warm-up, so results are low; raise --commands.");
        }
    }

    private void warmUp(final List<Contender> saturated, final List<Contender> paced) throws IOException {
        for (final Contender contender : saturated) {
            throughput("warm-up", contender, Long.MAX_VALUE);
        }
        if (options.rate() > 0) {
            for (final Contender contender : paced) {
                latency("warm-up", contender, options.commands() / LATENCY_DIVISOR / 4);
            }
        }
    }

    private void tryOut(final List<Contender> peers) throws IOException {
        for (final Contender peer : peers) {
            trials.add(peer, throughput("trial", peer, TRIAL_NS));
            if (options.rate() > 0) {
                trials.add(peer, latency("trial", peer, options.commands() / LATENCY_DIVISOR / 2));
            }
        }
    }

    private void measure(final List<Contender> ownSaturated, final List<Contender> ownPaced,
        final List<Contender> bounds, final List<Contender> peers) throws IOException {
        final List<Contender> saturated = winners(peers, Figure.CPU, Figure.WALL);
        final List<Contender> paced = winners(peers, Figure.P50, Figure.P99);
        saturated.addAll(ownSaturated);
        if (options.rate() > 0) {
            paced.addAll(ownPaced);
        }
        for (int round = 1; round <= options.rounds(); round++) {
            final String step = "round " + round + " of " + options.rounds();
            for (final Contender next : saturated) {
                warmPageCache(next, options.commands());
                rounds.add(next, throughput(step, next, Long.MAX_VALUE));
            }
            for (final Contender next : bounds) {
                warmPageCache(next, options.commands());
                rounds.add(next, throughput(step, next, TRIAL_NS));
            }
            for (final Contender next : paced) {
                final int commands =
                    peers.contains(next) ? options.commands() / LATENCY_DIVISOR : options.latencyCommands();
                warmPageCache(next, commands);
                rounds.add(next, latency(step, next, commands));
            }
            Collections.reverse(saturated);
            Collections.reverse(paced);
        }
    }

    /** Returns the best setting for each figure. A trial is noisy, so a single winner is joined by the runner-up. */
    private List<Contender> winners(final List<Contender> peers, final Figure first, final Figure second) {
        return new ArrayList<>(Stream.concat(trials.ranking(peers, second).stream().limit(1),
            trials.ranking(peers, first).stream()).distinct().limit(2).toList());
    }

    private void warmPageCache(final Contender contender, final int commands) throws IOException {
        PageCache.warm(contender.parent(), Math.round(commands * bytesPerCommand.getOrDefault(contender, 0.0)));
    }

    private Map<Figure, Double> throughput(final String step, final Contender contender, final long limitNs)
        throws IOException {
        final boolean isSpread = variants.entrySet().stream()
            .anyMatch(variant -> variant.getValue() == contender && variant.getKey().hasManyInstruments());
        final Map<Figure, Double> figures =
            Round.throughput(contender, isSpread ? spreadFlow : flow, options.commands(), limitNs);
        bytesPerCommand.put(contender, figures.get(Figure.BYTES));
        show(step, contender, figures);
        return figures;
    }

    private Histogram latency(final String step, final Contender contender, final int commands) throws IOException {
        final Histogram latenciesNs = Round.latency(contender, flow, commands, options.rate());
        show(step, contender, Figure.of(latenciesNs));
        return latenciesNs;
    }

    private static void show(final String step, final Contender contender, final Map<Figure, Double> figures) {
        System.err.println(step + ", " + contender.name() + ": " + new TreeMap<>(figures).entrySet().stream()
            .map(figure -> String.format(Locale.ROOT, "%s %,.0f", figure.getKey().key, figure.getValue()))
            .collect(Collectors.joining(", ")));
    }
}
