package io.everbook.gateway.binary;

import io.everbook.gateway.state.Memo;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Splits a client's bytes into SoupBinTCP packets, without allocating, and enforces the rules that both ports share.
 * Packets are handled on the thread that owns the channel. Any thread may end the connection.
 */
abstract class SoupConnection extends ChannelInboundHandlerAdapter {
    /** The servers' timers run ten times per second. */
    static final int TICKS_PER_SECOND = 10;
    static final int SILENCE_S = 15;
    /** The longest packet that a client may send, with its type. */
    static final int PACKET_MAX = 1_024;

    final String address;
    final Channel channel;

    private final UnsafeBuffer input = new UnsafeBuffer(new byte[2 * PACKET_MAX]);
    private final Consumer<String> warnings;
    private int filled;
    private boolean hasLogin;
    private int silentTicks;
    private volatile boolean hasReceived;
    private volatile boolean hasEnded;

    SoupConnection(final Channel channel, final String address, final Consumer<String> warnings) {
        this.address = address;
        this.channel = channel;
        this.warnings = warnings;
    }

    /** Called once, before any message. */
    abstract void onLogin(Soup.Login login);

    /** Called with the payload of an Unsequenced Data packet, which is valid only during the call. */
    abstract void onMessage(DirectBuffer buffer, int offset, int length);

    @Override
    public final void channelRead(final ChannelHandlerContext context, final Object message) {
        final ByteBuf bytes = (ByteBuf) message;
        try {
            while (bytes.isReadable() && !hasEnded) {
                final int length = Math.min(bytes.readableBytes(), input.capacity() - filled);
                bytes.readBytes(input.byteArray(), filled, length);
                filled += length;
                split();
            }
        } finally {
            bytes.release();
        }
    }

    private void split() {
        int start = 0;
        while (filled - start >= Short.BYTES && !hasEnded) {
            final int length = input.getChar(start, ByteOrder.BIG_ENDIAN);
            if (length == 0 || length > PACKET_MAX) {
                refuse("a packet's length must be from 1 to " + PACKET_MAX + ", but is " + length);
            } else if (filled - start - Short.BYTES < length) {
                break;
            } else {
                onPacket(input.getByte(start + Short.BYTES), start + Soup.HEADER_LENGTH, length - 1);
                start += Short.BYTES + length;
            }
        }
        filled -= start;
        System.arraycopy(input.byteArray(), start, input.byteArray(), 0, filled);
    }

    private void onPacket(final byte type, final int offset, final int length) {
        if (type == Soup.UNSEQUENCED && hasLogin) {
            onMessage(input, offset, length);
        } else if (type == Soup.LOGIN && !hasLogin) {
            hasLogin = true;
            Optional.ofNullable(Soup.Login.parse(input, offset, length))
                .ifPresentOrElse(this::onLogin, () -> refuse("the Login Request is malformed"));
        } else if (type == Soup.LOGOUT) {
            close();
        } else if (type != Soup.CLIENT_HEARTBEAT && type != Soup.DEBUG) {
            refuse(hasLogin ? "the packet type " + (type & 0xFF) + " is not allowed here"
                : "the first packet must be a Login Request");
        }
        if (hasLogin && !hasReceived) {
            hasReceived = true;
        }
    }

    /** Ends a silent connection. It counts ticks and not time, so that a pause of the gateway is not the client's. */
    final void checkSilence(final int seconds) {
        silentTicks = hasReceived || !channel.config().isAutoRead() ? 0 : silentTicks + 1;
        hasReceived = false;
        if (silentTicks > seconds * TICKS_PER_SECOND) {
            refuse("no Login Request, heartbeat or message has arrived for " + seconds + " s");
        }
    }

    final boolean isOpen() {
        return !hasEnded && channel.isActive();
    }

    /** Rejects the login with a code and the reason. */
    final void reject(final char code, final String reason) {
        end(reason, Soup.packet(Soup.LOGIN_REJECTED, String.valueOf(code)));
    }

    /** Sends the reason in a Debug packet, and closes. */
    final void refuse(final String reason) {
        end(reason, new byte[0]);
    }

    /** Tells the client that its generation has ended. */
    final void endSession() {
        end("another site has been promoted; log on again", Soup.packet(Soup.END_OF_SESSION, ""));
    }

    private void end(final String reason, final byte[] last) {
        if (isOpen()) {
            hasEnded = true;
            final String text = Memo.printable(reason);
            warnings.accept("binary connection from " + address + ": " + text);
            beforeEnd();
            channel.writeAndFlush(Unpooled.wrappedBuffer(Soup.packet(Soup.DEBUG, text), last));
            channel.close();
        }
    }

    /** Closes without a reason. */
    final void close() {
        hasEnded = true;
        channel.close();
    }

    /** Lets a subclass write what it has buffered, ahead of the last packets. */
    void beforeEnd() {
    }

    @Override
    public final void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        if (!(cause instanceof IOException || cause instanceof DecoderException)) {
            warnings.accept("a binary connection was closed because of " + cause);
        }
        close();
    }
}
