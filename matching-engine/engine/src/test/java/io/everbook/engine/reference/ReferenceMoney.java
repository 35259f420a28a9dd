package io.everbook.engine.reference;

import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Reason;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * Balances and what orders tie up of them (RSK-1, RSK-2), and the fees of fills. What is reserved is summed up anew
 * from all live orders whenever somebody asks.
 */
final class ReferenceMoney {
    final ReferenceFees fees;
    private final ReferenceState state;
    private final ReferenceReach reach;
    private final Map<List<Integer>, Long> balances = new HashMap<>();

    ReferenceMoney(final ReferenceState state, final ReferenceReach reach) {
        this.state = state;
        this.reach = reach;
        fees = new ReferenceFees(state);
    }

    long balance(final int account, final int asset) {
        return balances.getOrDefault(List.of(account, asset), 0L);
    }

    boolean holdsAny(final int account) {
        return balances.entrySet().stream().anyMatch(each -> each.getKey().get(0) == account && each.getValue() != 0)
            || state.withdrawals.stream().anyMatch(w -> w.payer == account);
    }

    void add(final int account, final int asset, final long amount) {
        balances.merge(List.of(account, asset), amount, Long::sum);
    }

    void set(final List<Integer> accountAndAsset, final long balance) {
        state.meets("AST-3 above 2^62", Math.abs(balance) > 1L << 62);
        balances.put(accountAndAsset, balance);
    }

    /** The exact sum of all balances of an asset. */
    BigInteger total(final int asset) {
        return balances.entrySet().stream().filter(entry -> entry.getKey().get(1) == asset)
            .map(entry -> Sums.big(entry.getValue())).reduce(BigInteger.ZERO, BigInteger::add);
    }

    Stream<Integer> overdrawnAssets(final int account) {
        return Stream.concat(balances.keySet().stream().filter(key -> key.get(0) == account).map(key -> key.get(1)),
            state.withdrawals.stream().map(w -> w.terms.asset()))
            .distinct().sorted().filter(asset -> available(account, asset) < 0);
    }

    boolean fits(final int account, final int asset, final long amount) {
        return Sums.fits(Sums.big(balance(account, asset)).add(Sums.big(amount)));
    }

    /** Whether money may enter the exchange (AST-2). */
    boolean admits(final int account, final int asset, final long amount) {
        return fits(account, asset, amount)
            && total(asset).add(Sums.big(amount)).compareTo(BigInteger.TWO.pow(62)) <= 0;
    }

    long held(final int account, final int asset) {
        return state.withdrawals.stream().filter(w -> w.holdsMoney() && w.payer == account && w.terms.asset() == asset)
            .mapToLong(w -> w.terms.total()).sum();
    }

    long reserved(final int account, final int asset) {
        return Sums.plus(reservedByOrders(account, asset), held(account, asset));
    }

    /** What live orders tie up; of the two legs of an OCO the larger alone. */
    private long reservedByOrders(final int account, final int asset) {
        return account == 0 || !state.limits.spot() ? 0 : Sums.capped(state.sessions.values().stream()
            .flatMap(session -> session.orders.stream())
            .filter(order -> order.account == account && assetOf(order) == asset)
            .map(ReferenceMoney::reserveOfPair).reduce(BigInteger.ZERO, BigInteger::add));
    }

    private long available(final ReferenceOrder order) {
        return available(order.account, assetOf(order));
    }

    long available(final int account, final int asset) {
        return Sums.minus(balance(account, asset), reserved(account, asset));
    }

    private static int assetOf(final ReferenceOrder order) {
        final ReferenceRules rules = order.instrument.rules;
        return order.isBuy() ? rules.quoteAsset() : rules.baseAsset();
    }

    private static BigInteger reserveOfPair(final ReferenceOrder order) {
        final ReferenceOrder partner = order.list == null ? null : order.list.partnerOf(order);
        if (partner == null || !partner.live) {
            return reserveOf(order);
        }
        return partner.id < order.id ? BigInteger.ZERO : reserveOf(order).max(reserveOf(partner));
    }

    private static BigInteger reserveOf(final ReferenceOrder order) {
        if (order.pending) {
            return BigInteger.ZERO;
        }
        if (!order.isBuy()) {
            return order.instrument.terms.baseUnits(order.leaves());
        }
        final long price = worstPrice(order);
        return price == NULL ? BigInteger.ZERO : withFees(order, order.instrument.terms.cost(price, order.leaves()));
    }

    private static BigInteger withFees(final ReferenceOrder order, final BigInteger notional) {
        return notional.add(ReferenceFees.most(order, notional));
    }

    /** At most what a buyer pays while the order waits; null where nobody knows. */
    private static long worstPrice(final ReferenceOrder order) {
        if (!order.isMarket()) {
            return order.price;
        }
        return order.callPrice == NULL && Kinds.STOPS.contains(order.type)
            ? ReferenceReach.protectionPrice(order, order.stopPrice) : order.callPrice;
    }

    /** Judges a new order; a quote's cover is judged when it is entered. */
    Reason entryReason(final ReferenceOrder order) {
        fees.fix(order);
        if (!state.limits.spot()) {
            return ReferenceChecks.when(
                state.limits.positions() && order.instrument.rules.quoteAsset() == 0, Reason.RISK_REFUSED);
        }
        if (isRefused(order)) {
            return Reason.RISK_REFUSED;
        }
        if (order.type == OrderType.MARKET && order.isBuy() && order.instrument.collects()) {
            order.callPrice = ReferenceBands.upperEntryPrice(order.instrument);
            if (order.callPrice == NULL ? !order.pending : order.callPrice <= 0) {
                return Reason.RISK_REFUSED;
            }
        }
        return order.pending || order.quote || isCovered(order) ? Reason.NONE : Reason.INSUFFICIENT_BALANCE;
    }

    /** What may cost nothing or less is no order to pay for, whether its limit says so or its protection. */
    private static boolean isRefused(final ReferenceOrder order) {
        final ReferenceRules rules = order.instrument.rules;
        final long price = order.isMarket() && !order.isBuy() ? NULL : worstPrice(order);
        return rules.baseAsset() == 0 || rules.quoteAsset() == 0 || price != NULL && price <= 0;
    }

    /** Whether an account can pay for an order that is new, or one that is about to run. */
    boolean isCovered(final ReferenceOrder order) {
        if (!state.limits.spot()) {
            return true;
        }
        final BigInteger tied = order.live ? reserveOf(order)
            : order.replaced != null && order.replaced.account == order.account ? reserveOfBoth(order.replaced)
            : BigInteger.ZERO;
        final BigInteger more = needOf(order).subtract(tied);
        return more.signum() <= 0 || more.compareTo(Sums.big(available(order))) <= 0;
    }

    private BigInteger needOf(final ReferenceOrder order) {
        final boolean runs = order.isMarket() && order.instrument.matches()
            && (order.live || order.type == OrderType.MARKET);
        if (!runs || !order.isBuy() && order.quoteAmount == NULL) {
            return reserveOf(order);
        }
        final ReferenceOrder best = order.instrument.opposite(order.side).stream().findFirst().orElse(null);
        final long limit = order.live || best == null
            ? order.electedLimit : ReferenceReach.protectionPrice(order, best.price);
        if (order.has(ReferenceOrder.REST_AT_PROTECTION) && limit != NULL) {
            return withFees(order, order.instrument.terms.cost(limit, order.leaves()));
        }
        final ReferenceRun run = new ReferenceRun(order, limit);
        final long quantity = order.quoteAmount == NULL || order.live ? order.leaves()
            : reach.affordable(run, order.quoteAmount);
        if (!order.isBuy()) {
            return order.instrument.terms.baseUnits(quantity);
        }
        final BigInteger cost = reach.cost(run, quantity);
        return cost.add(ReferenceFees.due(order.takerRate, cost).max(BigInteger.ZERO));
    }

    /** Whether an account can pay for a leg that waited for its working order. */
    boolean isCoveredOnceReleased(final ReferenceOrder order) {
        if (!state.limits.spot()) {
            return true;
        }
        final BigInteger before = reserveOfBoth(order);
        order.pending = false;
        final BigInteger more = reserveOfBoth(order).subtract(before);
        order.pending = true;
        return more.signum() <= 0 || more.compareTo(Sums.big(available(order))) <= 0;
    }

    private static BigInteger reserveOfBoth(final ReferenceOrder order) {
        final ReferenceOrder partner = order.list == null ? null : order.list.partnerOf(order);
        return partner == null || !partner.live ? reserveOf(order) : reserveOf(order).max(reserveOf(partner));
    }

    /** Whether an account can pay for a market order that was elected or released. */
    boolean canGoLive(final ReferenceOrder order) {
        return order.instrument.collects() && order.isMarket() && order.isBuy() ? fixCallPrice(order)
            : isCovered(order);
    }

    /** Reserves a market buy that enters a call at the upper entry band; false where it can't be. */
    boolean fixCallPrice(final ReferenceOrder order) {
        if (!state.limits.spot()) {
            return true;
        }
        final BigInteger tied = reserveOf(order);
        final long free = available(order);
        final long before = order.callPrice;
        order.callPrice = ReferenceBands.upperEntryPrice(order.instrument);
        final BigInteger more = reserveOf(order).subtract(tied);
        order.callPrice = before == NULL ? order.callPrice : before;
        return order.callPrice != NULL && (more.signum() <= 0 || more.compareTo(Sums.big(free)) <= 0);
    }

    /** Whether an account can pay for a quote that was just entered. */
    boolean isCoveredAsEntered(final ReferenceOrder order) {
        return !state.limits.spot() || available(order) >= 0;
    }

    /** Judges an amended order, the other leg of its OCO amended too; one that ends by it needs no money (AMD-2). */
    Reason amendReason(final ReferenceAmend amend) {
        if (!state.limits.spot() || amend.next.quantity <= amend.order.executed) {
            return Reason.NONE;
        }
        return isRefused(amend.next) ? Reason.RISK_REFUSED
            : isCovered(amend) ? Reason.NONE : Reason.INSUFFICIENT_BALANCE;
    }

    /** Whether an account can pay for an order that the engine gives another price. */
    boolean isCoveredAt(final ReferenceOrder order, final long price) {
        final ReferenceAmend amend = new ReferenceAmend(order);
        amend.price(price);
        return amendReason(amend) == Reason.NONE;
    }

    private boolean isCovered(final ReferenceAmend amend) {
        final ReferenceOrder partner = amend.order.list == null ? null : amend.order.list.partnerOf(amend.order);
        BigInteger before = reserveOf(amend.order);
        BigInteger after = reserveOf(amend.next);
        if (partner != null && partner.live) {
            final ReferenceOrder other = partner.copy();
            other.quantity = amend.partner() == null ? partner.quantity : amend.next.quantity;
            before = before.max(reserveOf(partner));
            after = after.max(reserveOf(other));
        }
        final BigInteger more = after.subtract(before);
        return more.signum() <= 0 || more.compareTo(Sums.big(available(amend.order))) <= 0;
    }

    /** Returns the fee of a fill. */
    long fee(final ReferenceOrder order, final long price, final long quantity, final Liquidity liquidity) {
        final boolean made = liquidity == Liquidity.MAKER;
        final int rate = made ? order.makerRate : order.takerRate;
        final BigInteger worth = Sums.big(Sums.capped(order.instrument.terms.worth(price, quantity)));
        final BigInteger sum = made ? order.makerNotional : order.takerNotional;
        final BigInteger before = state.isBounded() && !Sums.fits(sum.add(worth)) ? BigInteger.ZERO : sum;
        final BigInteger after = Sums.big(Sums.capped(before.add(worth)));
        final long fee = ReferenceFees.due(rate, after).subtract(ReferenceFees.due(rate, before)).longValueExact()
            + rounding(order, price, quantity);
        order.makerNotional = made ? after : order.makerNotional;
        order.takerNotional = made ? order.takerNotional : after;
        return fee;
    }

    /** What the fractions of an order's trades have come to in whole units with this one (SCL-1). */
    private long rounding(final ReferenceOrder order, final long price, final long quantity) {
        final ReferenceTerms terms = order.instrument.terms;
        if (!state.limits.hasRisk() || Sums.isCapped(terms.worth(price, quantity))) {
            return 0;
        }
        final BigInteger before = Sums.floor(order.fractions, terms.divisor());
        order.fractions = order.fractions
            .add(terms.exactly(price, order.isBuy() ? -quantity : quantity).remainder(terms.divisor()));
        return before.subtract(Sums.floor(order.fractions, terms.divisor())).longValueExact();
    }

    /** Moves what a fill moves; a quantity below 0 moves it back. */
    void move(final ReferenceOrder order, final long price, final long quantity, final long fee) {
        if (state.limits.hasRisk()) {
            final ReferenceRules rules = order.instrument.rules;
            final ReferenceTerms terms = order.instrument.terms;
            final long bought = order.isBuy() ? quantity : -quantity;
            final long paid = terms.scalesAmounts() ? Sums.capped(terms.worth(price, bought)) : price * bought;
            add(order.account, rules.baseAsset(), state.limits.spot() ? Sums.capped(terms.baseUnits(bought)) : 0);
            add(order.account, rules.quoteAsset(), -paid - fee);
            add(0, rules.quoteAsset(), fee);
        }
    }
}
