package io.everbook.engine.reference;

import io.everbook.protocol.SelfTradePrevention;

/**
 * Whose order is whose (SMP-1).
 */
final class SelfTrades {
    private final ReferenceState state;

    SelfTrades(final ReferenceState state) {
        this.state = state;
    }

    static SelfTradePrevention modeOf(final ReferenceOrder taker) {
        return taker.selfTradePrevention == SelfTradePrevention.NULL_VAL
            ? taker.session.selfTradePrevention : taker.selfTradePrevention;
    }

    /** Whether a taker must not trade with a maker. */
    boolean prevented(final ReferenceOrder taker, final ReferenceOrder maker) {
        return modeOf(taker) != SelfTradePrevention.NONE && keyOf(taker).equals(keyOf(maker));
    }

    private String keyOf(final ReferenceOrder order) {
        final int group = order.account == 0 ? 0 : state.accounts.get(order.account).tradeGroup;
        return group != 0 ? "group " + group
            : order.account != 0 ? "account " + order.account : "participant " + order.session.participant;
    }
}
