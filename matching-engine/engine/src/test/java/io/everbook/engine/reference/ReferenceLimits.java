package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

import java.util.stream.IntStream;

/**
 * The limits in force, in the order of the fields of RaiseLimits (CAP-1).
 */
final class ReferenceLimits {
    static final int ORDERS = 0;
    static final int PARTICIPANTS = 1;
    static final int SESSIONS = 2;
    static final int CONNECTIONS = 3;
    static final int INSTRUMENTS = 4;
    static final int ACCOUNTS = 5;
    static final int COUNT = 6;

    private int[] inForce;

    ReferenceLimits(final Limits first) {
        inForce = new int[] {first.maxOrders(), first.maxParticipants(), first.maxSessions(), first.maxConnections(),
            first.maxInstruments(), 4_096};
    }

    static int most(final int which, final boolean manyAccounts) {
        return which == ORDERS ? 16_777_216 : which == ACCOUNTS && manyAccounts ? 16_777_215 : 1_048_576;
    }

    static int fieldAt(final int which) {
        return CommandBytes.BODY_AT + 4 * which;
    }

    int of(final int which) {
        return inForce[which];
    }

    Reason raise(final CommandBytes c, final boolean manyAccounts) {
        final int[] wanted =
            IntStream.range(0, COUNT).map(i -> c.i32(fieldAt(i)) == 0 ? inForce[i] : c.i32(fieldAt(i))).toArray();
        if (IntStream.range(0, COUNT).anyMatch(i -> wanted[i] < inForce[i] || wanted[i] > most(i, manyAccounts))) {
            return Reason.INVALID_FIELD;
        }
        inForce = wanted;
        return Reason.NONE;
    }
}
