package io.everbook.jmh.engine;

import io.everbook.jmh.Defaults;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures plain limit orders and cancels on the full command path, to show whether a feature slows down orders that do
 * not use it.
 */
public class PlainOrders extends Defaults {
    private PlainFlow flow;

    /** Creates the benchmark. */
    public PlainOrders() {
    }

    /** Encodes the commands. */
    @Setup(Level.Trial)
    public void encode() {
        flow = new PlainFlow();
    }

    /** Empties the book, and gives the commands their sessions' next numbers. */
    @Setup(Level.Invocation)
    public void number() {
        flow.beginAgain();
    }

    /**
     * Processes all commands.
     *
     * @return the size of the last command's events in bytes.
     */
    @Benchmark
    @OperationsPerInvocation(PlainFlow.COMMANDS)
    public int decide() {
        return flow.play();
    }
}
