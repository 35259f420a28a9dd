package io.everbook.client;

import io.aeron.Publication;
import io.everbook.api.Command;
import io.everbook.api.TradingSession;
import io.everbook.api.internal.CallGuard;
import io.everbook.api.internal.Internal;
import io.everbook.client.link.ClusterLink;
import io.everbook.client.link.InquiryLink;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

import java.util.function.Supplier;

/**
 * A trading session on a replicated exchange, with automatic failover between its sites.
 *
 * <p><b>Guarantees.</b> As long as the client is polled, every command for which {@link #submit(Command)} returned a
 * number is decided exactly once, and every numbered event is delivered to the listener exactly once and in order.
 * During a failover, {@code submit} returns {@link #NOT_CONNECTED} until the session has logged on to the new leader.
 * LogonAccepted, TestResponse, CommandRefused and AlreadyDecided are not numbered, and are delivered as they arrive.
 * For data that is lost with a majority of the sites, see {@link LossListener}.
 *
 * <p><b>Recovery.</b> After each connect and each change of leader, the client sends a Logon through the log. The
 * response contains the session's last command and event numbers. The client resends later commands in order and with
 * the same bytes, and requests missed events from a site's journal. When no messages arrive, it obtains the same
 * numbers with test requests.
 *
 * <p><b>Limits.</b> Neither {@code submit} nor {@link #poll()} blocks. When the window of commands in flight is full,
 * {@code submit} returns {@link #WINDOW_FULL}. A command that has no response after
 * {@link ClientTimeouts#outcomeTimeoutNs(long)} is reported to the observer as in doubt, and is resolved when the
 * client reaches a leader again; see {@link #fate(long)}.
 *
 * <p><b>Errors.</b> The client stops by itself only in the states {@link ClientState#FENCED} and
 * {@link ClientState#DIVERGED}. If a listener throws an exception, {@code poll} finishes its work and then rethrows it.
 * The event counts as delivered.
 *
 * <p><b>Threads.</b> One thread at a time may use a client, which may be handed to another thread between calls. A
 * submission, poll or query that overlaps another thread's throws an {@link io.everbook.api.EverbookException} and has
 * no effect. Any thread may call {@link #state()}, {@link #counter(ClientCounter)} and {@link #close()}, which waits
 * for a call in progress. A closed client returns {@link #CLOSED} for each command and query.
 */
public final class ExchangeClient implements TradingSession {
    private final CallGuard guard = CallGuard.of("the client", this::closeNow);
    private final ClientConfig config;
    private final NanoClock clock;
    private final AutoCloseable transport;
    private final ClusterLink link;
    private final InquiryLink inquiries;
    private final Counters counters = new Counters();
    private final GuardedListener listener;
    private final SessionPublisher publisher;
    private final PendingCommands pending;
    private final SessionAgent agent;
    private final OverdueWatch overdue;
    private final LoadDetector load;
    private final OutcomeInquiries outcomes;
    private boolean polling;

    /**
     * Creates a client, which starts to connect on the first poll.
     *
     * @param config the configuration; it is concluded here if the caller has not done so.
     */
    public ExchangeClient(final ClientConfig config) {
        this(config.isConcluded() ? config : config.conclude(), new AeronHolder(config));
    }

    /**
     * Creates a client on a simulated transport.
     *
     * @param config a concluded configuration.
     * @param link the connection to the leader.
     * @param inquiries the connection to the sites' inquiry ports.
     * @hidden
     */
    @Internal
    public ExchangeClient(final ClientConfig config, final ClusterLink link, final InquiryLink inquiries) {
        this(config, () -> { }, link, inquiries, () -> inquiries);
    }

    private ExchangeClient(final ClientConfig config, final AeronHolder holder) {
        this(config, holder, new AeronClusterLink(holder, config),
            new AeronInquiryLink(holder, config, AeronInquiryLink.INQUIRIES),
            () -> new AeronInquiryLink(holder, config, AeronInquiryLink.OUTCOMES));
    }

    ExchangeClient(
        final ClientConfig config,
        final AutoCloseable transport,
        final ClusterLink link,
        final InquiryLink inquiries,
        final Supplier<InquiryLink> outcomeLinks) {
        this.config = config;
        this.transport = transport;
        this.link = link;
        this.inquiries = inquiries;
        clock = config.nanoClock();
        listener = new GuardedListener(config.listener());
        publisher = new SessionPublisher(link, config);
        pending = new PendingCommands(config.window());
        load = new LoadDetector(pending);
        overdue = new OverdueWatch(config, pending);
        outcomes = new OutcomeInquiries(config, outcomeLinks);
        agent = new SessionAgent(config, link, inquiries, pending, publisher, listener, counters);
    }

    SessionAgent agent() {
        return agent;
    }

    @Override
    public int session() {
        return config.session();
    }

    /**
     * Returns the connection state. Any thread may call this method.
     *
     * @return the current state.
     */
    public ClientState state() {
        return agent.state();
    }

    /**
     * Reads a counter. Any thread may call this method.
     *
     * @param counter the counter to read.
     * @return the count since the client was created.
     */
    public long counter(final ClientCounter counter) {
        return counters.get(counter);
    }

    /** {@return the number that the next submitted command will have, or 0 before the first logon} */
    public long nextCommandNumber() {
        return pending.next();
    }

    /**
     * Returns the number of the next event to be delivered. Store it in order to resume in another process with
     * {@link ClientConfig#resumeFromEvent(long)}.
     *
     * @return the event number, or 0 before the first logon.
     */
    public long nextEventNumber() {
        return agent.events().next();
    }

    /**
     * Returns the newest epoch that the client has seen. Store it with the event number, for
     * {@link ClientConfig#epoch(long)}.
     *
     * @return the epoch, with the generation in the upper 16 bits and the leadership term in the rest.
     */
    public long epoch() {
        return agent.logon().epoch();
    }

    /** {@return the member id of the last known leader, or -1 if the client has never connected} */
    public int leader() {
        return agent.leader();
    }

    /**
     * Returns the status of a command from this client's local state. The method works in every state, including the
     * final ones. To query the exchange, use {@link #askOutcome(long)}.
     *
     * @param commandNumber the command number.
     * @return the status.
     */
    public CommandFate fate(final long commandNumber) {
        return overdue.fate(commandNumber);
    }

    /**
     * Queries the sites for the outcome of one of the session's commands. Use this for a command that is in doubt, that
     * another process sent, or whose resend was refused with DECIDED_QUERY because it is older than the session's
     * window. The response reflects at least as much of the log as this client has seen, and is delivered to the
     * {@link OutcomeListener}. Only sites that run an outcome store respond.
     *
     *
     * <p>The result NEVER_SEQUENCED is given only to a client in a final state, such as {@link ClientState#FENCED}. A
     * running client resends commands that are in doubt, so they are PENDING until they are decided. If another process
     * used the same command number, the digest in the response shows which command was decided.
     *
     * @param commandNumber the command number.
     * @return the query's correlation id, or {@link #WINDOW_FULL} if 64 queries are already in flight.
     */
    public long askOutcome(final long commandNumber) {
        if (!guard.enterIfOpen()) {
            return CLOSED;
        }
        try {
            final long logonSequence = agent.state().isFinal() ? agent.logon().answer().sequence() : 0;
            return outcomes.isFull() ? WINDOW_FULL
                : outcomes.askOutcome(commandNumber, logonSequence, agent.seenSequence(), clock.nanoTime());
        } finally {
            guard.leave();
        }
    }

    /**
     * Queries the sites for the status of one of the participant's orders. The response is delivered to
     * {@link OutcomeListener#onOrder}.
     *
     * @param orderId the exchange order id.
     * @return the query's correlation id, or {@link #WINDOW_FULL} if 64 queries are already in flight.
     */
    public long askOrder(final long orderId) {
        if (!guard.enterIfOpen()) {
            return CLOSED;
        }
        try {
            return outcomes.isFull() ? WINDOW_FULL
                : outcomes.askOrder(orderId, 0, 0, agent.seenSequence(), clock.nanoTime());
        } finally {
            guard.leave();
        }
    }

    /**
     * Queries the sites for the status of the session's newest order with a given client order id. The response is
     * delivered to {@link OutcomeListener#onOrder}.
     *
     * @param clientOrderIdHigh the first eight bytes.
     * @param clientOrderIdLow the last eight bytes.
     * @return the query's correlation id, or {@link #WINDOW_FULL} if 64 queries are already in flight.
     */
    public long askOrder(final long clientOrderIdHigh, final long clientOrderIdLow) {
        if (!guard.enterIfOpen()) {
            return CLOSED;
        }
        try {
            return outcomes.isFull() ? WINDOW_FULL
                : outcomes.askOrder(0, clientOrderIdHigh, clientOrderIdLow, agent.seenSequence(), clock.nanoTime());
        } finally {
            guard.leave();
        }
    }

    /**
     * Queries the sites for one of the participant's trades. The response is delivered to
     * {@link OutcomeListener#onTrade}.
     *
     * @param instrument the instrument id.
     * @param tradeId the trade id, which is counted per instrument.
     * @return the query's correlation id, or {@link #WINDOW_FULL} if 64 queries are already in flight.
     */
    public long askTrade(final int instrument, final long tradeId) {
        if (!guard.enterIfOpen()) {
            return CLOSED;
        }
        try {
            return outcomes.isFull() ? WINDOW_FULL
                : outcomes.askTrade(instrument, tradeId, agent.seenSequence(), clock.nanoTime());
        } finally {
            guard.leave();
        }
    }

    @Override
    public int unanswered() {
        return (int) Math.min(pending.unanswered(), pending.capacity());
    }

    @Override
    public long submit(final Command<?> command) {
        if (!guard.enterIfOpen()) {
            return notTaken(CLOSED);
        }
        try {
            return take(command);
        } finally {
            guard.leave();
        }
    }

    private long take(final Command<?> command) {
        final ClientState state = agent.state();
        if (ClientState.LOGGED_ON != state) {
            return notTaken(state.isFinal() ? CLOSED : NOT_CONNECTED);
        }
        if (pending.isFull()) {
            return notTaken(WINDOW_FULL);
        }
        if (config.batching || config.isBatchingAutomatic && load.isBatching() && !agent.isHolding()) {
            return queue(command);
        }
        return pending.hasToSend() || agent.isHolding() ? notTaken(BACK_PRESSURED) : send(command);
    }

    private long queue(final Command<?> command) {
        final long nowNs = clock.nanoTime();
        final long number = pending.queued(publisher.encode(command, pending), nowNs);
        agent.queued(!config.batching && !polling && load.isPollOverdue(nowNs));
        return number;
    }

    private long send(final Command<?> command) {
        final int length = publisher.encode(command, pending);
        final long result = publisher.command(pending, pending.next(), length);
        if (result > 0) {
            return pending.submitted(length, clock.nanoTime());
        }
        final boolean full = Publication.BACK_PRESSURED == result || Publication.ADMIN_ACTION == result;
        return notTaken(full ? BACK_PRESSURED : NOT_CONNECTED);
    }

    private long notTaken(final long why) {
        counters.increment(ClientCounter.SUBMITS_NOT_TAKEN);
        return why;
    }

    @Override
    public int poll() {
        if (!guard.enterIfOpen()) {
            return 0;
        }
        try {
            return polling ? 0 : doWork();
        } finally {
            guard.leave();
        }
    }

    private int doWork() {
        polling = true;
        int work = 0;
        try {
            final long nowNs = clock.nanoTime();
            work = agent.state().isFinal() ? 0 : agent.doWork(nowNs) + overdue.poll(nowNs);
            load.onPoll(nowNs);
            work += outcomes.poll(nowNs, agent.logon().generation());
        } finally {
            polling = false;
        }
        listener.rethrow();
        return work;
    }

    @Override
    public void close() {
        guard.close();
    }

    private void closeNow() {
        agent.close(clock.nanoTime());
        CloseHelper.closeAll(outcomes, inquiries, link, transport);
    }
}
