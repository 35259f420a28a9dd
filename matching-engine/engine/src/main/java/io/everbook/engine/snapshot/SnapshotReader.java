package io.everbook.engine.snapshot;

import io.everbook.api.ParticipantKey;
import io.everbook.engine.command.FieldCheck;
import io.everbook.engine.session.DecidedWindow;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.Bounds;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Limits;
import io.everbook.engine.state.QuoteAndLedgerCodec;
import io.everbook.engine.state.Timer;
import io.everbook.engine.table.DueTimes;
import io.everbook.protocol.ConnectionStateDecoder;
import io.everbook.protocol.DecidedStateDecoder;
import io.everbook.protocol.LimitsStateDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.ParticipantStateDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SessionStateDecoder;
import io.everbook.protocol.SiteVersionDecoder;
import io.everbook.protocol.SnapshotEndDecoder;
import io.everbook.protocol.SnapshotStartDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Restores the engine's state from a snapshot. It checks the range of each value before use, and the full hash at the
 * end.
 */
public final class SnapshotReader {
    private static final Reason[] REASONS = Reason.values();
    private static final int SCHEMA_VERSION = MessageHeaderDecoder.SCHEMA_VERSION;

    private final Bounds bounds;
    private final EngineState state;
    private final SnapshotCursor cursor;
    /** Is a copy, because its counts are needed after the source has advanced. */
    private final UnsafeBuffer startBlock = new UnsafeBuffer(new byte[SnapshotStartDecoder.BLOCK_LENGTH]);
    private final SnapshotStartDecoder start = new SnapshotStartDecoder();
    private final SessionStateDecoder session = new SessionStateDecoder();
    private final DecidedStateDecoder decided = new DecidedStateDecoder();
    private boolean policiesNamed;
    private boolean policiesRecorded;
    private boolean accessUsed;
    private boolean hasExtras;
    private boolean limitsRaised;

    /** Reads into a blank state, without genesis, whose bounds must be those that the snapshot's began with. */
    public SnapshotReader(final EngineState blank, final SnapshotCursor cursor) {
        bounds = blank.bounds();
        state = blank;
        this.cursor = cursor;
    }

    /** {@return the state, once its hash is the recorded one} */
    public EngineState read() {
        readStart();
        if (limitsRaised) {
            readLimits();
        }
        final SnapshotBooks books =
            new SnapshotBooks(state, cursor, start.liveOrders(), start.freeSlots(), start.slotsUsed());
        readSiteVersions(start.members(), start.siteVersions());
        readParticipants(start.participants());
        readConnections(start.connections());
        for (int i = 0; i < start.sessions(); i++) {
            readSession();
        }
        final SnapshotWords.Reader words = new SnapshotWords.Reader(cursor);
        readOwners(words);
        books.read(start.instruments(), start.withdrawn());
        readDealings(words);
        readEnd();
        return state;
    }

    private void readOwners(final SnapshotWords.Reader words) {
        state.termSequence(words.getAsLong());
        state.accounts().read(words, state.participants());
        for (int i = 0; i < state.sessions().count(); i++) {
            final Session read = state.sessions().at(i);
            read.readPolicies(words, state.accounts().count());
            setTimer(Timer.GRACE.of(read.id()), read.graceEndNs());
            setTimer(Timer.DEAD_MANS_SWITCH.of(read.id()), read.deadMansSwitchNs());
        }
        if (policiesNamed) {
            state.policies().readNames(words);
        }
        if (policiesRecorded) {
            state.sitePolicies().read(words);
        }
        if (accessUsed) {
            readAccess(words);
        }
        words.end();
        checkLogons();
    }

    private void readAccess(final SnapshotWords.Reader words) {
        state.access().read(words, state.connections());
        for (final ParticipantKey key : state.access().keys().all()) {
            setTimer(Timer.KEY.of(key.id()), key.isExpired(state.timeNs()) ? 0 : key.expireTimeNs());
        }
    }

    private void checkLogons() {
        for (int i = 0; i < state.sessions().count(); i++) {
            final Session read = state.sessions().at(i);
            cursor.check(read.connection() == 0 || state.access().opens(state.connections(), read.connection(), read),
                "a session is logged on, and its connection is not open");
        }
    }

    private void readDealings(final SnapshotWords.Reader words) {
        QuoteAndLedgerCodec.read(state, words);
        state.ledger().trades().read(
            words, state.instruments().count(), state.sessions().count(), state.accounts().count());
        if (hasExtras) {
            new Extras(state).read(words);
        }
        words.end();
    }

    private void setTimer(final long key, final long timeNs) {
        state.timers().set(key, timeNs == 0 ? DueTimes.NEVER : timeNs);
    }

    private void readStart() {
        cursor.next("SnapshotStart", SnapshotStartDecoder.TEMPLATE_ID, SnapshotStartDecoder.BLOCK_LENGTH);
        cursor.buffer().getBytes(cursor.blockOffset(), startBlock.byteArray());
        start.wrap(startBlock, 0, SnapshotStartDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        cursor.check(start.partition() == bounds.partition(), "it belongs to partition " + start.partition());
        cursor.check(start.sequence() >= 0 && start.nextExecutionId() >= 1, "a counter is out of range");
        policiesNamed = (start.logicVersion() & SnapshotWriter.POLICIES_NAMED) != 0;
        policiesRecorded = (start.logicVersion() & SnapshotWriter.POLICIES_RECORDED) != 0;
        accessUsed = (start.logicVersion() & SnapshotWriter.ACCESS) != 0;
        hasExtras = (start.logicVersion() & SnapshotWriter.EXTRAS) != 0;
        limitsRaised = (start.logicVersion() & SnapshotWriter.LIMITS) != 0;
        final int counted = start.logicVersion()
            & ~(SnapshotWriter.POLICIES_NAMED | SnapshotWriter.POLICIES_RECORDED | SnapshotWriter.ACCESS
            | SnapshotWriter.EXTRAS | SnapshotWriter.LIMITS);
        final int logicVersion = counted - EngineState.FIRST_LOGIC_VERSION + bounds.logicVersion();
        cursor.check(counted >= EngineState.FIRST_LOGIC_VERSION
            && logicVersion <= state.maxLogicVersion(), "it has logic version " + logicVersion
                + ", but this build supports versions up to " + state.maxLogicVersion());
        state.logicVersion(logicVersion);
        state.restore(start.sequence(), start.timeNs(), start.epoch(), start.nextExecutionId());
        state.restoreCounters(start.lastEntryNumber(), start.lastDisplayNumber());
    }

    /** The limits are read before the tables that they bound. */
    private void readLimits() {
        cursor.next("LimitsState", LimitsStateDecoder.TEMPLATE_ID, LimitsStateDecoder.BLOCK_LENGTH);
        final LimitsStateDecoder decoder = new LimitsStateDecoder();
        decoder.wrap(cursor.buffer(), cursor.blockOffset(), LimitsStateDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        final Limits limits = new Limits(decoder.maxOrders(), decoder.maxParticipants(), decoder.maxSessions(),
            decoder.maxConnections(), decoder.maxInstruments(), decoder.maxAccounts());
        cursor.check(limits.areValid(), "a limit is out of range");
        state.raiseLimits(limits);
    }

    private void readSiteVersions(final int members, final int count) {
        final SiteVersionDecoder decoder = new SiteVersionDecoder();
        state.siteVersions().voting(members);
        for (int i = 0; i < count; i++) {
            cursor.next("SiteVersion", SiteVersionDecoder.TEMPLATE_ID, SiteVersionDecoder.BLOCK_LENGTH);
            decoder.wrap(cursor.buffer(), cursor.blockOffset(), SiteVersionDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
            state.siteVersions().put(decoder.member(), decoder.maxLogicVersion());
            cursor.check(state.siteVersions().count() == i + 1 && state.siteVersions().memberAt(i) == decoder.member(),
                "the sites are too many, or not in ascending order");
        }
    }

    private void readParticipants(final int count) {
        final ParticipantStateDecoder decoder = new ParticipantStateDecoder();
        for (int i = 0; i < count; i++) {
            cursor.next("ParticipantState", ParticipantStateDecoder.TEMPLATE_ID, ParticipantStateDecoder.BLOCK_LENGTH);
            decoder.wrap(cursor.buffer(), cursor.blockOffset(), ParticipantStateDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
            cursor.check(!state.participants().isFull(), "more participants than maxParticipants");
            cursor.check(decoder.participant() > 0, "the participant is out of range");
            cursor.check(!state.participants().contains(decoder.participant()), "the participant is a duplicate");
            state.participants().add(decoder.participant());
        }
    }

    private void readConnections(final int count) {
        final ConnectionStateDecoder decoder = new ConnectionStateDecoder();
        for (int i = 0; i < count; i++) {
            cursor.next("ConnectionState", ConnectionStateDecoder.TEMPLATE_ID, ConnectionStateDecoder.BLOCK_LENGTH);
            decoder.wrap(cursor.buffer(), cursor.blockOffset(), ConnectionStateDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
            cursor.check(!state.connections().isFull(), "more connections than maxConnections");
            cursor.check(decoder.connection() != 0, "the connection is 0");
            cursor.check(!state.connections().isOpen(decoder.connection()), "the connection is a duplicate");
            state.connections().open(decoder.connection(), decoder.participant(), 0);
        }
    }

    private void readSession() {
        cursor.next("SessionState", SessionStateDecoder.TEMPLATE_ID, SessionStateDecoder.BLOCK_LENGTH);
        session.wrap(cursor.buffer(), cursor.blockOffset(), SessionStateDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        checkSession();
        final Session added = state.sessions().add(
            session.session(), session.participant(), session.roles().getRaw(), session.window());
        added.connection(session.connection());
        added.selfTradePrevention(session.selfTradePreventionRaw());
        added.restore(session.lastCommandNumber(), session.lastEventNumber(), session.lastEventSequence());
        final long expected = added.lastCommandNumber() - added.firstDecided() + 1;
        cursor.check(session.decided() == expected, "its count of decided commands is wrong");
        for (long number = added.firstDecided(); number <= added.lastCommandNumber(); number++) {
            readDecided(added.window(), number);
        }
    }

    private void checkSession() {
        cursor.check(!state.sessions().isFull(), "more sessions than maxSessions");
        cursor.check(session.session() > 0, "the session is out of range");
        cursor.check(state.sessions().find(session.session()) == null, "the session is a duplicate");
        cursor.check(state.participants().contains(session.participant()), "its participant is not defined");
        cursor.check(DecidedWindow.isSize(session.window()), "its window is out of range");
        final int roles = session.roles().getRaw();
        cursor.check(roles > 0 && roles <= Role.ALL, "its roles are out of range");
        cursor.check(FieldCheck.isSelfTrade(session.selfTradePreventionRaw()), "its self-trade mode is unknown");
        cursor.check(
            session.lastCommandNumber() >= 0 && session.lastCommandNumber() < Long.MAX_VALUE
                && session.lastEventNumber() >= 0,
            "a counter is out of range");
    }

    private void readDecided(final DecidedWindow window, final long number) {
        cursor.next("DecidedState", DecidedStateDecoder.TEMPLATE_ID, DecidedStateDecoder.BLOCK_LENGTH);
        decided.wrap(cursor.buffer(), cursor.blockOffset(), DecidedStateDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        window.put(number, decided.digest(), decided.sequence(), reasonOf(decided.resultRaw()), decided.orderId());
    }

    private Reason reasonOf(final int raw) {
        for (final Reason reason : REASONS) {
            if (reason.value() == raw && reason != Reason.NULL_VAL) {
                return reason;
            }
        }
        cursor.check(false, "its result is unknown: " + raw);
        return Reason.NULL_VAL;
    }

    private void readEnd() {
        cursor.next("SnapshotEnd", SnapshotEndDecoder.TEMPLATE_ID, SnapshotEndDecoder.BLOCK_LENGTH);
        final SnapshotEndDecoder decoder = new SnapshotEndDecoder();
        decoder.wrap(cursor.buffer(), cursor.blockOffset(), SnapshotEndDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        final long recorded = decoder.fullHash();
        final long actual = new StateHash(state).full();
        cursor.check(recorded == actual, "the full hash is " + Long.toHexString(actual) + ", but the recorded hash is "
            + Long.toHexString(recorded));
        cursor.end();
    }
}
