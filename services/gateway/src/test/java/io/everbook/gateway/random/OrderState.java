package io.everbook.gateway.random;

import io.everbook.api.ClientOrderId;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;

import java.util.UUID;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** An order as the engine's events describe it. The oracle changes only a fresh copy. */
final class OrderState {
    final Entry entry;
    UUID clientId;
    long price;
    long quantity;
    long leaves;
    long executed;
    long notional;
    long busted;
    long bustedWhileLive;
    long bustedNotional;
    EndReason end;

    /** What the order was accepted as. */
    record Entry(long id, int session, int instrument, Side side, OrderType type, boolean isQuote) {
    }

    OrderState(final Entry entry) {
        this.entry = entry;
    }

    OrderState copy() {
        final OrderState copy = new OrderState(entry);
        copy.clientId = clientId;
        copy.price = price;
        copy.quantity = quantity;
        copy.leaves = leaves;
        copy.executed = executed;
        copy.notional = notional;
        copy.busted = busted;
        copy.bustedWhileLive = bustedWhileLive;
        copy.bustedNotional = bustedNotional;
        copy.end = end;
        return copy;
    }

    long id() {
        return entry.id();
    }

    boolean isLive() {
        return leaves > 0;
    }

    String symbol() {
        return SandboxMarket.SYMBOLS.get(entry.instrument());
    }

    boolean isNamed(final String name) {
        return name.length() <= 16 ? ClientOrderId.text(clientId).equals(name)
            : UUID.nameUUIDFromBytes(name.getBytes(ISO_8859_1)).equals(clientId);
    }

    @Override
    public String toString() {
        return entry + " at " + price + ", executed " + executed + ", open " + leaves;
    }
}
