package io.everbook.gateway.binary;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import org.agrona.DirectBuffer;

/**
 * Sends a session's events to one connection, as Sequenced Data. While the client keeps up, they are sent as they are
 * read. Otherwise they come from the store in pieces, so a slow client uses bounded memory. It is used only by the
 * gateway's thread.
 */
final class EventSender implements EventStore.Reader {
    private static final int BUFFER_LENGTH = 4_096;
    private static final int BUFFERED_MAX = 64 * 1_024;
    private static final byte[] HEARTBEAT = Soup.packet(Soup.SERVER_HEARTBEAT, "");

    private final byte[] copy = new byte[SoupConnection.PACKET_MAX];
    private final Channel channel;
    private final EventStore store;
    private final int session;
    private final long logonNumber;
    private final DirectBuffer logonAccepted;
    private ByteBuf output;
    private long next;
    private int idleTicks;

    /** The event with the logon's number is replaced by {@code logonAccepted}, which marks the end of the replay. */
    EventSender(
        final Channel channel, final EventStore store, final int session, final long next, final long logonNumber,
        final DirectBuffer logonAccepted) {
        this.channel = channel;
        this.store = store;
        this.session = session;
        this.next = next;
        this.logonNumber = logonNumber;
        this.logonAccepted = logonAccepted;
    }

    /** Takes a new event if it is the next one and there is room. Otherwise it is fetched from the store later. */
    void offer(final long number, final DirectBuffer buffer, final int offset, final int length) {
        if (number == next && hasRoom()) {
            onEvent(buffer, offset, length);
        }
    }

    private boolean hasRoom() {
        return channel.isWritable() && (output == null || output.readableBytes() < BUFFERED_MAX);
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        if (next++ == logonNumber) {
            write(logonAccepted, 0, logonAccepted.capacity());
        } else {
            write(buffer, offset, length);
        }
    }

    private void write(final DirectBuffer buffer, final int offset, final int length) {
        buffer.getBytes(offset, copy, 0, length);
        output().writeShort(1 + length).writeByte(Soup.SEQUENCED).writeBytes(copy, 0, length);
    }

    private ByteBuf output() {
        if (output == null) {
            output = channel.alloc().ioBuffer(BUFFER_LENGTH);
        }
        return output;
    }

    boolean isBehind() {
        return next <= store.lastNumber(session);
    }

    /** Adds a piece of the stored events if there is room, and returns false if the next one is no longer kept. */
    boolean catchUp() {
        return !isBehind() || !hasRoom() || store.replay(session, next, this);
    }

    void tick() {
        if (++idleTicks >= SoupConnection.TICKS_PER_SECOND && channel.isWritable()) {
            output().writeBytes(HEARTBEAT);
            flush();
        }
    }

    /** Writes to the socket. On a closed channel it only releases the buffer. */
    void flush() {
        if (output != null) {
            final ByteBuf full = output;
            output = null;
            idleTicks = 0;
            channel.writeAndFlush(full, channel.voidPromise());
        }
    }
}
