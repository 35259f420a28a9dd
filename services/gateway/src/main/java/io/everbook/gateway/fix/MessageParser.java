package io.everbook.gateway.fix;

import io.everbook.api.EverbookException;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.ValidationSettings;
import quickfix.field.SecureData;
import quickfix.field.SessionRejectReason;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/** Parses frames with QuickFIX/J and validates them against the FIX 4.4 dictionary. User-defined fields are allowed. */
final class MessageParser {
    static final int NO_TAG = Integer.MIN_VALUE;

    private final ValidationSettings validation = new ValidationSettings();
    private final DataDictionary dictionary;

    MessageParser() {
        validation.setCheckUserDefinedFields(false);
        try {
            dictionary = new DataDictionary("io/everbook/gateway/fix/FIX44.xml");
        } catch (final ConfigError ex) {
            throw new EverbookException("cannot read the FIX 4.4 dictionary: " + ex.getMessage(), ex);
        }
    }

    static FieldException fault(final String text) {
        return new FieldException(SessionRejectReason.OTHER, text, NO_TAG);
    }

    InboundMessage parse(final FixFrameDecoder.Frame frame) {
        final Message fields = new Message();
        final String text = frame.text();
        try {
            return switch (frame.kind()) {
                case GARBLED -> new InboundMessage("", fields, fault(text), true);
                case OVERSIZED -> new InboundMessage(text, fields, new FieldException(
                    SessionRejectReason.VALUE_IS_INCORRECT, "BodyLength (9) is above " + FixFrameDecoder.BODY_MAX, 9),
                    false);
                case MESSAGE -> new InboundMessage(text, fields, read(text, fields), false);
            };
        } catch (final InvalidMessage | RuntimeException ex) {
            // The exception quotes the message, which may contain a password.
            return new InboundMessage(text, fields, fault("a field is malformed or MsgType (35) is not third"), true);
        }
    }

    /** The required fields that may be absent, because an OrderStatusRequest can name its order by OrderID alone. */
    private static List<Integer> waivedTags(final Message fields) throws FieldNotFound {
        return fields.isSetField(Tags.ORDER_ID) && "H".equals(fields.getHeader().getString(Tags.MSG_TYPE))
            ? Stream.of(Tags.CL_ORD_ID, Tags.SYMBOL, Tags.SIDE).filter(tag -> !fields.isSetField(tag)).toList()
            : List.of();
    }

    /** Fills in the fields and returns the first fault, or null. */
    private FieldException read(final String text, final Message fields) throws InvalidMessage {
        if (!text.startsWith(FixFrameDecoder.BEGIN)) {
            return fault("Incorrect BeginString, expecting FIX.4.4");
        }
        try {
            fields.fromString(text, dictionary, validation, true, false);
            final List<Integer> waived = waivedTags(fields);
            waived.forEach(tag -> fields.setString(tag, "1"));
            dictionary.validate(fields, validation);
            waived.forEach(fields::removeField);
            checkHeaderIsUnique(text, fields.getHeader());
            // The dictionary accepts dates that do not exist, and those would escape the check against the clock.
            fields.getHeader().getUtcTimeStamp(Tags.SENDING_TIME);
            if (fields.getHeader().isSetField(Tags.ORIG_SENDING_TIME)) {
                fields.getHeader().getUtcTimeStamp(Tags.ORIG_SENDING_TIME);
            }
            return fields.getHeader().isSetField(SecureData.FIELD)
                ? new FieldException(SessionRejectReason.DECRYPTION_PROBLEM, SecureData.FIELD) : null;
        } catch (final FieldException ex) {
            return ex;
        } catch (final FieldNotFound ex) {
            return new FieldException(SessionRejectReason.REQUIRED_TAG_MISSING, ex.field);
        } catch (final IncorrectTagValue ex) {
            return new FieldException(ex.getSessionRejectReason(), ex.getField());
        } catch (final IncorrectDataFormat ex) {
            return new FieldException(ex.getSessionRejectReason(), ex.getField());
        }
    }

    /** QuickFIX/J finds repeated tags only in the body. This check stops at the first data field or group. */
    private void checkHeaderIsUnique(final String text, final Message.Header header) {
        final BitSet seen = new BitSet();
        for (int at = 0; at < text.length(); at = text.indexOf(Body.END, at) + 1) {
            final int tag = Integer.parseInt(text, at, text.indexOf('=', at), 10);
            if (!header.isSetField(tag) || dictionary.isDataField(tag)) {
                return;
            }
            if (seen.get(tag)) {
                throw new FieldException(SessionRejectReason.TAG_APPEARS_MORE_THAN_ONCE, tag);
            }
            seen.set(tag);
        }
    }
}
