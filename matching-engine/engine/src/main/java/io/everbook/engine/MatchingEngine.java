package io.everbook.engine;

import io.everbook.api.EverbookException;
import io.everbook.api.RiskPolicy;
import io.everbook.api.internal.Feature;
import io.everbook.api.internal.Internal;
import io.everbook.engine.admin.PolicyCommands;
import io.everbook.engine.admin.SiteCommands;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderId;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.EventFrame;
import io.everbook.engine.extension.ExtensionWork;
import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.gate.BusyCheck;
import io.everbook.engine.gate.CommandGate;
import io.everbook.engine.order.Pegs;
import io.everbook.engine.phase.DueWork;
import io.everbook.engine.policy.CheckedRisk;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.risk.Positions;
import io.everbook.engine.session.Session;
import io.everbook.engine.snapshot.SnapshotCursor;
import io.everbook.engine.snapshot.SnapshotReader;
import io.everbook.engine.snapshot.SnapshotWriter;
import io.everbook.engine.snapshot.StateHash;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Limits;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.trade.ReduceOnlyOrders;
import io.everbook.engine.work.PendingWork;
import org.agrona.DirectBuffer;

/**
 * The deterministic state machine of one partition: it applies a command and produces its events. Its state depends
 * only on the commands, their timestamps and their connections, so all sites that apply the same log have the same
 * state.
 *
 * <p>A malformed or invalid command never causes an exception; it is refused or rejected with a reason. The engine is
 * not thread-safe and does not allocate in steady state.
 */
public final class MatchingEngine {
    /**
     * The maximum length of a command in bytes, including its message header. The caller truncates a longer command to
     * this length plus 8, and the engine refuses it.
     */
    public static final int MAX_COMMAND_LENGTH = IncomingCommand.MAX_LENGTH;

    /** The newest logic version that this build supports. The log determines which version is in force. */
    public static final int LOGIC_VERSION = Feature.NEWEST_VERSION;

    private final EngineState state;
    private final IncomingCommand command;
    private final EventFrame frame;
    private final PolicyFaults policyFaults;
    private final CommandGate gate;
    private final DueWork dueWork;
    private final Pegs pegs;
    private final PendingWork work;
    private final ReduceOnlyOrders reductions;
    private final Positions positions;
    private final BusyCheck busy;
    private final PolicyCommands policies;
    private final ExtensionWork extensionWork;
    private final ExtensionsView extensions;
    private final Dispatch dispatch;
    private final StateHash hash;
    private final AccessViews accessViews;
    private final Lookahead lookahead;
    private Limits limitsOfState;
    private EngineLimits limits;
    private int taken;
    private Freeze lastFreeze;

    /**
     * Creates an engine in its genesis state, at logic version 1 unless the configuration names another.
     *
     * @param config the initial limits and policies.
     * @deprecated version 1 lacks most rules and safeguards. Use {@link #create}, which needs a version.
     */
    @Deprecated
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
        positions = state.ledger().allPositions();
        busy = parts.busy;
        policies = parts.policies;
        extensionWork = parts.extensionWork;
        extensions = new ExtensionsView(state, parts.extensions.hosts());
        dispatch = new Dispatch(state, parts);
        hash = new StateHash(state);
        accessViews = new AccessViews(state);
        lookahead = new Lookahead(state);
    }

    /**
     * Creates an engine in its genesis state ({@link Genesis}), at sequence 0.
     *
     * @param config the initial limits, policies and logic version. Keep it, because snapshots and replays need it.
     * @return the engine.
     * @throws IllegalArgumentException if the configuration names no logic version.
     */
    public static MatchingEngine create(final EngineConfig config) {
        if (!config.namesLogicVersion()) {
            throw new IllegalArgumentException("the configuration names no logicVersion; set it to "
                + "MatchingEngine.LOGIC_VERSION for a new exchange, or to the one with which an old one began");
        }
        return forLog(config);
    }

    /**
     * Creates the engine for a stored or replicated log. Its configuration omits version 1, and the log raises that.
     *
     * @param config the configuration with which the log began.
     * @return the engine.
     * @hidden
     */
    @Internal
    public static MatchingEngine forLog(final EngineConfig config) {
        return new MatchingEngine(config, OrderId.MAX_GENERATION);
    }

    /**
     * Applies the next command of the log.
     *
     * @param sequence the command's sequence, which must be {@link #sequence()} + 1.
     * @param timeNs the log's timestamp in nanoseconds since the epoch; engine time is the highest so far.
     * @param connection the connection that sent the command, or 0 if the log itself generated it.
     * @param command the buffer that holds the command.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, at most {@link #MAX_COMMAND_LENGTH} + 8.
     * @param events is cleared and then filled with the command's events.
     * @throws IllegalStateException if the sequence is not the next one.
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
     * Skips the next command of the log without executing it, because it is known to break an invariant. If it is a
     * session's next command, its outcome is CommandRejected with QUARANTINED. Any other connection receives a refusal
     * with that reason. A command that the log itself generated has no effect.
     *
     * @param sequence the command's sequence, which must be {@link #sequence()} + 1.
     * @param timeNs the log's timestamp in nanoseconds since the epoch.
     * @param connection the connection that sent the command, or 0 if the log itself generated it.
     * @param command the buffer that holds the command.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, including the header.
     * @param events is cleared and then filled with the response.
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
        dueWork.run(this.command);
        if (state.extensions().count() > 0) {
            extensionWork.beginRecord(this.command);
        }
    }

    private void end() {
        followPegs();
        if (policyFaults.count() > 0) {
            policies.publishFailures();
            followPegs();
        }
        if (state.extensions().count() > 0) {
            extensionWork.endRecord();
        }
        if (positions.hasNoted()) {
            reductions.forgetChanged();
        }
        frame.end();
    }

    private void followPegs() {
        if (work.isPending() && !work.isBehind()) {
            pegs.follow();
        }
    }

    /**
     * Returns the type of the last command, if its format and sender were valid. An unnumbered command, such as a
     * site's report, has then taken effect.
     *
     * @return the template id, or 0 if the command was refused or skipped.
     */
    public int templateTaken() {
        return taken;
    }

    /** {@return the means to load the data of several commands before they are applied} */
    @Internal
    public Lookahead lookahead() {
        return lookahead;
    }

    /**
     * Allocates the tables for a number of live orders now, so that no command has to wait while they grow. It changes
     * no state.
     *
     * @param orders how many are expected; more than the limit count as the limit.
     */
    @Internal
    public void expectOrders(final int orders) {
        state.orders().expect(orders);
    }

    /**
     * Does a few microseconds of the work that a mass cancel or a kill switch would otherwise have to do first. It
     * changes no state. Call it while there is no command.
     *
     * @return whether there was any such work.
     */
    @Internal
    public boolean useIdleTime() {
        return state.orders().useIdleTime();
    }

    /**
     * Returns when timed work is next due. The engine reads no clock, so the caller must apply a command at that time,
     * and uses TimeAdvanced if there is no other.
     *
     * @return the engine time in nanoseconds since the epoch, or {@link Long#MAX_VALUE} if nothing is scheduled.
     */
    public long nextDueNs() {
        return Math.min(dueWork.nextNs(), extensionWork.nextNs());
    }

    /**
     * Checks whether a command could be rejected with BUSY (WRK-2). A caller that sequences the commands itself avoids
     * that by applying TimeAdvanced while this method returns true.
     *
     * @param timeNs the time that the command will have.
     * @param template its template id.
     * @param instrument the instrument in its header, or 0.
     * @return whether the command could meet unfinished work.
     */
    public boolean mayBeBusy(final long timeNs, final int template, final int instrument) {
        final long engineTimeNs = Math.max(timeNs, state.timeNs());
        return dueWork.isAnythingDue(engineTimeNs) && busy.mayMeetWork(engineTimeNs, template, instrument);
    }

    /** {@return the sequence of the last applied command, or 0 if there is none} */
    public long sequence() {
        return state.sequence();
    }

    /** {@return the engine time, which is the highest timestamp so far, in nanoseconds since the epoch} */
    public long timeNs() {
        return state.timeNs();
    }

    /**
     * Returns the latest epoch in the log.
     *
     * @return the generation in the upper 16 bits and the leadership term in the rest, or 0 before the first term.
     */
    public long epoch() {
        return state.epoch();
    }

    /** {@return the logic version in force, at least 1} */
    public int logicVersion() {
        return state.logicVersion();
    }

    /** {@return the newest logic version that this engine supports, which is {@link #LOGIC_VERSION} outside tests} */
    public int maxLogicVersion() {
        return state.maxLogicVersion();
    }

    /**
     * {@return the ids of the members that have reported to a new exchange, as a bit set; -1 if it is no longer new}
     * @hidden
     */
    @Internal
    public long firstReports() {
        return SiteCommands.isNew(state) ? state.siteVersions().memberBits() : -1;
    }

    /**
     * Returns the capacity limits in force (CAP-1). Only the first call, and the first after an increase, allocates.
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

    /** {@return the execution id of the next numbered event, starting at 1} */
    public long nextExecutionId() {
        return state.nextExecutionId();
    }

    /**
     * Hashes instruments, books and orders, which a rejected command leaves unchanged. The cost grows with their size.
     *
     * @return the hash.
     */
    public long businessHash() {
        return hash.business();
    }

    /**
     * Hashes the whole state, including sessions, connections and time. The cost grows with the size of the state.
     *
     * @return the hash.
     */
    public long fullHash() {
        return hash.full();
    }

    /**
     * Returns the connection on which a session is logged on and receives its events.
     *
     * @param session the session's id.
     * @return the connection; 0 if there is none, or no such session.
     */
    public long connectionOf(final int session) {
        final Session found = state.sessions().find(session);
        return found == null ? 0 : found.connection();
    }

    /**
     * Returns the participant that owns a session.
     *
     * @param session the session's id.
     * @return the participant; 0 if there is no such session.
     */
    public int participantOf(final int session) {
        final Session found = state.sessions().find(session);
        return found == null ? 0 : found.participant();
    }

    /**
     * Returns an account's balance of an asset, including the reserved part (RSK-1).
     *
     * @param account the account id, or 0 for the fee account.
     * @param asset the asset id.
     * @return the balance in the asset's units, or 0 if there is no such account.
     */
    public long balance(final int account, final int asset) {
        return state.ledger().balances().balance(account, asset);
    }

    /**
     * Returns the part of a balance that is reserved for open orders or by a custom risk policy.
     *
     * @param account the account id.
     * @param asset the asset id.
     * @return the amount in the asset's units, which is never negative.
     */
    public long reserved(final int account, final int asset) {
        return state.ledger().balances().reserved(account, asset);
    }

    /**
     * Returns an account's net position: the quantity bought minus the quantity sold (RSK-5).
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @return the position in quantity units, or 0 if the risk policy keeps no positions.
     */
    public long position(final int account, final int instrument) {
        return state.ledger().allPositions().quantity(account, instrument);
    }

    /**
     * Returns the first failure of a custom policy during the last command: an exception or an invalid result. The
     * command's events show the consequences.
     *
     * @return the failure, or null if there was none.
     */
    public Exception policyFailure() {
        return policyFaults.cause();
    }

    /** {@return the custom risk policy, whose state may be read on the engine's thread, or null if there is none} */
    public RiskPolicy riskPolicy() {
        final RiskPolicy policy = state.ledger().policy();
        return policy instanceof CheckedRisk checked ? checked.policy() : null;
    }

    /** {@return the number of open connections} */
    public int connections() {
        return state.connections().count();
    }

    /**
     * Returns an open connection by index. The order of the connections is deterministic.
     *
     * @param place the index, from 0 to {@link #connections()} - 1.
     * @return the connection id.
     */
    public long connectionAt(final int place) {
        return state.connections().idAt(place);
    }

    /**
     * Checks whether a connection is open.
     *
     * @param connection the connection id.
     * @return true if the log has opened it, has not closed it, and its key is still valid.
     */
    public boolean isOpen(final long connection) {
        return state.connections().isOpen(connection);
    }

    /**
     * Returns a counter with which callers can cheaply detect changes of {@link #access()}.
     *
     * @return a number that increases whenever that view changes or the engine closes connections; 0 before the log
     *     manages keys.
     */
    public long accessChanges() {
        return state.areKeysState()
            ? state.access().changes() + state.participants().count() + state.sessions().count() : 0;
    }

    /** {@return an immutable view of the participants, sessions and keys; this call allocates} */
    public AccessView access() {
        return state.areKeysState() ? accessViews.current() : AccessView.NONE;
    }

    /** {@return a live view of instruments, sessions and orders, as gateways need it} */
    public VenueView venue() {
        return new VenueView(state);
    }

    /** {@return a live view of the safe mark, channels and withdrawals} */
    public MoneyView money() {
        return new MoneyView(state);
    }

    /** {@return a live view of the active extensions} */
    public ExtensionsView extensions() {
        return extensions;
    }

    /** {@return a live view of the designated standby, planned migrations and reopenings} */
    public OutageView outage() {
        return new OutageView(state);
    }

    /**
     * Returns a live view of an instrument's order book.
     *
     * @param instrument the instrument's id.
     * @return the view, or null if there is no such instrument.
     */
    public BookView book(final int instrument) {
        final Instrument found = state.instruments().find(instrument);
        return found == null ? null : new BookDepth(found.book());
    }

    /**
     * Writes the state as a series of SBE records, with 0 as the journal's chained checksum.
     *
     * @param sink receives the records in order.
     */
    public void writeSnapshot(final SnapshotSink sink) {
        writeSnapshot(0, sink);
    }

    /**
     * Writes the state as a series of SBE records.
     *
     * @param chain the checksum of the journal record at this sequence. It is stored in the last record so that readers
     *     can match the snapshot to a journal; the engine does not use it.
     * @param sink receives the records in order.
     */
    public void writeSnapshot(final long chain, final SnapshotSink sink) {
        new SnapshotWriter(state, sink::record).write(fullHash(), chain);
    }

    /**
     * {@return the present state, for a snapshot on another thread} The time that this call takes does not depend on
     * the number of orders, accounts or sessions.
     *
     * @hidden
     */
    @Internal
    public FrozenState freeze() {
        lastFreeze = new Freeze(lastFreeze);
        return new FrozenState(state, lastFreeze);
    }

    /**
     * Restores an engine from a snapshot.
     *
     * @param config the settings with which the original engine was created, even if limits were raised later.
     * @param source supplies the snapshot's records.
     * @return an engine that has the same full hash and behaves exactly like the original.
     * @throws EverbookException if the snapshot is invalid.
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

    /** Wraps a source in a cursor that validates the type of each record. */
    static SnapshotCursor cursor(final SnapshotSource source) {
        return new SnapshotCursor(source::next, source::buffer, source::offset, source::length);
    }
}
