package io.everbook.engine.reference;

import io.everbook.protocol.WithdrawalState;

/**
 * A withdrawal, or the refund of a refused deposit.
 */
final class ReferenceWithdrawal {
    final long id;
    final WithdrawalTerms terms;
    WithdrawalState state = WithdrawalState.HELD;
    /** The account in which its money is held, or 0. */
    int payer;
    /** Null for a refund. */
    ReferenceSession requester;
    long expireTimeNs;
    long commitSequence;
    long claim;
    boolean restated;

    ReferenceWithdrawal(final long id, final WithdrawalTerms terms) {
        this.id = id;
        this.terms = terms;
    }

    boolean holdsMoney() {
        return payer != 0;
    }

    boolean canBeClaimed() {
        return state == WithdrawalState.HELD || state == WithdrawalState.COMMITTED || state == WithdrawalState.RELEASED;
    }

    ReferenceCause cause() {
        return new ReferenceCause(terms.id(), terms.channel());
    }
}
