package io.everbook.engine.event;

import io.everbook.engine.command.IncomingCommand;
import io.everbook.protocol.AccountDefinedEncoder;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ParticipantDefinedEncoder;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.SessionChangedEncoder;
import io.everbook.protocol.SessionDefinedEncoder;

/** Encodes the events of a new retail customer. They are those of the separate definitions, but none is terminal. */
public final class EnrolmentPublisher {
    private final EventFrame frame;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ParticipantDefinedEncoder participant = new ParticipantDefinedEncoder();
    private final AccountDefinedEncoder account = new AccountDefinedEncoder();
    private final SessionDefinedEncoder session = new SessionDefinedEncoder();
    private final SessionChangedEncoder settings = new SessionChangedEncoder();

    public EnrolmentPublisher(final EventFrame frame) {
        this.frame = frame;
    }

    /** Publishes the participant, account and session that share an id. */
    public void enrolled(final IncomingCommand command, final int id, final int window) {
        int offset = frame.claimZeroed(ParticipantDefinedEncoder.BLOCK_LENGTH);
        participant.wrapAndApplyHeader(frame.buffer(), offset, header).commandNumber(command.number()).participant(id);
        frame.event(participant.header(), command.session());

        offset = frame.claimZeroed(AccountDefinedEncoder.BLOCK_LENGTH);
        account.wrapAndApplyHeader(frame.buffer(), offset, header).commandNumber(command.number())
            .account(id).participant(id);
        frame.event(account.header(), command.session());

        offset = frame.claimZeroed(SessionDefinedEncoder.BLOCK_LENGTH);
        session.wrapAndApplyHeader(frame.buffer(), offset, header).commandNumber(command.number())
            .newSession(id).participant(id).window(window).roles().trader(true);
        frame.event(session.header(), command.session());

        offset = frame.claimZeroed(SessionChangedEncoder.BLOCK_LENGTH);
        settings.wrapAndApplyHeader(frame.buffer(), offset, header).commandNumber(command.number()).targetSession(id)
            .account(id).selfTradePrevention(SelfTradePrevention.NONE).disconnectPolicy(DisconnectPolicy.KEEP);
        frame.event(settings.header(), command.session());
    }
}
