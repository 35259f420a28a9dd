package io.everbook.history.sql;

import org.agrona.ExpandableArrayBuffer;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;

import static java.nio.ByteOrder.BIG_ENDIAN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Encodes rows in the binary format of PostgreSQL's COPY. */
final class CopyBuffer implements RowBuffer {
    private static final byte[] HEADER = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(ISO_8859_1);
    private static final int MESSAGE_LENGTH = 1 << 16;
    /** A NUMERIC consists of groups of four digits, on both sides of the point. */
    private static final int GROUP_DIGITS = 4;
    private static final int GROUP = 10_000;
    private static final int[] POWERS = {1, 10, 100, 1_000, GROUP};
    private static final int NEGATIVE = 0x4000;
    private static final int LONG_DIGITS = 18;

    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer(MESSAGE_LENGTH);
    /** Enough for a sum of products of two 64-bit numbers; the lowest comes first. */
    private final int[] groups = new int[32];
    private final Sql sql;
    private final String statement;
    private final int columns;
    private int length;

    CopyBuffer(final Sql sql, final String target, final int columns) {
        this.sql = sql;
        this.columns = columns;
        statement = "COPY " + target + " FROM STDIN (FORMAT binary)";
        bytes.putBytes(0, HEADER);
        clear();
    }

    private void clear() {
        length = HEADER.length;
        putShort(columns);
    }

    @Override
    public RowBuffer int64(final long value) {
        if (value == NULL) {
            return nulls(1);
        }
        bytes.putLong(field(Long.BYTES), value, BIG_ENDIAN);
        return this;
    }

    @Override
    public RowBuffer int32(final int value) {
        bytes.putInt(field(Integer.BYTES), value, BIG_ENDIAN);
        return this;
    }

    @Override
    public RowBuffer flag(final boolean value) {
        bytes.putByte(field(1), (byte) (value ? 1 : 0));
        return this;
    }

    @Override
    public RowBuffer text(final String value) {
        if (value == null) {
            return nulls(1);
        }
        final byte[] encoded = value.getBytes(UTF_8);
        bytes.putBytes(field(encoded.length), encoded);
        return this;
    }

    @Override
    public RowBuffer decimal(final long units, final int places) {
        if (units == NULL) {
            return nulls(1);
        }
        final int padding = Math.floorMod(-places, GROUP_DIGITS);
        final int lowest = POWERS[GROUP_DIGITS - padding];
        int count = 0;
        groups[count++] = (int) (Math.abs(units) % lowest) * POWERS[padding];
        for (long left = Math.abs(units) / lowest; left != 0; left /= GROUP) {
            groups[count++] = (int) (left % GROUP);
        }
        return numeric(count, units < 0, places);
    }

    @Override
    public RowBuffer decimal(final BigDecimal value) {
        if (value == null) {
            return nulls(1);
        }
        final int places = Math.max(0, value.scale());
        final BigDecimal units = value.movePointRight(places);
        if (units.precision() <= LONG_DIGITS) {
            return decimal(units.longValue(), places);
        }
        final String digits = units.abs().movePointRight(Math.floorMod(-places, GROUP_DIGITS)).toPlainString();
        int count = 0;
        for (int end = digits.length(); end > 0; end -= GROUP_DIGITS) {
            groups[count++] = Integer.parseInt(digits.substring(Math.max(0, end - GROUP_DIGITS), end));
        }
        return numeric(count, value.signum() < 0, places);
    }

    private RowBuffer numeric(final int count, final boolean isNegative, final int places) {
        putInt(Long.BYTES + count * Short.BYTES);
        putShort(count);
        putShort(count - 1 + Math.floorDiv(-places, GROUP_DIGITS));
        putShort(isNegative ? NEGATIVE : 0);
        putShort(Math.max(0, places));
        for (int i = count - 1; i >= 0; i--) {
            putShort(groups[i]);
        }
        return this;
    }

    @Override
    public RowBuffer nulls(final int count) {
        for (int i = 0; i < count; i++) {
            putInt(-1);
        }
        return this;
    }

    /** Writes the next row's count of columns, which the end marker replaces if no row follows. */
    @Override
    public void endRow() {
        putShort(columns);
    }

    @Override
    public Runnable take() {
        final boolean isEmpty = length == HEADER.length + Short.BYTES;
        length -= Short.BYTES;
        putShort(-1);
        final byte[] rows = Arrays.copyOf(bytes.byteArray(), length);
        clear();
        return isEmpty ? () -> { } : () -> sql.call(connection -> copy(connection, rows));
    }

    private long copy(final Connection connection, final byte[] rows) throws SQLException {
        final CopyIn copy = connection.unwrap(PGConnection.class).getCopyAPI().copyIn(statement);
        for (int offset = 0; offset < rows.length; offset += MESSAGE_LENGTH) {
            copy.writeToCopy(rows, offset, Math.min(MESSAGE_LENGTH, rows.length - offset));
        }
        return copy.endCopy();
    }

    /** Reserves a value, and returns its offset. */
    private int field(final int valueLength) {
        putInt(valueLength);
        length += valueLength;
        return length - valueLength;
    }

    private void putInt(final int value) {
        bytes.putInt(length, value, BIG_ENDIAN);
        length += Integer.BYTES;
    }

    private void putShort(final int value) {
        bytes.putShort(length, (short) value, BIG_ENDIAN);
        length += Short.BYTES;
    }
}
