package io.everbook.engine.reference;

import io.everbook.protocol.Allocation;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * An instrument's rules: the newest ChangeInstrumentRules itself, read field by field.
 */
record ReferenceRules(CommandBytes command) {
    static ReferenceRules none() {
        return new ReferenceRules(CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT_RULES, 0, 0, 0)
            .putI64(48, NULL).putU8(128, Allocation.FIFO.value()));
    }

    long staticPrice() {
        return command.i64(48);
    }

    long minNotional() {
        return command.i64(56);
    }

    long breakerBucketNs() {
        return command.i64(64);
    }

    long callNs() {
        return command.i64(72);
    }

    long indicativeIntervalNs() {
        return command.i64(80);
    }

    long minAllocation() {
        return command.i64(88);
    }

    int entryBand() {
        return command.i32(96);
    }

    int executionBand() {
        return command.i32(100);
    }

    int breakerBand() {
        return command.i32(104);
    }

    int breakerBuckets() {
        return command.i32(108);
    }

    int maxOpenOrders() {
        return command.i32(112);
    }

    int maxElections() {
        return command.i32(116);
    }

    int baseAsset() {
        return command.i32(120);
    }

    int quoteAsset() {
        return command.i32(124);
    }

    int asset(final boolean base) {
        return base ? baseAsset() : quoteAsset();
    }

    Allocation allocation() {
        return Allocation.get((short) command.u8(128));
    }

    boolean areValid() {
        return minNotional() >= 0 && breakerBucketNs() >= 0 && callNs() >= 0 && indicativeIntervalNs() >= 0
            && minAllocation() >= 0 && isBand(entryBand()) && isBand(executionBand()) && isBand(breakerBand())
            && breakerBuckets() >= 0 && maxOpenOrders() >= 0 && maxElections() >= 0 && maxElections() <= 10_000
            && baseAsset() >= 0 && quoteAsset() >= 0
            && (breakerBand() == 0 || breakerBuckets() >= 1 && breakerBuckets() <= 16 && breakerBucketNs() >= 1);
    }

    private static boolean isBand(final int band) {
        return band >= 0 && band <= 10_000;
    }
}
