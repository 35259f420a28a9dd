package io.everbook.cli.doctor;

import java.nio.ByteBuffer;

/**
 * What doctors send each other. The answer is the same packet, with the clock and the settings of who answers.
 *
 * @param way which of the asker's questions it is.
 * @param settings a hash of what members must share.
 */
record Probe(boolean isAnswer, int way, long sentNs, long wallNs, int settings) {
    static final int LENGTH = 33;

    private static final long MAGIC = 0x4576_6572_446F_6331L;

    /** Null if it is something else. */
    static Probe read(final ByteBuffer packet) {
        return packet.remaining() < LENGTH || packet.getLong() != MAGIC ? null
            : new Probe(packet.get() == 1, packet.getInt(), packet.getLong(), packet.getLong(), packet.getInt());
    }

    Probe answer(final long ownWallNs, final int ownSettings) {
        return new Probe(true, way, sentNs, ownWallNs, ownSettings);
    }

    ByteBuffer write(final int length) {
        return ByteBuffer.allocate(length).putLong(MAGIC).put((byte) (isAnswer ? 1 : 0)).putInt(way).putLong(sentNs)
            .putLong(wallNs).putInt(settings).clear();
    }
}
