package io.everbook.gateway.binary;

import org.agrona.DirectBuffer;

import java.nio.ByteBuffer;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** The packets of SoupBinTCP 3.0. Each has a big-endian length of two bytes, a type, and a payload. */
final class Soup {
    static final byte DEBUG = '+';
    static final byte LOGIN_ACCEPTED = 'A';
    static final byte LOGIN_REJECTED = 'J';
    static final byte SEQUENCED = 'S';
    static final byte SERVER_HEARTBEAT = 'H';
    static final byte END_OF_SESSION = 'Z';
    static final byte LOGIN = 'L';
    static final byte UNSEQUENCED = 'U';
    static final byte CLIENT_HEARTBEAT = 'R';
    static final byte LOGOUT = 'O';

    static final char NOT_AUTHORISED = 'A';
    static final char SESSION_NOT_AVAILABLE = 'S';

    static final int HEADER_LENGTH = Short.BYTES + 1;

    private static final int CREDENTIALS_LENGTH = 16;
    private static final int SESSION_LENGTH = 10;
    private static final int NUMBER_LENGTH = 20;

    private Soup() {
    }

    /** A Login Request. The name is that of a generation, or empty. The user name and password are not used. */
    record Login(String name, long number) {
        /** Returns null if the payload is malformed. */
        static Login parse(final DirectBuffer buffer, final int offset, final int length) {
            if (length != CREDENTIALS_LENGTH + SESSION_LENGTH + NUMBER_LENGTH) {
                return null;
            }
            final int name = offset + CREDENTIALS_LENGTH;
            final String number = buffer.getStringWithoutLengthAscii(name + SESSION_LENGTH, NUMBER_LENGTH).trim();
            return !number.matches("0*\\d{0,18}") ? null : new Login(
                buffer.getStringWithoutLengthAscii(name, SESSION_LENGTH).trim(), Long.parseLong("0" + number));
        }

        boolean fits(final int generation) {
            return name.isEmpty() || name.equals(Integer.toString(generation));
        }
    }

    static byte[] accepted(final int generation, final long number) {
        return packet(LOGIN_ACCEPTED, padded(generation, SESSION_LENGTH) + padded(number, NUMBER_LENGTH));
    }

    private static String padded(final long value, final int length) {
        final String digits = Long.toString(value);
        return " ".repeat(length - digits.length()) + digits;
    }

    static byte[] packet(final byte type, final String payload) {
        return ByteBuffer.allocate(HEADER_LENGTH + payload.length())
            .putShort((short) (1 + payload.length())).put(type).put(payload.getBytes(US_ASCII)).array();
    }
}
