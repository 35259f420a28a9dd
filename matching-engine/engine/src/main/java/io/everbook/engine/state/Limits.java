package io.everbook.engine.state;

import io.everbook.engine.book.OrderId;
import io.everbook.engine.table.Hasher;

/**
 * The part of the {@link Bounds} that the log can raise (CAP-1).
 *
 * @param orders       live at once.
 * @param participants the operator included.
 * @param sessions     the operator's included.
 * @param connections  open at once.
 * @param instruments  removed ones included.
 * @param accounts     that commands may define.
 */
public record Limits(int orders, int participants, int sessions, int connections, int instruments, int accounts) {
    /** An order's row has 24 bits for the key of its account, and 0 means none. */
    public static final int MAX_ACCOUNTS = (1 << 24) - 1;
    /**
     * The maximum of all limits except orders and accounts. An order's row has 20 bits each for the session and
     * instrument slots.
     */
    public static final int MOST = 1 << 20;

    private static final Limits LOWEST = new Limits(1, 1, 1, 1, 1, 1);
    private static final Limits HIGHEST = new Limits(OrderId.MAX_SLOTS, MOST, MOST, MOST, MOST, MAX_ACCOUNTS);

    static Limits of(final Bounds bounds) {
        return new Limits(bounds.maxOrders(), bounds.maxParticipants(), bounds.maxSessions(), bounds.maxConnections(),
            bounds.maxInstruments(), bounds.maxAccounts());
    }

    /** {@return whether an engine can have them} */
    public boolean areValid() {
        return areAtLeast(LOWEST) && HIGHEST.areAtLeast(this);
    }

    /** {@return whether none is below the other's} */
    public boolean areAtLeast(final Limits other) {
        return orders >= other.orders && participants >= other.participants && sessions >= other.sessions
            && connections >= other.connections && instruments >= other.instruments && accounts >= other.accounts;
    }

    /** Adds them to a hash. */
    public void addTo(final Hasher hasher) {
        hasher.add(orders).add(participants).add(sessions).add(connections).add(instruments).add(accounts);
    }
}
