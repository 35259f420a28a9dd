package io.everbook.gateway.fix;

import quickfix.FieldConvertError;
import quickfix.FieldException;
import quickfix.Message;
import quickfix.field.converter.UtcTimestampConverter;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A received FIX message. Its header is readable even if the message is invalid, because the session has to count and
 * reject it.
 *
 * @param fields    complete only if there is no fault.
 * @param fault     the reason for a session-level Reject, or null if the message is valid.
 * @param isGarbled whether the text is not a sequence of fields that starts with the tags 8, 9 and 35.
 */
record InboundMessage(String text, Message fields, FieldException fault, boolean isGarbled) {
    static final int NONE = -1;
    static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(120);

    private static final Pattern BEGIN = Pattern.compile("8=FIXT?\\.\\d\\.\\d\\x019=");

    /** Returns a field of the header or the body, or an empty string. */
    String get(final int tag) {
        if (fault == null) {
            return fields.getHeader().getOptionalString(tag).or(() -> fields.getOptionalString(tag)).orElse("");
        }
        return sent(tag);
    }

    /** Returns a field from the message's text, so without what the gateway has implied; or an empty string. */
    String sent(final int tag) {
        final String start = Body.END + Integer.toString(tag) + '=';
        final int at = text.indexOf(start);
        final int end = at < 0 ? at : text.indexOf(Body.END, at + 1);
        return end < 0 ? "" : text.substring(at + start.length(), end);
    }

    /** Returns {@link #NONE} unless the field is an integer that is not negative and can be incremented. */
    int number(final int tag) {
        final String value = get(tag);
        try {
            final int number = value.isEmpty() ? NONE : Integer.parseInt(value);
            return number < 0 || number == Integer.MAX_VALUE ? NONE : number;
        } catch (final NumberFormatException ex) {
            return NONE;
        }
    }

    /** Returns null if the field is absent or malformed. */
    Instant time(final int tag) {
        try {
            return UtcTimestampConverter.convertToLocalDateTime(get(tag)).toInstant(ZoneOffset.UTC);
        } catch (final FieldConvertError ex) {
            return null;
        }
    }

    boolean isYes(final int tag) {
        return "Y".equals(get(tag));
    }

    char type() {
        return MsgTypes.code(get(Tags.MSG_TYPE));
    }

    int sequenceNumber() {
        return number(Tags.MSG_SEQ_NUM);
    }

    /** Returns the tags 8 and 9 up to the length, for a response that the sender's engine can parse. */
    String begin() {
        final Matcher begin = BEGIN.matcher(text);
        return begin.lookingAt() ? begin.group() : FixFrameDecoder.BEGIN;
    }

    boolean isFix44() {
        return text.startsWith(FixFrameDecoder.BEGIN);
    }

    /** Whether it is a Logon that restarts the sequence numbers of both sides. */
    boolean isResetLogon() {
        return type() == MsgTypes.LOGON && isYes(Tags.RESET_SEQ_NUM_FLAG);
    }

    boolean hasInaccurateSendingTime() {
        final Instant sent = time(Tags.SENDING_TIME);
        return sent != null && Math.abs(sent.toEpochMilli() - System.currentTimeMillis()) > CLOCK_TOLERANCE.toMillis();
    }
}
