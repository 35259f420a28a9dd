package io.everbook.engine.event;

import io.everbook.api.ParticipantKey;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.protocol.CommandAcceptedEncoder;
import io.everbook.protocol.CommandAttributedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;

/** Encodes the events of key commands, and the audit event that identifies the key that sent a command. */
public final class AccessPublisher {
    private final EventFrame frame;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CommandAcceptedEncoder accepted = new CommandAcceptedEncoder();
    private final CommandAttributedEncoder attributed = new CommandAttributedEncoder();

    /** Both events go to the sender. */
    public AccessPublisher(final EventFrame frame) {
        this.frame = frame;
    }

    /** CommandAccepted, which ends the command. */
    public void accepted(final IncomingCommand command) {
        final int offset = frame.claim(CommandAcceptedEncoder.BLOCK_LENGTH);
        accepted.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .commandTemplate(command.templateId())
            .pad1(0)
            .pad2(0);
        frame.response(accepted.header(), command.session());
    }

    /** CommandAttributed; the proposer is empty where one person suffices. */
    public void attributed(final IncomingCommand command, final ParticipantKey key, final String proposer) {
        final int offset = frame.claim(CommandAttributedEncoder.BLOCK_LENGTH);
        attributed.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .name(key.name())
            .proposer(proposer)
            .participant(key.participant())
            .pad1(0);
        frame.event(attributed.header(), command.session());
    }
}
