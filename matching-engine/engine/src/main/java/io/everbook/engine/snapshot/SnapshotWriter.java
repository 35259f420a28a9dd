package io.everbook.engine.snapshot;

import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.session.DecidedWindow;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.SiteVersions;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Limits;
import io.everbook.engine.state.QuoteAndLedgerCodec;
import io.everbook.protocol.ConnectionStateEncoder;
import io.everbook.protocol.DecidedStateEncoder;
import io.everbook.protocol.FreeSlotEncoder;
import io.everbook.protocol.LimitsStateEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ParticipantStateEncoder;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.SessionStateEncoder;
import io.everbook.protocol.SiteVersionEncoder;
import io.everbook.protocol.SnapshotEndEncoder;
import io.everbook.protocol.SnapshotStartEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/** Writes the state as SBE records, in the order that the schema gives; equal states give equal bytes. */
public final class SnapshotWriter {
    /** This flag is stored with the logic version, so that a build that cannot read the names refuses the snapshot. */
    static final int POLICIES_NAMED = 1 << 16;
    /** The same for those that sites have. */
    static final int POLICIES_RECORDED = 1 << 17;
    /** The same for keys, quotas and approvals. */
    static final int ACCESS = 1 << 18;
    /** The same for {@link Extras}. */
    static final int EXTRAS = 1 << 19;
    /** The same for limits that were raised. */
    static final int LIMITS = 1 << 20;

    private final EngineState state;
    private final OrderSlab slab;
    private final RecordSink sink;
    private final boolean hasExtras;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DecidedStateEncoder decidedState = new DecidedStateEncoder();

    /** Hands each record to the sink as soon as it is encoded. */
    public SnapshotWriter(final EngineState state, final RecordSink sink) {
        this.state = state;
        this.slab = state.slab();
        this.sink = sink;
        hasExtras = new Extras(state).areThere();
    }

    /** Writes all records. The last one holds the state hash and the journal's chain. */
    public void write(final long fullHash, final long chain) {
        final SnapshotWords.Writer words = new SnapshotWords.Writer(sink);
        writeStart();
        if (state.areLimitsRaised()) {
            writeLimits(state.limits());
        }
        writeSiteVersions(state.siteVersions());
        writeParticipants();
        writeConnections();
        for (int i = 0; i < state.sessions().count(); i++) {
            writeSession(state.sessions().at(i));
        }
        writeOwners(words);
        new SnapshotBooksWriter(state, sink).write();
        writeFreeSlots();
        writeDealings(words);
        new SnapshotEndEncoder().wrapAndApplyHeader(blank(), 0, messageHeader).fullHash(fullHash).chain(chain);
        emit(SnapshotEndEncoder.BLOCK_LENGTH);
    }

    /** What orders and sessions refer to. */
    private void writeOwners(final SnapshotWords.Writer words) {
        words.accept(state.termSequence());
        state.accounts().write(words);
        for (int i = 0; i < state.sessions().count(); i++) {
            state.sessions().at(i).writePolicies(words);
        }
        if (state.policies().areNamed()) {
            state.policies().writeNames(words);
        }
        if (!state.sitePolicies().isEmpty()) {
            state.sitePolicies().write(words);
        }
        if (state.access().isUsed()) {
            state.access().write(words, state.connections());
        }
        words.end();
    }

    /** What refers to orders. */
    private void writeDealings(final SnapshotWords.Writer words) {
        QuoteAndLedgerCodec.write(state, words);
        state.ledger().trades().write(words);
        if (hasExtras) {
            new Extras(state).write(words);
        }
        words.end();
    }

    private void writeStart() {
        new SnapshotStartEncoder().wrapAndApplyHeader(blank(), 0, messageHeader)
            .sequence(state.sequence())
            .timeNs(state.timeNs())
            .epoch(state.epoch())
            .nextExecutionId(state.nextExecutionId())
            .partition(state.bounds().partition())
            .participants(state.participants().count())
            .sessions(state.sessions().count())
            .connections(state.connections().count())
            .instruments(state.instruments().count())
            .liveOrders(slab.live())
            .freeSlots(slab.free())
            .slotsUsed(slab.used())
            .logicVersion(state.countedLogicVersion() | (state.policies().areNamed() ? POLICIES_NAMED : 0)
                | (state.sitePolicies().isEmpty() ? 0 : POLICIES_RECORDED) | (state.access().isUsed() ? ACCESS : 0)
                | (hasExtras ? EXTRAS : 0) | (state.areLimitsRaised() ? LIMITS : 0))
            .members(state.siteVersions().voting())
            .siteVersions(state.siteVersions().count())
            .withdrawn(state.withdrawn().count())
            .lastEntryNumber(state.lastEntryNumber())
            .lastDisplayNumber(state.lastDisplayNumber());
        emit(SnapshotStartEncoder.BLOCK_LENGTH);
    }

    private void writeLimits(final Limits limits) {
        new LimitsStateEncoder().wrapAndApplyHeader(blank(), 0, messageHeader)
            .maxOrders(limits.orders())
            .maxParticipants(limits.participants())
            .maxSessions(limits.sessions())
            .maxConnections(limits.connections())
            .maxInstruments(limits.instruments())
            .maxAccounts(limits.accounts());
        emit(LimitsStateEncoder.BLOCK_LENGTH);
    }

    private void writeSiteVersions(final SiteVersions sites) {
        final SiteVersionEncoder encoder = new SiteVersionEncoder();
        for (int i = 0; i < sites.count(); i++) {
            encoder.wrapAndApplyHeader(blank(), 0, messageHeader)
                .member(sites.memberAt(i))
                .maxLogicVersion(sites.versionAt(i));
            emit(SiteVersionEncoder.BLOCK_LENGTH);
        }
    }

    private void writeParticipants() {
        final ParticipantStateEncoder encoder = new ParticipantStateEncoder();
        for (int i = 0; i < state.participants().count(); i++) {
            encoder.wrapAndApplyHeader(blank(), 0, messageHeader).participant(state.participants().at(i));
            emit(ParticipantStateEncoder.BLOCK_LENGTH);
        }
    }

    private void writeConnections() {
        final ConnectionStateEncoder encoder = new ConnectionStateEncoder();
        for (int i = 0; i < state.connections().count(); i++) {
            encoder.wrapAndApplyHeader(blank(), 0, messageHeader)
                .connection(state.connections().idAt(i))
                .participant(state.connections().participantAt(i));
            emit(ConnectionStateEncoder.BLOCK_LENGTH);
        }
    }

    private void writeSession(final Session session) {
        final SessionStateEncoder encoder = new SessionStateEncoder();
        encoder.wrapAndApplyHeader(blank(), 0, messageHeader)
            .lastCommandNumber(session.lastCommandNumber())
            .lastEventNumber(session.lastEventNumber())
            .lastEventSequence(session.lastEventSequence())
            .connection(session.connection())
            .session(session.id())
            .participant(session.participant())
            .window(session.window().size())
            .decided((int) (session.lastCommandNumber() - session.firstDecided() + 1))
            .selfTradePrevention(SelfTradePrevention.get((short) session.selfTradePrevention()));
        encoder.roles().clear()
            .trader(session.hasAnyOf(Role.TRADER))
            .risk(session.hasAnyOf(Role.RISK))
            .marketOps(session.hasAnyOf(Role.MARKET_OPS))
            .system(session.hasAnyOf(Role.SYSTEM))
            .custody(session.hasAnyOf(Role.CUSTODY))
            .withdraw(session.hasAnyOf(Role.WITHDRAW))
            .enrol(session.hasAnyOf(Role.ENROL))
            .prices(session.hasAnyOf(Role.PRICES));
        emit(SessionStateEncoder.BLOCK_LENGTH);
        for (long number = session.firstDecided(); number <= session.lastCommandNumber(); number++) {
            writeDecided(session.window(), number);
        }
    }

    private void writeDecided(final DecidedWindow window, final long number) {
        decidedState.wrapAndApplyHeader(blank(), 0, messageHeader)
            .digest(window.digest(number))
            .sequence(window.sequence(number))
            .orderId(window.orderId(number))
            .result(window.result(number));
        emit(DecidedStateEncoder.BLOCK_LENGTH);
    }

    private void writeFreeSlots() {
        final FreeSlotEncoder encoder = new FreeSlotEncoder();
        for (int slot = slab.firstFree(); slot != OrderSlab.NONE; slot = slab.freeAfter(slot)) {
            encoder.wrapAndApplyHeader(blank(), 0, messageHeader).slot(slot).generation(slab.generation(slot));
            emit(FreeSlotEncoder.BLOCK_LENGTH);
        }
    }

    private UnsafeBuffer blank() {
        Arrays.fill(buffer.byteArray(), (byte) 0);
        return buffer;
    }

    private void emit(final int blockLength) {
        sink.record(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength);
    }
}
