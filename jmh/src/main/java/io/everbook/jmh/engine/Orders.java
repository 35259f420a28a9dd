package io.everbook.jmh.engine;

import io.everbook.api.EverbookException;
import io.everbook.jmh.Defaults;
import io.everbook.testkit.bench.engine.FlowFiles;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures messages per second on a generated or recorded flow. It compares Everbook's order books with those of
 * other engines, all called directly, and with the full command path.
 */
public class Orders extends Defaults {
    private static final int MESSAGES = 400_000;
    private static final String FULL_PATH = "front-door";

    /** The engine to measure. */
    @Param({"core", FULL_PATH, "exchange-core", "exchange-core-door", "parity"})
    private String engine;

    /** The name of a generated flow, or of a recorded flow in the directory {@code EVERBOOK_DATA}. */
    @Param({"trading", "wide"})
    private String flow;

    private Flow messages;
    private BenchmarkedEngine benchmarked;

    /** Creates the benchmark. */
    public Orders() {
    }

    /** Runs the flow once, so that the sender knows the exchange's responses. */
    @Setup(Level.Trial)
    public void dryRun() {
        messages = Flows.of(new FlowFiles().find(flow));
        if (messages.size() < MESSAGES) {
            throw new EverbookException(
                "the flow " + flow + " has " + messages.size() + " messages, but this benchmark needs " + MESSAGES);
        }
        benchmarked = FULL_PATH.equals(engine)
            ? new FullCommandPath(messages, false)
            : EngineKind.of(engine).enter(messages);
        benchmarked.dryRun();
        benchmarked.begin();
    }

    /** Empties the books and applies the flow's unmeasured initial messages. */
    @Setup(Level.Invocation)
    public void begin() {
        benchmarked.beginAgain(messages.unmeasured() + MESSAGES);
        play(0, messages.unmeasured());
    }

    /** Applies the measured messages. */
    @Benchmark
    @OperationsPerInvocation(MESSAGES)
    public void messages() {
        play(messages.unmeasured(), messages.unmeasured() + MESSAGES);
    }

    private void play(final int from, final int to) {
        for (int message = from; message < to; message++) {
            benchmarked.applyAgain(message);
        }
    }
}
