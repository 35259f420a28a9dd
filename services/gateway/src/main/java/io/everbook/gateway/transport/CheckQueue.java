package io.everbook.gateway.transport;

import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs credential checks on a pool of threads, which end when they are idle. Addresses take turns, so a long queue from
 * one address does not delay another. The results for one address are delivered in the order of submission, so
 * pipelined requests keep their order. The gateway's thread submits checks and receives the results.
 */
final class CheckQueue {
    static final int SWEEP_INTERVAL = 1_024;

    private static final long IDLE_S = 10;

    private final Map<String, Deque<Check>> byAddress = new HashMap<>();
    private final ThreadPoolExecutor workers;
    private final Executor gateway;
    private int freePlaces;
    private long currentRound;
    private long submitted;
    private long extras;

    CheckQueue(final String name, final int threads, final int capacity, final Executor gateway) {
        this.gateway = gateway;
        freePlaces = capacity;
        workers = new ThreadPoolExecutor(threads, threads, IDLE_S, TimeUnit.SECONDS, new PriorityBlockingQueue<>(),
            new DefaultThreadFactory(name, true), new ThreadPoolExecutor.DiscardPolicy());
        workers.allowCoreThreadTimeOut(true);
    }

    /** An address never holds more places than remain free, so it cannot lock out the others. */
    void submit(final String address, final Supplier<Refusal> work, final Consumer<Refusal> then) {
        submit(address, () -> false, work, then);
    }

    /** If there is no place for the check, it queues as an extra one for as long as it is awaited. */
    void submit(
        final String address, final BooleanSupplier isAwaited, final Supplier<Refusal> work,
        final Consumer<Refusal> then) {
        final Deque<Check> waiting = byAddress.getOrDefault(address, new ArrayDeque<>());
        final boolean isExtra = waiting.size() >= freePlaces;
        if (isExtra && !isAwaited.getAsBoolean()) {
            then.accept(Refusal.OVERLOAD);
            return;
        }
        final long round = Math.max(currentRound, waiting.isEmpty() ? 0 : waiting.getLast().round) + 1;
        final Check check = new Check(address, round, work, then);
        check.extraWhile = isExtra ? isAwaited : null;
        freePlaces -= isExtra ? 0 : 1;
        waiting.addLast(check);
        byAddress.put(address, waiting);
        workers.execute(check);
        if (isExtra && ++extras % SWEEP_INTERVAL == 0) {
            dropAbandoned();
        }
    }

    /** Bounds the extra checks by the number of open connections. */
    private void dropAbandoned() {
        final Set<Check> dropped = new HashSet<>();
        workers.getQueue().removeIf(task -> task instanceof Check check && check.extraWhile != null
            && !check.extraWhile.getAsBoolean() && dropped.add(check));
        byAddress.values().forEach(waiting -> waiting.removeAll(dropped));
        byAddress.values().removeIf(Deque::isEmpty);
        dropped.forEach(check -> gateway.execute(() -> check.then.accept(Refusal.OVERLOAD)));
    }

    private void onDone(final Check done) {
        done.isDone = true;
        currentRound = Math.max(currentRound, done.round);
        final Deque<Check> waiting = byAddress.get(done.address);
        while (!waiting.isEmpty() && waiting.getFirst().isDone) {
            final Check first = waiting.removeFirst();
            freePlaces += first.extraWhile == null ? 1 : 0;
            // A task of its own, so that a failing callback does not hold back the results after it.
            gateway.execute(() -> first.then.accept(first.result));
        }
        if (waiting.isEmpty()) {
            byAddress.remove(done.address);
        }
    }

    private final class Check implements Runnable, Comparable<Check> {
        private final long number = submitted++;
        private final String address;
        private final long round;
        private final Supplier<Refusal> work;
        private final Consumer<Refusal> then;
        private Refusal result = Refusal.WRONG;
        /** Null if the check holds a place. */
        private BooleanSupplier extraWhile;
        private boolean isDone;

        Check(final String address, final long round, final Supplier<Refusal> work, final Consumer<Refusal> then) {
            this.address = address;
            this.round = round;
            this.work = work;
            this.then = then;
        }

        @Override
        public void run() {
            try {
                result = work.get();
            } finally {
                report();
            }
        }

        private void report() {
            try {
                gateway.execute(() -> onDone(this));
            } catch (final RejectedExecutionException gatewayClosed) {
                workers.shutdownNow();
            }
        }

        @Override
        public int compareTo(final Check other) {
            return round == other.round ? Long.compare(number, other.number) : Long.compare(round, other.round);
        }
    }
}
