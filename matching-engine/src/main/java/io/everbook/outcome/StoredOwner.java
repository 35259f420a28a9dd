package io.everbook.outcome;

import io.everbook.orders.OrderChange;

/**
 * Encodes the session fields of stored orders and trades. An order that an extension requested always belongs to the
 * operator session, so its field holds the negated id of the account's participant, who may query it too.
 */
final class StoredOwner {
    private static final int OPERATOR_SESSION = 1;

    private StoredOwner() {
    }

    static int of(final OrderChange change) {
        return change.holder() > 0 ? -change.holder() : change.header().session();
    }

    static int session(final int owner) {
        return owner < 0 ? OPERATOR_SESSION : owner;
    }

    static boolean isRequestedFor(final int owner, final int participant) {
        return owner < 0 && -owner == participant;
    }
}
