package io.everbook.api;

import io.everbook.protocol.BustTradeEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Busts or corrects a trade in the command's instrument (BST-1). Balances and fees are adjusted, but the orders are not
 * restored. {@link SetBustWindow} sets how many recent trades can be busted.
 *
 * <p>The response is TradeBusted, which both sides of the trade also receive, or CommandRejected. The command requires
 * the MARKET_OPS role.
 */
public final class BustTrade extends Command<BustTrade> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final BustTradeEncoder encoder = new BustTradeEncoder();
    private long tradeId;
    private long price = BustTradeEncoder.priceNullValue();

    /**
     * Creates the command with every field at its default.
     */
    public BustTrade() {
    }

    /**
     * Makes the command cancel a trade.
     *
     * @param tradeId the trade id, which is counted per instrument.
     * @return this.
     */
    public BustTrade bust(final long tradeId) {
        this.tradeId = tradeId;
        this.price = BustTradeEncoder.priceNullValue();
        return this;
    }

    /**
     * Makes the command correct the price of a trade.
     *
     * @param tradeId the trade id, which is counted per instrument.
     * @param price the new price in price units; must be a multiple of the tick size.
     * @return this.
     */
    public BustTrade correct(final long tradeId, final long price) {
        this.tradeId = tradeId;
        this.price = price;
        return this;
    }

    @Override
    public int templateId() {
        return BustTradeEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return BustTradeEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .tradeId(tradeId)
            .price(price);
    }

    @Override
    BustTrade self() {
        return this;
    }
}
