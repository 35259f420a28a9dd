package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * Daily limits, checked against a list of every amount that was ever committed or restated (WDR-7).
 */
final class ReferenceDailyLimits {
    static final long HOUR_NS = 3_600_000_000_000L;
    private static final long UNLIMITED = -1;

    private final ReferenceState state;
    private final Map<Integer, Long> limits = new HashMap<>();
    private final List<Use> uses = new ArrayList<>();

    ReferenceDailyLimits(final ReferenceState state) {
        this.state = state;
    }

    Outcome set(final CommandBytes c) {
        return state.carryOut(c, when(c.i32(56) <= 0 || c.i64(48) < UNLIMITED, Reason.INVALID_FIELD),
            () -> limits.put(c.i32(56), c.i64(48)));
    }

    void count(final WithdrawalTerms terms) {
        uses.add(new Use(terms.asset(), state.timeNs / HOUR_NS, terms.amount()));
    }

    boolean admit(final WithdrawalTerms terms) {
        final boolean fits = fitsWith(terms, 24);
        state.meets("WDR-7 earlier hours", !fits && fitsWith(terms, 1));
        state.meets("WDR-7 next day", fits && !fitsWith(terms, 48));
        return fits;
    }

    private boolean fitsWith(final WithdrawalTerms terms, final int hours) {
        final long limit = limits.getOrDefault(terms.asset(), UNLIMITED);
        return limit == UNLIMITED || uses.stream()
            .filter(use -> use.asset == terms.asset() && state.timeNs / HOUR_NS - use.hour < hours)
            .map(use -> Sums.big(use.amount)).reduce(Sums.big(terms.amount()), BigInteger::add)
            .compareTo(Sums.big(limit)) <= 0;
    }

    private record Use(int asset, long hour, long amount) {
    }
}
