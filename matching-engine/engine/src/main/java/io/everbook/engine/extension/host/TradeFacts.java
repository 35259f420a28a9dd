package io.everbook.engine.extension.host;

import io.everbook.api.extension.TradeView;
import io.everbook.protocol.Side;

/** The reusable view of a trade that is passed to an extension. Side 0 is the buyer and side 1 the seller. */
public final class TradeFacts implements TradeView {
    private final int[] accounts = new int[2];
    private final long[] fees = new long[2];
    private final int[] tags = new int[2];
    private TradeView.Kind kind;
    private int instrument;
    private long tradeId;
    private long price;
    private long quantity;
    private Side takerSide;

    /** Describes a trade, apart from its sides. */
    public void describe(
        final TradeView.Kind kind, final int instrument, final long tradeId, final long price, final long quantity,
        final Side takerSide) {
        this.kind = kind;
        this.instrument = instrument;
        this.tradeId = tradeId;
        this.price = price;
        this.quantity = quantity;
        this.takerSide = takerSide;
    }

    /** Describes one side. */
    public void party(final int side, final int account, final long fee, final int tag) {
        accounts[side] = account;
        fees[side] = fee;
        tags[side] = tag;
    }

    @Override
    public TradeView.Kind kind() {
        return kind;
    }

    @Override
    public int instrument() {
        return instrument;
    }

    @Override
    public long tradeId() {
        return tradeId;
    }

    @Override
    public long price() {
        return price;
    }

    @Override
    public long quantity() {
        return quantity;
    }

    @Override
    public Side takerSide() {
        return takerSide;
    }

    @Override
    public int account(final Side side) {
        return accounts[side.ordinal()];
    }

    @Override
    public long fee(final Side side) {
        return fees[side.ordinal()];
    }

    @Override
    public int tag(final Side side) {
        return tags[side.ordinal()];
    }
}
