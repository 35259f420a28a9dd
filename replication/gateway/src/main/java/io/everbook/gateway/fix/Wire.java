package io.everbook.gateway.fix;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Puts header and checksum around bodies, and sends those of one duty cycle together.
 */
final class Wire {
    private static final int BATCH_MAX = 64 * 1_024;

    private final Channel channel;
    private final String sender;
    private final String target;
    private final Runnable onWritten;
    private ByteBuf unsent;

    Wire(final Channel channel, final String sender, final String target, final Runnable onWritten) {
        this.channel = channel;
        this.sender = sender;
        this.target = target;
        this.onWritten = onWritten;
    }

    /** Whether its reader keeps up, and it hasn't had its share of this cycle. */
    boolean hasRoom() {
        return channel.isWritable() && (unsent == null || unsent.readableBytes() < BATCH_MAX);
    }

    boolean isSlow() {
        return !channel.isWritable();
    }

    void send(final char type, final long number, final String body) {
        send(header(type, number).time(Tags.SENDING_TIME, System.currentTimeMillis()).addAll(body));
    }

    /** The exchange's clock may be ahead of the gateway's, and nothing is sent again before it was sent. */
    void resend(final char type, final long number, final String body, final long timeMs) {
        final long nowMs = System.currentTimeMillis();
        send(header(type, number).add(Tags.POSS_DUP_FLAG, 'Y').time(Tags.SENDING_TIME, nowMs)
            .time(Tags.ORIG_SENDING_TIME, Math.min(timeMs, nowMs)).addAll(body));
    }

    void gapFill(final long from, final long next) {
        resend('4', from, new Body().add(Tags.GAP_FILL_FLAG, 'Y').add(Tags.NEW_SEQ_NO, next).toString(),
            Long.MAX_VALUE);
    }

    private Body header(final char type, final long number) {
        return new Body().add(Tags.MSG_TYPE, MsgTypes.text(type)).add(Tags.MSG_SEQ_NUM, number)
            .add(Tags.SENDER_COMP_ID, sender).add(Tags.TARGET_COMP_ID, target);
    }

    private void send(final Body fields) {
        fields.truncateToMillis();
        final byte[] bytes = (Frames.BEGIN + fields.length() + Body.END + fields).getBytes(ISO_8859_1);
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
