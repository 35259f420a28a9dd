package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.client.ClientCounter;
import io.everbook.testkit.flow.Pacer;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The load generator. It gives commands to its sessions in turn and times the responses, in the same way for the
 * exchange and the echo. It sends one message per command unless {@link #together(boolean)} enables batching. Not
 * thread-safe.
 */
final class LoadClient implements AutoCloseable {
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int DIGITS = 3;
    /** A batching load waits until a quarter of its window is free, so that its batches do not shrink over time. */
    private static final int REFILLS = 4;

    private final LoadSession[] sessions;
    private final long[] counted;
    private final NanoClock clock;
    private final IdleStrategy idle;
    private Schedule schedule;
    private long sent;
    private long answered;
    private long progressNs;
    private boolean together;

    /** The intended send times of an open loop, and the latencies measured from them. */
    private record Schedule(long first, Pacer pacer, Histogram latency) {
        void record(final long command, final long nowNs) {
            latency.recordValue(Math.max(0, nowNs - pacer.dueNs(command - first)));
        }
    }

    /** Takes ownership of the sessions, and waits until they have logged on. */
    LoadClient(final List<? extends LoadSession> all, final NanoClock clock, final IdleStrategy idle) {
        this.clock = clock;
        this.idle = idle;
        sessions = all.toArray(LoadSession[]::new);
        counted = new long[sessions.length];
        try {
            for (final long startNs = clock.nanoTime(); !all.stream().allMatch(LoadSession::isReady); ) {
                if (clock.nanoTime() - startNs > STALL_NS) {
                    throw new EverbookException("no leader accepted the logons within 10 s");
                }
                idle.idle(poll());
            }
        } catch (final RuntimeException ex) {
            close();
            throw ex;
        }
    }

    /** Sets whether the commands of a session that are due together share a message. */
    void together(final boolean share) {
        together = share;
    }

    /** Sends as fast as the window of commands in flight allows, and returns the responses per second. */
    double windowed(final double seconds, final int window) {
        return windowed(seconds, window, Double.MAX_VALUE);
    }

    /** Sends as fast as the window allows, up to a rate per second, and returns the responses per second. */
    double windowed(final double seconds, final int window, final double rate) {
        final int limit = Math.min(window, Stream.of(sessions).mapToInt(LoadSession::window).sum());
        final int refill = together ? limit / REFILLS : 0;
        final long from = answered;
        final long sentBefore = sent;
        final long startNs = clock.nanoTime();
        final Pacer pacer = Pacer.perSecond(rate).start(startNs);
        for (long nowNs = startNs; nowNs - startNs < nanos(seconds); nowNs = clock.nanoTime()) {
            if (answered + limit - sent >= refill) {
                sendUpTo(sentBefore + Math.min(answered + limit - sentBefore, pacer.countDue(nowNs)));
            }
            idle.idle(poll());
        }
        return (answered - from) * (double) nanos(1) / (clock.nanoTime() - startNs);
    }

    /**
     * Sends open loop at a fixed rate, and times each response from the command's intended send time, so that waiting
     * for a full window counts. Commands that are still unsent after twice the duration are given up, and recorded with
     * the time that they have waited, which is a lower bound.
     *
     * @param rate commands per second.
     * @return one time in nanoseconds for each scheduled command.
     */
    Histogram paced(final double seconds, final int rate) {
        drain();
        final Histogram latency = new Histogram(STALL_NS, DIGITS);
        latency.setAutoResize(true);
        final long startNs = clock.nanoTime();
        schedule = new Schedule(sent, Pacer.perSecond(rate).start(startNs), latency);
        final long end = sent + (long) Math.ceil(seconds * rate);
        for (long timeNs = startNs; sent < end && timeNs - startNs < nanos(2 * seconds); ) {
            timeNs = clock.nanoTime();
            sendUpTo(Math.min(end, schedule.first + schedule.pacer.countDue(timeNs)));
            idle.idle(poll());
        }
        drain();
        final long nowNs = clock.nanoTime();
        for (long unsent = sent; unsent < end; unsent++) {
            schedule.record(unsent, nowNs);
        }
        schedule = null;
        return latency;
    }

    /** Only keeps the sessions alive. */
    void rest(final double seconds) {
        final long endNs = clock.nanoTime() + nanos(seconds);
        for (long leftNs = nanos(seconds); leftNs > 0; leftNs = endNs - clock.nanoTime()) {
            poll();
            LockSupport.parkNanos(Math.min(leftNs, REST_NS));
        }
    }

    /** Runs a task that may outlast the session timeout on another thread, while this one keeps the sessions alive. */
    <T> T withoutLoad(final Callable<T> task) {
        final FutureTask<T> result = new FutureTask<>(task);
        new Thread(result, "bench-task").start();
        while (!result.isDone()) {
            poll();
            LockSupport.parkNanos(REST_NS);
        }
        try {
            return result.get();
        } catch (final ExecutionException | InterruptedException ex) {
            throw new EverbookException("the benchmark failed: " + ex.getMessage(), ex);
        }
    }

    /** Waits until every sent command has a response. */
    void drain() {
        while (answered < sent) {
            idle.idle(poll());
        }
    }

    /** The number of responses so far. */
    long answered() {
        return answered;
    }

    /** The sum of a counter over all sessions. */
    long counter(final ClientCounter counter) {
        return Stream.of(sessions).mapToLong(session -> session.counter(counter)).sum();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(sessions);
    }

    private void sendUpTo(final long end) {
        if (sent == answered) {
            progressNs = clock.nanoTime();
        }
        for (int i = (int) (sent % sessions.length); sent < end && sessions[i].submit(); ) {
            sent++;
            if (!together) {
                poll(i);
            }
            i = i + 1 == sessions.length ? 0 : i + 1;
        }
    }

    private int poll() {
        int work = 0;
        for (int i = 0; i < sessions.length; i++) {
            work += poll(i);
        }
        if (answered < sent && clock.nanoTime() - progressNs > STALL_NS) {
            throw new EverbookException("no response for 10 s; " + (sent - answered) + " responses are missing");
        }
        return work;
    }

    private int poll(final int index) {
        final int work = sessions[index].poll();
        final long total = sessions[index].answered();
        if (total > counted[index]) {
            progressNs = clock.nanoTime();
            for (long own = counted[index]; schedule != null && own < total; own++) {
                schedule.record(own * sessions.length + index, progressNs);
            }
            answered += total - counted[index];
            counted[index] = total;
        }
        return work;
    }

    private static long nanos(final double seconds) {
        return (long) (seconds * TimeUnit.SECONDS.toNanos(1));
    }
}
