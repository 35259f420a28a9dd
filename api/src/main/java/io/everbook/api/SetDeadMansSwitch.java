package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetDeadMansSwitchEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Sets the session's dead man's switch (DMS-1). Unless the session sends this command again within the timeout, all its
 * orders are cancelled.
 *
 * <p>The response is DeadMansSwitchSet or CommandRejected. The command requires the TRADER role.
 */
public final class SetDeadMansSwitch extends Command<SetDeadMansSwitch> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetDeadMansSwitchEncoder encoder = new SetDeadMansSwitchEncoder();
    private long timeoutNs;

    /**
     * Creates the command with every field at its default.
     */
    public SetDeadMansSwitch() {
    }

    /**
     * Sets the timeout, measured from this command.
     *
     * @param timeoutNs the timeout in nanoseconds of engine time, or 0, the default, to disable the switch.
     * @return this.
     */
    public SetDeadMansSwitch timeoutNs(final long timeoutNs) {
        this.timeoutNs = timeoutNs;
        return this;
    }

    @Override
    public int templateId() {
        return SetDeadMansSwitchEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetDeadMansSwitchEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).timeoutNs(timeoutNs);
        return encoder.header();
    }

    @Override
    SetDeadMansSwitch self() {
        return this;
    }
}
