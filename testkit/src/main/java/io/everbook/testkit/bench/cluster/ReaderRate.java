package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;

import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** The speed and the cost of a process that reads the second half of a journal. The first half is its warm-up. */
record ReaderRate(double perSecond, Map<String, Double> cpuUsPerRecord) {
    static final long STALL_MS = 120_000;

    /** Asking for the position takes CPU time from the measured processes. */
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Returns a command line with the heap and the garbage collector that the launcher has given this process. */
    static JavaCommand java() {
        final JavaCommand java = new JavaCommand();
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(flag -> flag.startsWith("-X"))
            .forEach(java::flag);
        return java;
    }

    /** Watches a reader that has just started. The CPU times include the children of the named processes. */
    static ReaderRate measure(final LongSupplier position, final long records, final Map<String, Long> pids) {
        final long timed = records - await(position, records / 2);
        if (timed <= 0) {
            throw new EverbookException("a journal of " + records + " records is too short to time: raise --records");
        }
        final long startNs = System.nanoTime();
        final CpuMeter cpu = CpuMeter.withChildren(pids);
        await(position, records);
        return new ReaderRate(Timed.perSecond(timed, System.nanoTime() - startNs), cpu.perCommand(timed));
    }

    /** Waits until a reader has reached a sequence, and returns its position. */
    static long await(final LongSupplier position, final long sequence) {
        final long[] now = {position.getAsLong()};
        while (now[0] < sequence) {
            final long before = now[0];
            Waiting.until(() -> {
                LockSupport.parkNanos(POLL_NS);
                now[0] = position.getAsLong();
                return now[0] > before;
            }, STALL_MS, () -> "the reader to pass sequence " + before);
        }
        return now[0];
    }

    double totalCpuUs() {
        return cpuUsPerRecord.values().stream().mapToDouble(Double::doubleValue).sum();
    }
}
