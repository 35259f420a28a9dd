package io.everbook.jmh.pipeline;

import com.sun.management.OperatingSystemMXBean;
import io.everbook.jmh.engine.CyclicFlow;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** One measurement of a new exchange, whose journal is deleted afterwards. Closing it checks the exchange's trades. */
final class Round implements AutoCloseable {
    /** The significant digits of a latency. */
    static final int DIGITS = 3;

    private static final OperatingSystemMXBean SYSTEM =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    /** A quarter as many commands as are measured warm up the new exchange. */
    private static final int WARM_UP_DIVISOR = 4;
    private static final int MAX_PACED_WARM_UP = 50_000;
    private static final int STEP = 1_024;
    private static final double SECOND_NS = 1e9;

    private final Contender contender;
    private final CyclicFlow flow;
    private final Responses responses;
    private final Watchdog watchdog;
    private final Path directory;
    private final Pipeline pipeline;
    private int next;
    private long sent;

    Round(final Contender contender, final CyclicFlow flow, final int timed) throws IOException {
        this.contender = contender;
        this.flow = flow;
        responses = new Responses(timed);
        directory = Files.createTempDirectory(contender.parent(), "everbook-pipeline-");
        pipeline = contender.factory().apply(directory, responses);
        watchdog = new Watchdog(contender.name(), responses);
    }

    /** Sends commands as fast as the exchange takes them, until all are sent or the time limit has passed. */
    static Map<Figure, Double> throughput(
        final Contender contender, final CyclicFlow flow, final int commands, final long limitNs) throws IOException {
        try (Round round = new Round(contender, flow, 0)) {
            System.gc();
            round.saturate(commands / WARM_UP_DIVISOR, limitNs / WARM_UP_DIVISOR);
            round.pipeline.awaitBackground();
            final long startCpuNs = SYSTEM.getProcessCpuTime();
            final long startNs = System.nanoTime();
            final long measured = round.saturate(commands, limitNs);
            final long elapsedNs = System.nanoTime() - startNs;
            round.pipeline.awaitBackground();
            final long cpuNs = Math.max(1, SYSTEM.getProcessCpuTime() - startCpuNs);
            return Map.of(Figure.CPU, measured * SECOND_NS / cpuNs, Figure.WALL, measured * SECOND_NS / elapsedNs,
                Figure.BYTES, (double) StoredBytes.in(round.directory) / round.sent);
        }
    }

    /** Sends commands on a fixed schedule, and measures from the time at which each was due. */
    static Histogram latency(
        final Contender contender, final CyclicFlow flow, final int commands, final int rate) throws IOException {
        final int warmUp = Math.min(commands / WARM_UP_DIVISOR, MAX_PACED_WARM_UP);
        final double gapNs = SECOND_NS / rate;
        try (Round round = new Round(contender, flow, warmUp + commands)) {
            System.gc();
            round.pipeline.awaitBackground();
            round.pace(warmUp, gapNs);
            final long startNs = round.pace(commands, gapNs);
            final Histogram latenciesNs = new Histogram(DIGITS);
            for (int i = 0; i < commands; i++) {
                latenciesNs.recordValue(Math.max(1, round.responses.timeNs(warmUp + i) - startNs - (long) (i * gapNs)));
            }
            return latenciesNs;
        }
    }

    private long saturate(final int commands, final long limitNs) {
        final long first = sent;
        final long startNs = System.nanoTime();
        do {
            send((int) Math.min(STEP, first + commands - sent));
        } while (sent - first < commands && System.nanoTime() - startNs < limitNs);
        drain();
        return sent - first;
    }

    /** Returns the time at which the first command was due. */
    private long pace(final int commands, final double gapNs) {
        final long startNs = System.nanoTime();
        for (int i = 0; i < commands; i++) {
            while (System.nanoTime() - startNs < i * gapNs) {
                pipeline.idle();
            }
            send(1);
        }
        drain();
        return startNs;
    }

    void send(final int commands) {
        int message = next;
        for (int i = 0; i < commands; i++) {
            flow.send(message, pipeline);
            message = message + 1 == flow.size() ? 0 : message + 1;
        }
        next = message;
        sent += commands;
    }

    void drain() {
        pipeline.idle();
        responses.await(sent);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(pipeline, watchdog, () -> IoUtil.delete(directory.toFile(), false));
        final Map<String, Object> expected = flow.expected(sent).summary();
        if (!(pipeline instanceof IdleLoop) && !responses.tally().summary().equals(expected)) {
            throw new WrongTradesException(contender.name() + " reported " + responses.tally().summary() + " for "
                + sent + " commands, but the reference book reported " + expected);
        }
    }

    /** An exchange's trades or rejections differ from those of the reference book. */
    static final class WrongTradesException extends RuntimeException {
        private static final long serialVersionUID = 1;

        WrongTradesException(final String message) {
            super(message);
        }
    }
}
