package io.everbook.engine.gate;

import io.everbook.api.ParticipantKey;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.engine.access.Keys;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.EnrolmentPublisher;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.session.Role;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.Reason;

/** Confines an ENROL session to retail customers, and creates a customer together with its first key (ENR-1). */
public final class Enrolment {
    /** Lower ids stay free for the operator's firms, accounts and sessions. */
    public static final int FIRST_CUSTOMER = 1_000_000;
    /** An API key has room for nine digits. */
    public static final int LAST_CUSTOMER = 999_999_999;

    /** Gateways never resend a command under its old number, so a larger window would only use memory. */
    private static final int WINDOW = 4;

    private final EngineState state;
    private final EnrolmentPublisher publisher;

    /** Creates the rules. */
    public Enrolment(final EngineState state, final EnrolmentPublisher publisher) {
        this.state = state;
        this.publisher = publisher;
    }

    /** Checks a well-formed key from an ENROL session. It never replaces a key, which makes a repeat harmless. */
    Reason fault(final ParticipantKey key) {
        final Keys keys = state.access().keys();
        final int id = key.participant();
        final boolean exists = state.access().isCustomer(id);
        if (!exists && !isFree(id) || !KeyCommandParser.hasCustomerRights(key) || !key.sessions().isEmpty()) {
            return Reason.NOT_AUTHORISED;
        }
        if (keys.find(id, key.name()) != null || keys.withProof(key.proof()) != null) {
            return Reason.ALREADY_DEFINED;
        }
        final boolean isFull = exists ? keys.of(id).size() >= Keys.PER_PARTICIPANT
            : state.participants().isFull() || state.accounts().isFull() || state.sessions().isFull();
        return isFull ? Reason.TOO_MANY : Reason.NONE;
    }

    private boolean isFree(final int id) {
        return id >= FIRST_CUSTOMER && id <= LAST_CUSTOMER && !state.participants().contains(id)
            && state.accounts().keyOf(id) == Accounts.NONE && state.sessions().find(id) == null;
    }

    void create(final IncomingCommand command, final int id) {
        state.participants().add(id);
        state.access().addCustomer(id);
        state.accounts().add(id, id, 0);
        state.sessions().add(id, id, Role.TRADER, WINDOW).account(state.accounts().keyOf(id));
        publisher.enrolled(command, id, WINDOW);
    }
}
