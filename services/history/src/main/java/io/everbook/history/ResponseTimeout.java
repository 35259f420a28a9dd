package io.everbook.history;

import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The time for which the writer waits for the database. It starts short, so that a dead host is noticed early, and
 * doubles whenever it expires, so that a statement of any duration succeeds in the end. It is used by one thread.
 */
final class ResponseTimeout {
    private int initialMs;
    private int doublings;
    private boolean isConnected;

    /** Takes the initial value from a new connection, and gives it the current one. */
    void onConnected(final Connection connection) throws SQLException {
        initialMs = connection.getNetworkTimeout();
        connection.setNetworkTimeout(Runnable::run, currentMs());
        isConnected = true;
    }

    /** Returns to the initial value. */
    void reset(final Connection connection) throws SQLException {
        doublings = 0;
        connection.setNetworkTimeout(Runnable::run, initialMs);
    }

    /** Doubles the value if its expiry has caused the failure. Returns the cause for the log. */
    String onFailure(final Throwable failure) {
        final boolean hasExpired = isConnected && Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .anyMatch(SocketTimeoutException.class::isInstance);
        isConnected = false;
        if (!hasExpired) {
            return failure.getMessage();
        }
        final long seconds = TimeUnit.MILLISECONDS.toSeconds(currentMs());
        doublings++;
        return "it has not responded for " + seconds + " s";
    }

    private int currentMs() {
        return (int) Math.min(Integer.MAX_VALUE, (long) initialMs << doublings);
    }
}
