package io.everbook.jmh.engine;

import com.sun.management.ThreadMXBean;
import io.everbook.cli.support.Report;
import io.everbook.testkit.replay.FlowReport;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures one engine on one flow in a JVM that runs no other engine. {@code bench engine} starts this process and
 * reads the line of JSON that it prints.
 */
public final class BenchmarkFork {
    private static final int STAGE_ROUNDS = 10;
    private static final int SLICES = 9;
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** A round of a longer flow counts as several rounds, subject to a minimum number of rounds. */
    static final int ROUND = 500_000;
    private static final int FEWEST_ROUNDS = 4;
    /** With fewer orders, their memory cannot be distinguished from noise. */
    private static final int FEWEST_WEIGHED = 100_000;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Map<String, Object> result = new LinkedHashMap<>();
    private final Flow flow;
    private final BenchmarkedEngine engine;

    private BenchmarkFork(final EngineKind racer, final String flowName) {
        flow = Flows.of(flowName);
        engine = racer.enter(flow);
    }

    /**
     * Runs the measurement.
     *
     * @param arguments the engine, the flow, the number of rounds of 500,000 messages (the first half are warm-up
     *     rounds), and optionally {@code stages} to profile the full command path.
     */
    public static void main(final String... arguments) {
        final BenchmarkFork trial = new BenchmarkFork(EngineKind.of(arguments[0]), arguments[1]);
        trial.dryRun();
        trial.race(Math.max(FEWEST_ROUNDS, Integer.parseInt(arguments[2]) * ROUND / trial.flow.size()));
        new Latency(trial.flow, trial.engine).addTo(trial.result);
        trial.weigh();
        if (List.of(arguments).contains("stages")) {
            trial.sample();
        }
        System.out.println(Report.toJson(trial.result));
    }

    private void dryRun() {
        final FlowReport report = engine.dryRun();
        result.put("messages", flow.size());
        result.put("lines", report.count());
        result.put("sha256", report.sha256());
    }

    private void race(final int rounds) {
        final double[] perSecond = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            begin();
            final int half = flow.unmeasured() + (flow.size() - flow.unmeasured()) / 2;
            final long start = System.nanoTime();
            play(flow.unmeasured(), half);
            final double allocated = playCountingBytes(half, flow.size());
            perSecond[round] = (flow.size() - flow.unmeasured()) * 1e9 / (System.nanoTime() - start);
            result.put("bytesPerMessage", allocated);
        }
        final double[] warm = Arrays.copyOfRange(perSecond, rounds / 2, rounds);
        Arrays.sort(warm);
        result.put("perSecond", warm[warm.length / 2]);
    }

    /** Returns the bytes allocated per message in the median slice, because a short flow ends while tables grow. */
    private double playCountingBytes(final int from, final int to) {
        final double[] bytes = new double[SLICES];
        for (int slice = 0; slice < SLICES; slice++) {
            final long before = THREADS.getCurrentThreadAllocatedBytes();
            play(from + (to - from) * slice / SLICES, from + (to - from) * (slice + 1) / SLICES);
            bytes[slice] = (double) (THREADS.getCurrentThreadAllocatedBytes() - before) * SLICES / (to - from);
        }
        Arrays.sort(bytes);
        return bytes[SLICES / 2];
    }

    /** Measures the on-heap and off-heap memory of resting orders, including the growth of tables. */
    private void weigh() {
        if (flow.unmeasured() >= FEWEST_WEIGHED) {
            engine.begin();
            final long empty = settledBytes();
            play(0, flow.unmeasured());
            result.put("bytesPerOrder", (double) (settledBytes() - empty) / flow.unmeasured());
            engine.apply(flow.unmeasured());
        }
    }

    /** Off-heap memory is freed shortly after its owner, so this repeats GC until the usage is stable. */
    private static long settledBytes() {
        long before = Long.MAX_VALUE;
        long now = usedBytes();
        while (now < before) {
            before = now;
            LockSupport.parkNanos(SETTLE_NS);
            now = usedBytes();
        }
        return now;
    }

    private static long usedBytes() {
        System.gc();
        long direct = 0;
        for (final BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            direct += pool.getMemoryUsed();
        }
        return direct + ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private void sample() {
        final double nsPerMessage = 1e9 / (double) result.get("perSecond");
        final Map<String, Double> stages = new LinkedHashMap<>();
        new Stages().run(() -> {
            for (int round = 0; round <= STAGE_ROUNDS * ROUND / flow.size(); round++) {
                begin();
                play(flow.unmeasured(), flow.size());
            }
        }).forEach((stage, share) -> stages.put(stage, share * nsPerMessage));
        result.put("stagesNs", stages);
    }

    private void begin() {
        engine.begin();
        play(0, flow.unmeasured());
    }

    private void play(final int from, final int to) {
        for (int message = from; message < to; message++) {
            engine.apply(message);
        }
    }
}
