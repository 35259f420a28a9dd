package io.everbook.testkit.bench.cluster;

import io.aeron.Aeron;
import io.everbook.api.AwaitSafe;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SafeReachedDecoder;
import io.everbook.protocol.Side;
import io.everbook.testkit.flow.FlowInstruments;
import io.everbook.testkit.flow.Pacer;
import org.HdrHistogram.Histogram;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;

/**
 * The main class of a process that sends orders at a fixed rate and times the responses. It uses only the promised API,
 * so it also runs on the client library of another build. It reads and prints these lines:
 *
 * <pre>
 * ANSWERED fromNs=n toNs=n   two consecutive responses; printed every 20 ms, and so after every longer gap
 * safe                       one session starts to wait for the safe mark repeatedly
 * latencies                  ends a period, prints LATENCIES with its times in microseconds, and starts the next
 * (end of input)             the process exits
 * </pre>
 *
 * <p>A request belongs to the period in which it is due, and is timed from then. A period ends only when all its
 * requests have a response, so its slowest ones are counted, and its backlog does not delay the next period.
 */
final class TimedClients {
    static final String ANSWERED = "ANSWERED";
    static final String SAFE = "safe";
    static final String LATENCIES = "latencies";

    private static final int SESSIONS_FROM = 4;
    private static final int WINDOW = 1_024;
    private static final long PRINT_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** The pause between two waits for the safe mark, which shares no factor with the sites' intervals. */
    private static final long SAFE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(37);
    private static final long NONE = Long.MIN_VALUE;

    private final List<Session> sessions = new ArrayList<>();
    private final Histogram ordersUs = new Histogram(3);
    private final Histogram safeUs = new Histogram(3);
    private final NewOrder order = new NewOrder().instrument(FlowInstruments.RECORDED).limit(1).quantity(1);
    private final AwaitSafe awaitSafe = new AwaitSafe();
    /** The time between two orders of one session. */
    private final long intervalNs;
    private volatile boolean awaitsSafe;
    /** The end of the current period, or NONE until it is requested. */
    private volatile long endNs = NONE;
    private long answeredNs = System.nanoTime();
    private long printedNs = answeredNs;
    private long safeDueNs;
    private boolean isSafePending;

    private TimedClients(final long intervalNs) {
        this.intervalNs = intervalNs;
    }

    /**
     * Trades until standard input closes.
     *
     * @param args the members, this host's address, the media driver's directory, the orders per second, and then
     *             {@code SESSION:PARTICIPANT:SECRET} for each session.
     */
    public static void main(final String[] args) {
        final TimedClients clients =
            new TimedClients(TimeUnit.SECONDS.toNanos(1) * (args.length - SESSIONS_FROM) / Integer.parseInt(args[3]));
        final Thread control = new Thread(clients::listen, "control");
        control.setDaemon(true);
        control.start();
        final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(args[2])
            .threadFactory(TimedClients::daemon).idleStrategy(new SleepingMillisIdleStrategy(1)));
        for (int i = SESSIONS_FROM; i < args.length; i++) {
            final String[] words = args[i].split(":");
            clients.open(new ClientConfig().members(args[0]).localAddress(args[1]).aeron(aeron)
                .session(Integer.parseInt(words[0])).participant(Integer.parseInt(words[1])).secret(words[2]));
        }
        clients.trade();
    }

    private static Thread daemon(final Runnable task) {
        final Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    private void open(final ClientConfig config) {
        sessions.add(new Session(config));
    }

    private void trade() {
        final IdleStrategy idle = new BackoffIdleStrategy(0, 0, 100_000, 400_000);
        startPeriod();
        while (true) {
            final boolean isEnding = endNs != NONE;
            final long untilNs = isEnding ? endNs : System.nanoTime();
            int work = 0;
            for (final Session session : sessions) {
                work += session.duty(untilNs);
            }
            if (!isSafePending && isSafeDue(untilNs)) {
                isSafePending = sessions.get(0).client.submit(awaitSafe) > 0;
            }
            if (isEnding && isAnswered(untilNs)) {
                endNs = NONE;
                final String times = take("orders", ordersUs) + take(SAFE, safeUs);
                startPeriod();
                System.out.println(LATENCIES + times);
            }
            idle.idle(work);
        }
    }

    private void startPeriod() {
        final long nowNs = System.nanoTime();
        safeDueNs = nowNs;
        for (int i = 0; i < sessions.size(); i++) {
            sessions.get(i).pacer.start(nowNs + i * intervalNs / sessions.size());
        }
    }

    private boolean isSafeDue(final long untilNs) {
        return awaitsSafe && untilNs - safeDueNs >= 0;
    }

    private boolean isAnswered(final long untilNs) {
        return !isSafePending && !isSafeDue(untilNs)
            && sessions.stream().allMatch(session -> !session.pacer.isDue(untilNs) && session.dueByNumber.isEmpty());
    }

    private static String take(final String name, final Histogram times) {
        final String text = " " + name + "=" + times.getTotalCount() + " " + name + "50="
            + times.getValueAtPercentile(50) + " " + name + "99=" + times.getValueAtPercentile(99);
        times.reset();
        return text;
    }

    private void listen() {
        for (final Scanner input = new Scanner(System.in); input.hasNextLine();) {
            if (input.nextLine().equals(SAFE)) {
                awaitsSafe = true;
            } else {
                endNs = System.nanoTime();
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private final class Session implements EventListener {
        private final Long2LongHashMap dueByNumber = new Long2LongHashMap(NONE);
        private final Pacer pacer = new Pacer(intervalNs);
        private final ExchangeClient client;
        private long sent;

        Session(final ClientConfig config) {
            client = new ExchangeClient(config.window(WINDOW).resumeFromEvent(ClientConfig.NEW_EVENTS).listener(this));
        }

        int duty(final long untilNs) {
            int work = client.poll();
            if (client.state().isFinal()) {
                throw new IllegalStateException("a client is " + client.state());
            }
            for (; pacer.isDue(untilNs); sent++, work++) {
                final long number =
                    client.submit(order.clientOrderId(0, sent + 1).side(sent % 2 == 0 ? Side.BUY : Side.SELL));
                if (number <= 0) {
                    break;
                }
                dueByNumber.put(number, pacer.advance());
            }
            return work;
        }

        @Override
        public void onCommandDecided(final long number, final Reason reason, final long sequence) {
            if (reason != Reason.NONE) {
                System.err.println("command " + number + " was rejected: " + reason);
                Runtime.getRuntime().halt(1);
            }
            final long nowNs = System.nanoTime();
            final long sinceNs = dueByNumber.remove(number);
            if (sinceNs != NONE) {
                ordersUs.recordValue(TimeUnit.NANOSECONDS.toMicros(nowNs - sinceNs));
            }
            if (nowNs - printedNs >= PRINT_NS) {
                System.out.println(ANSWERED + " fromNs=" + answeredNs + " toNs=" + nowNs);
                printedNs = nowNs;
            }
            answeredNs = nowNs;
        }

        @Override
        public void onSafeReached(final SafeReachedDecoder event) {
            final long nowNs = System.nanoTime();
            safeUs.recordValue(TimeUnit.NANOSECONDS.toMicros(nowNs - safeDueNs));
            isSafePending = false;
            safeDueNs = nowNs + SAFE_PAUSE_NS;
        }
    }
}
