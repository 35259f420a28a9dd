package io.everbook.gateway.fix;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;

import java.util.List;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Splits a connection's bytes into FIX messages. After garbled bytes it resumes at the next BeginString. It keeps only
 * the start of an oversized message, so memory is bounded and the work is linear in the input.
 */
final class FixFrameDecoder extends ByteToMessageDecoder {
    static final String BEGIN = "8=FIX.4.4\u00019=";
    static final int BODY_MAX = 8_192;

    // In these patterns, # stands for a digit.
    private static final String START = "8=FIX";
    private static final String TRAILER = "\u000110=###\u0001";
    private static final String BOUNDARY = TRAILER + START;
    private static final int PREFIX_MAX = 32;
    private static final int INCOMPLETE = 0;
    private static final int INVALID = -1;

    /** The offset in the stream of the first unread byte. */
    private long position;
    /** The offset in the stream up to which no boundary between two messages was found. */
    private long searched;
    private long bodyLength;
    /** The offset in the stream at which the current message should end. */
    private long end;
    /** The start of the oversized message that is being skipped, or null. */
    private String oversized;
    private boolean isResynchronising;

    enum Kind { MESSAGE, OVERSIZED, GARBLED }

    /** The text is the message, the start of an oversized message, or the reason why bytes were skipped. */
    record Frame(Kind kind, String text) {
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out) {
        final int before = in.readerIndex();
        if (oversized == null) {
            readMessage(in, out);
        } else {
            skipOversized(in, out);
        }
        position += in.readerIndex() - before;
    }

    private void readMessage(final ByteBuf in, final List<Object> out) {
        final int prefix = readPrefix(in);
        if (prefix == INVALID) {
            skipGarbled(in, 1, out, "a message must begin with 8=FIX.4.4 and a numeric BodyLength (9)");
        } else if (prefix != INCOMPLETE) {
            final long length = prefix + bodyLength + TRAILER.length() - 1;
            end = position + length;
            if (length <= in.readableBytes() ? !hasTrailer(in) : hasEarlyBoundary(in)) {
                skipGarbled(in, 1, out, "BodyLength (9) is wrong");
            } else if (bodyLength > BODY_MAX && in.readableBytes() > BODY_MAX) {
                oversized = in.readCharSequence(BODY_MAX / 2, ISO_8859_1).toString();
            } else if (length <= in.readableBytes()) {
                readChecked(in, (int) length, out);
            }
        }
    }

    /** Reads BeginString and BodyLength without consuming them, and returns the length of the two fields. */
    private int readPrefix(final ByteBuf in) {
        int second = 0;
        bodyLength = 0;
        for (int at = 0; at < in.readableBytes(); at++) {
            final byte next = in.getByte(in.readerIndex() + at);
            final boolean isValid;
            if (at < START.length()) {
                isValid = next == START.charAt(at);
            } else if (second == 0) {
                second = next == Body.END ? at + 1 : 0;
                isValid = next != '=';
            } else if (at < second + 2) {
                isValid = next == "9=".charAt(at - second);
            } else if (next == Body.END && bodyLength > 0) {
                return at + 1;
            } else {
                bodyLength = 10 * bodyLength + next - '0';
                isValid = isDigit(next) && bodyLength <= Integer.MAX_VALUE;
            }
            if (!isValid || at == PREFIX_MAX) {
                return INVALID;
            }
        }
        return INCOMPLETE;
    }

    private void readChecked(final ByteBuf in, final int length, final List<Object> out) {
        final String text = in.toString(in.readerIndex(), length, ISO_8859_1);
        int sum = 0;
        for (int at = 0; at <= length - TRAILER.length(); at++) {
            sum += text.charAt(at);
        }
        if ((sum & 0xFF) == Integer.parseInt(text, length - 4, length - 1, 10)) {
            in.skipBytes(length);
            isResynchronising = false;
            out.add(new Frame(Kind.MESSAGE, text));
        } else {
            // The trailer may belong to a later message, if this one was truncated.
            final int trailer = hasEarlyBoundary(in) ? (int) (searched - position) : length;
            final int inner = text.lastIndexOf(START, trailer);
            skipGarbled(in, inner > 0 ? inner : trailer, out, "CheckSum (10) is wrong");
        }
    }

    private void skipOversized(final ByteBuf in, final List<Object> out) {
        final boolean isComplete = end - position <= in.readableBytes();
        if (hasEarlyBoundary(in) || isComplete && !hasTrailer(in)) {
            oversized = null;
            skipGarbled(in, 1, out, "BodyLength (9) is wrong");
        } else if (isComplete) {
            in.skipBytes((int) (end - position));
            out.add(new Frame(Kind.OVERSIZED, oversized));
            oversized = null;
        } else {
            in.skipBytes(Math.max(0, in.readableBytes() - BOUNDARY.length()));
        }
    }

    private void skipGarbled(final ByteBuf in, final int length, final List<Object> out, final String reason) {
        in.skipBytes(length);
        if (!isResynchronising) {
            isResynchronising = true;
            out.add(new Frame(Kind.GARBLED, reason));
        }
    }

    private boolean hasTrailer(final ByteBuf in) {
        return matches(in, end - TRAILER.length(), TRAILER);
    }

    /** Whether another message starts inside this one. A BodyLength that is too high must not swallow it. */
    private boolean hasEarlyBoundary(final ByteBuf in) {
        final long last = Math.min(end - TRAILER.length() - 1, position + in.readableBytes() - BOUNDARY.length());
        for (searched = Math.max(searched, position); searched <= last; searched++) {
            if (matches(in, searched, BOUNDARY)) {
                return true;
            }
        }
        return false;
    }

    private boolean matches(final ByteBuf in, final long offset, final String pattern) {
        for (int i = 0; i < pattern.length(); i++) {
            final byte next = in.getByte(in.readerIndex() + (int) (offset - position) + i);
            if (pattern.charAt(i) == '#' ? !isDigit(next) : next != pattern.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isDigit(final byte value) {
        return value >= '0' && value <= '9';
    }
}
