package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

import java.util.List;

/**
 * The engine written a second time, from the specification alone: sorted lists and maps, no thought of speed. It takes
 * a command's bytes with sequence, time and connection, and answers with every event in full.
 */
class ReferenceEngine {
    private static final List<Integer> NAMING = List.of(
        CommandBytes.CANCEL_ORDER, CommandBytes.AMEND_ORDER, CommandBytes.AMEND_SPECIAL_ORDER);

    final ReferenceState state;
    final ReferenceMoney money;
    final ReferenceSafety safety;
    private final ReferenceGenerations generations;
    private final ReferenceDecode decode;
    private final ReferenceTimers timers;
    private final ReferencePegs pegs;
    private final ReferencePhases phases;
    private final ReferenceAuthority authority;
    private final ReferenceAccounts accounts;
    private final ReferenceCommands commands;

    ReferenceEngine(final Limits limits) {
        this.state = new ReferenceState(limits);
        this.decode = new ReferenceDecode(state);
        final ReferenceParts parts = parts(state);
        this.money = parts.money;
        this.safety = parts.safety;
        this.generations = new ReferenceGenerations(parts);
        this.phases = parts.phases;
        this.timers = new ReferenceTimers(parts);
        this.pegs = new ReferencePegs(parts);
        this.authority = new ReferenceAuthority(state);
        this.accounts = parts.accounts;
        this.commands = new ReferenceCommands(parts);
    }

    ReferenceParts parts(final ReferenceState shared) {
        return new ReferenceParts(shared);
    }

    List<Event> apply(final long sequence, final long timeNs, final long connection, final byte[] command) {
        begin(sequence, timeNs);
        final CommandBytes c = new CommandBytes(command);
        final Reason unreadable = decode.headerReason(c);
        if (unreadable != Reason.NONE) {
            refuseUnread(unreadable);
        } else {
            route(connection, c, decode.reason(c, connection));
        }
        return end();
    }

    private List<Event> end() {
        state.unsettled.forEach(phases::halt);
        if (!state.overflowing.isEmpty()) {
            state.overflowing.forEach(accounts::disable);
            pegs.follow();
        }
        state.deciding = null;
        return state.takeEvents();
    }

    private void begin(final long sequence, final long timeNs) {
        state.begin(sequence, timeNs);
        timers.work();
        pegs.follow();
    }

    List<Event> quarantine(final long sequence, final long timeNs, final long connection, final byte[] command) {
        begin(sequence, timeNs);
        final CommandBytes c = new CommandBytes(command);
        final boolean readable = decode.headerReason(c) == Reason.NONE;
        final ReferenceSession session = readable ? state.sessions.get(c.session()) : null;
        if (connection != 0 && session != null && session.connection == connection && isNumbered(c)
            && c.number() == session.lastCommandNumber + 1) {
            skip(session, c);
        } else if (connection != 0 && readable) {
            refuse(c, Reason.QUARANTINED);
        } else if (connection != 0) {
            refuseUnread(Reason.QUARANTINED);
        }
        return end();
    }

    private CommandTable rowOf(final CommandBytes c) {
        return decode.rowOf(c);
    }

    private void skip(final ReferenceSession session, final CommandBytes c) {
        session.lastCommandNumber++;
        session.remember(c.number(), new ReferenceSession.Decided(c.template(), c.content(), state.sequence,
            Reason.QUARANTINED, 0));
        rejected(session, c, 0, ClientId.NONE, Reason.QUARANTINED);
    }

    private boolean isNumbered(final CommandBytes c) {
        return rowOf(c) == null || !rowOf(c).isOutsideTheCount() && !isFromLog(c);
    }

    /** The reference has no keys, so only an embedded gateway can send a GatewayRemark. */
    private boolean isFromLog(final CommandBytes c) {
        return rowOf(c) != null && rowOf(c).isFromLog() || rowOf(c) == CommandTable.GATEWAY_REMARK;
    }

    private void route(final long connection, final CommandBytes c, final Reason fault) {
        if (connection == 0) {
            fromLog(c, fault);
        } else if (isFromLog(c)) {
            refuse(c, fault == Reason.NONE ? Reason.NOT_AUTHORISED : fault);
        } else if (rowOf(c) != null && rowOf(c).isFromSite()) {
            fromSite(connection, c, fault);
        } else if (c.template() == CommandBytes.LOGON) {
            logon(connection, c, fault);
        } else if (c.template() == CommandBytes.TEST_REQUEST) {
            testRequest(connection, c, fault);
        } else {
            numbered(connection, c, fault);
        }
    }

    private void fromLog(final CommandBytes c, final Reason fault) {
        final boolean isAllowed =
            isFromLog(c) || c.template() == CommandBytes.MARK_SAFE || c.template() == CommandBytes.GENERATION_STARTED;
        if (fault != Reason.NONE) {
            refuse(c, fault);
        } else if (!isAllowed || c.session() != 0 || c.number() != 0) {
            refuse(c, Reason.NOT_AUTHORISED);
        } else if (c.template() == CommandBytes.CONNECTION_OPENED) {
            open(c.i64(48), c.i32(56));
        } else if (c.template() == CommandBytes.CONNECTION_CLOSED) {
            accounts.connectionClosed(c.i64(48), c.u8(56));
            pegs.follow();
        } else if (c.template() == CommandBytes.TERM_STARTED) {
            generations.startTerm(c.i64(48));
        } else if (c.template() == CommandBytes.GATEWAY_REMARK) {
            accounts.gatewayRemark(c);
        } else if (c.template() == CommandBytes.GENERATION_STARTED) {
            generations.start(c);
        } else if (c.template() == CommandBytes.MARK_SAFE) {
            safety.mark(c);
        }
    }

    private void open(final long connection, final int participant) {
        if (connection != 0 && state.connections.size() < state.inForce.of(ReferenceLimits.CONNECTIONS)) {
            state.connections.putIfAbsent(connection, participant);
        }
    }

    private void fromSite(final long connection, final CommandBytes c, final Reason fault) {
        final boolean fromSite = Integer.valueOf(-1).equals(state.connections.get(connection));
        if (fault != Reason.NONE) {
            refuse(c, fault);
        } else if (!fromSite || c.session() != 0 || c.number() != 0 || c.template() == CommandBytes.RECOVER_KEY) {
            refuse(c, Reason.NOT_AUTHORISED);
        } else if (c.template() == CommandBytes.MARK_SAFE) {
            safety.mark(c);
        } else if (c.template() == CommandBytes.SITE_DECREE) {
            generations.decree(c);
        } else if (c.template() == CommandBytes.DISK_REPORT) {
            generations.reportDisk(c);
        } else if (c.template() == CommandBytes.SITE_REPORT) {
            state.voting = c.i32(84);
            if (state.siteVersions.size() < 64 || state.siteVersions.containsKey(c.i32(80))) {
                state.siteVersions.put(c.i32(80), c.i32(88));
            }
        }
    }

    private void logon(final long connection, final CommandBytes c, final Reason fault) {
        final ReferenceSession session = state.sessions.get(c.session());
        final Integer participant = state.connections.get(connection);
        if (fault != Reason.NONE) {
            refuse(c, fault);
        } else if (session == null) {
            refuse(c, Reason.UNKNOWN_SESSION);
        } else if (participant == null || participant != session.participant) {
            refuse(c, Reason.WRONG_CREDENTIALS);
        } else {
            session.connection = connection;
            session.heardInTerm = true;
            session.graceDueNs = ReferenceInstrument.NEVER;
            generations.restate(session, c.i32(36));
            lastNumbers("LogonAccepted", session).with("connection", connection)
                .with("participant", participant).with("window", session.window);
        }
    }

    private void testRequest(final long connection, final CommandBytes c, final Reason fault) {
        final Reason reason = fault != Reason.NONE ? fault : fenceReason(connection, c);
        if (reason != Reason.NONE) {
            refuse(c, reason);
        } else {
            lastNumbers("TestResponse", state.sessions.get(c.session()));
        }
    }

    private Event lastNumbers(final String name, final ReferenceSession session) {
        return state.signal(name, session.id).with("epoch", state.epoch)
            .with("lastCommandNumber", session.lastCommandNumber)
            .with("lastEventNumber", session.lastEventNumber)
            .with("lastEventSequence", session.lastEventSequence);
    }

    private Reason fenceReason(final long connection, final CommandBytes c) {
        final ReferenceSession session = state.sessions.get(c.session());
        if (session == null) {
            return Reason.UNKNOWN_SESSION;
        }
        return session.connection == connection ? Reason.NONE : Reason.NOT_LOGGED_ON;
    }

    private void numbered(final long connection, final CommandBytes c, final Reason fault) {
        final Reason fence = fenceReason(connection, c);
        if (fence != Reason.NONE) {
            refuse(c, fault != Reason.NONE ? fault : fence);
            return;
        }
        final ReferenceSession session = state.sessions.get(c.session());
        if (c.number() == session.lastCommandNumber + 1) {
            decide(session, c, fault);
        } else if (c.number() > session.lastCommandNumber || c.number() < 1) {
            final Reason number = c.number() < 1 ? Reason.INVALID_FIELD : Reason.SEQUENCE_GAP;
            refuse(c, fault != Reason.NONE ? fault : number);
        } else {
            repeat(session, c);
        }
    }

    private void repeat(final ReferenceSession session, final CommandBytes c) {
        final ReferenceSession.Decided decided = session.decided.get(c.number());
        if (decided == null) {
            refuse(c, Reason.DECIDED_QUERY);
        } else if (!decided.same(c)) {
            refuse(c, Reason.SEQUENCE_REUSED);
        } else {
            state.signal("AlreadyDecided", session.id).with("commandNumber", c.number())
                .with("decidedSequence", decided.sequence()).with("orderId", decided.orderId())
                .with("result", decided.result());
        }
    }

    private void decide(final ReferenceSession session, final CommandBytes c, final Reason fault) {
        final Reason early = fault != Reason.NONE ? fault : permissionReason(session, c);
        state.deciding = session;
        state.decidingNumber = c.number();
        final Outcome outcome = early != Reason.NONE ? Outcome.rejected(early) : commands.execute(session, c);
        final long named = outcome.orderId() != 0 ? outcome.orderId() : namedOrder(c, fault);
        session.heardInTerm = true;
        session.lastCommandNumber++;
        session.remember(c.number(), new ReferenceSession.Decided(c.template(), c.content(), state.sequence,
            outcome.reason(), outcome.isAccepted() ? outcome.orderId() : named));
        if (!outcome.isAccepted()) {
            rejected(session, c, named, namedClientId(c, fault), outcome.reason());
        }
        pegs.follow();
    }

    private void rejected(
        final ReferenceSession session, final CommandBytes c, final long orderId, final ClientId clientId,
        final Reason reason) {
        state.event("CommandRejected", session).with("terminal", true).with("commandNumber", c.number())
            .with("orderId", orderId).with("clientOrderId", clientId)
            .with("commandTemplate", c.template()).with("reason", reason)
            .with("instrument", c.instrument());
    }

    private Reason permissionReason(final ReferenceSession session, final CommandBytes c) {
        final Reason role = authority.reason(session, c);
        if (role != Reason.NONE) {
            return role;
        }
        if (c.validUntilNs() != 0 && state.timeNs > c.validUntilNs()) {
            return Reason.STALE;
        }
        final boolean absent = c.template() == CommandBytes.MASS_CANCEL && c.instrument() != 0
            && !state.instruments.containsKey(c.instrument());
        return absent ? Reason.UNKNOWN_INSTRUMENT : Reason.NONE;
    }

    private boolean names(final CommandBytes c, final Reason fault) {
        return rowOf(c) != null && c.length() >= rowOf(c).lengthIn(c.version())
            && (fault == Reason.NONE || fault == Reason.INVALID_FIELD);
    }

    private long namedOrder(final CommandBytes c, final Reason fault) {
        return names(c, fault) && NAMING.contains(c.template()) ? c.i64(48) : 0;
    }

    private ClientId namedClientId(final CommandBytes c, final Reason fault) {
        if (!names(c, fault)) {
            return ClientId.NONE;
        }
        return switch (c.template()) {
            case CommandBytes.NEW_ORDER, CommandBytes.NEW_SPECIAL_ORDER, CommandBytes.CANCEL_REPLACE -> c.clientId(48);
            case CommandBytes.CANCEL_ORDER, CommandBytes.AMEND_ORDER, CommandBytes.AMEND_SPECIAL_ORDER,
                CommandBytes.NEW_ORDER_LIST -> c.clientId(56);
            default -> ClientId.NONE;
        };
    }

    private void refuse(final CommandBytes c, final Reason reason) {
        final ReferenceSession session = state.sessions.get(c.session());
        refused(c.session(), c.number(), session == null ? 0 : session.lastCommandNumber + 1, c.template(), reason);
    }

    private void refuseUnread(final Reason reason) {
        refused(0, 0, 0, 0, reason);
    }

    private void refused(
        final int session, final long number, final long expected, final int template, final Reason reason) {
        state.signal("CommandRefused", session).with("commandNumber", number)
            .with("expectedCommandNumber", expected).with("commandTemplate", template).with("reason", reason);
    }
}
