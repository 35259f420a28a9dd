package io.everbook.engine.reference;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Rates by account and instrument, and what they come to (FEE-1).
 */
final class ReferenceFees {
    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);
    private static final int IN_RECEIVED_ASSET = 16;
    private static final int[] NONE = {0, 0};

    private final Map<List<Integer>, int[]> rates = new HashMap<>();
    private final ReferenceState state;

    ReferenceFees(final ReferenceState state) {
        this.state = state;
    }

    void set(final int account, final int instrument, final int maker, final int taker) {
        rates.put(List.of(account, instrument), new int[] {maker, taker});
    }

    void removeAccount(final int account) {
        rates.keySet().removeIf(key -> key.get(0) == account);
    }

    /** Fixes an order's rates: of its account and instrument, its account, the instrument, or all. */
    void fix(final ReferenceOrder order) {
        final int instrument = order.instrument.id;
        final int[] found = List.of(List.of(order.account, instrument), List.of(order.account, 0),
                List.of(0, instrument), List.of(0, 0)).stream()
            .filter(rates::containsKey).findFirst().map(rates::get).orElse(NONE);
        final boolean inBase = order.isBuy() && (order.instrument.limitOptions & IN_RECEIVED_ASSET) != 0
            && order.instrument.rules.baseAsset() != 0 && !state.limits.positions();
        order.makerRate = inBase ? 0 : found[0];
        order.takerRate = inBase ? 0 : found[1];
        order.baseMakerRate = inBase ? found[0] : 0;
        order.baseTakerRate = inBase ? found[1] : 0;
    }

    /** Returns the fee of a fill in the base asset (FEE-2). */
    long inBase(final ReferenceOrder order, final long quantity, final boolean made) {
        final int rate = made ? order.baseMakerRate : order.baseTakerRate;
        final BigInteger received = Sums.big(Sums.capped(order.instrument.terms.baseUnits(quantity)));
        final BigInteger sum = made ? order.baseMade : order.baseTaken;
        final BigInteger before = Sums.fits(sum.add(received)) ? sum : BigInteger.ZERO;
        order.baseMade = made ? before.add(received) : order.baseMade;
        order.baseTaken = made ? order.baseTaken : before.add(received);
        state.meets("FEE-2", rate != 0);
        return due(rate, before.add(received)).subtract(due(rate, before)).longValueExact();
    }

    /** A rate's part of a notional, rounded up. */
    static BigInteger due(final int rate, final BigInteger notional) {
        final BigInteger[] parts = notional.multiply(BigInteger.valueOf(rate)).divideAndRemainder(MILLION);
        return parts[1].signum() > 0 ? parts[0].add(BigInteger.ONE) : parts[0];
    }

    /** The most that the fees of a notional can come to, whatever its fills are. */
    static BigInteger most(final ReferenceOrder order, final BigInteger notional) {
        final int rate = Math.max(0, Math.max(order.makerRate, order.takerRate));
        return rate == 0 ? BigInteger.ZERO : due(rate, notional).add(BigInteger.ONE);
    }
}
