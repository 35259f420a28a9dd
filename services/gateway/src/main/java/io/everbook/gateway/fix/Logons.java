package io.everbook.gateway.fix;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.transport.CustomerAuthenticator;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.Source;
import io.everbook.gateway.upstream.GatewayRemarks;
import quickfix.Message;
import quickfix.field.EncryptMethod;
import quickfix.field.HeartBtInt;
import quickfix.field.NextExpectedMsgSeqNum;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Validates and authenticates a connection's first message, and starts the service that it asks for. A valid Logon
 * takes the session over, so every check comes first: a refused Logon must not disturb the running connection.
 */
final class Logons {
    private static final Pattern NAME = Pattern.compile("[!-~]{1,64}");
    private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,8}");
    private static final int HEARTBEAT_MAX_S = 3_600;
    private static final int TEST_MESSAGE_INDICATOR = 464;

    /** The newest order entry connection of each session. A closed one may still have requests to submit. */
    private final Map<Integer, FixConnection> trading = new HashMap<>();
    private final GatewayContext gateway;
    private final FixSettings settings;
    private final Outboxes outboxes;
    private final GatewayRemarks remarks;

    Logons(
        final GatewayContext gateway, final FixSettings settings, final Outboxes outboxes,
        final GatewayRemarks remarks) {
        this.gateway = gateway;
        this.settings = settings;
        this.outboxes = outboxes;
        this.remarks = remarks;
    }

    void take(final FixConnection connection, final InboundMessage logon) {
        final String compId = settings.compId();
        final String target = logon.get(Tags.TARGET_COMP_ID);
        final String sender = logon.get(Tags.SENDER_COMP_ID);
        final boolean trades = target.equals(compId);
        final boolean isMarketData = target.equals(compId + "-MD");
        final int id = NUMBER.matcher(sender).matches() ? Integer.parseInt(sender)
            : (trades ? settings.sessions() : settings.dropCopies()).getOrDefault(sender, 0);
        if (logon.isGarbled() || !logon.isFix44()) {
            // A session in another version of FIX has no reports here that a Logout could make it skip.
            connection.explainsRefusal(
                !logon.isGarbled() && logon.type() == MsgTypes.LOGON && NAME.matcher(sender).matches()
                    && NAME.matcher(target).matches());
            connection.refuse(logon.fault().getMessage());
        } else if (logon.type() != MsgTypes.LOGON) {
            connection.refuse("the first message must be a Logon");
        } else if (!trades && !isMarketData && !target.equals(compId + "-DC")) {
            connection.refuse("TargetCompID (56) must be " + compId + ", " + compId + "-DC or " + compId + "-MD");
        } else if (!NAME.matcher(sender).matches()) {
            connection.refuse("SenderCompID (49) must have 1 to 64 printable characters");
        } else {
            // A Logout is safe if the client expects number 1, which is never a report, or if it receives no reports.
            connection.explainsRefusal(isMarketData || logon.isResetLogon() && logon.sequenceNumber() == 1);
            final String fault = Optional.ofNullable(fault(logon)).orElseGet(gateway.notReady());
            if (fault != null) {
                connection.refuse(fault);
            } else if (!trades && Source.of(connection.channel()).isOverLimit()) {
                connection.refuse("the gateway or this address has too many connections");
            } else if (isMarketData) {
                start(connection, logon, new MarketData(connection, gateway.exchange()), null, null);
            } else {
                authenticate(connection, logon, trades, id);
            }
        }
    }

    /** Returns what is wrong with the fields of a Logon, or null. */
    static String fault(final InboundMessage logon) {
        final int nextExpected = logon.number(NextExpectedMsgSeqNum.FIELD);
        if (logon.fault() != null) {
            return "Invalid Logon message: " + logon.fault().getMessage();
        } else if (logon.hasInaccurateSendingTime()) {
            return "Invalid Logon message: SendingTime accuracy problem, field=52 is more than "
                + InboundMessage.CLOCK_TOLERANCE.toSeconds() + " s from the gateway's clock";
        } else if (logon.number(HeartBtInt.FIELD) < 1 || logon.number(HeartBtInt.FIELD) > HEARTBEAT_MAX_S) {
            return "HeartBtInt must not be negative, 0 or above " + HEARTBEAT_MAX_S;
        } else if (logon.number(EncryptMethod.FIELD) != 0) {
            return "EncryptMethod (98) must be 0; use TLS for encryption";
        } else if (logon.isYes(TEST_MESSAGE_INDICATOR)) {
            return "TestMessageIndicator (464) must be N, because every order is executed";
        } else if (logon.sequenceNumber() < 1 || logon.isResetLogon() && logon.sequenceNumber() > 1) {
            return "MsgSeqNum (34) must be positive, and 1 with ResetSeqNumFlag (141)";
        } else if (logon.fields().isSetField(NextExpectedMsgSeqNum.FIELD) && nextExpected < 1) {
            return "NextExpectedMsgSeqNum (789) must be positive";
        }
        return null;
    }

    private void authenticate(
        final FixConnection connection, final InboundMessage logon, final boolean trades, final int id) {
        final String name = logon.get(Tags.USERNAME);
        if (name.isEmpty() || logon.get(Tags.PASSWORD).isEmpty() && logon.get(Tags.RAW_DATA).isEmpty()) {
            connection.refuse("tag " + (name.isEmpty() ? Tags.USERNAME : Tags.PASSWORD) + " is missing");
            return;
        }
        if (id == 0) {
            // Only the operator learns this. The client is refused as for any unknown key.
            connection.warn("SenderCompID (49) is unknown");
        }
        final ParticipantKey key = id == 0 ? null
            : trades ? gateway.customers().trader(id, name) : gateway.customers().reader(id, name);
        gateway.customers().verify(key, connection.address(), proof(connection, logon), refusal -> {
            if (refusal != null) {
                connection.refuse(refusal.text());
            } else if (connection.isOpen() && trades) {
                applySchedule(logon, outboxes.of(id), ReportReplay.ORDER_ENTRY);
                start(connection, logon, new OrderEntry(connection, gateway, outboxes.of(id), id), key,
                    trading.get(id));
                if (connection.isOpen()) {
                    // A session has one such connection, and needs it to cancel orders.
                    Source.of(connection.channel()).waiveAddressLimit();
                    Optional.ofNullable(trading.put(id, connection)).ifPresent(FixConnection::replace);
                }
            } else if (connection.isOpen()) {
                applySchedule(logon, outboxes.copies().of(id), ReportReplay.DROP_COPY);
                start(connection, logon,
                    new DropCopy(connection, gateway, remarks, outboxes.copies(), id, logon.fields()),
                    key, null);
            }
        });
    }

    /**
     * Turns the first Logon after the scheduled time into one that resets the numbers, if the client has restarted its
     * own. The client's clock says when it does so. Its number is above 1 if an earlier attempt has failed.
     */
    private void applySchedule(final InboundMessage logon, final Outbox outbox, final ReportReplay replay) {
        if (settings.resets() == null || logon.isResetLogon() || logon.sequenceNumber() >= outbox.nextIncoming()
            || outbox.logonMs() >= settings.resets().latest(logon.time(Tags.SENDING_TIME)).toEpochMilli()) {
            return;
        }
        final Message fields = logon.fields();
        fields.setString(Tags.RESET_SEQ_NUM_FLAG, "Y");
        if (!fields.isSetField(Tags.AFTER_EXEC_ID) && outbox.lastAdminId() > 0) {
            fields.setString(Tags.AFTER_EXEC_ID, Long.toString(outbox.lastAdminId()));
            if (replay.refusal(fields, outbox, gateway.exchange()) != null) {
                fields.removeField(Tags.AFTER_EXEC_ID);
            }
        }
    }

    /** The log does not record a client's Heartbeats, so a running connection may expect a higher number. */
    private static void start(
        final FixConnection connection, final InboundMessage logon, final Service service, final ParticipantKey key,
        final FixConnection running) {
        final int expected = Math.max(service.nextIncoming(), running == null ? 0 : running.nextIncoming());
        final long next = service.nextOutgoing();
        final int requested = logon.number(NextExpectedMsgSeqNum.FIELD);
        if (!logon.isResetLogon() && logon.sequenceNumber() < expected) {
            final boolean hasRestarted = logon.sequenceNumber() == 1 && requested <= 1;
            connection.explainsRefusal(hasRestarted);
            connection.refuse(SessionLayer.tooLow(expected, logon.sequenceNumber())
                + (hasRestarted ? "; to restart the numbers, set ResetSeqNumFlag (141=Y)" : ""));
        } else if (!logon.isResetLogon() && next > 0 && requested > next) {
            connection.refuse("NextExpectedMsgSeqNum (789) is " + requested + ", but the next message is " + next);
        } else {
            connection.serve(service, key);
        }
    }

    private static CustomerAuthenticator.Proof proof(final FixConnection connection, final InboundMessage logon) {
        if (logon.get(Tags.RAW_DATA).isEmpty()) {
            return new CustomerAuthenticator.Proof(logon.get(Tags.PASSWORD), null, null);
        }
        final StringJoiner signed = new StringJoiner(String.valueOf(Body.END));
        for (final int tag : new int[] {
            Tags.MSG_TYPE, Tags.SENDER_COMP_ID, Tags.TARGET_COMP_ID, Tags.MSG_SEQ_NUM, Tags.SENDING_TIME}) {
            signed.add(logon.get(tag));
        }
        return new CustomerAuthenticator.Proof(null, signed.toString().getBytes(ISO_8859_1),
            CustomerAuthenticator.signature(logon.get(Tags.RAW_DATA)), connection::isOpen);
    }
}
