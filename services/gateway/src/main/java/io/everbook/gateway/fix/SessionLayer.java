package io.everbook.gateway.fix;

import io.everbook.gateway.transport.RequestMetrics;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.UnsupportedMessageType;
import quickfix.field.BusinessRejectReason;
import quickfix.field.EncryptMethod;
import quickfix.field.HeartBtInt;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.RefSeqNum;
import quickfix.field.RefTagID;
import quickfix.field.SessionRejectReason;
import quickfix.field.TestReqID;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The FIX 4.4 session protocol of one logged-on connection. It checks headers, puts incoming messages in sequence and
 * responds to session-level messages. The {@link Service} numbers, stores and resends outgoing messages, because their
 * numbers come from the log. It runs on the gateway's thread.
 */
final class SessionLayer {
    private static final int QUEUED_MAX = 256;
    private static final int REF_MSG_TYPE_MAX = 8;

    /** Messages after a sequence gap. Those that find no room come again, because a ResendRequest has no end. */
    private final NavigableMap<Integer, InboundMessage> queued = new TreeMap<>();
    private final FixConnection connection;
    private final Service service;
    private final InboundMessage logon;
    private HeartbeatTimer timer;
    private int expected;
    private long nowNs;
    /** The MsgSeqNum that revealed the last gap. */
    private int gapEnd;
    /** When the gap was last requested or became smaller. */
    private long progressNs;
    private boolean hasRequestedResend;

    SessionLayer(
        final FixConnection connection, final Service service, final InboundMessage logon, final int expected,
        final long nowNs) {
        this.connection = connection;
        this.service = service;
        this.logon = logon;
        this.expected = expected;
        this.nowNs = nowNs;
    }

    static String tooLow(final int expected, final int received) {
        return "MsgSeqNum too low, expecting " + expected + " but received " + received;
    }

    int nextIncoming() {
        return expected;
    }

    HeartbeatTimer timer() {
        return timer;
    }

    /** Responds to the connection's first Logon, or to a later one that resets the sequence numbers. */
    void acceptLogon(final InboundMessage message) {
        final int interval = message.number(HeartBtInt.FIELD);
        final Map<Integer, String> response =
            new HashMap<>(Map.of(EncryptMethod.FIELD, "0", HeartBtInt.FIELD, Integer.toString(interval)));
        timer = new HeartbeatTimer(TimeUnit.SECONDS.toNanos(interval), nowNs);
        if (message.isResetLogon()) {
            // An engine that receives a flag that it has not sent restarts its numbers a second time.
            final boolean isScheduled = !"Y".equals(message.sent(Tags.RESET_SEQ_NUM_FLAG));
            response.put(isScheduled ? Outboxes.RESETS : Tags.RESET_SEQ_NUM_FLAG, "Y");
            expected = 1;
            gapEnd = 0;
            queued.clear();
        }
        expected += message.sequenceNumber() == expected ? 1 : 0;
        if (message.fields().isSetField(NextExpectedMsgSeqNum.FIELD)) {
            // This field takes the place of a ResendRequest.
            response.put(NextExpectedMsgSeqNum.FIELD, Integer.toString(expected));
            gapEnd = message.sequenceNumber();
            progressNs = nowNs;
        }
        connection.originate(MsgTypes.LOGON, response);
        if (message.sequenceNumber() > expected) {
            onGap(message);
        }
    }

    /** Resends what the client's NextExpectedMsgSeqNum asks for. */
    void onLogonWritten() {
        final int requested = logon.number(NextExpectedMsgSeqNum.FIELD);
        if (requested > 0) {
            connection.writer().mayHaveGap(false);
            if (requested < connection.writer().logonNumber()) {
                resend(requested, 0);
            }
        }
    }

    void tick(final long timeNs) {
        nowNs = timeNs;
        switch (timer.poll(nowNs)) {
            case HEARTBEAT -> connection.originate(MsgTypes.HEARTBEAT, Map.of());
            case TEST_REQUEST -> connection.originate(MsgTypes.TEST_REQUEST, Map.of(TestReqID.FIELD, "TEST"));
            case DISCONNECT -> connection.refuse("the client did not respond to a TestRequest");
            default -> { }
        }
    }

    void onMessage(final InboundMessage message) {
        final int number = message.sequenceNumber();
        // A message that is garbled again when it is resent would block the session forever, so it is rejected then.
        if (message.isGarbled() && !(number >= expected && message.isYes(Tags.POSS_DUP_FLAG))) {
            connection.warn("ignored a garbled message: " + message.fault().getMessage());
            return;
        }
        timer.onReceived();
        final char type = message.type();
        hasRequestedResend |= type == MsgTypes.RESEND_REQUEST;
        if (!hasRequestedResend) {
            // An engine with a gap responds to the Logon with a ResendRequest before anything else.
            connection.writer().mayHaveGap(false);
        }
        final FieldException fatal = fatalFault(message);
        if (!message.isFix44()) {
            connection.abort(message.fault().getMessage());
        } else if (number == InboundMessage.NONE) {
            connection.abort("Received message without MsgSeqNum, or with an invalid one");
        } else if (fatal != null) {
            expected += number == expected ? 1 : 0;
            reject(message, fatal);
            connection.abort(fatal.getMessage());
        } else {
            sequence(message, type, number);
            processQueued();
        }
    }

    /** After the gateway's Logout, the client may still ask for missed messages before it confirms. */
    void onMessageAfterLogout(final InboundMessage message) {
        if (message.type() == MsgTypes.LOGOUT) {
            connection.end();
        } else if (message.type() == MsgTypes.RESEND_REQUEST && fault(message) == null) {
            resend(message.number(Tags.BEGIN_SEQ_NO), message.number(Tags.END_SEQ_NO));
        }
    }

    /** Returns a fault that ends the connection, or null. */
    private FieldException fatalFault(final InboundMessage message) {
        if (differsFromLogon(message, Tags.SENDER_COMP_ID) || differsFromLogon(message, Tags.TARGET_COMP_ID)) {
            return new FieldException(SessionRejectReason.COMPID_PROBLEM, "CompID problem", MessageParser.NO_TAG);
        }
        if (message.hasInaccurateSendingTime()) {
            return new FieldException(SessionRejectReason.SENDINGTIME_ACCURACY_PROBLEM, Tags.SENDING_TIME);
        }
        if (needsOrigSendingTime(message)) {
            final Instant original = message.time(Tags.ORIG_SENDING_TIME);
            final Instant sent = message.time(Tags.SENDING_TIME);
            if (original != null && sent != null && original.isAfter(sent)) {
                return new FieldException(SessionRejectReason.SENDINGTIME_ACCURACY_PROBLEM, Tags.ORIG_SENDING_TIME);
            }
        }
        return null;
    }

    private boolean differsFromLogon(final InboundMessage message, final int tag) {
        final String value = message.get(tag);
        return !value.isEmpty() && !value.equals(logon.get(tag));
    }

    private static boolean needsOrigSendingTime(final InboundMessage message) {
        return message.isYes(Tags.POSS_DUP_FLAG) && message.type() != MsgTypes.SEQUENCE_RESET;
    }

    private static boolean lacksOrigSendingTime(final InboundMessage message) {
        return needsOrigSendingTime(message) && message.get(Tags.ORIG_SENDING_TIME).isEmpty();
    }

    /** Returns a fault after which the session continues, or null. */
    private static FieldException fault(final InboundMessage message) {
        if (lacksOrigSendingTime(message)) {
            return new FieldException(SessionRejectReason.REQUIRED_TAG_MISSING, Tags.ORIG_SENDING_TIME);
        }
        if (message.fault() == null && message.type() == MsgTypes.RESEND_REQUEST) {
            final int from = message.number(Tags.BEGIN_SEQ_NO);
            final int to = message.number(Tags.END_SEQ_NO);
            if (from < 0 || to > 0 && to < from) {
                return new FieldException(SessionRejectReason.VALUE_IS_INCORRECT, Tags.BEGIN_SEQ_NO);
            }
        }
        return message.fault();
    }

    /** Handles the messages that take effect out of sequence, and puts all others in sequence. */
    private void sequence(final InboundMessage message, final char type, final int number) {
        if (type == MsgTypes.SEQUENCE_RESET && !message.isYes(Tags.GAP_FILL_FLAG)) {
            process(message);
        } else if (number < expected && message.isYes(Tags.POSS_DUP_FLAG)) {
            if (lacksOrigSendingTime(message)) {
                reject(message, fault(message));
            }
        } else if (type == MsgTypes.LOGOUT && fault(message) == null) {
            expected += number == expected ? 1 : 0;
            connection.originate(MsgTypes.LOGOUT, Map.of());
            connection.end();
        } else if (type == MsgTypes.LOGON && message.isResetLogon()) {
            final String fault = Logons.fault(message);
            if (fault == null) {
                acceptLogon(message);
            } else {
                connection.abort(fault);
            }
        } else {
            // Both sides may have a gap at once, so a ResendRequest does not wait for its turn.
            if (type == MsgTypes.RESEND_REQUEST && fault(message) == null) {
                resend(message.number(Tags.BEGIN_SEQ_NO), message.number(Tags.END_SEQ_NO));
            }
            if (number < expected) {
                connection.abort(tooLow(expected, number));
            } else if (number > expected) {
                onGap(message);
            } else {
                expected++;
                process(message);
            }
        }
    }

    private void resend(final int from, final int to) {
        if (to <= 0 || to >= connection.writer().logonNumber() - 1) {
            connection.writer().mayHaveGap(false);
        }
        service.onResendRequest(from, Math.max(0, to));
        connection.wake();
    }

    /** Requests a gap once, and again if it has not become smaller for a heartbeat interval. */
    private void onGap(final InboundMessage message) {
        queued.putIfAbsent(message.sequenceNumber(), message);
        if (queued.size() > QUEUED_MAX) {
            queued.pollLastEntry();
        }
        if (expected > gapEnd || nowNs - progressNs >= timer.intervalNs()) {
            gapEnd = message.sequenceNumber();
            progressNs = nowNs;
            connection.originate(MsgTypes.RESEND_REQUEST,
                Map.of(Tags.BEGIN_SEQ_NO, Integer.toString(expected), Tags.END_SEQ_NO, "0"));
        }
    }

    void discardQueued() {
        queued.clear();
    }

    private void processQueued() {
        while (!queued.isEmpty() && queued.firstKey() <= expected && connection.isOpen()) {
            final InboundMessage message = queued.pollFirstEntry().getValue();
            if (message.sequenceNumber() == expected) {
                expected++;
                process(message);
            }
        }
    }

    private void process(final InboundMessage message) {
        progressNs = nowNs;
        final FieldException fault = fault(message);
        if (fault != null) {
            reject(message, fault);
            return;
        }
        switch (message.type()) {
            case MsgTypes.HEARTBEAT, MsgTypes.RESEND_REQUEST -> { }
            case MsgTypes.REJECT, MsgTypes.BUSINESS_REJECT -> connection.warn("the client rejected a message of type "
                + message.get(Tags.REF_MSG_TYPE) + ": " + message.get(Tags.TEXT));
            case MsgTypes.TEST_REQUEST ->
                connection.originate(MsgTypes.HEARTBEAT, Map.of(TestReqID.FIELD, message.get(TestReqID.FIELD)));
            case MsgTypes.SEQUENCE_RESET -> onSequenceReset(message);
            case MsgTypes.LOGON -> {
                if (message != logon) {
                    reject(message, MessageParser.fault("the session is already logged on"));
                }
            }
            default -> onRequest(message);
        }
    }

    private void onSequenceReset(final InboundMessage message) {
        final int next = message.number(Tags.NEW_SEQ_NO);
        if (next < expected) {
            reject(message, new FieldException(SessionRejectReason.VALUE_IS_INCORRECT, Tags.NEW_SEQ_NO));
        } else {
            expected = next;
        }
    }

    private void onRequest(final InboundMessage message) {
        try {
            service.onRequest(message.type(), message.fields());
        } catch (final FieldException ex) {
            reject(message, ex);
        } catch (final FieldNotFound ex) {
            rejectRequest(message, BusinessRejectReason.CONDITIONALLY_REQUIRED_FIELD_MISSING,
                "Conditionally Required Field Missing, field=" + ex.field);
        } catch (final UnsupportedMessageType ex) {
            rejectRequest(message, BusinessRejectReason.UNSUPPORTED_MESSAGE_TYPE, "Unsupported Message Type");
        } catch (final RuntimeException ex) {
            // Closing the connection would make the client resend the same request forever.
            connection.warn("a request failed: " + ex);
            rejectRequest(message, BusinessRejectReason.OTHER, "the gateway could not process the request");
        }
    }

    /** A reject is never rejected, because two engines could otherwise continue forever. */
    private void reject(final InboundMessage message, final FieldException fault) {
        if (message.type() == MsgTypes.REJECT || message.type() == MsgTypes.BUSINESS_REJECT) {
            connection.warn("ignored an invalid reject: " + fault.getMessage());
            return;
        }
        connection.metrics().record(message.type(), System.nanoTime(), FixRequestMetrics.Rejection.MALFORMED);
        final Map<Integer, String> fields = referenceTo(message, fault.getMessage());
        fields.put(SessionRejectReason.FIELD, Integer.toString(fault.getSessionRejectReason()));
        if (fault.getField() != MessageParser.NO_TAG) {
            fields.put(RefTagID.FIELD, Integer.toString(fault.getField()));
        }
        connection.originate(MsgTypes.REJECT, fields);
    }

    private void rejectRequest(final InboundMessage message, final int reason, final String text) {
        final Enum<?> rejection = switch (reason) {
            case BusinessRejectReason.OTHER -> RequestMetrics.Failure.INTERNAL_ERROR;
            case BusinessRejectReason.UNSUPPORTED_MESSAGE_TYPE -> FixRequestMetrics.Rejection.UNSUPPORTED;
            default -> FixRequestMetrics.Rejection.MALFORMED;
        };
        connection.metrics().record(message.type(), System.nanoTime(), rejection);
        final Map<Integer, String> fields = referenceTo(message, text);
        fields.put(Tags.BUSINESS_REJECT_REASON, Integer.toString(reason));
        connection.originate(MsgTypes.BUSINESS_REJECT, fields);
    }

    private static Map<Integer, String> referenceTo(final InboundMessage message, final String text) {
        final Map<Integer, String> fields = ReturnRoute.of(message);
        final String type = message.get(Tags.MSG_TYPE);
        fields.put(RefSeqNum.FIELD, Integer.toString(message.sequenceNumber()));
        fields.put(Tags.REF_MSG_TYPE, type.substring(0, Math.min(type.length(), REF_MSG_TYPE_MAX)));
        fields.put(Tags.TEXT, text);
        return fields;
    }
}
