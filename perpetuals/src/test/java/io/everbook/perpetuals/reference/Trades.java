package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.ceil;
import static io.everbook.perpetuals.reference.Exact.product;
import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PositionCause;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Books trades, busts and corrections, and compares their events (POS-2, POS-4). */
final class Trades {
    final List<Trade> all = new ArrayList<>();
    private final Model model;
    private final MarketChanges changes;

    record Party(Position position, int rate, long fee) {
    }

    record Trade(long id, long price, long lots, Party buyer, Party seller) {
    }

    Trades(final Model model, final MarketChanges changes) {
        this.model = model;
        this.changes = changes;
    }

    /** The first order is the taker, or else the buyer. Returns the trade id. */
    long book(final Order first, final Order second, final Liquidity liquidity, final long price, final long lots) {
        final Market market = first.position.market;
        final long id = ++market.lastTradeId;
        final Party one = execute(first, liquidity, price, lots, true);
        final Party other = execute(
            second, liquidity == Liquidity.TAKER ? Liquidity.MAKER : liquidity, price, lots, first.allowsRebate());
        final Trade trade = new Trade(id, price, lots, first.sign > 0 ? one : other, first.sign > 0 ? other : one);
        if (liquidity != Liquidity.OFF_BOOK && one.position != other.position) {
            draw(trade.buyer, lots, price);
            draw(trade.seller, -lots, price);
        }
        settle(trade, cause(first.sign > 0 ? first : second), cause(first.sign > 0 ? second : first));
        all.add(trade);
        model.tally.add("trade", one.position == other.position ? "with oneself" : liquidity);
        return id;
    }

    private void draw(final Party party, final long lots, final long price) {
        final long amount = MarginRules.draw(party.position, lots, price, party.fee);
        if (amount > 0) {
            model.moveMargin(party.position, amount);
            model.tally.add("MGN-7", "shortfall drawn");
        }
    }

    /** Busts the trade if the price is 0. */
    void correct(final int place, final long price) {
        final Trade old = all.get(place);
        if (!model.respond("POS-4", correctionFault(old))) {
            return;
        }
        settle(new Trade(old.id, old.price, old.lots, new Party(old.seller.position, 0, -old.seller.fee),
            new Party(old.buyer.position, 0, -old.buyer.fee)), PositionCause.BUST, PositionCause.BUST);
        all.remove(place);
        if (price != 0) {
            final long change = old.buyer.position.market.value(price - old.price, old.lots);
            final UnaryOperator<Party> recharge =
                party -> new Party(party.position, party.rate, party.fee + ceil(product(change, party.rate), MILLION));
            final Trade now = new Trade(old.id, price, old.lots, recharge.apply(old.buyer), recharge.apply(old.seller));
            settle(now, PositionCause.CORRECTION, PositionCause.CORRECTION);
            all.add(now);
        }
        model.deadlines.onSweepRequest(old.buyer.position.market);
    }

    private static Reason correctionFault(final Trade trade) {
        final Market market = trade.buyer.position.market;
        if (market.isSettling) {
            return Reason.WRONG_STATE;
        }
        if (trade.price > market.contract.maxPrice()) {
            return Reason.AMOUNT_OVERFLOW;
        }
        final long largest = Math.max(trade.seller.position.size, -trade.buyer.position.size) + trade.lots;
        return trade.buyer.position != trade.seller.position && largest > market.contract.capacity()
            ? Reason.POSITION_LIMIT : Reason.NONE;
    }

    private Party execute(
        final Order order, final Liquidity liquidity, final long price, final long lots, final boolean allowsRebate) {
        final Market market = order.position.market;
        final boolean isMaker = liquidity == Liquidity.MAKER;
        final long due = order.fill(isMaker, lots, price);
        final long fee = allowsRebate ? due : Math.max(0, due);
        model.expect("fill", new Event.Executed(order.id, market.lastTradeId, liquidity, price, market.quantity(lots)));
        if (order.rate(true) != 0 || order.rate(false) != 0) {
            model.expect("FEE-1", new Event.Fee(order.id, fee));
            model.tally.add("FEE-1", fee < 0 ? "rebate" : fee > due ? "no rebate" : "fee");
        }
        if (order.lots == 0) {
            model.remove(order);
        }
        return new Party(order.position, allowsRebate ? order.rate(isMaker) : Math.max(0, order.rate(isMaker)), fee);
    }

    /** Both fees leave the accounts' balances first, so every event of the trade shows a cross wallet without them. */
    private void settle(final Trade trade, final PositionCause buyerCause, final PositionCause sellerCause) {
        changes.catchUp(trade.buyer.position.market);
        trade.buyer.position.cross.wallet -= trade.buyer.fee;
        trade.seller.position.cross.wallet -= trade.seller.fee;
        fill(trade, trade.buyer, 1, buyerCause);
        fill(trade, trade.seller, -1, sellerCause);
    }

    private void fill(final Trade trade, final Party party, final int sign, final PositionCause cause) {
        final Position position = party.position;
        require(position.market.isSettling || position.market.nowMs < position.market.funding.nextMs,
            "FND-4 a fill came before a due funding step", position);
        model.settleFunding(position, "at a fill");
        position.cross.wallet += party.fee;
        final long size = position.size;
        final long wallet = position.unit.wallet;
        final long cash = position.unit.cash();
        final long realised = position.fill(sign * trade.lots, trade.price, party.fee);
        if (cause == PositionCause.TRADE && trade.buyer.position != trade.seller.position) {
            position.orderMargin.onFill(size, wallet, trade.price);
        }
        position.gain(position.unit.cash() - cash);
        position.market.asset.fees += party.fee;
        model.expect("POS-2", position.changed(cause, realised, trade.id, trade.price, sign * trade.lots, party.fee));
        model.deadlines.renew(position.unit);
        model.tally.add(position.mode().name(), cause);
    }

    private static PositionCause cause(final Order order) {
        return switch (order.tag) {
            case Perpetuals.TAG_LIQUIDATION -> PositionCause.LIQUIDATION;
            case Perpetuals.TAG_DELEVERAGING -> PositionCause.DELEVERAGING;
            case Perpetuals.TAG_FINAL_SETTLEMENT -> PositionCause.FINAL_SETTLEMENT;
            default -> PositionCause.TRADE;
        };
    }
}
