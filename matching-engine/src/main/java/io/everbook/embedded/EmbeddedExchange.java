package io.everbook.embedded;

import io.everbook.api.Command;
import io.everbook.api.Durability;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.JvmFlags;
import io.everbook.api.RiskPolicy;
import io.everbook.api.TradingSession;
import io.everbook.engine.BookView;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalWriter;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * An exchange in the caller's own process: engine and journal, without sites.
 *
 * <p>A command is submitted, decided and appended to the journal. With {@link Durability#PROCESS} its listeners are
 * told then, before {@code submit} returns. With {@link Durability#DISK} they are told when the journal is forced to
 * the disk, once for a group of commands ({@link EmbeddedConfig.Builder#groupCommit}), by whichever submit, poll,
 * logon, logoff, snapshot or close of any session does that. So what a listener was told is there after a crash as the
 * durability says; what {@link #book} and {@link #sequence} show is not yet sure to be.
 *
 * <p>Free space is watched. When it falls into the reserve for cancels, {@code submit} refuses everything but cancels,
 * mass cancels, remarks and changes of an instrument's state, with {@link TradingSession#NO_SPACE}. Nothing of that is
 * sequenced: it takes no space, no number, and a replay, which sees the journal alone, comes to the same events. Below
 * the floor the exchange forces what it has, tells of it, closes, and throws what to do; with room again it opens and
 * goes on.
 *
 * <p>Opening a directory recovers: from the newest snapshot that verifies and is of this journal, at or below the
 * journal's last sequence, and from the journal above it. A snapshot that is damaged, of another journal, or above the
 * journal's end (then the journal has lost records that were once forced) is passed over for an older one, or for
 * genesis, and reported to {@link EmbeddedConfig.Builder#messages}; its file stays. Every record is computed again and
 * compared with the one recorded, and the first difference stops it ({@link DivergenceException}). Then every
 * connection that the run before left open is closed by a record of its own, so that no session is bound to a process
 * that is gone; orders stay.
 *
 * <p>A listener that throws changes nothing: command, record and every other listener are done with when its exception
 * leaves the call that had it told of the event. The command counts as decided. A listener must not call back into
 * the exchange; that throws, and does nothing else.
 *
 * <p>If the journal fails, the exchange is dead, nobody is told of the command, nor of those that waited for the disk,
 * and every later call throws: open the directory again. Submitting allocates nothing in steady state.
 *
 * <p>One thread at a time uses the exchange and its sessions; whoever comes while another is inside is told so, and
 * nothing else happens. Between two calls it may be passed on. Several threads use it through {@link #submitter} and
 * {@link #call}: with the first of these calls the exchange gets a thread of its own, unless {@link #agent} was called,
 * and from then on that one alone uses it directly.
 *
 * <p>What is due by time, such as an expiry or the end of an auction, is done by the next command or {@link #poll}.
 */
public final class EmbeddedExchange implements AutoCloseable {
    private static final EventListener NOBODY = new EventListener() {
    };

    private final EmbeddedConfig config;
    private final JournalWriter journal;
    private final ExchangeCore core;
    private final LogonHandler desk;
    private final SpaceGuard space;
    private final EntryGuard guard = new EntryGuard();
    private final ExchangeThread thread;
    private final FailureReporter failures;
    private EverbookException stop;
    private volatile boolean closed;

    private EmbeddedExchange(final EmbeddedConfig config, final JournalWriter journal) {
        this.config = config;
        this.journal = journal;
        failures = new FailureReporter(config, guard);
        space = new SpaceGuard(config);
        core = new ExchangeCore(config, journal);
        desk = new LogonHandler(this, core);
        thread = new ExchangeThread(new ExchangeAgent(this, guard, config.maxWaiting()), guard, config.messages());
    }

    /**
     * Opens the exchange of a directory, or begins one.
     *
     * @param config the settings.
     * @return the exchange, to be closed.
     * @throws DivergenceException if the journal holds something else than is computed from it.
     * @throws EverbookException   if the directory is in use, damaged, or of another configuration.
     */
    public static EmbeddedExchange open(final EmbeddedConfig config) {
        JvmFlags.require();
        final JournalWriter journal = JournalWriter.open(config.journal());
        EmbeddedExchange exchange = null;
        try {
            exchange = new EmbeddedExchange(config, journal);
            exchange.start();
            return exchange;
        } catch (final Throwable t) {
            CloseHelper.quietCloseAll(exchange == null ? null : exchange.core, journal);
            throw t;
        }
    }

    private void start() {
        if (!space.isEnough()) {
            throw space.stop();
        }
        core.recover();
        space.start();
    }

    /**
     * Logs a session on, over a connection of its own that is authenticated as the session's participant. An earlier
     * logon of the session is fenced: its {@link TradingSession} takes nothing any more.
     *
     * @param session  the session's id.
     * @param listener told the session's events from now on, the first of them onLogonAccepted.
     * @return the session.
     * @throws EverbookException if there is no such session, or no connection is left.
     */
    public TradingSession logon(final int session, final EventListener listener) {
        return logon(session, Long.MAX_VALUE, listener);
    }

    /**
     * Logs a session on, as {@link #logon(int, EventListener)} does, and tells the listener, after onLogonAccepted,
     * every event that it has missed, from the journal, in order. What it missed may be in records that were deleted;
     * then {@link io.everbook.journal.RecordsRemovedException} is thrown, and the session is logged on all the same.
     *
     * @param session       the session's id.
     * @param lastEventSeen the number of the last event the caller has seen; 0 for none.
     * @param listener      told the session's events.
     * @return the session.
     * @throws EverbookException if there is no such session, or no connection is left.
     */
    public TradingSession logon(final int session, final long lastEventSeen, final EventListener listener) {
        enter();
        try {
            requireSpace();
            final TradingSession logged = desk.logon(session, lastEventSeen, listener);
            core.throwIfAnyListenerThrew();
            return logged;
        } finally {
            leave();
        }
    }

    long submit(final EmbeddedSession session, final Command<?> command) {
        enter();
        try {
            final long refusal = refusal(session, command.templateId());
            return refusal < 0 ? refusal : decided(core.decide(session, command));
        } finally {
            leave();
        }
    }

    long submit(final EmbeddedSession session, final EncodedCommand command) {
        enter();
        try {
            final long refusal = refusal(session, command.templateId());
            return refusal < 0 ? refusal : decided(core.decide(session, command));
        } finally {
            leave();
        }
    }

    void remark(final UnsafeBuffer command) {
        enter();
        try {
            requireSpace();
            core.remark(command);
            decided(0);
        } finally {
            leave();
        }
    }

    private long refusal(final EmbeddedSession session, final int templateId) {
        if (session.isClosed()) {
            return TradingSession.CLOSED;
        }
        requireSpace();
        return space.takes(templateId) ? 0 : TradingSession.NO_SPACE;
    }

    private long decided(final long number) {
        snapshotIfDue();
        core.throwIfAnyListenerThrew();
        return number;
    }

    private void snapshotIfDue() {
        if (space.isAmple()) {
            core.snapshotIfDue();
        }
    }

    /**
     * Does what is due: orders expire, auctions end, switches trigger, and groups of commands are forced to the disk
     * that have waited for long enough. Whoever has no command for a while calls it in a duty cycle; sessions' polls do
     * the same. It also continues a command that is too large for one record, so the remaining fills of such an order
     * arrive after {@code submit} has returned.
     *
     * @return the amount of work done, 0 when idle.
     * @throws EverbookException if the exchange is closed.
     */
    public int poll() {
        enter();
        try {
            final boolean isWorkDue = core.isWorkDue();
            if (isWorkDue) {
                requireSpace();
                core.doWhatIsDue();
                snapshotIfDue();
            }
            final int commands = core.commitIfDue();
            core.throwIfAnyListenerThrew();
            return isWorkDue ? commands + 1 : commands;
        } finally {
            leave();
        }
    }

    void logoff(final EmbeddedSession session) {
        enter();
        try {
            requireSpace();
            core.disconnect(session);
            core.throwIfAnyListenerThrew();
        } finally {
            leave();
        }
    }

    private void requireSpace() {
        space.look();
        final String news = space.news();
        if (news != null) {
            config.messages().accept(news);
        }
        if (!space.isEnough()) {
            stop = space.stop();
            closeNow();
            throw stop;
        }
    }

    private void leave() {
        failures.leave(stop == null ? core.failure() : stop);
    }

    private void enter() {
        guard.enter();
        if (closed) {
            guard.leave();
            throw stop == null ? new EverbookException("the exchange in " + config.directory() + " is closed") : stop;
        }
    }

    /**
     * Has everybody told of everything decided, without waiting for a group of commands to fill.
     *
     * @throws EverbookException if the exchange is closed, or the disk failed.
     */
    public void commit() {
        enter();
        try {
            core.commit();
            core.throwIfAnyListenerThrew();
        } finally {
            leave();
        }
    }

    /** {@return the settings that it was opened with} */
    public EmbeddedConfig config() {
        return config;
    }

    /** {@return whether it takes commands: it is neither closed, nor has its journal failed} */
    public boolean isAlive() {
        return !closed && core.isAlive();
    }

    /**
     * Gives what submits a session's commands from any thread and answers each of them. It is the same one until it is
     * closed or the session logs on otherwise; an earlier {@link TradingSession} of the session is fenced. Any thread.
     *
     * @param session the session's id.
     * @return the submitter, to be closed, or left to the exchange to close.
     * @throws EverbookException if there is no such session, or the exchange is closed.
     */
    public Submitter submitter(final int session) {
        return thread.agent().await(exchange -> {
            final EmbeddedSession found = core.delivery().find(session);
            return found != null && found.submitter() != null ? found.submitter() : newSubmitter(session, NOBODY);
        });
    }

    /**
     * Logs a session on for any thread to submit from, as {@link #submitter(int)} does, with a listener for what
     * happens to its orders later.
     *
     * @param session  the session's id.
     * @param listener told the session's events, on the exchange's thread.
     * @return a new submitter; an earlier one of the session is fenced.
     * @throws EverbookException if there is no such session, or the exchange is closed.
     */
    public Submitter submitter(final int session, final EventListener listener) {
        return thread.agent().await(exchange -> newSubmitter(session, listener));
    }

    private Submitter newSubmitter(final int session, final EventListener listener) {
        return new Submitter(
            this, thread.agent(), (EmbeddedSession) logon(session, listener), config.engine().partition());
    }

    /**
     * Has a question answered on the exchange's thread, between two commands: such as
     * {@code call(e -> e.book(7).price(Side.BUY, 0))}. What it returns should be values, not views. Any thread.
     *
     * @param question given this exchange, which it may use as on one thread.
     * @param <T>      of the answer.
     * @return the answer, or what the question threw; chained to it as {@link Submitter} says.
     */
    public <T> CompletableFuture<T> call(final Function<? super EmbeddedExchange, T> question) {
        return thread.agent().ask(question);
    }

    /**
     * The duty cycle for a thread of the caller's, which alone uses the exchange directly from the agent's start to its
     * end. Without this call the exchange starts a thread when it needs one.
     *
     * @return to be run by an {@link org.agrona.concurrent.AgentRunner} or invoked, and closed before the exchange.
     * @throws EverbookException if the exchange has a thread of its own already.
     */
    public Agent agent() {
        return thread.runByCaller();
    }

    /**
     * A live view of an instrument's book, for the thread that uses the exchange; others get values from it by
     * {@link #call}.
     *
     * @param instrument the instrument's id.
     * @return the view, or null if there is no such instrument.
     */
    public BookView book(final int instrument) {
        return readable().book(instrument);
    }

    /**
     * What an account owns of an asset (RSK-1).
     *
     * @param account its id; 0: the account of the fees.
     * @param asset   its id.
     * @return in the asset's units, the reserved part included; 0 where there is no such account.
     */
    public long balance(final int account, final int asset) {
        return readable().balance(account, asset);
    }

    /**
     * What is reserved of that for open orders and positions.
     *
     * @param account its id.
     * @param asset   its id.
     * @return 0 or above.
     */
    public long reserved(final int account, final int asset) {
        return readable().reserved(account, asset);
    }

    /**
     * What an account has bought of an instrument less what it has sold (RSK-5).
     *
     * @param account    its id.
     * @param instrument its id.
     * @return in quantity units; 0 where the risk policy has no positions.
     */
    public long position(final int account, final int instrument) {
        return readable().position(account, instrument);
    }

    private MatchingEngine readable() {
        guard.requireNotElsewhere();
        return core.engine();
    }

    /**
     * The sequence of the last command decided.
     *
     * @return 0 before the first.
     */
    public long sequence() {
        return core.engine().sequence();
    }

    /**
     * The checksum of the last record, which stands for the whole journal.
     *
     * @return 0 before the first.
     */
    public long chain() {
        return core.chain();
    }

    /**
     * The integrator's risk policy, whose state can be read where the exchange is used.
     *
     * @return null: there is none, or it is the exchange's own.
     */
    public RiskPolicy riskPolicy() {
        return readable().riskPolicy();
    }

    /**
     * Hashes the engine's whole state: a full pass over it.
     *
     * @return the hash.
     */
    public long fullHash() {
        return readable().fullHash();
    }

    /**
     * Hashes books, orders and instruments: a full pass over them.
     *
     * @return the hash.
     */
    public long businessHash() {
        return readable().businessHash();
    }

    /**
     * Has a snapshot of this moment written, by a {@link SnapshotFollower}, while commands go on being taken; the
     * journal is forced to the disk up to its sequence before. Then the follower deletes what the
     * {@link EmbeddedConfig.Builder#retention} lets go, and says so if it can't.
     *
     * @return completed with the finished file on the follower's thread, or with what went wrong; closing the exchange
     *         before completes it so.
     * @throws EverbookException if the disk has no more room than what is kept for cancels.
     */
    public CompletableFuture<Path> snapshot() {
        enter();
        try {
            requireSpace();
            requireAmpleSpace();
            final CompletableFuture<Path> file = core.snapshot();
            core.throwIfAnyListenerThrew();
            return file;
        } finally {
            leave();
        }
    }

    private void requireAmpleSpace() {
        if (!space.isAmple()) {
            throw new EverbookException("cannot write a snapshot in " + config.snapshots() + ": the remaining disk"
                + " space is reserved for cancels; free disk space, then try again");
        }
    }

    /**
     * Ends the exchange's own thread, if it has one, once that has answered everything it was asked; has listeners told
     * of what is decided, once that is on the disk, then closes the journal. Sessions take nothing any more; their
     * connections are closed in the journal by the next opening.
     *
     * @throws EverbookException if the disk failed, and everything is closed all the same; or if another thread is
     *                           inside, or runs the agent, and then nothing is closed.
     */
    @Override
    public void close() {
        if (!closed) {
            guard.requireOutside();
            thread.close();
            enter();
            try {
                closeNow();
            } finally {
                guard.leave();
                thread.end();
            }
            core.throwIfAnyListenerThrew();
        }
    }

    private void closeNow() {
        closed = true;
        CloseHelper.closeAll(space, core, journal);
    }
}
