package io.everbook.history.sql;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.OptionalLong;

/**
 * Looks up the chained checksums of the records that the database holds. Equal checksums prove equal journals up to
 * that record. An instance caches the last row that it has read, so use a new one after records may have been voided.
 */
public final class Checksums {
    private final Connection connection;
    private LongBuffer cached = LongBuffer.allocate(0);
    private long first;
    private long asked = Long.MAX_VALUE;

    /** Creates an instance that uses the caller's connection. */
    public Checksums(final Connection connection) {
        this.connection = connection;
    }

    /** Returns the checksum of a record, or nothing if it is beyond the position or in a gap. */
    public OptionalLong at(final long sequence) throws SQLException {
        final boolean isKnown = sequence >= asked && sequence < first + cached.limit() || load(sequence);
        return isKnown && sequence >= first ? OptionalLong.of(cached.get((int) (sequence - first)))
            : OptionalLong.empty();
    }

    private boolean load(final long sequence) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(
            "SELECT sequence, checksums FROM history_checksums WHERE sequence >= ? ORDER BY sequence LIMIT 1")) {
            statement.setLong(1, sequence);
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return false;
                }
                cached = ByteBuffer.wrap(row.getBytes(2)).asLongBuffer();
                first = row.getLong(1) - cached.limit() + 1;
                asked = sequence;
                return true;
            }
        }
    }
}
