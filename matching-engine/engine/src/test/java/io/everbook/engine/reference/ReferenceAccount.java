package io.everbook.engine.reference;

/**
 * An account of a participant.
 */
final class ReferenceAccount {
    final int id;
    final int participant;
    final int tradeGroup;
    boolean enabled = true;
    boolean offByExchange;
    /** By key; 0 where the account has no value of its own. */
    final long[] settings = new long[ReferenceSettings.KEYS];

    ReferenceAccount(final int id, final int participant, final int tradeGroup) {
        this.id = id;
        this.participant = participant;
        this.tradeGroup = tradeGroup;
    }
}
