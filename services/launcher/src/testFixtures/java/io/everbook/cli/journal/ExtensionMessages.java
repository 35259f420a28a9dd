package io.everbook.cli.journal;

import io.everbook.api.ExtensionCommand;
import io.everbook.protocol.Audience;
import io.everbook.protocol.ExtensionEventEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/** Appends the messages of extensions. No engine computes these records. */
final class ExtensionMessages {
    private ExtensionMessages() {
    }

    static void append(final EveryMessage day, final UnsafeBuffer buffer) {
        day.appendAccepted(ExtensionCommand.administrative(100, 1).instrument(7).values(5, 0, -3));
        day.append(ExtensionCommand.of(100, 2).instrument(7).account(9).values(20),
            start -> new ExtensionEventEncoder().wrapAndApplyHeader(buffer, start, new MessageHeaderEncoder())
                .extension(100).eventType(3).instrument(7).account(9).participant(2).audience(Audience.ACCOUNT)
                .values(0, 20).values(1, -1).limit());
    }
}
