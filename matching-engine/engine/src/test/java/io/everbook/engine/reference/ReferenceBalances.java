package io.everbook.engine.reference;

import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.LongPredicate;

import static io.everbook.engine.reference.CommandBytes.NULL;
import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * Corrections, reports of balances, fees and busted trades (TRF-2, STM-3, FEE-1, BST-1).
 */
final class ReferenceBalances {
    private static final int WHOLE = 1_000_000;

    private final ReferenceState state;
    private final ReferenceMoney money;
    private final Deque<Fill> fills = new ArrayDeque<>();
    private final ReferenceEvents events;
    private int window = 65_536;

    ReferenceBalances(final ReferenceState state, final ReferenceMoney money, final ReferenceEvents events) {
        this.events = events;
        this.state = state;
        this.money = money;
    }

    Outcome adjust(final CommandBytes c) {
        final int account = c.i32(48);
        final int asset = c.i32(52);
        final long amount = c.i64(56);
        if (asset <= 0 || amount == 0) {
            return Outcome.rejected(Reason.INVALID_FIELD);
        }
        final long balance = money.balance(account, asset);
        final long reserved = money.reserved(account, asset);
        final boolean isCovered = amount > 0
            || Sums.big(balance).subtract(Sums.big(reserved)).add(Sums.big(amount)).signum() >= 0;
        if (state.meets("AST-2", state.isBounded() && amount > 0 && !money.admits(account, asset, amount))) {
            return Outcome.rejected(Reason.AMOUNT_OVERFLOW);
        }
        if (!isCovered || Sums.big(balance).add(Sums.big(amount)).bitLength() > 63) {
            return Outcome.rejected(Reason.INSUFFICIENT_BALANCE);
        }
        money.add(account, asset, amount);
        if (state.isBounded()) {
            report(BalanceChange.CORRECTION, new ReferenceCause(ClientId.NONE, 0), account, asset, amount);
        }
        state.answer("BalanceAdjusted").with("balance", balance + amount).with("reserved", reserved)
            .with("account", account).with("asset", asset);
        return Outcome.accepted(0);
    }

    void report(
        final BalanceChange change, final ReferenceCause cause, final int id, final int asset, final long amount) {
        final List<ReferenceSession> owners = state.sessions.values().stream()
            .filter(session -> id != 0 && session.account == id).limit(64).toList();
        final long held = money.held(id, asset);
        final long reserved = money.reserved(id, asset);
        for (final ReferenceSession session : owners.isEmpty() ? List.of(state.operator()) : owners) {
            cause.describe(state.event("BalanceChanged", session)).with("change", change).with("amount", amount)
                .with("available", Sums.minus(money.balance(id, asset), reserved)).with("reserved", reserved - held)
                .with("held", held).with("account", id).with("asset", asset)
                .with("participant", id > 0 ? state.accounts.get(id).participant : 0)
                .with("duplicate", owners.indexOf(session) > 0);
        }
    }

    Outcome setFees(final CommandBytes c) {
        final int account = c.i32(48);
        final int maker = c.i32(52);
        final int taker = c.i32(56);
        final Reason reason = first(
            () -> c.instrument() == 0 ? Reason.NONE : state.instrumentReason(c),
            () -> when(!isRate(maker) || !isRate(taker) || maker + taker < 0, Reason.INVALID_FIELD));
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        money.fees.set(account, c.instrument(), maker, taker);
        state.answer("FeesSet").with("account", account).with("instrument", c.instrument())
            .with("makerRate", maker).with("takerRate", taker);
        return Outcome.accepted(0);
    }

    private static boolean isRate(final int rate) {
        return rate >= -WHOLE && rate <= WHOLE;
    }

    Outcome closeAccount(final CommandBytes c) {
        final int id = c.i32(48);
        final Reason reason = first(
            () -> when(!state.accounts.containsKey(id), Reason.UNKNOWN_ACCOUNT),
            () -> when(state.sessions.values().stream().anyMatch(session -> session.account == id
                || session.orders.stream().anyMatch(order -> order.account == id)), Reason.ACCOUNT_IN_USE),
            () -> when(money.holdsAny(id) || state.limits.positions() && state.instruments.values().stream()
                .anyMatch(each -> each.positions.getOrDefault(id, 0L) != 0), Reason.ACCOUNT_NOT_EMPTY));
        return state.carryOut(c, reason, () -> {
            state.accounts.remove(id);
            money.fees.removeAccount(id);
            fills.stream().filter(fill -> fill.buyer.account == id || fill.seller.account == id).forEach(fill -> {
                fill.hasClosedAccount = true;
                fill.buyer.instrument.tradeOfClosedAccount = fill.tradeId;
            });
        });
    }

    Outcome setWindow(final CommandBytes c) {
        return state.carryOut(
            c, when(c.i32(48) < 1 || c.i32(48) > 30_000_000, Reason.INVALID_FIELD), () -> keep(c.i32(48)));
    }

    private void keep(final int trades) {
        window = trades;
        while (fills.size() > window) {
            fills.poll();
        }
    }

    /** Charges, settles and reports a trade. The orders are in the order of their events. */
    void trade(final List<ReferenceOrder> orders, final List<Liquidity> roles, final long price, final long quantity) {
        final Fill fill = new Fill(orders, price, quantity);
        for (int i = 0; i < 2; i++) {
            final ReferenceOrder order = orders.get(i);
            fill.feesOfBoth[side(order)] = money.fee(order, price, quantity, roles.get(i));
            fill.baseFee += money.fees.inBase(order, quantity, roles.get(i) == Liquidity.MAKER);
            fill.ratesOfBoth[side(order)] = roles.get(i) == Liquidity.MAKER ? order.makerRate : order.takerRate;
        }
        settle(fill, orders);
        for (int i = 0; i < 2; i++) {
            events.executed(orders.get(i), price, quantity, roles.get(i));
            events.settled(orders.get(i), fill.feesOfBoth[side(orders.get(i))], fill.settled ? fill.baseFee : 0);
        }
        if (!fill.settled) {
            if (containsOverflows()) {
                orders.stream().filter(order -> state.meets("AST-3 disables", overflows(order, price, quantity)))
                    .forEach(order -> {
                        state.overflowing.add(order.account);
                        order.instrument.lastDisabledAccount = order.account;
                    });
            } else {
                state.unsettled.add(fill.buyer.instrument);
            }
            state.event("SettlementFailed", state.operator()).with("tradeId", fill.tradeId)
                .with("instrument", fill.buyer.instrument.id).with("reason", Reason.AMOUNT_OVERFLOW);
        }
        fills.add(fill);
        keep(window);
    }

    private boolean containsOverflows() {
        return state.logicVersion >= 8 && state.limits.positions();
    }

    private boolean overflows(final ReferenceOrder order, final long price, final long quantity) {
        final ReferenceTerms terms = order.instrument.terms;
        final LongPredicate isTooLarge =
            at -> terms.overflows(at, quantity) || Sums.isCapped(terms.worth(at, quantity));
        final BigInteger balance = Sums.big(money.balance(order.account, order.instrument.rules.quoteAsset()))
            .add(terms.worth(price, order.isBuy() ? -quantity : quantity));
        return !Sums.fits(ReferencePositions.after(order, quantity))
            || (isTooLarge.test(price) ? !order.isMarket() && isTooLarge.test(order.price) : !Sums.fits(balance));
    }

    private static int side(final ReferenceOrder order) {
        return order.isBuy() ? 0 : 1;
    }

    private void settle(final Fill fill, final List<ReferenceOrder> orders) {
        orders.forEach(order -> ReferencePositions.check(order, fill.quantity));
        if (!state.isBounded()) {
            for (final ReferenceOrder order : orders) {
                money.move(order, fill.price, fill.quantity, fill.feesOfBoth[side(order)]);
                ReferencePositions.hold(order, fill.quantity);
            }
        } else if (!postings(fill).post(orders, fill.quantity, NULL, fill.price, fill.feesOfBoth)) {
            Arrays.fill(fill.feesOfBoth, 0);
            fill.settled = containsOverflows() && postings(fill).post(orders, fill.quantity, NULL, fill.price, 0, 0);
            if (!fill.settled) {
                fill.buyer.instrument.lastUnsettledTrade = fill.tradeId;
            }
        }
    }

    private ReferencePostings postings(final Fill fill) {
        return new ReferencePostings(state, money, fill.baseFee);
    }

    Outcome bust(final CommandBytes c) {
        final long price = c.i64(56);
        final Fill fill = fills.stream().filter(each -> each.price != NULL && each.tradeId == c.i64(48)
            && each.buyer.instrument.id == c.instrument()).findFirst().orElse(null);
        final Reason reason = first(
            () -> state.instrumentReason(c),
            () -> when(fill == null, Reason.UNKNOWN_TRADE),
            () -> when(fill.hasClosedAccount, Reason.ACCOUNT_CLOSED),
            () -> when(price != NULL && fill.buyer.instrument.terms.overflows(price, fill.quantity),
                Reason.NOTIONAL_OVERFLOW),
            () -> when(state.meets("AST-3 in a correction", !correct(fill, price)), Reason.AMOUNT_OVERFLOW));
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        tell(state.event("TradeBusted", fill.buyer.session).with("commandNumber", 0), fill, price, fill.buyer);
        tell(state.event("TradeBusted", fill.seller.session).with("commandNumber", 0), fill, price, fill.seller);
        tell(state.answer("TradeBusted"), fill, price, null);
        fill.price = price;
        fill.settled = true;
        return Outcome.accepted(0);
    }

    /** Returns false, with nothing changed, if an amount does not fit. */
    private boolean correct(final Fill fill, final long price) {
        if (!state.isBounded()) {
            reverse(fill, fill.buyer, 0, price);
            reverse(fill, fill.seller, 1, price);
            return true;
        }
        final long from = fill.settled ? fill.price : NULL;
        final BigInteger more = fill.valueAt(price).subtract(fill.valueAt(from));
        final long[] changes = new long[2];
        boolean fits = Sums.fits(more);
        for (int side = 0; side < 2 && fits; side++) {
            changes[side] = price == NULL ? -fill.feesOfBoth[side]
                : ReferenceFees.due(fill.ratesOfBoth[side], more).longValueExact();
            fits = Sums.fits(Sums.big(changes[side]).add(Sums.big(fill.feesOfBoth[side])));
        }
        if (!fits || !postings(fill).post(List.of(fill.buyer, fill.seller), fill.quantity, from, price, changes)) {
            return false;
        }
        Arrays.setAll(fill.feesOfBoth, side -> fill.feesOfBoth[side] + changes[side]);
        return true;
    }

    private static void tell(final Event event, final Fill fill, final long price, final ReferenceOrder order) {
        event.with("tradeId", fill.tradeId).with("price", fill.price).with("quantity", fill.quantity)
            .with("correctedPrice", price).with("orderId", order == null ? 0 : order.id)
            .with("instrument", fill.buyer.instrument.id).with("side", order == null ? Side.NULL_VAL : order.side);
    }

    /** Moves a side's fill back, and at the corrected price, where there is one, forth again. */
    private void reverse(final Fill fill, final ReferenceOrder order, final int side, final long price) {
        money.move(order, fill.price, -fill.quantity, -fill.feesOfBoth[side]);
        if (price == NULL) {
            ReferencePositions.hold(order, -fill.quantity);
        } else {
            final ReferenceTerms terms = order.instrument.terms;
            final long difference = ReferenceFees.due(fill.ratesOfBoth[side], Sums.big(Sums.minus(
                Sums.capped(terms.worth(price, fill.quantity)),
                Sums.capped(terms.worth(fill.price, fill.quantity))))).longValueExact();
            fill.feesOfBoth[side] += difference;
            money.move(order, price, fill.quantity, fill.feesOfBoth[side]);
        }
    }

    /**
     * A trade that can still be busted, with what its buyer and its seller were charged.
     */
    private static final class Fill {
        private final long tradeId;
        private final ReferenceOrder buyer;
        private final ReferenceOrder seller;
        private final long quantity;
        private final long[] feesOfBoth = new long[2];
        private final int[] ratesOfBoth = new int[2];
        /** Null once the trade is busted. */
        private long price;
        private long baseFee;
        private boolean settled = true;
        private boolean hasClosedAccount;

        private Fill(final List<ReferenceOrder> orders, final long price, final long quantity) {
            buyer = orders.get(side(orders.get(0)));
            seller = orders.get(side(orders.get(1)));
            tradeId = buyer.instrument.lastTradeId;
            this.price = price;
            this.quantity = quantity;
        }

        private BigInteger valueAt(final long at) {
            return Sums.big(at == NULL ? 0 : Sums.capped(buyer.instrument.terms.worth(at, quantity)));
        }
    }
}
