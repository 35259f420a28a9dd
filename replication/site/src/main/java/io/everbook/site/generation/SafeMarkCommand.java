package io.everbook.site.generation;

import io.everbook.protocol.MarkSafeEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The leader's report that the records up to a sequence are safe (SAF-2). It may be lost or repeated. */
public record SafeMarkCommand(int generation, long sequence, int standby) {
    /** Matches no state of the promotion right, so the engine ignores the mark if the level is no longer DISK. */
    public static final int DISK_ONLY = -2;

    public DirectBuffer command(final int partition) {
        final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + MarkSafeEncoder.BLOCK_LENGTH]);
        new MarkSafeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .generation(generation).sequence(sequence).standby(standby).header().partition(partition);
        return buffer;
    }
}
