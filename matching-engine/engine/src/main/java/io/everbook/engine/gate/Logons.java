package io.everbook.engine.gate;

import io.everbook.api.Epoch;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NamedFields;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.session.Connections;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.ConnectionClosedDecoder;
import io.everbook.protocol.ConnectionOpenedDecoder;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TermStartedDecoder;

/** Handles unnumbered commands: connection and leadership term notifications, logons and test requests. */
public final class Logons {
    private static final int GATEWAYS_CLIENT_IDS = 1_024;

    private final EngineState state;
    private final Connections connections;
    private final AbsentSessions absent;
    private final CommandGate gate;
    private final EventPublisher publisher;
    private final ConnectionOpenedDecoder opened = new ConnectionOpenedDecoder();
    private final ConnectionClosedDecoder closed = new ConnectionClosedDecoder();
    private final LogonDecoder logon = new LogonDecoder();
    private final TermStartedDecoder term = new TermStartedDecoder();

    public Logons(
        final EngineState state,
        final CommandGate gate,
        final EventPublisher publisher,
        final AbsentSessions absent) {
        this.state = state;
        this.connections = state.connections();
        this.absent = absent;
        this.gate = gate;
        this.publisher = publisher;
    }

    /** Binds the session to the command's connection, which fences the previous connection. */
    public void logon(final IncomingCommand command) {
        if (command.session() == null) {
            publisher.refused(command, Reason.UNKNOWN_SESSION);
        } else if (!state.access().opens(connections, command.connection(), command.session())) {
            publisher.refused(command, Reason.WRONG_CREDENTIALS);
        } else {
            command.session().connection(command.connection());
            equipIfNew(command.session());
            absent.loggedOn(command.session());
            restate(command);
            publisher.logonAccepted(command);
        }
    }

    private void restate(final IncomingCommand command) {
        logon.wrap(command.buffer(), command.bodyOffset(), LogonDecoder.BLOCK_LENGTH, command.version());
        final int known = NamedFields.generation(logon);
        if (state.succession().hasEnds() && known < Epoch.generation(state.epoch())) {
            publisher.restated(command, known);
        }
    }

    /**
     * Gives a gateway's new session a client id window, because command numbers cannot distinguish a customer's retry
     * from a new order (ID-3).
     */
    private void equipIfNew(final Session session) {
        final ParticipantKey key = state.access().keys().find(connections.keyOf(session.connection()));
        if (state.has(Feature.VENUE_RULES) && session.lastCommandNumber() == 0 && key != null
            && key.has(KeyRight.GATEWAY)) {
            state.sessions().keepClientIds(session, GATEWAYS_CLIENT_IDS);
        }
    }

    /** Responds with the session's latest command and event numbers. */
    public void testRequest(final IncomingCommand command) {
        if (gate.passesFence(command)) {
            publisher.testResponse(command);
        }
    }

    /**
     * Registers a connection. Connection 0 is the log's own and is never opened. A connection is ignored, so that no
     * session can log on over it, if it exceeds the limit or if its key became invalid after the leader checked it.
     */
    public void connectionOpened(final IncomingCommand command) {
        opened.wrap(command.buffer(), command.bodyOffset(), ConnectionOpenedDecoder.BLOCK_LENGTH, 1);
        final int key = state.areKeysState() ? NamedFields.key(opened) : 0;
        if (opened.connection() != 0 && state.access().admits(opened.participant(), key, state.timeNs())) {
            connections.open(opened.connection(), opened.participant(), key);
        }
    }

    /** Closes a connection and applies the disconnect policies of its sessions. */
    public void connectionClosed(final IncomingCommand command) {
        closed.wrap(command.buffer(), command.bodyOffset(), ConnectionClosedDecoder.BLOCK_LENGTH, 1);
        connections.close(closed.connection());
        absent.disconnected(closed.connection(), closed.reason());
    }

    /** Raises the epoch, by which clients distinguish a leader from its predecessor. */
    public void termStarted(final IncomingCommand command) {
        term.wrap(command.buffer(), command.bodyOffset(), TermStartedDecoder.BLOCK_LENGTH, 1);
        state.raiseEpoch(term.epoch());
    }
}
