package io.everbook.jmh;

import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A performance regression check. It runs some benchmarks briefly, and exits with 1 if one allocates memory or falls
 * below a fraction of its baseline in the same run. The fractions allow for a busy machine.
 */
public final class Floors {
    private static final String PEER = "Orders.messages exchange-core";
    private static final String QUEUE = "Records.queue";
    /** The baseline and the minimum throughput ratio of each checked benchmark. */
    private static final Map<String, Floor> FLOORS = Map.of(
        "Orders.messages core", new Floor(PEER, 1),
        "Orders.messages front-door", new Floor(PEER, 0.3),
        "Records.journal", new Floor(QUEUE, 0.3));
    private static final double MOST_BYTES = 0.01;
    /** Mapping a new block of a file allocates a few objects every few million records. */
    private static final double MOST_BYTES_OF_FILES = 0.2;

    private final Map<String, Double> rates = new TreeMap<>();
    private final Map<String, Double> bytes = new TreeMap<>();

    private Floors() {
    }

    private record Floor(String peer, double part) {
    }

    /**
     * Runs the benchmarks and checks their results.
     *
     * @param args none.
     * @throws RunnerException if one cannot be run.
     */
    public static void main(final String... args) throws RunnerException {
        final Floors floors = new Floors();
        floors.run();
        final List<String> faults = floors.faults();
        faults.forEach(System.out::println);
        System.out.println(faults.isEmpty() ? "no benchmark is below its floor" : "BELOW THE FLOOR, see above");
        System.exit(faults.isEmpty() ? 0 : 1);
    }

    private void run() throws RunnerException {
        new Runner(new OptionsBuilder()
            .include("\\.(Orders|Codec|Submit|Records)\\.")
            .param("flow", "wide").param("engine", "core", "front-door", "exchange-core")
            .warmupIterations(3).measurementIterations(3).measurementTime(TimeValue.seconds(1))
            .addProfiler(GCProfiler.class).shouldFailOnError(true).build()).run().forEach(this::add);
    }

    private void add(final RunResult result) {
        final String engine = result.getParams().getParam("engine");
        final String benchmark = result.getParams().getBenchmark().replaceFirst(".*\\.(\\w+\\.\\w+)$", "$1");
        final String name = engine == null ? benchmark : benchmark + " " + engine;
        final Result<?> allocated = result.getSecondaryResults().get("gc.alloc.rate.norm");
        rates.put(name, result.getPrimaryResult().getScore());
        bytes.put(name, allocated.getScore());
    }

    private List<String> faults() {
        final List<String> faults = new ArrayList<>();
        bytes.forEach((name, allocated) -> {
            final double most = name.startsWith("Records") ? MOST_BYTES_OF_FILES : MOST_BYTES;
            if (!name.equals(PEER) && !(allocated <= most)) {
                faults.add(name + " allocates " + allocated + " bytes per operation; the limit is " + most);
            }
        });
        FLOORS.forEach((name, floor) -> {
            final double part = rates.get(name) / rates.get(floor.peer());
            if (!(part >= floor.part())) {
                faults.add(name + " has " + part + " of the throughput of " + floor.peer() + "; the minimum is "
                    + floor.part());
            }
        });
        return faults;
    }
}
