package io.everbook.jmh;

import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A performance regression check. It runs some benchmarks briefly, and exits with 1 if one allocates memory or falls
 * below a fraction of its baseline in the same run. The best iteration of each benchmark counts, because a busy machine
 * spoils some iterations and a regression spoils all.
 */
public final class Floors {
    private static final String PEER = "Orders.messages exchange-core";
    private static final List<Floor> WIDE = List.of(
        new Floor("Orders.messages core", PEER, 1),
        new Floor("Orders.messages front-door", PEER, 0.3),
        new Floor("Records.journal", "Records.queue", 0.3));
    private static final List<Floor> TRADING = List.of(
        new Floor("Orders.messages core", PEER, 0.6),
        new Floor("Orders.messages front-door", PEER, 0.25),
        new Floor("Embedded.commands single", PEER, 0.1),
        new Floor("Embedded.commands batch", PEER, 0.12));
    /** JMH itself allocates about 6 kB in an iteration, which may have only 400,000 operations. */
    private static final double MOST_BYTES = 0.05;
    /** Mapping a new block of a file allocates a few objects every few million records. */
    private static final double MOST_BYTES_OF_FILES = 0.2;

    private final Map<String, Double> rates = new TreeMap<>();
    private final Map<String, Double> bytes = new TreeMap<>();
    private final boolean trading;

    Floors(final boolean trading) {
        this.trading = trading;
    }

    private record Floor(String name, String baseline, double ratio) {
    }

    /**
     * Runs the benchmarks and checks their results.
     *
     * @param args {@code trading} for the benchmarks on that flow, or none for the others.
     * @throws RunnerException if one cannot be run.
     */
    public static void main(final String... args) throws RunnerException {
        if (args.length > 0 && !List.of(args).equals(List.of("trading"))) {
            System.err.println("Floors takes no argument or 'trading', not " + String.join(" ", args));
            System.exit(2);
        }
        final Floors floors = new Floors(args.length > 0);
        floors.run();
        final List<String> faults = floors.faults();
        faults.forEach(System.out::println);
        System.out.println(faults.isEmpty() ? "no benchmark is below its floor" : "BELOW THE FLOOR, see above");
        System.exit(faults.isEmpty() ? 0 : 1);
    }

    private void run() throws RunnerException {
        final ChainedOptionsBuilder options = new OptionsBuilder().addProfiler(GCProfiler.class).shouldFailOnError(true)
            .param("engine", "core", "front-door", "exchange-core");
        if (trading) {
            options.include("\\.(Orders|Embedded)\\.").param("flow", "trading")
                .warmupIterations(0).measurementIterations(6).measurementTime(TimeValue.milliseconds(200));
        } else {
            options.include("\\.(Orders|ClearedOrders|Codec|Submit|Records)\\.").param("flow", "wide")
                .warmupIterations(3).measurementIterations(3);
        }
        new Runner(options.build()).run().forEach(this::add);
    }

    private void add(final RunResult result) {
        final String variant = Stream.of("product", "engine", "calls").map(result.getParams()::getParam)
            .filter(Objects::nonNull).findFirst().orElse(null);
        final String benchmark = result.getParams().getBenchmark().replaceFirst(".*\\.(\\w+\\.\\w+)$", "$1");
        add(variant == null ? benchmark : benchmark + " " + variant, result.getPrimaryResult().getStatistics().getMax(),
            result.getSecondaryResults().get("gc.alloc.rate.norm").getStatistics().getMin());
    }

    void add(final String name, final double perSecond, final double bytesPerOperation) {
        System.out.printf("%-32s %,12.0f per second, %.3f bytes each%n", name, perSecond, bytesPerOperation);
        rates.put(name, perSecond);
        bytes.put(name, bytesPerOperation);
    }

    List<String> faults() {
        final List<String> faults = new ArrayList<>();
        bytes.forEach((name, allocated) -> {
            final double most = name.matches("(Records|Embedded)\\..*") ? MOST_BYTES_OF_FILES : MOST_BYTES;
            if (!name.equals(PEER) && !(allocated <= most)) {
                faults.add(name + " allocates " + allocated + " bytes per operation; the limit is " + most);
            }
        });
        for (final Floor floor : trading ? TRADING : WIDE) {
            final double ratio = rates.get(floor.name) / rates.get(floor.baseline);
            if (!(ratio >= floor.ratio)) {
                faults.add(floor.name + " has " + ratio + " of the throughput of " + floor.baseline
                    + "; the minimum is " + floor.ratio);
            }
        }
        return faults;
    }
}
