package io.everbook.gateway.fix;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;

import java.util.List;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Cuts a connection's bytes into messages. What is none ends the connection, with a CorruptedFrameException that says
 * why.
 */
final class Frames extends ByteToMessageDecoder {
    static final String BEGIN = "8=FIX.4.4\u00019=";
    static final int BODY_MAX = 8_192;

    private static final int TRAILER_LENGTH = "10=000\u0001".length();
    private static final int DIGITS_MAX = 9;

    private long begunNs;
    private boolean isBegun;

    /** For how long a message has been coming. */
    long waitedNs(final long nowNs) {
        return isBegun ? nowNs - begunNs : 0;
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out) {
        final int length = length(in);
        if (length > 0 && length <= in.readableBytes()) {
            final String message = in.readCharSequence(length, ISO_8859_1).toString();
            require(message.startsWith("\u000110=", length - TRAILER_LENGTH - 1) && message.endsWith("\u0001"), in,
                "CheckSum (10) isn't where BodyLength (9) says");
            out.add(message);
            isBegun = false;
        } else if (!isBegun) {
            isBegun = true;
            begunNs = System.nanoTime();
        }
    }

    /** Of the whole message; 0 while that isn't known. */
    private static int length(final ByteBuf in) {
        int body = 0;
        for (int at = 0; at < in.readableBytes(); at++) {
            final byte next = in.getByte(in.readerIndex() + at);
            if (at < BEGIN.length()) {
                require(next == BEGIN.charAt(at), in, "a message begins with 8=FIX.4.4 and BodyLength (9)");
            } else if (next == Body.END && body > 0) {
                return at + 1 + body + TRAILER_LENGTH;
            } else {
                require(next >= '0' && next <= '9' && at < BEGIN.length() + DIGITS_MAX, in,
                    "BodyLength (9) is no number above 0");
                body = 10 * body + next - '0';
                require(body <= BODY_MAX, in, "BodyLength (9) is above " + BODY_MAX);
            }
        }
        return 0;
    }

    private static void require(final boolean holds, final ByteBuf in, final String otherwise) {
        if (!holds) {
            in.skipBytes(in.readableBytes());
            throw new CorruptedFrameException(otherwise);
        }
    }
}
