package io.everbook.history.sql;

import java.sql.SQLException;

/** A failure of the database or the connection. The operation may succeed on a new connection. */
public final class DatabaseException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Wraps a driver's exception. Only the first line is kept in the message, because others may quote rows. */
    public DatabaseException(final SQLException cause) {
        super(String.valueOf(cause.getMessage()).lines().findFirst().orElse(""), cause);
    }
}
