package io.everbook.gateway.fix;

import io.everbook.gateway.state.Spool;

import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Stores the FIX messages of all sessions in log order. */
final class ResendStore extends Spool {
    ResendStore(final Path directory, final int megabytes) {
        super(directory.resolve("spool"), megabytes, "fix.spoolMb");
    }

    long append(final StoredMessage stored) {
        final ByteBuffer to = claim(stored.length());
        final long position = end();
        stored.write(to);
        return position;
    }

    StoredMessage read(final long position) {
        return StoredMessage.read(at(position));
    }

    /** Returns a position before which no message has a later execution id. */
    long seek(final long executionId) {
        long low = begin() / PAGE;
        for (long high = (end() - 1) / PAGE; low < high;) {
            final long middle = (low + high + 1) / 2;
            if (!holds(middle * PAGE) || read(middle * PAGE).executionId() <= executionId) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low * PAGE;
    }
}
