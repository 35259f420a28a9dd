package io.everbook.history.sql;

import java.io.FileNotFoundException;
import java.sql.SQLException;
import javax.net.ssl.SSLException;

/** A failure of the database or the connection. The operation may succeed on a new connection. */
public final class DatabaseException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Wraps a driver's exception. Only the first line is kept in the message, because others may quote rows. */
    public DatabaseException(final SQLException cause) {
        super(String.valueOf(cause.getMessage()).lines().findFirst().orElse(""), cause);
    }

    /** Returns the end of a message that says how to remove a failure, or nothing if it may pass by itself. */
    public static String remedy(final Exception failure) {
        final Throwable cause = failure instanceof DatabaseException ? failure.getCause() : failure;
        final String remedy = switch (cause instanceof SQLException sql ? String.valueOf(sql.getSQLState()) : "") {
            case "28000", "28P01" -> "check history.user, history.passwordFile and the server's pg_hba.conf";
            case "3D000" -> "create the database, or correct history.url";
            case "3F000", "42501" -> "make the writer's user the owner of the database and of its tables";
            case "42P01", "42703" -> "undo the change of the history's tables, or restore the database";
            case "22P05" -> "move the rows to a database with the encoding UTF8";
            case "53100" -> "free disk space on the database's server";
            default -> cause.getCause() instanceof SSLException || cause.getCause() instanceof FileNotFoundException
                ? "set sslrootcert in history.url to the file of the authority that signed the server's certificate"
                : "";
        };
        return remedy.isEmpty() ? "" : "; " + remedy;
    }
}
