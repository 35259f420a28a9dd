package io.everbook.testkit.verify.client;

import io.everbook.api.Command;
import io.everbook.api.CommandDigest;
import io.everbook.api.TradingSession;
import io.everbook.client.InDoubt;
import io.everbook.testkit.flow.OrderFlow;
import io.everbook.testkit.flow.Pacer;
import io.everbook.testkit.measure.Outages;
import io.everbook.testkit.measure.TimeSpan;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A session with an open-loop order flow, in which send times depend only on the clock. Faults can replace its client,
 * take the session over, stop it from reading, or make it fill its window. Used only by the client thread.
 */
final class TradedSession implements SessionActor {
    private static final int LIMIT = 32;
    private static final int PARTITION = 1;
    private static final long TAKEOVER_NS = TimeUnit.SECONDS.toNanos(3);
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final Outages outages = new Outages(System.nanoTime());
    private final ClientHost host;
    private final SessionRecorder recorder;
    private final OrderFlow flow;
    private final InDoubt inDoubt;
    private final Pacer pacer;
    private Command<?> waiting;
    private TradingSession client;
    private ClientTape tape;
    private TradingSession challenger;
    private ClientTape challengerTape;
    private long challengedNs;
    private boolean flowing;
    private long reopenNs;
    private long unreadUntilNs;
    private long floodUntilNs;

    TradedSession(final ClientHost host, final SessionRecorder recorder, final OrderFlow flow, final InDoubt inDoubt,
        final long intervalNs) {
        this.host = host;
        this.recorder = recorder;
        this.flow = flow;
        this.inDoubt = inDoubt;
        this.pacer = new Pacer(intervalNs);
    }

    @Override
    public SessionRecorder recorder() {
        return recorder;
    }

    @Override
    public void flow(final boolean on) {
        flowing = on && flow != null;
        pacer.start(System.nanoTime());
    }

    @Override
    public int duty(final long nowNs) {
        outages.sample(nowNs, recorder.answered(), () -> isWaiting(nowNs));
        if (nowNs - unreadUntilNs < 0) {
            return 0;
        }
        if (client == null) {
            return nowNs - reopenNs < 0 ? 0 : open();
        }
        return client.poll() + pollChallenger(nowNs) + send(nowNs);
    }

    List<TimeSpan> outages() {
        return outages.all();
    }

    boolean isSettled() {
        return client != null && challenger == null && isLoggedOn();
    }

    boolean isLoggedOn() {
        return tape != null && tape.isLoggedOn();
    }

    /**
     * Returns whether the session is waiting for a response or to submit a command.
     *
     * @param nowNs the current time.
     * @return false before the first response, and while the session is idle, disconnected or not reading.
     */
    boolean isWaiting(final long nowNs) {
        return flowing && client != null && recorder.answered() > 0 && nowNs - unreadUntilNs >= 0
            && (waiting != null || recorder.open() > 0);
    }

    /**
     * Sends a command in addition to the flow.
     *
     * @return whether it was accepted for sending.
     */
    boolean send(final Command<?> command) {
        return client != null && submit(command, 0) > 0;
    }

    /**
     * Closes the client with commands in flight, and opens a new one later.
     *
     * @param forNs the time until the new client opens.
     */
    void disconnect(final long forNs) {
        closeClient();
        reopenNs = System.nanoTime() + forNs;
    }

    /** Opens a second client that takes the session over while the first keeps sending. */
    void challenge() {
        if (challenger == null && client != null) {
            challengerTape = new ClientTape(recorder, true);
            challenger = host.open(challengerTape, inDoubt);
            challengedNs = System.nanoTime();
        }
    }

    /** Stops polling the client for a time. */
    void leaveUnread(final long forNs) {
        unreadUntilNs = System.nanoTime() + forNs;
    }

    /** Sends as fast as possible for a time. */
    void flood(final long forNs) {
        floodUntilNs = System.nanoTime() + forNs;
    }

    /**
     * Sends commands at once, whether due or not.
     *
     * @param count the maximum number of commands.
     */
    void burst(final int count) {
        for (int sent = 0; client != null && flowing && sent < count && sendNext();) {
            sent++;
        }
    }

    @Override
    public void close() {
        closeChallenger();
        closeClient();
    }

    private int open() {
        tape = new ClientTape(recorder, true);
        client = host.open(tape, inDoubt);
        return 1;
    }

    private int pollChallenger(final long nowNs) {
        if (challenger == null) {
            return 0;
        }
        final int work = challenger.poll();
        final boolean over = challengerTape.isLoggedOn() && tape.isOver();
        if (over || nowNs - challengedNs > TAKEOVER_NS) {
            takeOver();
        }
        return work;
    }

    private void takeOver() {
        closeClient();
        client = challenger;
        tape = challengerTape;
        challenger = null;
    }

    private int send(final long nowNs) {
        int sent = 0;
        final long tickNs = host.market().lastTickNs(nowNs);
        final boolean floods = nowNs - floodUntilNs < 0;
        while (flowing && sent < LIMIT && (floods || pacer.isDue(tickNs)) && sendNext()) {
            if (!floods) {
                pacer.advance();
            }
            sent++;
        }
        return sent;
    }

    private boolean sendNext() {
        if (waiting == null) {
            waiting = flow.next();
        }
        final long number = submit(waiting, flow.tag());
        if (number == TradingSession.CLOSED && challenger == null) {
            disconnect(0);
        }
        if (number <= 0) {
            return false;
        }
        waiting = null;
        return true;
    }

    private long submit(final Command<?> command, final long tag) {
        final long nowNs = System.nanoTime();
        final long number = client.submit(command);
        if (number > 0) {
            final int length = command.encode(scratch, 0, PARTITION, recorder.session(), number, 0);
            recorder.submitted(tape.client(), nowNs, number,
                CommandDigest.of(scratch, 0, length), command.templateId(), tag);
        }
        return number;
    }

    private void closeClient() {
        if (client != null) {
            client.close();
            recorder.closed(tape.client(), tape.lastState());
            client = null;
        }
    }

    private void closeChallenger() {
        if (challenger != null) {
            challenger.close();
            recorder.closed(challengerTape.client(), challengerTape.lastState());
            challenger = null;
        }
    }
}
