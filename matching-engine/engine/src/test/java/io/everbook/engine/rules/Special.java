package io.everbook.engine.rules;

import io.everbook.engine.reference.ClientId;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.engine.reference.Exchange;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.TimeInForce;

import static io.everbook.engine.reference.CommandBytes.NULL;
import static io.everbook.engine.reference.CommandBytes.NULL_ENUM;

/**
 * A special order of the hand-written cases, and the lists made of several. Good till cancelled, of the exchange's
 * instrument; a limit order where a price is given, else a market order.
 */
final class Special {
    /** Bits of the order's execInst. */
    static final int POST_ONLY = 1;
    static final int SLIDE = 2;
    static final int REST_AT_PROTECTION = 4;

    final CommandBytes command = CommandBytes.of(CommandBytes.NEW_SPECIAL_ORDER, 0, Exchange.INSTRUMENT, 0)
        .putI64(64, NULL).putI64(80, NULL).putI64(88, NULL).putI64(96, NULL).putI64(120, NULL)
        .putU8(145, OrderType.MARKET.value()).putU8(146, TimeInForce.GTC.value())
        .putU8(148, NULL_ENUM).putU8(149, NULL_ENUM);

    private Special(final int clientId, final long quantity, final int side) {
        command.put(48, new ClientId(0, clientId)).putI64(72, quantity).putU8(144, side);
    }

    static Special buy(final int clientId, final long quantity) {
        return new Special(clientId, quantity, 1);
    }

    static Special sell(final int clientId, final long quantity) {
        return new Special(clientId, quantity, 2);
    }

    Special at(final long price) {
        command.putI64(64, price);
        return command.u8(145) == OrderType.MARKET.value() ? type(OrderType.LIMIT) : this;
    }

    Special type(final OrderType type) {
        command.putU8(145, type.value());
        return this;
    }

    Special stop(final OrderType type, final long stopPrice) {
        command.putI64(88, stopPrice);
        return type(type);
    }

    Special trailing(final OrderType type, final int basisPoints) {
        command.putI32(136, basisPoints);
        return type(type);
    }

    Special following(final long stopPrice) {
        command.putI64(88, stopPrice);
        return this;
    }

    Special pegged(final PegPrice price, final long offset) {
        command.putU8(149, price.value()).putI64(128, offset);
        return type(OrderType.PEGGED);
    }

    Special showing(final long quantity) {
        command.putI64(96, quantity);
        return this;
    }

    Special atLeast(final long quantity) {
        command.putI64(104, quantity);
        return this;
    }

    Special until(final long timeNs) {
        command.putI64(112, timeNs);
        return time(TimeInForce.GTD);
    }

    Special time(final TimeInForce time) {
        command.putU8(146, time.value());
        return this;
    }

    /** Instead of a quantity. */
    Special forAmount(final long quoteAmount) {
        command.putI64(72, NULL).putI64(80, quoteAmount);
        return this;
    }

    Special protectedBy(final long distance) {
        command.putI64(120, distance);
        return this;
    }

    Special flags(final int execInst) {
        command.putU8(147, execInst);
        return this;
    }

    Special preventing(final SelfTradePrevention mode) {
        command.putU8(148, mode.value());
        return this;
    }

    /** A list of the given contingency; a third order where it has one. */
    static CommandBytes list(final int contingency, final Special... orders) {
        final CommandBytes list = CommandBytes.of(CommandBytes.NEW_ORDER_LIST, 0, Exchange.INSTRUMENT, 0)
            .putU8(48, contingency);
        for (int i = 0; i < orders.length; i++) {
            final CommandBytes order = orders[i].command;
            final int at = 56 + 48 * i;
            list.putI64(at, order.i64(48)).putI64(at + 8, order.i64(56)).putI64(at + 16, order.i64(64))
                .putI64(at + 24, order.i64(88)).putI64(at + 32, order.i64(72)).putU8(at + 40, order.u8(144))
                .putU8(at + 41, order.u8(145)).putU8(at + 42, order.u8(146)).putU8(at + 43, order.u8(147));
        }
        return list;
    }
}
