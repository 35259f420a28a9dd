package io.everbook.testkit.bench.cluster;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import io.aeron.security.NullCredentialsSupplier;
import io.everbook.api.CommandBatchWriter;
import io.everbook.api.EverbookException;
import io.everbook.testkit.bench.support.ResponseCounter;
import io.everbook.testkit.bench.support.Script;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A raw cluster connection that sends a load and times the responses, for both the exchange and the echo baseline. It
 * performs no recovery: a dropped message or a leader change ends the measurement with an exception.
 *
 *
 * <p>It sends one message per command unless {@link #together(boolean)} enables batching. Not thread-safe.
 */
final class LoadClient implements EgressListener, AutoCloseable {
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_LATENCY_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int INTENDED = 1 << 16;
    private static final int DIGITS = 3;
    private static final long REST_MS = 1_000;
    private final IdleStrategy idle = new BackoffIdleStrategy(10, 5, 1_000, 50_000);
    private final long[] intendedNs = new long[INTENDED];
    private final CommandBatchWriter batch = new CommandBatchWriter(Script.PARTITION);
    private final AeronCluster cluster;
    private final ResponseCounter answers;
    private Histogram histogram = new Histogram(MAX_LATENCY_NS, DIGITS);
    private Load load;
    private long sent;
    private long answered;
    private long idleSinceNs;
    private boolean timed;
    private boolean together;

    /**
     * Connects.
     *
     * @param aeron the load generator's Aeron client.
     * @param endpoints the endpoints of the members' ingress.
     * @param participant the participant id.
     * @param secret the secret of the participant.
     * @param answers counts the responses.
     */
    LoadClient(
        final Aeron aeron, final String endpoints, final int participant, final String secret,
        final ResponseCounter answers) {
        this.answers = answers;
        cluster = AeronCluster.connect(new AeronCluster.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .ingressChannel("aeron:udp?term-length=1m")
            .ingressEndpoints(endpoints)
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0")
            .messageTimeoutNs(STALL_NS)
            .credentialsSupplier(new NullCredentialsSupplier() {
                @Override
                public byte[] encodedCredentials() {
                    return (participant + ":" + secret).getBytes(StandardCharsets.US_ASCII);
                }
            })
            .egressListener(this));
    }

    /**
     * Sends messages one at a time, waiting for each response.
     *
     * @param messages the messages to send.
     */
    void converse(final List<byte[]> messages) {
        for (final byte[] message : messages) {
            final UnsafeBuffer buffer = new UnsafeBuffer(message);
            final long before = answered;
            while (cluster.offer(buffer, 0, message.length) < 0) {
                poll();
            }
            while (answered == before) {
                poll();
            }
        }
    }

    /**
     * Sets whether commands that may be sent at the same instant share a message, as those of an {@link
     * io.everbook.client.ExchangeClient} do with {@link io.everbook.client.ClientConfig#batching(boolean)}.
     *
     * @param share whether they do.
     */
    void together(final boolean share) {
        together = share;
    }

    /**
     * Starts a load and resets the count of responses.
     *
     * @param begun the load.
     */
    void begin(final Load begun) {
        load = begun;
        sent = 0;
        answered = 0;
    }

    /**
     * Sends as fast as the window allows.
     *
     * @param seconds the duration.
     * @param window the maximum number of commands in flight.
     * @return responses per second.
     */
    double windowed(final double seconds, final int window) {
        return windowed(seconds, window, Double.MAX_VALUE);
    }

    /**
     * Sends as fast as the window allows, up to a maximum rate.
     *
     * @param seconds the duration.
     * @param window the maximum number of commands in flight.
     * @param rate the maximum messages per second.
     * @return responses per second.
     */
    double windowed(final double seconds, final int window, final double rate) {
        final long from = answered;
        final long sentBefore = sent;
        final long startNs = System.nanoTime();
        final long lengthNs = nanos(seconds);
        for (long passedNs = 0; passedNs < lengthNs; passedNs = System.nanoTime() - startNs) {
            int work = cluster.pollEgress();
            final long due = (long) Math.ceil(sentBefore + rate / nanos(1) * passedNs);
            while (offer(Math.min(answered + window, due) - sent)) {
                work++;
            }
            idle(work);
        }
        return (answered - from) * (double) nanos(1) / (System.nanoTime() - startNs);
    }

    /**
     * Sends open loop at a fixed rate, and times each response from the intended send time.
     *
     * @param seconds the duration.
     * @param rate messages per second.
     * @return the times in nanoseconds.
     */
    Histogram paced(final double seconds, final int rate) {
        drain();
        histogram = new Histogram(MAX_LATENCY_NS, DIGITS);
        timed = true;
        final long intervalNs = nanos(1) / rate;
        final long deadlineNs = System.nanoTime() + nanos(seconds);
        long dueNs = System.nanoTime();
        while (dueNs - deadlineNs < 0) {
            int work = cluster.pollEgress();
            while (dueNs - Math.min(System.nanoTime(), deadlineNs - 1) <= 0 && offerDue(dueNs)) {
                dueNs += intervalNs;
                work++;
            }
            idle(work);
        }
        drain();
        timed = false;
        return histogram;
    }

    /**
     * Sends only a keep-alive message every second.
     *
     * @param seconds the duration.
     */
    void rest(final double seconds) {
        for (long leftMs = (long) (seconds * TimeUnit.SECONDS.toMillis(1)); leftMs > 0; leftMs -= REST_MS) {
            cluster.sendKeepAlive();
            cluster.pollEgress();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Math.min(leftMs, REST_MS)));
        }
    }

    /** Waits until every sent command has a response. */
    void drain() {
        while (answered < sent) {
            poll();
        }
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header) {
        final int completed = answers.completed(buffer, offset, length);
        if (timed) {
            record(completed);
        }
        answered += completed;
    }

    @Override
    public void onNewLeader(
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final String ingressEndpoints) {
        throw new ElectionException("member " + leaderMemberId + " leads");
    }

    @Override
    public void close() {
        cluster.close();
    }

    /** Sends the next message, which contains at most the allowed number of commands. */
    private boolean offer(final long most) {
        batch.clear();
        fill(together ? most : Math.min(most, 1));
        if (batch.count() == 0 || cluster.offer(batch.buffer(), batch.offset(), batch.length()) < 0) {
            return false;
        }
        sent += batch.count();
        return true;
    }

    private void fill(final long most) {
        boolean fits = true;
        while (fits && batch.count() < most) {
            final int place = load.prepare(sent + batch.count());
            fits = batch.add(load.buffer(), load.offset(place), load.length(place));
        }
    }

    private boolean offerDue(final long dueNs) {
        intendedNs[(int) (sent & (INTENDED - 1))] = dueNs;
        return offer(Math.min(1, answered + INTENDED - sent));
    }

    private void record(final int completed) {
        final long nowNs = System.nanoTime();
        for (long i = answered; i < answered + completed; i++) {
            histogram.recordValue(nowNs - intendedNs[(int) (i & (INTENDED - 1))]);
        }
    }

    private void poll() {
        idle(cluster.pollEgress());
    }

    private void idle(final int work) {
        if (work > 0) {
            idleSinceNs = 0;
        } else if (idleSinceNs == 0) {
            idleSinceNs = System.nanoTime();
        } else if (cluster.isClosed()) {
            throw new ElectionException("no leader was elected in time, and the connection is closed");
        } else if (System.nanoTime() - idleSinceNs > STALL_NS) {
            throw new EverbookException("no response for 10 s; " + (sent - answered) + " responses are missing");
        }
        idle.idle(work);
    }

    private static long nanos(final double seconds) {
        return (long) (seconds * TimeUnit.SECONDS.toNanos(1));
    }
}
