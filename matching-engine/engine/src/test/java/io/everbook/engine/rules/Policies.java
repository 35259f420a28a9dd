package io.everbook.engine.rules;

import io.everbook.engine.reference.CommandBytes;
import io.everbook.engine.reference.Exchange;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.SelfTradePrevention;

/**
 * Commands of the hand-written cases about accounts, sessions and money.
 */
final class Policies {
    private Policies() {
    }

    static CommandBytes account(final int id, final int participant, final int tradeGroup) {
        return CommandBytes.of(CommandBytes.DEFINE_ACCOUNT, 0, 0, 0)
            .putI32(48, id).putI32(52, participant).putI32(56, tradeGroup);
    }

    static CommandBytes enable(final int account, final boolean enabled) {
        return CommandBytes.of(CommandBytes.CHANGE_ACCOUNT, 0, 0, 0).putI32(48, account).putU8(52, enabled ? 1 : 0);
    }

    static CommandBytes session(final int id, final int account, final SelfTradePrevention mode) {
        return CommandBytes.of(CommandBytes.CHANGE_SESSION, 0, 0, 0)
            .putI32(48, id).putI32(52, account).putU8(76, mode.value());
    }

    static CommandBytes session(final int id, final DisconnectPolicy policy, final long graceNs) {
        return session(id, 0, SelfTradePrevention.NONE).putI64(56, graceNs).putU8(77, policy.value());
    }

    static CommandBytes throttle(final int id, final int limit, final long windowNs) {
        return session(id, 0, SelfTradePrevention.NONE).putI64(64, windowNs).putI32(72, limit);
    }

    static CommandBytes deadMansSwitch(final long timeoutNs) {
        return CommandBytes.of(CommandBytes.SET_DEAD_MANS_SWITCH, 0, 0, 0).putI64(48, timeoutNs);
    }

    static CommandBytes protection(final long windowNs, final long quantityLimit) {
        return CommandBytes.of(CommandBytes.SET_PROTECTION, 0, Exchange.INSTRUMENT, 0)
            .putI64(48, windowNs).putI64(56, quantityLimit);
    }

    /** A quote of the exchange's instrument alone. */
    static CommandBytes quote(final long id, final long bid, final long bids, final long ask, final long asks) {
        return CommandBytes.of(CommandBytes.MASS_QUOTE, 0, 0, 0).putI64(48, id)
            .putI64(64, bid).putI64(72, bids).putI64(80, ask).putI64(88, asks).putI32(96, Exchange.INSTRUMENT);
    }

    static CommandBytes deposit(final int account, final int asset, final long amount) {
        return CommandBytes.of(CommandBytes.ADJUST_BALANCE, 0, 0, 0)
            .putI32(48, account).putI32(52, asset).putI64(56, amount);
    }

    static CommandBytes fees(final int account, final int maker, final int taker) {
        return CommandBytes.of(CommandBytes.SET_FEES, 0, 0, 0)
            .putI32(48, account).putI32(52, maker).putI32(56, taker);
    }

    static CommandBytes bust(final long tradeId, final long correctedPrice) {
        return CommandBytes.of(CommandBytes.BUST_TRADE, 0, Exchange.INSTRUMENT, 0)
            .putI64(48, tradeId).putI64(56, correctedPrice);
    }
}
