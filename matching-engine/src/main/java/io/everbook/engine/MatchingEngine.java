package io.everbook.engine;

import io.everbook.api.EverbookException;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.admin.PolicyCommands;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderId;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.EventFrame;
import io.everbook.engine.gate.BusyCheck;
import io.everbook.engine.gate.CommandGate;
import io.everbook.engine.order.Pegs;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.partition.Limits;
import io.everbook.engine.phase.DueWork;
import io.everbook.engine.policy.CheckedRisk;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.session.Session;
import io.everbook.engine.snapshot.SnapshotCursor;
import io.everbook.engine.snapshot.SnapshotReader;
import io.everbook.engine.snapshot.SnapshotWriter;
import io.everbook.engine.snapshot.StateHash;
import io.everbook.engine.state.Invariant;
import io.everbook.engine.trade.ReduceOnlyOrders;
import io.everbook.engine.work.PendingWork;
import org.agrona.DirectBuffer;

/**
 * The deterministic core of one partition: a command in, its events out. Its state is a function of the commands, their
 * times and their connections alone, so that every site that applies the same log holds the same state.
 *
 * <p>No byte sequence makes it throw: what it can't take it refuses or rejects with a reason. One thread; allocates
 * nothing in steady state.
 */
public final class MatchingEngine {
    /** The longest command taken, in bytes with its message header; a longer one is cut to 8 bytes more and refused. */
    public static final int MAX_COMMAND_LENGTH = IncomingCommand.MAX_LENGTH;

    /** The newest version of the rules that this binary knows; which of them applies is a matter of the log. */
    public static final int LOGIC_VERSION = EngineState.LOGIC_VERSION;

    private final EngineState state;
    private final IncomingCommand command;
    private final EventFrame frame;
    private final PolicyFaults policyFaults;
    private final CommandGate gate;
    private final DueWork dueWork;
    private final Pegs pegs;
    private final PendingWork work;
    private final ReduceOnlyOrders reductions;
    private final BusyCheck busy;
    private final PolicyCommands policies;
    private final Dispatch dispatch;
    private final StateHash hash;
    private final AccessViews accessViews;
    private Limits limitsOfState;
    private EngineLimits limits;
    private int taken;

    /**
     * Creates an engine in its genesis state ({@link Genesis}), at sequence 0.
     *
     * @param config the bounds.
     */
    public MatchingEngine(final EngineConfig config) {
        this(config, OrderId.MAX_GENERATION);
    }

    MatchingEngine(final EngineConfig config, final int maxGeneration) {
        this(new EngineState(config.bounds(), maxGeneration).withGenesis(), CommandGate::new);
    }

    MatchingEngine(final EngineState state, final CommandGate.Factory gates) {
        final Assembly parts = new Assembly(state, gates);
        this.state = state;
        command = parts.command;
        frame = parts.frame;
        policyFaults = state.policyFaults();
        gate = parts.gate;
        dueWork = parts.dueWork;
        pegs = parts.pegs;
        work = state.work();
        reductions = parts.reductions;
        busy = parts.busy;
        policies = parts.policies;
        dispatch = new Dispatch(state, parts);
        hash = new StateHash(state);
        accessViews = new AccessViews(state);
    }

    /**
     * Applies the next command of the log.
     *
     * @param sequence   of the command: the last plus one, anything else is an error of the caller and throws.
     * @param timeNs     of the log, nanoseconds since the epoch; engine time is the largest given so far.
     * @param connection that delivered it; 0: the log itself.
     * @param command    buffer holding the command, message header first.
     * @param offset     of the message header.
     * @param length     of the message in bytes, at most {@link #MAX_COMMAND_LENGTH} + 8.
     * @param events     cleared first, then filled with the events that the command caused.
     */
    public void apply(
        final long sequence,
        final long timeNs,
        final long connection,
        final DirectBuffer command,
        final int offset,
        final int length,
        final EventBuffer events) {
        begin(sequence, timeNs, connection, command, offset, length, events);
        taken = dispatch.take();
        end();
    }

    /**
     * Skips the next command of the log, which broke an invariant: none of its content is looked at. A session whose
     * next command it is gets CommandRejected QUARANTINED as its outcome, any other connection the same as a refusal;
     * a command of the log itself has no effect at all.
     *
     * @param sequence   of the command: the last plus one.
     * @param timeNs     of the log, nanoseconds since the epoch.
     * @param connection that delivered it; 0: the log itself.
     * @param command    buffer holding the command, message header first.
     * @param offset     of the message header.
     * @param length     of the message in bytes.
     * @param events     cleared first, then filled with the answer.
     */
    public void quarantine(
        final long sequence,
        final long timeNs,
        final long connection,
        final DirectBuffer command,
        final int offset,
        final int length,
        final EventBuffer events) {
        begin(sequence, timeNs, connection, command, offset, length, events);
        gate.quarantine(this.command, sequence);
        taken = 0;
        end();
    }

    private void begin(
        final long sequence,
        final long timeNs,
        final long connection,
        final DirectBuffer command,
        final int offset,
        final int length,
        final EventBuffer events) {
        Invariant.equal("sequence of the command", state.sequence() + 1, sequence);
        Invariant.atLeast("length of the command", 0, length);
        state.advance(sequence, timeNs);
        policyFaults.begin();
        this.command.wrap(connection, command, offset, length);
        frame.begin(events.memory());
        dueWork.run();
    }

    private void end() {
        followPegs();
        if (policyFaults.count() > 0) {
            policies.tell();
            followPegs();
        }
        reductions.forgetChanged();
        frame.end();
    }

    private void followPegs() {
        if (work.isPending() && !work.isBehind()) {
            pegs.follow();
        }
    }

    /**
     * What the last command was, if its form and its origin were right: those outside the count of a session, such as a
     * site's report, have had their effect then.
     *
     * @return its template; 0 if it was refused or skipped.
     */
    public int templateTaken() {
        return taken;
    }

    /**
     * When the engine has something to do by itself: whoever feeds it sees to it that a command comes then,
     * TimeAdvanced if no other does (design rule 6).
     *
     * @return engine time, nanoseconds since the epoch; Long.MAX_VALUE if nothing waits.
     */
    public long nextDueNs() {
        return dueWork.nextNs();
    }

    /**
     * Tells a caller that orders the commands itself how to avoid BUSY: apply TimeAdvanced while this is true (WRK-2).
     *
     * @param timeNs     the time that the command will have.
     * @param template   its template id.
     * @param instrument the instrument in its header, or 0.
     * @return whether the command could meet unfinished work.
     */
    public boolean mayBeBusy(final long timeNs, final int template, final int instrument) {
        final long engineTimeNs = Math.max(timeNs, state.timeNs());
        return dueWork.nextNs() <= engineTimeNs && busy.mayMeetWork(engineTimeNs, template, instrument);
    }

    /**
     * The sequence of the last command applied.
     *
     * @return 0 before the first.
     */
    public long sequence() {
        return state.sequence();
    }

    /**
     * Engine time: the largest time given so far.
     *
     * @return nanoseconds since the epoch.
     */
    public long timeNs() {
        return state.timeNs();
    }

    /**
     * The newest epoch that the log has told.
     *
     * @return generation in the upper 16 bits, leadership term below; 0 before the first.
     */
    public long epoch() {
        return state.epoch();
    }

    /**
     * The version of the rules that the log has led to.
     *
     * @return from 1.
     */
    public int logicVersion() {
        return state.logicVersion();
    }

    /**
     * The newest version of the rules that this engine knows.
     *
     * @return {@link #LOGIC_VERSION}, outside tests.
     */
    public int maxLogicVersion() {
        return state.maxLogicVersion();
    }

    /**
     * How much the engine may hold now (CAP-1). Allocates only when first asked, and when first asked after a raise.
     *
     * @return the same instance until a limit is raised.
     */
    public EngineLimits limits() {
        final Limits now = state.limits();
        if (now != limitsOfState) {
            limitsOfState = now;
            limits = new EngineLimits(
                now.orders(), now.participants(), now.sessions(), now.connections(), now.instruments(), now.accounts());
        }
        return limits;
    }

    /**
     * The execution id that the next numbered event gets.
     *
     * @return from 1.
     */
    public long nextExecutionId() {
        return state.nextExecutionId();
    }

    /**
     * Hashes instruments, books and order slots: what a rejected command leaves as it was. A full pass over the state.
     *
     * @return the hash.
     */
    public long businessHash() {
        return hash.business();
    }

    /**
     * Hashes the whole state, sessions, connections and time included. A full pass over the state.
     *
     * @return the hash.
     */
    public long fullHash() {
        return hash.full();
    }

    /**
     * The connection a session is logged on from, to which its events go.
     *
     * @param session the session's id.
     * @return the connection; 0 if there is none, or no such session.
     */
    public long connectionOf(final int session) {
        final Session found = state.sessions().find(session);
        return found == null ? 0 : found.connection();
    }

    /**
     * The participant a session belongs to.
     *
     * @param session the session's id.
     * @return the participant; 0 if there is no such session.
     */
    public int participantOf(final int session) {
        final Session found = state.sessions().find(session);
        return found == null ? 0 : found.participant();
    }

    /**
     * What an account owns of an asset (RSK-1).
     *
     * @param account its id; 0: the account of the fees.
     * @param asset   its id.
     * @return the part included that is reserved; 0 where there is no such account.
     */
    public long balance(final int account, final int asset) {
        return state.ledger().balances().balance(account, asset);
    }

    /**
     * What is reserved of that for open orders, and by an integrator's risk policy.
     *
     * @param account its id.
     * @param asset   its id.
     * @return 0 or above.
     */
    public long reserved(final int account, final int asset) {
        return state.ledger().balances().reserved(account, asset);
    }

    /**
     * What an account has bought of an instrument less what it has sold (RSK-5).
     *
     * @param account    its id.
     * @param instrument its id.
     * @return in quantity units; 0 where the risk policy has no positions.
     */
    public long position(final int account, final int instrument) {
        return state.ledger().positions() == null ? 0 : state.ledger().positions().quantity(account, instrument);
    }

    /**
     * What a policy of the integrator threw first while the last command was decided, or what was wrong with its
     * answer; the events say what came of it.
     *
     * @return null: none failed.
     */
    public Exception policyFailure() {
        return policyFaults.cause();
    }

    /**
     * The integrator's risk policy of this engine, whose state can be read on the engine's thread.
     *
     * @return null: there is none.
     */
    public RiskPolicy riskPolicy() {
        final RiskPolicy policy = state.ledger().policy();
        return policy instanceof CheckedRisk checked ? checked.policy() : null;
    }

    /**
     * How many connections are open.
     *
     * @return the count.
     */
    public int connections() {
        return state.connections().count();
    }

    /**
     * One of the open connections, in an order that is part of the state.
     *
     * @param place from 0 to the count of {@link #connections()}, exclusive.
     * @return the connection.
     */
    public long connectionAt(final int place) {
        return state.connections().idAt(place);
    }

    /**
     * Whether a connection counts: the log has opened it, and neither closed it nor ended its key.
     *
     * @param connection its id.
     * @return true if so.
     */
    public boolean isOpen(final long connection) {
        return state.connections().isOpen(connection);
    }

    /**
     * Tells cheaply whether {@link #access()} is worth a look.
     *
     * @return a number that grows whenever that changes or the engine ends connections; 0 while keys are no state.
     */
    public long accessChanges() {
        return state.areKeysState()
            ? state.access().changes() + state.participants().count() + state.sessions().count() : 0;
    }

    /**
     * Who may come in. Allocates.
     *
     * @return a copy.
     */
    public AccessView access() {
        return state.areKeysState() ? accessViews.current() : AccessView.NONE;
    }

    /** {@return a live view of instruments, sessions and orders, for those who serve customers} */
    public VenueView venue() {
        return new VenueView(state);
    }

    /** {@return a live view of what sites need to know around an outage} */
    public OutageView outage() {
        return new OutageView(state);
    }

    /**
     * A live view of an instrument's book.
     *
     * @param instrument the instrument's id.
     * @return the view, or null if there is no such instrument.
     */
    public BookView book(final int instrument) {
        final Instrument found = state.instruments().find(instrument);
        return found == null ? null : new BookDepth(found.book());
    }

    /**
     * Writes the state as SBE records 200 to 216, in order, with 0 for the journal's chain.
     *
     * @param sink takes the records.
     */
    public void writeSnapshot(final SnapshotSink sink) {
        writeSnapshot(0, sink);
    }

    /**
     * Writes the state as SBE records 200 to 216, in order.
     *
     * @param chain checksum of the journal's record at this sequence, kept in the last record for whoever reads it; the
     *              engine itself makes no use of it.
     * @param sink  takes the records.
     */
    public void writeSnapshot(final long chain, final SnapshotSink sink) {
        new SnapshotWriter(state, sink::record).write(fullHash(), chain);
    }

    /**
     * Makes an engine from a snapshot.
     *
     * @param config the same that the snapshot's engine began with, whatever limits were raised since.
     * @param source gives the records.
     * @return an engine with the same full hash, which continues as the other would have.
     * @throws EverbookException naming what is wrong with the snapshot.
     */
    public static MatchingEngine restore(final EngineConfig config, final SnapshotSource source) {
        return restore(config, OrderId.MAX_GENERATION, source);
    }

    static MatchingEngine restore(final EngineConfig config, final int maxGeneration, final SnapshotSource source) {
        return restore(new EngineState(config.bounds(), maxGeneration), CommandGate::new, source);
    }

    static MatchingEngine restore(
        final EngineState blank, final CommandGate.Factory gates, final SnapshotSource source) {
        try {
            return new MatchingEngine(new SnapshotReader(blank, cursor(source)).read(), gates);
        } catch (final IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new EverbookException("the snapshot breaks an invariant of the engine; use an older one", e);
        }
    }

    /** Has a source walked record by record, each held against what must come next. */
    static SnapshotCursor cursor(final SnapshotSource source) {
        return new SnapshotCursor(source::next, source::buffer, source::offset, source::length);
    }
}
