package io.everbook.jmh.pipeline;

import io.everbook.api.Durability;
import io.everbook.jmh.Defaults;
import io.everbook.jmh.engine.CyclicFlow;
import io.everbook.testkit.bench.engine.FlowFiles;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Measures commands per second on the embedded exchange with spot risk, fees, its journal and a listener. The journal
 * is under {@code java.io.tmpdir}, which needs a few gigabytes of free space.
 */
public class Embedded extends Defaults {
    private static final int COMMANDS = 400_000;

    /** The name of a generated flow, or of a recorded flow in the directory {@code EVERBOOK_DATA}. */
    @Param("trading")
    private String flow;

    /** Single calls, or batches of 64 commands. */
    @Param({"single", "batch"})
    private String calls;

    private Round round;

    /** Creates the benchmark. */
    public Embedded() {
    }

    /**
     * Opens the exchange and runs the flow once, so that the tables have their full size.
     *
     * @throws IOException if the journal's directory cannot be created.
     */
    @Setup(Level.Trial)
    public void open() throws IOException {
        final CyclicFlow commands = CyclicFlow.of(new FlowFiles().find(flow));
        round = new Round(Contender.everbook(Path.of(System.getProperty("java.io.tmpdir")), Durability.PROCESS,
            Variant.valueOf(calls.toUpperCase(Locale.ROOT))), commands, 0);
        round.send(commands.size());
    }

    /** Deletes the journal, and fails if the trades were wrong. */
    @TearDown(Level.Trial)
    public void close() {
        round.drain();
        round.close();
    }

    /** Submits the next commands of the flow. */
    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    public void commands() {
        round.send(COMMANDS);
    }
}
