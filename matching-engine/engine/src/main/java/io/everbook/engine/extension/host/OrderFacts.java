package io.everbook.engine.extension.host;

import io.everbook.api.extension.OrderView;
import io.everbook.protocol.Side;

/** The reusable view of an order that is passed to an extension. It is filled before each call. */
public final class OrderFacts implements OrderView {
    public int account;
    public int instrument;
    public Side side;
    public long quantity;
    public long value;
    public long fee;
    public long replacedQuantity;
    public long replacedValue;
    public boolean isReduceOnly;
    public boolean isParked;

    @Override
    public int account() {
        return account;
    }

    @Override
    public int instrument() {
        return instrument;
    }

    @Override
    public Side side() {
        return side;
    }

    @Override
    public long quantity() {
        return quantity;
    }

    @Override
    public long value() {
        return value;
    }

    @Override
    public long fee() {
        return fee;
    }

    @Override
    public long replacedQuantity() {
        return replacedQuantity;
    }

    @Override
    public long replacedValue() {
        return replacedValue;
    }

    @Override
    public boolean isReduceOnly() {
        return isReduceOnly;
    }

    @Override
    public boolean isParked() {
        return isParked;
    }
}
