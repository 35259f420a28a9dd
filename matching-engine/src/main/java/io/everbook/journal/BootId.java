package io.everbook.journal;

import java.util.UUID;

/**
 * Identifies the current boot of the machine. Recovery needs this because unsynced writes to a mapped file survive a
 * process crash, but not a power loss. This class is stateless.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. It has no replacement.
 *
 * @hidden
 */
public final class BootId {
    private BootId() {
    }

    /** {@return a number that identifies this boot, or 0 if the operating system provides none} */
    public static long read() {
        try {
            final UUID id = UUID.fromString(Platform.bootId());
            return id.getMostSignificantBits() ^ id.getLeastSignificantBits();
        } catch (final IllegalArgumentException e) {
            return 0;
        }
    }
}
