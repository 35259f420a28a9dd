package io.everbook.testkit.verify.client;

import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.client.InDoubt;
import io.everbook.client.Loss;
import io.everbook.engine.Genesis;
import io.everbook.protocol.Reason;
import io.everbook.testkit.flow.OrderFlow;
import io.everbook.testkit.measure.Outages;
import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.process.DutyLoop;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.verify.history.HistoryWriter;
import org.HdrHistogram.Histogram;
import org.agrona.collections.LongArrayList;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Drives all sessions of a run on one client thread and applies client faults to them. Any thread may call the methods;
 * they hand their work to the client thread.
 */
public final class Clients implements AutoCloseable {
    private static final long DEFINE_MS = 30_000;
    private static final int UNRULY_SHARE = 8;
    private static final long HALT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(700);
    private final LongArrayList answers = new LongArrayList();
    private final Histogram roundTrips = new Histogram(2);
    private final Outages outages = new Outages(System.nanoTime());
    private final List<TradedSession> traded = new ArrayList<>();
    private final List<UnrulySession> unruly = new ArrayList<>();
    private final List<SessionActor> all = new ArrayList<>();
    private final DutyLoop loop = new DutyLoop("clients", this::duty, () -> sessions().forEach(SessionActor::close));
    private final HistoryWriter history;
    private final TradedSession operator;
    private final ClientHost host;
    private final int rate;
    private volatile long answered;
    private volatile long sent;

    /**
     * Starts the media driver and the thread of the sessions, which record to the workspace. Nothing is sent yet.
     *
     * @param rig must be closed after the clients.
     * @param market the sessions and their flows.
     * @param seed the seed of the misbehaving sessions.
     * @param rate commands per second across all sessions.
     */
    public Clients(final Rig rig, final Market market, final long seed, final int rate) {
        this.host = new ClientHost(market, rig);
        this.rate = rate;
        this.history = new HistoryWriter(rig.workspace().history());
        this.operator = traded(Genesis.OPERATOR_SESSION, market.operatorsFlow(), HALT_INTERVAL_NS);
        final long shareNs = TimeUnit.SECONDS.toNanos(1) * UNRULY_SHARE / rate;
        final long restNs = shareNs * market.traders().size() / (UNRULY_SHARE - market.unruly().size());
        for (final int session : market.traders()) {
            traded.add(traded(session, market.flow(session), restNs));
        }
        for (final int session : market.unruly()) {
            unruly.add(new UnrulySession(host, recorder(session), market.flow(session), seed, shareNs));
        }
        all.add(operator);
        loop.start();
    }

    /** Defines everything through the operator's session, then lets the others log on. */
    public void define() {
        host.market().definitions().forEach(this::administer);
        loop.call(() -> all.addAll(traded) && all.addAll(unruly));
    }

    /**
     * Sends an operator command during trading and waits for the response.
     *
     * @throws EverbookException if it is rejected.
     */
    public void administer(final Command<?> command) {
        final List<CompletableFuture<Reason>> outcome = new ArrayList<>();
        Waiting.until(() -> loop.call(() -> operator.send(command) && outcome.add(operator.recorder().watchLast())),
            DEFINE_MS, () -> "the operator command to be sent");
        Waiting.until(outcome.get(0)::isDone, DEFINE_MS, () -> "the response to the operator command");
        require(outcome.get(0).join() == Reason.NONE,
            command.getClass().getSimpleName() + " was rejected: " + outcome.get(0).join());
    }

    /**
     * Waits until every well-behaved session is logged on.
     *
     * @param timeoutMs the maximum time to wait.
     */
    public void awaitLoggedOn(final long timeoutMs) {
        Waiting.until(() -> loop.call(() -> traded.stream().allMatch(TradedSession::isLoggedOn)), timeoutMs,
            () -> "the sessions to log on");
    }

    /**
     * Starts or stops the order flow of all sessions.
     *
     * @param on whether they send.
     */
    public void flow(final boolean on) {
        loop.perform(() -> all.forEach(session -> session.flow(on)));
    }

    /**
     * Makes each session cancel its remaining orders. The response follows all earlier events of the session, so any
     * event that is still missing afterwards is lost.
     *
     * @param timeoutMs the maximum time to wait.
     */
    public void sendLast(final long timeoutMs) {
        traded.forEach(session ->
            Waiting.holds(() -> loop.call(() -> session.send(new MassCancel())), timeoutMs));
    }

    /**
     * Sends the command on which an engine with the injected bug fails.
     *
     * @return whether it was accepted for sending.
     */
    public boolean sendPoison() {
        return loop.call(() -> traded.get(0).send(new NewOrder().instrument(Market.HALTED_INSTRUMENT + 1)
            .clientOrderId(1, 1).limit(Market.POISON).quantity(Market.POISON)));
    }

    /** {@return the number of submitted commands that have no response and are not known as never sequenced} */
    public int open() {
        return loop.call(() -> all.stream().mapToInt(session -> session.recorder().open()).sum());
    }

    /**
     * {@return the number of open commands that were sent before a given time}
     *
     * @param timeNs a {@link System#nanoTime()} value.
     */
    public long openSince(final long timeNs) {
        return loop.call(() -> sum(recorder -> recorder.openSince(timeNs)));
    }

    /** {@return the commands that are offered in a second} */
    public int rate() {
        return rate;
    }

    /** How many commands were submitted so far. */
    public long sent() {
        return sent;
    }

    /** {@return the number of commands that have a response} */
    public long answered() {
        return answered;
    }

    /** {@return the number of commands without a response at a logon, summed over all logons} */
    public long unansweredAtLogons() {
        return loop.call(() -> sum(SessionRecorder::unansweredAtLogons));
    }

    /**
     * Suspends the sessions that bypass the client library, since only the library handles a {@link Loss}.
     *
     * @return whether they have disconnected, and every other session has one client that has resolved its logon.
     */
    public boolean prepareForLoss() {
        return loop.call(() -> {
            unruly.forEach(session -> session.suspend(true));
            return unruly.stream().allMatch(UnrulySession::isDisconnected)
                && traded.stream().allMatch(TradedSession::isSettled);
        });
    }

    /** Resumes the sessions that {@link #prepareForLoss()} suspended. */
    public void resumeAfterLoss() {
        loop.perform(() -> unruly.forEach(session -> session.suspend(false)));
    }

    /** {@return the losses that were reported to the sessions after promotions} */
    public List<Loss> losses() {
        return loop.call(() -> all.stream().flatMap(session -> session.recorder().losses().stream()).toList());
    }

    /**
     * {@return statistics of the times at which the trading sessions first had a response from their newest generation}
     */
    public LongSummaryStatistics crossedNs() {
        return loop.call(() -> traded.stream().mapToLong(each -> each.recorder().crossedNs()).summaryStatistics());
    }

    /**
     * {@return a client in a process of its own, which trades an instrument of its own}
     *
     * @param java the JVM command line.
     * @param hostName {@link ClientHost#NAME} or {@link ClientHost#OTHER}.
     */
    public ClientProcess guest(final JavaCommand java, final String hostName) {
        administer(new DefineSession().newSession(ClientProcess.SESSION)
            .participant(Market.participantOf(ClientProcess.SESSION))
            .window(Market.UNRULY_WINDOW));
        administer(new DefineInstrument().instrument(ClientProcess.INSTRUMENT));
        return host.guest(java, hostName);
    }

    /** {@return a client that knows no standby and no generation, which the caller must poll and close} */
    public ExchangeClient oldClient() {
        return new ExchangeClient(host.config(Market.sessions().get(0)).resumeFromEvent(ClientConfig.NEW_EVENTS)
            .listener(new EventListener() { }));
    }

    /** {@return whether the client thread is running} */
    public boolean isAlive() {
        return loop.isAlive();
    }

    /** {@return the clients' command counts} */
    public Counts counts() {
        return loop.call(() -> new Counts(sum(SessionRecorder::submitted), sum(SessionRecorder::answered),
            sum(SessionRecorder::rejected), sum(SessionRecorder::neverSequenced),
            all.stream().mapToInt(session -> session.recorder().open()).sum()));
    }

    /** {@return a copy of the {@link System#nanoTime()} values of all responses, in order} */
    public long[] answerTimes() {
        return loop.call(answers::toLongArray);
    }

    /** {@return the periods so far, in order, in which a well-behaved client waited and no response arrived} */
    public List<TimeSpan> outages() {
        return loop.call(outages::all);
    }

    /**
     * {@return the periods in which a single well-behaved session waited without a response, in no order}
     *
     * @param fromNs periods that ended before this time are left out.
     */
    public List<TimeSpan> outagesOfSessions(final long fromNs) {
        return loop.call(() -> traded.stream().flatMap(session -> session.outages().stream())
            .filter(outage -> outage.toNs() - fromNs > 0).toList());
    }

    /** Flushes the history to its file. */
    public void flush() {
        loop.perform(() -> history.flush());
    }

    /**
     * Disconnects some sessions with commands in flight, and reconnects them later.
     *
     * @param which the index of a session; the next session and a misbehaving one are also disconnected.
     * @param forNs the time until they reconnect.
     */
    public void disconnect(final int which, final long forNs) {
        loop.perform(() -> {
            at(which).disconnect(forNs);
            at(which + 1).disconnect(forNs / 2);
            unruly.get(which % unruly.size()).disconnect();
        });
    }

    /**
     * Logs some sessions on a second time while their first connection keeps sending.
     *
     * @param which the index of a session; a misbehaving session does the same.
     */
    public void challenge(final int which) {
        loop.perform(() -> {
            at(which).challenge();
            unruly.get(which % unruly.size()).usurp();
        });
    }

    /**
     * Stops polling a session for a time.
     *
     * @param which the index of the session.
     */
    public void leaveUnread(final int which, final long forNs) {
        loop.perform(() -> at(which).leaveUnread(forNs));
    }

    /**
     * Makes a session send as fast as it can.
     *
     * @param which the index of the session.
     */
    public void flood(final int which, final long forNs) {
        loop.perform(() -> at(which).flood(forNs));
    }

    /** Makes all sessions send as fast as they can. */
    public void floodByAll(final long forNs) {
        loop.perform(() -> traded.forEach(session -> session.flood(forNs)));
    }

    /** {@return the round-trip times in nanoseconds since the previous call} */
    public Histogram takeRoundTrips() {
        return loop.call(() -> {
            final Histogram taken = roundTrips.copy();
            roundTrips.reset();
            return taken;
        });
    }

    /**
     * Sends a burst and runs an action on the client thread before any response is read.
     *
     * @param burst commands that every well-behaved session sends right before.
     * @param deed the action, which must be quick.
     * @return how many commands were open when it was done.
     */
    public int amid(final int burst, final Runnable deed) {
        return loop.call(() -> {
            traded.forEach(session -> session.burst(burst));
            final int inFlight = all.stream().mapToInt(session -> session.recorder().open()).sum();
            deed.run();
            return inFlight;
        });
    }

    /** {@return the exception that ended the client thread, or null} */
    public Throwable failure() {
        return loop.failure();
    }

    @Override
    public void close() {
        loop.close();
        history.close();
    }

    /**
     * The clients' command counts.
     *
     * @param sent the submitted commands.
     * @param acknowledged the commands with a response.
     * @param rejected the acknowledged commands that were rejected.
     * @param neverSequenced the commands known never to have been sequenced.
     * @param unknown the commands with no known outcome.
     */
    public record Counts(long sent, long acknowledged, long rejected, long neverSequenced, long unknown) {
    }

    private Stream<SessionActor> sessions() {
        return all.stream();
    }

    private TradedSession at(final int which) {
        return traded.get(which % traded.size());
    }

    private TradedSession traded(final int session, final OrderFlow flow, final long intervalNs) {
        final InDoubt inDoubt = session % 2 == 0 ? InDoubt.ASK_BY_RESEND : InDoubt.ASK_BY_REPLAY;
        return new TradedSession(host, recorder(session), flow, inDoubt, intervalNs);
    }

    private SessionRecorder recorder(final int session) {
        return new SessionRecorder(session, history, this::answered);
    }

    private void answered(final long sentNs, final long nowNs) {
        roundTrips.recordValue(nowNs - sentNs);
        answers.addLong(nowNs);
        answered++;
    }

    private int duty() {
        int work = 0;
        long submitted = 0;
        final long nowNs = System.nanoTime();
        for (final SessionActor session : all) {
            work += session.duty(nowNs);
            submitted += session.recorder().submitted();
        }
        sent = submitted;
        outages.sample(nowNs, answered, () -> traded.stream().anyMatch(session -> session.isWaiting(nowNs)));
        return work;
    }

    private long sum(final ToLongFunction<SessionRecorder> of) {
        return all.stream().mapToLong(session -> of.applyAsLong(session.recorder())).sum();
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
