package io.everbook.engine.reference;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * A command's bytes, read and written by offsets taken from the schema by hand, so that neither generated codecs nor
 * the engine's reading of them is trusted.
 *
 * <pre>
 *    0 blockLength u16 | 2 templateId u16 | 4 schemaId u16 | 6 version u16
 *    8 sendTimeNs i64 | 16 commandNumber i64 | 24 session i32 | 28 partition u16 | 30 reserved u16
 *   32 instrument i32 | 36 reserved i32 | 40 validUntilNs i64
 *   48 the command's own fields
 * </pre>
 */
public final class CommandBytes {
    /** The template of a logon. */
    public static final int LOGON = 1;
    static final int TEST_REQUEST = 2;
    /** Template of {@code NewOrder}. */
    public static final int NEW_ORDER = 10;
    static final int CANCEL_ORDER = 11;
    static final int AMEND_ORDER = 12;
    static final int MASS_CANCEL = 13;
    /** Template of {@code NewSpecialOrder}. */
    public static final int NEW_SPECIAL_ORDER = 14;
    /** Template of {@code NewOrderList}. */
    public static final int NEW_ORDER_LIST = 15;
    /** Template of {@code AmendSpecialOrder}. */
    public static final int AMEND_SPECIAL_ORDER = 16;
    /** Template of {@code MassQuote}. */
    public static final int MASS_QUOTE = 17;
    /** Template of {@code SetDeadMansSwitch}. */
    public static final int SET_DEAD_MANS_SWITCH = 18;
    /** Template of {@code SetProtection}. */
    public static final int SET_PROTECTION = 19;
    static final int DEFINE_PARTICIPANT = 20;
    static final int DEFINE_SESSION = 21;
    static final int DEFINE_INSTRUMENT = 22;
    static final int CHANGE_INSTRUMENT_STATE = 23;
    static final int CHANGE_LOGIC_VERSION = 24;
    /** Template of {@code ChangeInstrument}. */
    public static final int CHANGE_INSTRUMENT = 25;
    /** Template of {@code ChangeInstrumentRules}. */
    public static final int CHANGE_INSTRUMENT_RULES = 26;
    /** Template of {@code RemoveInstrument}. */
    public static final int REMOVE_INSTRUMENT = 27;
    /** Template of {@code ScheduleInstrumentState}. */
    public static final int SCHEDULE_INSTRUMENT_STATE = 28;
    /** Template of {@code ConnectionOpened}. */
    public static final int CONNECTION_OPENED = 30;
    /** Template of {@code ConnectionClosed}. */
    public static final int CONNECTION_CLOSED = 31;
    static final int TERM_STARTED = 32;
    static final int SITE_REPORT = 33;
    static final int LEADER_MOVE = 34;
    /** Template of {@code TimeAdvanced}. */
    public static final int TIME_ADVANCED = 35;
    /** Template of {@code DefineAccount}. */
    public static final int DEFINE_ACCOUNT = 40;
    /** Template of {@code ChangeAccount}. */
    public static final int CHANGE_ACCOUNT = 41;
    /** Template of {@code ChangeSession}. */
    public static final int CHANGE_SESSION = 42;
    /** Template of {@code AdjustBalance}. */
    public static final int ADJUST_BALANCE = 43;
    /** Template of {@code SetFees}. */
    public static final int SET_FEES = 44;
    /** Template of {@code BustTrade}. */
    public static final int BUST_TRADE = 45;
    static final int CANCEL_REPLACE = 55;
    static final int SET_CLIENT_ID_WINDOW = 56;
    static final int CHANGE_INSTRUMENT_TERMS = 57;
    static final int GENERATION_STARTED = 58;
    static final int SITE_DECREE = 59;
    static final int REMARK = 63;
    static final int RAISE_LIMITS = 64;
    static final int DEFINE_ASSET = 65;
    static final int SET_ORDER_LIMITS = 66;
    static final int SET_BUST_WINDOW = 67;
    static final int PROTECT_MARKET_MAKER = 95;
    static final int SET_CANCEL_COUNTDOWN = 96;
    static final int CHANGE_SETTING = 97;
    static final int CLOSE_ACCOUNT = 70;
    static final int GATEWAY_REMARK = 71;
    static final int SET_SAFETY = 72;
    static final int MARK_SAFE = 73;
    static final int DISK_REPORT = 91;
    static final int RECOVER_KEY = 92;
    static final int AWAIT_SAFE = 74;
    static final int DEFINE_CHANNEL = 75;
    static final int QUERY_CHANNEL = 76;
    static final int RESUME_CHANNEL = 77;
    static final int DEPOSIT = 78;
    static final int REVERSE_DEPOSIT = 79;
    static final int REQUEST_WITHDRAWAL = 80;
    static final int CANCEL_WITHDRAWAL = 81;
    static final int COMMIT_WITHDRAWAL = 82;
    static final int CLAIM_WITHDRAWAL = 83;
    static final int SETTLE_WITHDRAWAL = 84;
    static final int SET_WITHDRAWAL_LIMIT = 85;
    static final int TRANSFER = 86;
    static final int SET_NAME = 87;
    static final int DEFINE_CALENDAR = 88;
    static final int SET_HOLIDAYS = 89;
    static final int ASSIGN_CALENDAR = 90;
    static final int EXTENSION = 93;
    static final int EXTENSION_ADMIN = 94;

    static final int SCHEMA = 17730;
    static final int VERSION = 2;
    static final int HEADER_END = 48;
    static final int NUMBER_AT = 16;
    static final int SESSION_AT = 24;
    static final int PARTITION_AT = 28;
    static final int INSTRUMENT_AT = 32;
    static final int BODY_AT = 48;
    /** No value, in fields of eight bytes. */
    public static final long NULL = Long.MIN_VALUE;
    /** No value, in fields of one byte. */
    public static final int NULL_ENUM = 255;

    private final ByteBuffer bytes;

    CommandBytes(final byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Makes a command with nothing but its header set.
     *
     * @param template     of the command.
     * @param session      that sends it; 0: the log itself.
     * @param instrument   of it; 0: none.
     * @param validUntilNs of the log's time; 0: always valid.
     * @return the command.
     */
    public static CommandBytes of(
        final int template, final int session, final int instrument, final long validUntilNs) {
        final int length = lengthOf(template);
        final CommandBytes command = new CommandBytes(new byte[length]);
        command.bytes.putShort(0, (short) (length - 8)).putShort(2, (short) template)
            .putShort(4, (short) SCHEMA).putShort(6, (short) VERSION)
            .putInt(SESSION_AT, session).putShort(PARTITION_AT, (short) 1)
            .putInt(INSTRUMENT_AT, instrument).putLong(40, validUntilNs);
        return command;
    }

    static int lengthOf(final int template) {
        final CommandTable row = CommandTable.of(template);
        return row == null ? -1 : row.length;
    }

    static String nameOf(final int template) {
        final CommandTable row = CommandTable.of(template);
        return row == null ? "Template" + template : row.text;
    }

    /**
     * The bytes.
     *
     * @return the array that is written to.
     */
    public byte[] array() {
        return bytes.array();
    }

    int length() {
        return bytes.capacity();
    }

    int blockLength() {
        return u16(0);
    }

    int template() {
        return u16(2);
    }

    int schema() {
        return u16(4);
    }

    int version() {
        return u16(6);
    }

    long number() {
        return i64(NUMBER_AT);
    }

    int session() {
        return i32(SESSION_AT);
    }

    int partition() {
        return u16(PARTITION_AT);
    }

    int instrument() {
        return i32(INSTRUMENT_AT);
    }

    long validUntilNs() {
        return i64(40);
    }

    ClientId clientId(final int at) {
        return new ClientId(i64(at), i64(at + 8));
    }

    /**
     * Reads a byte.
     *
     * @param at offset.
     * @return 0 to 255.
     */
    public int u8(final int at) {
        return bytes.get(at) & 0xFF;
    }

    int u16(final int at) {
        return bytes.getShort(at) & 0xFFFF;
    }

    int i32(final int at) {
        return bytes.getInt(at);
    }

    /**
     * Reads eight bytes.
     *
     * @param at offset.
     * @return the field's value.
     */
    public long i64(final int at) {
        return bytes.getLong(at);
    }

    /**
     * Writes a byte.
     *
     * @param at    offset.
     * @param value 0 to 255.
     * @return this.
     */
    public CommandBytes putU8(final int at, final int value) {
        bytes.put(at, (byte) value);
        return this;
    }

    /**
     * Writes two bytes.
     *
     * @param at    offset.
     * @param value 0 to 65535.
     * @return this.
     */
    public CommandBytes putU16(final int at, final int value) {
        bytes.putShort(at, (short) value);
        return this;
    }

    /**
     * Writes four bytes.
     *
     * @param at    offset.
     * @param value of the field.
     * @return this.
     */
    public CommandBytes putI32(final int at, final int value) {
        bytes.putInt(at, value);
        return this;
    }

    /**
     * Writes eight bytes.
     *
     * @param at    offset.
     * @param value of the field.
     * @return this.
     */
    public CommandBytes putI64(final int at, final long value) {
        bytes.putLong(at, value);
        return this;
    }

    /**
     * Writes a client order id.
     *
     * @param at    offset.
     * @param value of the field.
     * @return this.
     */
    public CommandBytes put(final int at, final ClientId value) {
        return putI64(at, value.high()).putI64(at + 8, value.low());
    }

    String text(final int at, final int length) {
        return new String(array(), at, length, StandardCharsets.ISO_8859_1).split("\0", -1)[0];
    }

    byte[] content() {
        final byte[] content = new byte[length() - INSTRUMENT_AT];
        bytes.get(INSTRUMENT_AT, content);
        return content;
    }

    @Override
    public String toString() {
        return length() < HEADER_END ? length() + " bytes" : CommandText.of(this);
    }
}
