package io.everbook.gateway.fix;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.door.Customers;
import io.everbook.gateway.door.Lobby;
import quickfix.DataDictionary;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.field.HeartBtInt;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Reads a connection's first message, checks its proof, and gives the connection the service that it asks for.
 */
final class Logons {
    private static final Pattern NAME = Pattern.compile("[!-~]{1,64}");
    private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,8}");
    private static final long CLOCKS_APART_S = 120;
    private static final int HEARTBEAT_MAX_S = 3_600;

    private final DataDictionary dictionary = SessionLayer.dictionary();
    private final Lobby lobby;
    private final String compId;
    private final Outboxes outboxes;
    private final Spool spool;

    Logons(final Lobby lobby, final String compId, final Outboxes outboxes, final Spool spool) {
        this.lobby = lobby;
        this.compId = compId;
        this.outboxes = outboxes;
        this.spool = spool;
    }

    void take(final Connection connection, final String text) {
        try {
            final Message logon = SessionLayer.parse(dictionary, text);
            final String own = logon.getHeader().getString(Tags.TARGET_COMP_ID);
            final String other = logon.getHeader().getString(Tags.SENDER_COMP_ID);
            if (NAME.matcher(own).matches() && NAME.matcher(other).matches()) {
                connection.address(own, other);
            }
            final String fault = fault(logon, own, other);
            if (fault == null) {
                choose(connection, logon, own, other);
            } else {
                connection.refuse(fault);
            }
        } catch (final InvalidMessage | FieldException ex) {
            connection.refuse("the message is garbled: " + cause(ex));
        } catch (final FieldNotFound ex) {
            connection.refuse("tag " + ex.field + " is missing");
        }
    }

    /** QuickFIX/J's words, without the message that it quotes. */
    static String cause(final Exception ex) {
        return String.valueOf(ex.getMessage()).replaceFirst("(?s)( in )?8=FIX.*", "");
    }

    /** A Logon takes the session from whoever has it, so one that was overheard must not be good for long. */
    private String fault(final Message logon, final String own, final String other) throws FieldNotFound {
        if (!"A".equals(logon.getHeader().getString(Tags.MSG_TYPE))) {
            return "the first message is a Logon";
        }
        if (!List.of(compId, compId + "-DC", compId + "-MD").contains(own) || !NAME.matcher(other).matches()) {
            return "TargetCompID (56) is " + compId + ", " + compId + "-DC or " + compId + "-MD";
        }
        if (logon.getInt(HeartBtInt.FIELD) < 1 || logon.getInt(HeartBtInt.FIELD) > HEARTBEAT_MAX_S) {
            return "HeartBtInt (108) is from 1 to " + HEARTBEAT_MAX_S;
        }
        final long sentS = logon.getHeader().getUtcTimeStamp(Tags.SENDING_TIME).toEpochSecond(ZoneOffset.UTC);
        return Math.abs(sentS - Instant.now().getEpochSecond()) > CLOCKS_APART_S
            ? "SendingTime (52) is more than " + CLOCKS_APART_S + " s from the gateway's clock"
            : lobby.obstacle().get();
    }

    private void choose(final Connection connection, final Message logon, final String own, final String other)
        throws FieldNotFound {
        if (own.equals(compId + "-MD")) {
            connection.serve(new MarketData(connection, lobby.venue()), null, logon, own, other);
            return;
        }
        final int id = NUMBER.matcher(other).matches() ? Integer.parseInt(other) : 0;
        final String name = logon.getString(Tags.USERNAME);
        final boolean trades = own.equals(compId);
        final ParticipantKey key = trades ? lobby.customers().trader(id, name) : lobby.customers().reader(id, name);
        lobby.customers().check(key, connection.address(), proof(logon), refusal -> {
            if (refusal != null) {
                connection.refuse(refusal);
            } else if (connection.isOpen()) {
                connection.serve(trades ? new OrderEntry(connection, lobby, outboxes.of(id), id)
                    : new DropCopy(connection, lobby.venue(), spool, id), key, logon, own, other);
            }
        });
    }

    private static Customers.Proof proof(final Message logon) throws FieldNotFound {
        if (!logon.isSetField(Tags.RAW_DATA)) {
            return new Customers.Proof(logon.getString(Tags.PASSWORD), null, null);
        }
        final StringJoiner signed = new StringJoiner(String.valueOf(Body.END));
        for (final int tag : new int[] {
            Tags.MSG_TYPE, Tags.SENDER_COMP_ID, Tags.TARGET_COMP_ID, Tags.MSG_SEQ_NUM, Tags.SENDING_TIME}) {
            signed.add(logon.getHeader().getString(tag));
        }
        return new Customers.Proof(
            null, signed.toString().getBytes(ISO_8859_1), Customers.signature(logon.getString(Tags.RAW_DATA)));
    }
}
