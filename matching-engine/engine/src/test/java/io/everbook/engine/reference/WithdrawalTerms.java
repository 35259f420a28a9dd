package io.everbook.engine.reference;

/**
 * The terms of a withdrawal, as commands and events carry them.
 */
record WithdrawalTerms(
    ClientId id, long amount, long fee, ClientId destinationHigh, ClientId destinationLow, int account, int asset,
    int channel, int refund) {

    static WithdrawalTerms read(final CommandBytes c, final int at) {
        return new WithdrawalTerms(c.clientId(at), c.i64(at + 16), c.i64(at + 24), c.clientId(at + 32),
            c.clientId(at + 48), c.i32(at + 64), c.i32(at + 68), c.i32(at + 72), c.i32(at + 76));
    }

    CommandBytes write(final CommandBytes c, final int at) {
        return c.put(at, id).putI64(at + 16, amount).putI64(at + 24, fee).put(at + 32, destinationHigh)
            .put(at + 48, destinationLow).putI32(at + 64, account).putI32(at + 68, asset).putI32(at + 72, channel)
            .putI32(at + 76, refund);
    }

    Event describe(final Event event) {
        return event.with("requestId", id).with("amount", amount).with("fee", fee)
            .with("destinationHigh", destinationHigh).with("destinationLow", destinationLow).with("account", account)
            .with("asset", asset).with("channel", channel).with("refund", refund);
    }

    boolean areValid() {
        return !id.isNone() && asset > 0 && amount > 0 && fee >= 0 && fee <= Long.MAX_VALUE - amount
            && (refund == 0 || refund == 1);
    }

    long total() {
        return amount + fee;
    }
}
