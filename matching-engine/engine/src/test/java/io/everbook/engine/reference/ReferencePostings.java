package io.everbook.engine.reference;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The postings of one trade or correction in exact arithmetic, which are made only if each of them fits (AST-3).
 */
final class ReferencePostings {
    private final ReferenceState state;
    private final ReferenceMoney money;
    private final Map<List<Integer>, BigInteger> after = new HashMap<>();
    private final long baseFee;
    private boolean fits = true;

    ReferencePostings(final ReferenceState state, final ReferenceMoney money, final long baseFee) {
        this.baseFee = baseFee;
        this.state = state;
        this.money = money;
    }

    /** Moves a trade from one price to another; the null price stands for no trade. The buyer's fee is first. */
    boolean post(
        final List<ReferenceOrder> orders, final long quantity, final long from, final long to, final long... fees) {
        if (!state.limits.hasRisk()) {
            return true;
        }
        final boolean selfTrade = orders.get(0).account == orders.get(1).account;
        final long traded = selfTrade ? 0 : to == CommandBytes.NULL ? from == to ? 0 : -quantity
            : from == CommandBytes.NULL ? quantity : 0;
        for (final ReferenceOrder order : orders) {
            move(order, from, -quantity);
            move(order, to, quantity);
            fits &= !state.limits.positions() || Sums.fits(ReferencePositions.after(order, traded));
        }
        orders.stream().sorted(Comparator.comparing(order -> order.side))
            .forEach(order -> charge(order, Sums.big(fees[order.isBuy() ? 0 : 1])));
        final ReferenceOrder buyer = orders.get(orders.get(0).isBuy() ? 0 : 1);
        final long inBase = (to == CommandBytes.NULL ? 0 : baseFee) - (from == CommandBytes.NULL ? 0 : baseFee);
        add(buyer.account, buyer.instrument.rules.baseAsset(), Sums.big(-inBase));
        add(0, buyer.instrument.rules.baseAsset(), Sums.big(inBase));
        if (fits) {
            after.forEach((key, balance) -> money.set(key, balance.longValueExact()));
            orders.forEach(order -> ReferencePositions.hold(order, traded));
        }
        return fits;
    }

    private void move(final ReferenceOrder order, final long price, final long quantity) {
        if (price != CommandBytes.NULL) {
            final ReferenceTerms terms = order.instrument.terms;
            final long bought = order.isBuy() ? quantity : -quantity;
            fits &= !terms.overflows(price, quantity) && !Sums.isCapped(terms.worth(price, quantity));
            if (state.limits.spot()) {
                add(order.account, order.instrument.rules.baseAsset(), terms.baseUnits(bought));
            }
            add(order.account, order.instrument.rules.quoteAsset(), terms.worth(price, -bought));
        }
    }

    private void charge(final ReferenceOrder order, final BigInteger fee) {
        add(order.account, order.instrument.rules.quoteAsset(), fee.negate());
        add(0, order.instrument.rules.quoteAsset(), fee);
    }

    private void add(final int account, final int asset, final BigInteger amount) {
        final List<Integer> key = List.of(account, asset);
        after.put(key, after.getOrDefault(key, Sums.big(money.balance(account, asset))).add(amount));
        fits &= amount.signum() == 0 || Sums.fits(after.get(key));
    }
}
