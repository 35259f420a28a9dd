package io.everbook.engine.rules;

import io.everbook.engine.reference.CommandBytes;
import io.everbook.engine.reference.Exchange;
import io.everbook.protocol.Allocation;

/**
 * The rules of the exchange's instrument for the hand-written cases; none unless set.
 */
final class Market {
    final CommandBytes command = CommandBytes.of(
            CommandBytes.CHANGE_INSTRUMENT_RULES, 0, Exchange.INSTRUMENT, 0)
        .putI64(48, CommandBytes.NULL).putU8(128, Allocation.FIFO.value());

    Market staticPrice(final long price) {
        command.putI64(48, price);
        return this;
    }

    Market minNotional(final long notional) {
        command.putI64(56, notional);
        return this;
    }

    Market callNs(final long durationNs) {
        command.putI64(72, durationNs);
        return this;
    }

    Market indicativeIntervalNs(final long intervalNs) {
        command.putI64(80, intervalNs);
        return this;
    }

    Market entryBand(final int basisPoints) {
        command.putI32(96, basisPoints);
        return this;
    }

    Market executionBand(final int basisPoints) {
        command.putI32(100, basisPoints);
        return this;
    }

    Market breaker(final int basisPoints, final int buckets, final long bucketNs) {
        command.putI64(64, bucketNs).putI32(104, basisPoints).putI32(108, buckets);
        return this;
    }

    Market maxOpenOrders(final int orders) {
        command.putI32(112, orders);
        return this;
    }

    Market maxElections(final int elections) {
        command.putI32(116, elections);
        return this;
    }

    Market allocation(final Allocation allocation, final long least) {
        command.putI64(88, least).putU8(128, allocation.value());
        return this;
    }
}
