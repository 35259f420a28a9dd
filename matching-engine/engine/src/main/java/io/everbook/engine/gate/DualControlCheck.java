package io.everbook.engine.gate;

import io.everbook.api.Balances;
import io.everbook.api.ParticipantKey;
import io.everbook.engine.access.Approvals;
import io.everbook.engine.access.Keys;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.session.Role;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.AdjustBalanceDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TransferDecoder;

/** Records which key sent an administrative command, and holds the command for approval if it requires dual control. */
public final class DualControlCheck {
    private static final String NO_PERSON = "";

    private final EngineState state;
    private final Keys keys;
    private final Approvals approvals;
    private final AccessPublisher publisher;
    private final TransferDecoder transfer = new TransferDecoder();

    /** Creates the check, which publishes the key names for the audit trail. */
    public DualControlCheck(final EngineState state, final AccessPublisher publisher) {
        this.state = state;
        this.keys = state.access().keys();
        this.approvals = state.access().approvals();
        this.publisher = publisher;
    }

    /** {@return why a command is not carried out: the fault found before, or that it lacks a person; else NONE} */
    public Reason check(final IncomingCommand command, final Reason fault) {
        final ParticipantKey key = keys.find(state.connections().keyOf(command.connection()));
        final boolean takesTwo = fault == Reason.NONE && isRequired(command)
            && command.session().hasAnyOf(Role.MARKET_OPS | Role.SYSTEM);
        if (key == null) {
            return takesTwo ? Reason.NOT_AUTHORISED : fault;
        }
        if (takesTwo) {
            return approveOrPropose(command, key);
        }
        publisher.attributed(command, key, NO_PERSON);
        return fault;
    }

    /** A transfer that is a correction must not bypass the dual control of AdjustBalance (TRF-2). */
    private boolean isRequired(final IncomingCommand command) {
        return approvals.isRequired(command.templateId()) || command.templateId() == TransferDecoder.TEMPLATE_ID
            && approvals.isRequired(AdjustBalanceDecoder.TEMPLATE_ID) && isCorrection(command);
    }

    private boolean isCorrection(final IncomingCommand command) {
        transfer.wrap(command.buffer(), command.bodyOffset(), TransferDecoder.BLOCK_LENGTH, command.version());
        return transfer.fromAccount() == Balances.CORRECTIONS_ACCOUNT
            || transfer.toAccount() == Balances.CORRECTIONS_ACCOUNT;
    }

    private Reason approveOrPropose(final IncomingCommand command, final ParticipantKey key) {
        final long[] content = command.content();
        final ParticipantKey first = keys.find(approvals.take(content, state.timeNs()));
        if (first != null && !first.name().equalsIgnoreCase(key.name())) {
            publisher.attributed(command, key, first.name());
            return Reason.NONE;
        }
        publisher.attributed(command, key, NO_PERSON);
        return approvals.propose(key.id(), content, state.timeNs()) ? Reason.AWAITS_APPROVAL : Reason.TOO_MANY;
    }
}
