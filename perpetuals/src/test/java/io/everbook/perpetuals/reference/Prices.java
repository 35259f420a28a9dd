package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.big;
import static io.everbook.perpetuals.reference.Exact.ceil;
import static io.everbook.perpetuals.reference.Exact.clamp;
import static io.everbook.perpetuals.reference.Exact.floor;
import static io.everbook.perpetuals.reference.Exact.product;

import io.everbook.perpetuals.PremiumMode;
import io.everbook.perpetuals.PriceEntry;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Computes the index, the mark and the premium of one perpetual (PRC-1 to PRC-4, FND-2). */
final class Prices {
    BigInteger basis = BigInteger.ZERO;
    private final Map<Integer, Observation> sources = new TreeMap<>();
    private final Market market;
    private long lastIndexMs;

    private record Observation(long index, long mark, long observedMs, long freshFromMs) {
    }

    Prices(final Market market) {
        this.market = market;
    }

    /** Returns false if the entry is ignored. */
    boolean record(final int source, final PriceEntry entry) {
        final long observedMs = Math.floorDiv(entry.observedNs(), MILLION);
        final Observation last = sources.get(source);
        if (last != null && observedMs <= last.observedMs || observedMs < market.nowMs - market.settings.maxAgeMs()
            || observedMs > market.nowMs + 1_000 || entry.index() < 1 || entry.mark() < 0
            || Math.max(entry.index(), entry.mark()) > market.contract.maxPrice()) {
            return false;
        }
        sources.put(source,
            new Observation(entry.index(), entry.mark(), observedMs, Math.min(observedMs, market.nowMs)));
        return true;
    }

    void expireAll() {
        sources.replaceAll((source, last) -> new Observation(0, 0, last.observedMs, 0));
    }

    /** The last millisecond in which enough sources are fresh. */
    long quorumEndMs() {
        final long[] times = sources.values().stream().mapToLong(Observation::freshFromMs).sorted().toArray();
        final int spare = times.length - market.settings.quorum();
        return spare < 0 ? 0 : times[spare] + market.settings.maxAgeMs();
    }

    long medianIndex() {
        return median(Observation::index, 1, 0);
    }

    void computeIndex() {
        final long index = medianIndex();
        final long bid = impact(1);
        final long offer = impact(-1);
        lastIndexMs = market.index == 0 ? market.nowMs : lastIndexMs;
        market.index = index;
        final long mark = switch (market.settings.markMode()) {
            case INDEX -> index;
            case GIVEN -> !market.hasSafeguards ? median(Observation::mark, 1, index) : index + clamp(
                big(median(Observation::mark, market.settings.quorum(), index) - index), maxBasis()).longValue();
            case BASIS -> index + smooth(bid == 0 || offer == 0 || !market.isActive() ? 0 : (bid + offer) / 2 - index);
        };
        market.mark = Math.max(1, Math.min(mark, market.contract.maxPrice()));
        market.premium = market.settings.premiumMode() == PremiumMode.MARK ? market.mark - index
            : Math.max(0, bid - index) - (offer == 0 ? 0 : Math.max(0, index - offer));
        lastIndexMs = market.nowMs;
    }

    private BigInteger maxBasis() {
        return big(floor(product(market.index, market.settings.maxBasis()), MILLION));
    }

    private long smooth(final long sample) {
        final BigInteger bound = maxBasis();
        final long periodMs = market.settings.basisTimeMs();
        basis = basis.add(clamp(big(sample), bound).multiply(big(MILLION)).subtract(basis)
            .multiply(big(Math.min(market.nowMs - lastIndexMs, periodMs))).divide(big(periodMs)));
        return clamp(basis.divide(big(MILLION)), bound).longValueExact();
    }

    private long median(final ToLongFunction<Observation> field, final int quorum, final long otherwise) {
        final long[] prices = sources.values().stream()
            .filter(source -> market.nowMs <= source.freshFromMs + market.settings.maxAgeMs())
            .mapToLong(field).filter(price -> price > 0).sorted().toArray();
        return prices.length < quorum ? otherwise : (prices[(prices.length - 1) / 2] + prices[prices.length / 2]) / 2;
    }

    /** Returns 0 for a side that is too thin. */
    private long impact(final int sign) {
        long value = 0;
        long lots = 0;
        for (final Order order : market.book(sign)) {
            final long needed = ceil(big(market.settings.impactValue() - value), market.value(order.price, 1));
            lots += Math.min(needed, order.shown);
            value += market.value(order.price, Math.min(needed, order.shown));
            if (needed <= order.shown) {
                return sign * Math.floorDiv(sign * value, market.value(1, lots));
            }
        }
        return 0;
    }
}
