package io.everbook.cli.doctor;

import java.nio.ByteBuffer;

/**
 * The packet that two doctor processes exchange. The response echoes it with the responder's clock and settings.
 *
 * @param route the index of the probed path at the requester.
 * @param settings a hash of the settings that members must share.
 */
record Probe(boolean isAnswer, int route, long sentNs, long wallNs, int settings) {
    static final int LENGTH = 33;

    private static final long MAGIC = 0x4576_6572_446F_6331L;

    /** Returns null if the packet is not a probe. */
    static Probe read(final ByteBuffer packet) {
        return packet.remaining() < LENGTH || packet.getLong() != MAGIC ? null
            : new Probe(packet.get() == 1, packet.getInt(), packet.getLong(), packet.getLong(), packet.getInt());
    }

    Probe answer(final long ownWallNs, final int ownSettings) {
        return new Probe(true, route, sentNs, ownWallNs, ownSettings);
    }

    ByteBuffer write(final int length) {
        return ByteBuffer.allocate(length).putLong(MAGIC).put((byte) (isAnswer ? 1 : 0)).putInt(route).putLong(sentNs)
            .putLong(wallNs).putInt(settings).clear();
    }
}
