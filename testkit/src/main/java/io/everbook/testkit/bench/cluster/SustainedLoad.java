package io.everbook.testkit.bench.cluster;

import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

import static io.everbook.testkit.bench.support.Timed.perSecond;

/** Sends the customers' flow at the highest rate at which no reader falls behind. Not thread-safe. */
final class SustainedLoad {
    /** A reader and the lag that counts as keeping up. */
    record Reader(LongSupplier sequence, double lagSeconds) {
    }

    /** A rate, and the CPU microseconds per command by process. */
    record Cost(double perSecond, Map<String, Double> cpuUs) {
        double totalUs() {
            return cpuUs.values().stream().mapToDouble(Double::doubleValue).sum();
        }
    }

    private static final double STEP_SECONDS = 0.25;
    private static final double MAX_CHANGE = 0.08;
    private static final double MIN_RATE = 1_000;
    private static final double SETTLING_SECONDS = 5;
    /** The compilers have settled when they use less than this share of the processes' CPU time. */
    private static final double SETTLED_SHARE = 0.04;

    private final LoadClient client;
    private final SpotCustomers customers;
    private double rate = MIN_RATE;

    SustainedLoad(final LoadClient client, final SpotCustomers customers) {
        this.client = client;
        this.customers = customers;
    }

    /** Runs until the JIT compilers of the processes have settled, and returns false if the time runs out first. */
    boolean warmUp(final List<Reader> readers, final Map<String, Long> pids, final double maxSeconds) {
        awaitReaders(readers);
        for (double seconds = 0; seconds < maxSeconds; seconds += SETTLING_SECONDS) {
            final CpuMeter all = new CpuMeter(pids);
            final List<CpuMeter> threads = pids.values().stream().map(CpuMeter::ofStages).toList();
            run(readers, SETTLING_SECONDS, Double.MAX_VALUE);
            if (threads.stream().mapToDouble(each -> each.perCommand(1).get("compilers")).sum()
                < SETTLED_SHARE * new Cost(0, all.perCommand(1)).totalUs()) {
                return true;
            }
        }
        return false;
    }

    /** Measures from a moment at which all readers have caught up to the next such moment. */
    Cost measure(final List<Reader> readers, final Map<String, Long> pids, final double seconds, final double maxRate) {
        awaitReaders(readers);
        final int connections = customers.connections();
        final CpuMeter cpu = CpuMeter.withChildren(pids);
        final long first = client.answered();
        final long startNs = System.nanoTime();
        run(readers, seconds, maxRate);
        awaitReaders(readers);
        if (customers.connections() != connections) {
            throw new ElectionException("the load lost its connection during a measurement");
        }
        final long commands = client.answered() - first;
        return new Cost(perSecond(commands, System.nanoTime() - startNs), cpu.perCommand(commands));
    }

    private void run(final List<Reader> readers, final double seconds, final double maxRate) {
        for (double done = 0; done < seconds; done += STEP_SECONDS) {
            rate = Math.min(rate, maxRate);
            final double reached = client.windowed(STEP_SECONDS, SpotCustomers.IN_FLIGHT, rate);
            final double lag = readers.stream().mapToDouble(reader ->
                (customers.sequence() - reader.sequence().getAsLong()) / rate / reader.lagSeconds()).max().orElse(0);
            // One stall must not lower the rate for long, so it falls only gradually to what the sites reach.
            final double change = Math.min(1 - lag, 2 * reached / rate - 1);
            rate = Math.max(MIN_RATE, rate * (1 + MAX_CHANGE * Math.max(-1, change)));
        }
    }

    private void awaitReaders(final List<Reader> readers) {
        client.drain();
        final long last = customers.sequence();
        readers.forEach(reader -> client.withoutLoad(() -> ReaderRate.await(reader.sequence(), last)));
    }
}
