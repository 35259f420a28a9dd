package io.everbook.gateway.fix;

/**
 * Packs a MsgType (35) into one {@code char}. A type of one letter is that letter. A type of two letters has the first
 * in the high byte, so AF is the constant {@code 'A' << 8 | 'F'}.
 */
final class MsgTypes {
    static final char HEARTBEAT = '0';
    static final char TEST_REQUEST = '1';
    static final char RESEND_REQUEST = '2';
    static final char REJECT = '3';
    static final char SEQUENCE_RESET = '4';
    static final char LOGOUT = '5';
    static final char LOGON = 'A';
    static final char BUSINESS_REJECT = 'j';

    private MsgTypes() {
    }

    /** Returns a question mark for a text that cannot be a type of FIX 4.4. */
    static char code(final String type) {
        return switch (type.length()) {
            case 1 -> type.charAt(0);
            case 2 -> (char) (type.charAt(0) << Byte.SIZE | type.charAt(1));
            default -> '?';
        };
    }

    static String text(final char code) {
        return code <= 0xFF ? String.valueOf(code) : "" + (char) (code >> Byte.SIZE) + (char) (code & 0xFF);
    }
}
