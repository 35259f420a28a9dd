package io.everbook.engine.gate;

import io.everbook.api.KeyRight;
import io.everbook.api.Memos;
import io.everbook.api.ParticipantKey;
import io.everbook.api.internal.Feature;
import io.everbook.engine.command.FieldCheck;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.Templates;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.session.Connections;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.Sessions;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.GatewayRemarkDecoder;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.protocol.MarkSafeDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.Reason;

/**
 * The admission checks of a command, in the order of SEQ-2: format, session fencing and command number. A command that
 * fails receives a signal and changes nothing.
 */
public class CommandGate {
    private final EngineState state;
    private final int partition;
    private final Sessions sessions;
    private final Connections connections;
    private final FieldCheck fields;
    private final EventPublisher publisher;

    /** Creates the gate, which responds through the publisher to the commands that do not pass. */
    public CommandGate(final EngineState state, final EventPublisher publisher) {
        this.state = state;
        this.partition = state.bounds().partition();
        this.sessions = state.sessions();
        this.connections = state.connections();
        this.publisher = publisher;
        fields = new FieldCheck(state::has);
    }

    /**
     * Is the fast path for the usual command: a trader's next plain order, cancel or amend, well formed. Any other
     * command is left for {@link #passesForm} to validate.
     *
     * @param command the wrapped command.
     * @return true if the command is to be decided.
     */
    public boolean passesAtOnce(final IncomingCommand command) {
        if (!command.isPlain() || command.partition() != partition) {
            return false;
        }
        final Session session = sessions.find(command.senderId());
        command.readHeader(session);
        command.fault(Reason.NONE);
        return session != null && session.isBoundTo(command.connection()) && session.hasAnyOf(Role.TRADER)
            && command.number() == session.lastCommandNumber() + 1
            && (command.templateId() != NewOrderDecoder.TEMPLATE_ID || FieldCheck.isValidOrder(command));
    }

    /** Checks that the headers are readable and, for an unnumbered command, that its form and origin are valid. */
    public boolean passesForm(final IncomingCommand command) {
        final Reason reason = headerFault(command);
        if (reason != Reason.NONE) {
            command.skipHeader();
            return refuse(command, reason);
        }
        command.readHeader(sessions.find(command.senderId()));
        command.fault(formFault(command));
        if (isCounted(command) && command.connection() != 0) {
            return true;
        }
        if (command.fault() != Reason.NONE) {
            return refuse(command, command.fault());
        }
        return isOriginRight(command) || refuse(command, Reason.NOT_AUTHORISED);
    }

    /** Checks that an unnumbered command names a known session and, where required, uses that session's connection. */
    boolean passesFence(final IncomingCommand command) {
        if (command.session() == null) {
            return refuse(command, Reason.UNKNOWN_SESSION);
        }
        return command.session().isBoundTo(command.connection()) || refuse(command, Reason.NOT_LOGGED_ON);
    }

    /** Checks that a numbered command is the next of its session and arrives on that session's connection. */
    public boolean passesNumber(final IncomingCommand command) {
        final Session session = command.session();
        final boolean bound = session != null && session.isBoundTo(command.connection());
        if (bound && command.number() == session.lastCommandNumber() + 1) {
            return true;
        }
        if (bound && command.number() >= 1 && command.number() <= session.lastCommandNumber()) {
            answerRepeat(command, session);
            return false;
        }
        if (command.fault() != Reason.NONE) {
            return refuse(command, command.fault());
        }
        if (!passesFence(command)) {
            return false;
        }
        return refuse(command, command.number() < 1 ? Reason.INVALID_FIELD : Reason.SEQUENCE_GAP);
    }

    /** Responds to a quarantined command, with a reject if it would otherwise have been decided. */
    public void quarantine(final IncomingCommand command, final long sequence) {
        if (headerFault(command) == Reason.NONE) {
            command.readHeader(sessions.find(command.senderId()));
        } else {
            command.skipHeader();
        }
        command.fault(Reason.QUARANTINED);
        if (isNextOfSession(command)) {
            publisher.rejected(command, Reason.QUARANTINED);
            command.session().decided(command.digest(), sequence, Reason.QUARANTINED, 0);
        } else if (command.connection() != 0) {
            refuse(command, Reason.QUARANTINED);
        }
    }

    private boolean isNextOfSession(final IncomingCommand command) {
        final Session session = command.session();
        return session != null
            && session.isBoundTo(command.connection())
            && isCounted(command)
            && command.number() == session.lastCommandNumber() + 1;
    }

    /** Responds to a command number that is already decided. */
    private void answerRepeat(final IncomingCommand command, final Session session) {
        if (command.number() < session.firstDecided()) {
            refuse(command, Reason.DECIDED_QUERY);
        } else if (command.digest() != session.window().digest(command.number())) {
            refuse(command, Reason.SEQUENCE_REUSED);
        } else {
            publisher.alreadyDecided(command);
        }
    }

    /**
     * A command that is unknown at this logic version counts as numbered, even if a later version makes it unnumbered.
     */
    private boolean isCounted(final IncomingCommand command) {
        return Templates.isCounted(command.templateId())
            || !Templates.existsAt(command.templateId(), state.logicVersion());
    }

    private Reason headerFault(final IncomingCommand command) {
        if (command.length() < IncomingCommand.HEADERS_LENGTH) {
            return Reason.MESSAGE_TOO_SHORT;
        }
        command.readMessageHeader();
        if (command.schemaId() != CommandHeaderDecoder.SCHEMA_ID) {
            return Reason.UNKNOWN_SCHEMA;
        }
        if (command.version() < 1 || command.version() > CommandHeaderDecoder.SCHEMA_VERSION) {
            return Reason.UNSUPPORTED_VERSION;
        }
        return command.partition() == partition ? Reason.NONE : Reason.WRONG_PARTITION;
    }

    private Reason formFault(final IncomingCommand command) {
        final int block = Templates.blockLength(command.templateId(), command.version());
        final int length = command.length() - MessageHeaderDecoder.ENCODED_LENGTH;
        return (length == block || hasMemo(command, block, length - block))
            && command.blockLength() == block && block > 0 && !isUnknownYet(command)
            ? fields.fault(command)
            : lengthFault(command, Math.min(length, command.blockLength()) < block);
    }

    private static boolean isEnrolment(final IncomingCommand command) {
        return command.session() != null && Templates.administers(command.templateId())
            && command.session().hasAnyOf(Role.ENROL & Templates.roles(command.templateId()));
    }

    private boolean hasMemo(final IncomingCommand command, final int block, final int behind) {
        return state.has(Feature.MEMOS) && (Templates.takesMemo(command.templateId()) || isEnrolment(command))
            && command.length() <= IncomingCommand.MAX_LENGTH
            && Memos.isMemo(command.buffer(), command.bodyOffset() + block, behind);
    }

    /** A command is unknown before its logic version, as it is for older builds, and wherever it does not apply. */
    private boolean isUnknownYet(final IncomingCommand command) {
        return !isKnownByNow(command.templateId()) && !isPromotion(command);
    }

    /**
     * A promotion is accepted at every logic version: no older build receives one, and recovery cannot wait for an
     * upgrade.
     */
    private static boolean isPromotion(final IncomingCommand command) {
        return command.templateId() == GenerationStartedDecoder.TEMPLATE_ID && command.connection() == 0;
    }

    private boolean isKnownByNow(final int template) {
        return Templates.existsAt(template, state.logicVersion())
            && (!Templates.needsReplication(template) || state.isAmongSites())
            && (template != ChangePolicyDecoder.TEMPLATE_ID || canChangePolicies());
    }

    /** The engine knows which policies the sites have only from their reports in the log. */
    private boolean canChangePolicies() {
        return state.isAmongSites() ? !state.sitePolicies().isEmpty() : state.policies().canChange();
    }

    private Reason lengthFault(final IncomingCommand command, final boolean isShort) {
        if (command.length() > IncomingCommand.MAX_LENGTH) {
            return Reason.MESSAGE_TOO_LONG;
        }
        if (!Templates.isKnown(command.templateId()) || isUnknownYet(command)) {
            return Reason.UNKNOWN_TEMPLATE;
        }
        return isShort ? Reason.MESSAGE_TOO_SHORT : Reason.MESSAGE_TOO_LONG;
    }

    private boolean isOriginRight(final IncomingCommand command) {
        final boolean fromLog = Templates.isFromLog(command.templateId());
        final boolean outsideSessions = command.sessionId() == 0 && command.number() == 0;
        if (command.templateId() == GatewayRemarkDecoder.TEMPLATE_ID) {
            return outsideSessions && isGateway(command.connection());
        }
        if (command.connection() == 0) {
            // An embedded exchange writes its marks on the log's own connection.
            return (fromLog || command.templateId() == MarkSafeDecoder.TEMPLATE_ID) && outsideSessions;
        }
        if (Templates.isFromSite(command.templateId())) {
            return outsideSessions && connections.isOpenAs(command.connection(), Connections.SITES);
        }
        return !fromLog;
    }

    /** An embedded gateway uses the log's own connection. */
    private boolean isGateway(final long connection) {
        final ParticipantKey key = state.access().keys().find(connections.keyOf(connection));
        return connection == 0 || key != null && key.has(KeyRight.GATEWAY) && key.has(KeyRight.JOURNAL);
    }

    private boolean refuse(final IncomingCommand command, final Reason reason) {
        publisher.refused(command, reason);
        return false;
    }

    /** Makes the gate of an engine. */
    @FunctionalInterface
    public interface Factory {
        /** Called once, before the engine's first command. */
        CommandGate create(EngineState state, EventPublisher publisher);
    }
}
