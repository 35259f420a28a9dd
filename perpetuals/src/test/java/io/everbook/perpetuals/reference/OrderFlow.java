package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.floor;
import static io.everbook.perpetuals.reference.Exact.product;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.Command;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.StopTrigger;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;
import java.util.List;

/** Sends random orders of all kinds. */
final class OrderFlow {
    private final Driver driver;
    private final Dice dice;
    private final Admissions admissions;

    OrderFlow(final Driver driver) {
        this.driver = driver;
        dice = driver.dice;
        admissions = driver.follower.admissions;
    }

    void next(final Market market) {
        final Position position = driver.anyPosition(market);
        final int sign = dice.oneIn(2) ? 1 : -1;
        final int kind = dice.below(20);
        if (position.orders.size() > 4 || kind < 4 && !position.orders.isEmpty()) {
            change(dice.of(position.orders));
        } else if (kind == 4) {
            quote(position);
        } else if (kind == 5) {
            list(position, sign);
        } else if (kind < 12) {
            enterPlain(limit(position, sign));
        } else {
            enter(special(position, sign));
        }
    }

    void enter(final Order order) {
        send(encode(order), () -> admissions.enter(order.isMarket ? "market" : "order", List.of(order), null), order);
    }

    void cancel(final Order order) {
        send(new CancelOrder().instrument(order.position.market.id).orderId(order.id), () -> driver.model.respond(
            "cancel", driver.model.orders.containsKey(order.id) ? Reason.NONE : Reason.UNKNOWN_ORDER), order.id);
    }

    private void enterPlain(final Order order) {
        final Market market = order.position.market;
        send(new NewOrder().instrument(market.id).account(order.position.unit.account).clientOrderId(driver.newId())
            .side(order.side()).limit(order.price).quantity(market.quantity(order.lots)).timeInForce(TimeInForce.GTC),
            () -> admissions.enter("order", List.of(order), null), order);
    }

    /** A price on the tick, more often passive than aggressive. */
    long price(final Market market, final int sign) {
        final Contract contract = market.contract;
        final long spread = Math.max(contract.tick(), market.mark / dice.of(200, 100, 100, 50, 8));
        final long price = dice.oneIn(200) ? dice.of(1, contract.maxPrice())
            : market.mark + sign * dice.between(-2 * spread, spread);
        return Math.max(1, Math.min(price, contract.maxPrice()) / contract.tick()) * contract.tick();
    }

    private long lots(final Position position) {
        final Market market = position.market;
        final long usual = driver.scale / market.value(market.contract.firstPrice(), 1);
        final long affordable = floor(product(position.cross.wallet, position.leverage), market.value(market.mark, 1));
        final long lots = dice.of(1, Math.abs(position.size), Math.min(affordable, 8 * usual),
            dice.between(1, usual), dice.between(1, usual), dice.between(1, usual), dice.between(1, 4 * usual));
        return Math.max(1, dice.oneIn(200) ? market.lots(market.settings.maxPosition()) + dice.below(2) : lots);
    }

    private Order limit(final Position position, final int sign) {
        return new Order(position, sign, price(position.market, sign), lots(position));
    }

    private Order special(final Position position, final int sign) {
        final int kind = dice.below(10);
        final Order order = new Order(
            position, sign, kind < 7 && dice.oneIn(2) ? 0 : price(position.market, -sign), lots(position));
        order.isReduceOnly = dice.oneIn(sign * position.size < 0 ? 3 : 30);
        switch (kind) {
            case 0 -> order.timeInForce = TimeInForce.IOC;
            case 1, 2 -> order.timeInForce = TimeInForce.FOK;
            case 3 -> order.minLots = dice.between(1, order.lots);
            case 4, 5 -> stop(order, dice.of(List.of(StopTrigger.values())));
            case 7, 8 -> order.peak = dice.oneIn(4) ? 0 : dice.between(1 + order.lots / 5, order.lots);
            case 9 -> {
                order.peg = dice.oneIn(2) ? PegPrice.PRIMARY : PegPrice.MARKET;
                order.pegOffset = sign * dice.between(-2, 1) * position.market.contract.tick();
            }
            default -> { }
        }
        return order;
    }

    private Order stop(final Order order, final StopTrigger trigger) {
        order.trigger = trigger;
        order.stopPrice = price(order.position.market, -order.sign);
        return order;
    }

    private void change(final Order old) {
        final Market market = old.position.market;
        final int kind = dice.below(4);
        if (kind == 0) {
            final Order order = special(old.position, old.sign);
            send(new CancelReplace().with(encode(order)).instrument(market.id).origOrderId(old.id),
                () -> admissions.enter("replace", List.of(order), old), old.id, order);
        } else if (kind == 1 && !old.isMarket && !old.isLeg) {
            final long price = old.peg != null || dice.oneIn(2) ? 0 : price(market, old.sign);
            final long lots = dice.between(Math.max(1, old.executed), old.executed + 2 * old.lots);
            final AmendOrder amend = new AmendOrder().instrument(market.id).orderId(old.id);
            send((price == 0 ? amend : amend.price(price)).quantity(market.quantity(lots)),
                () -> admissions.amend(old, price, lots), old.id, price, lots);
        } else {
            cancel(old);
        }
    }

    private void quote(final Position position) {
        final Market market = position.market;
        final long bid = price(market, 1);
        final long offer = Math.max(bid + market.contract.tick(), price(market, -1));
        send(new MassQuote().quoteId(2 + driver.newId().getLeastSignificantBits()).account(position.unit.account)
            .quote(market.id, bid, market.quantity(lots(position)), offer, market.quantity(lots(position))),
            admissions::quote, position);
    }

    private void list(final Position position, final int sign) {
        final Order working = limit(position, sign);
        final Order target = limit(position, -sign);
        final Order stop = stop(new Order(position, -sign, 0, target.lots), StopTrigger.LAST);
        final List<Order> legs =
            dice.of(List.of(List.of(target, stop), List.of(working, target), List.of(working, target, stop)));
        target.isPending = legs.contains(working);
        stop.isPending = target.isPending;
        target.isReduceOnly = dice.oneIn(3);
        stop.isReduceOnly = dice.oneIn(3);
        final NewOrderList list = new NewOrderList().instrument(position.market.id).account(position.unit.account);
        send(legs.size() == 3 ? list.otoco(leg(working), leg(target), leg(stop))
            : target.isPending ? list.oto(leg(working), leg(target)) : list.oco(leg(target), leg(stop)),
            () -> admissions.enter("list", legs, null), legs);
    }

    private OrderLeg leg(final Order order) {
        final OrderLeg leg = new OrderLeg().clientOrderId(driver.newId()).side(order.side())
            .quantity(order.position.market.quantity(order.lots)).reduceOnly(order.isReduceOnly);
        order.isLeg = true;
        return (order.isMarket ? leg.stop(order.stopPrice) : leg.limit(order.price)).timeInForce(TimeInForce.GTC);
    }

    private NewSpecialOrder encode(final Order order) {
        final Market market = order.position.market;
        final NewSpecialOrder command = new NewSpecialOrder().instrument(market.id).account(order.position.unit.account)
            .clientOrderId(driver.newId()).side(order.side()).quantity(market.quantity(order.lots));
        if (order.peg != null) {
            command.pegged(order.peg, order.pegOffset).following();
        } else if (order.trigger != null) {
            (order.isMarket ? command.stop(order.stopPrice) : command.stopLimit(order.stopPrice, order.price))
                .triggerOn(order.trigger);
        } else if (order.isMarket) {
            command.market();
        } else {
            command.limit(order.price);
        }
        if (order.peak == 0) {
            command.hidden();
        } else if (order.peak < Long.MAX_VALUE) {
            command.iceberg(market.quantity(order.peak));
        }
        command.minQuantity(market.quantity(order.minLots)).timeInForce(order.timeInForce);
        return order.isReduceOnly ? command.reduceOnly() : command;
    }

    private void send(final Command<?> command, final Runnable decision, final Object... terms) {
        driver.send(EngineFixture.TRADER, command, decision, terms);
    }
}
