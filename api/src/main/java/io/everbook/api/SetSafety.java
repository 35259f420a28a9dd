package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.SetSafetyEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.Objects;

/**
 * Chooses what makes a record safe, and whether the safe mark advances periodically (SAF-1).
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the SYSTEM role.
 */
public final class SetSafety extends Command<SetSafety> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetSafetyEncoder encoder = new SetSafetyEncoder();
    private long intervalNs;
    private SafetyLevel level = SafetyLevel.STANDBY;

    /** Creates the command with every field at its default. */
    public SetSafety() {
    }

    /**
     * Sets the interval between marks for journal readers.
     *
     * @param intervalNs the interval between marks for journal readers, at least 100 ms; 0 to mark only on demand.
     * @return this.
     */
    public SetSafety intervalNs(final long intervalNs) {
        this.intervalNs = intervalNs;
        return this;
    }

    /**
     * Sets what makes a record safe.
     *
     * @param level what makes a record safe.
     * @return this.
     */
    public SetSafety level(final SafetyLevel level) {
        this.level = Objects.requireNonNull(level, "level");
        return this;
    }

    @Override
    public int templateId() {
        return SetSafetyEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetSafetyEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).intervalNs(intervalNs).level(level);
        return encoder.header();
    }

    @Override
    SetSafety self() {
        return this;
    }
}
