package io.everbook.gateway.fix;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import org.agrona.concurrent.HighResolutionClock;

import java.util.Map;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Adds the header and the checksum to message bodies, and writes the messages of one duty cycle together.
 *
 * <p>QuickFIX C++ and QuickFIX/n count a Logout whatever its MsgSeqNum is. If such an engine has a sequence gap, it
 * never requests the first missing message. A Logout is therefore withheld while the client may have a gap.
 */
final class FixMessageWriter {
    private static final int BATCH_MAX = 64 * 1_024;

    private final Channel channel;
    private final String begin;
    private final String sender;
    private final String target;
    private final Map<Integer, String> route;
    private final boolean hasMicroseconds;
    private final Runnable onWritten;
    private ByteBuf unsent;
    private long logonNumber;
    private boolean mayHaveGap;
    private boolean isLoggedOut;

    /** Addresses all messages to the sender of the Logon. */
    FixMessageWriter(
        final Channel channel, final InboundMessage logon, final boolean hasMicroseconds, final Runnable onWritten) {
        this.channel = channel;
        this.hasMicroseconds = hasMicroseconds;
        this.onWritten = onWritten;
        begin = logon.begin();
        sender = logon.get(Tags.TARGET_COMP_ID);
        target = logon.get(Tags.SENDER_COMP_ID);
        route = ReturnRoute.ofSession(logon);
    }

    /** Whether the client keeps up, and the connection has not used its share of this duty cycle. */
    boolean hasRoom() {
        return channel.isWritable() && (unsent == null || unsent.readableBytes() < BATCH_MAX);
    }

    boolean isSlow() {
        return !channel.isWritable();
    }

    /** The MsgSeqNum of the Logon response, or 0 until that has been written. */
    long logonNumber() {
        return logonNumber;
    }

    void mayHaveGap(final boolean isPossible) {
        mayHaveGap = isPossible;
    }

    /** The body may start with header fields. After a Logout, new messages are left for the next connection. */
    void send(final char type, final long number, final String body) {
        if (!isLoggedOut && !(type == MsgTypes.LOGOUT && mayHaveGap)) {
            send(header(type, number, body).timeNs(Tags.SENDING_TIME, nowNs()).addAll(body));
        }
        isLoggedOut |= type == MsgTypes.LOGOUT;
        if (type == MsgTypes.LOGON) {
            logonNumber = number;
            mayHaveGap = number > 1;
        }
    }

    /** OrigSendingTime is limited to the present, because the exchange's clock may be ahead of the gateway's. */
    void resend(final char type, final long number, final String body, final long timeMs) {
        final long nowNs = nowNs();
        send(header(type, number, body).add(Tags.POSS_DUP_FLAG, 'Y').timeNs(Tags.SENDING_TIME, nowNs)
            .timeNs(Tags.ORIG_SENDING_TIME, Math.min(TimeUnit.MILLISECONDS.toNanos(timeMs), nowNs)).addAll(body));
    }

    void gapFill(final long from, final long next) {
        resend(MsgTypes.SEQUENCE_RESET, from,
            new Body().add(Tags.GAP_FILL_FLAG, 'Y').add(Tags.NEW_SEQ_NO, next).toString(), Long.MAX_VALUE);
    }

    private static long nowNs() {
        return HighResolutionClock.epochNanos();
    }

    private Body header(final char type, final long number, final String body) {
        final Body header = new Body().add(Tags.MSG_TYPE, MsgTypes.text(type)).add(Tags.MSG_SEQ_NUM, number)
            .add(Tags.SENDER_COMP_ID, sender).add(Tags.TARGET_COMP_ID, target);
        route.forEach((tag, value) -> {
            final String start = tag + "=";
            if (!body.startsWith(start) && !body.contains(Body.END + start)) {
                header.add(tag, value);
            }
        });
        return header;
    }

    private void send(final Body fields) {
        if (!hasMicroseconds) {
            fields.truncateToMillis();
        }
        final byte[] bytes = (begin + fields.length() + Body.END + fields).getBytes(ISO_8859_1);
        int sum = 0;
        for (final byte each : bytes) {
            sum += each;
        }
        sum &= 0xFF;
        if (unsent == null) {
            unsent = channel.alloc().ioBuffer();
            onWritten.run();
        }
        unsent.writeBytes(bytes).writeMedium('1' << 16 | '0' << 8 | '=')
            .writeByte('0' + sum / 100).writeByte('0' + sum / 10 % 10).writeByte('0' + sum % 10).writeByte(Body.END);
    }

    void flush() {
        if (unsent != null) {
            final ByteBuf all = unsent;
            unsent = null;
            channel.writeAndFlush(all);
        }
    }
}
