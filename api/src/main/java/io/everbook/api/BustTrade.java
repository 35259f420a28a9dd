package io.everbook.api;

import io.everbook.protocol.BustTradeEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Busts or corrects a trade of the command's instrument (BST-1): balances and fees follow, orders aren't restored.
 * Answered by TradeBusted, which each side is told too, or by CommandRejected. Needs the MARKET_OPS role.
 *
 * <p>{@link SetBustWindow} sets how far back it reaches.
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
     * Makes the trade one that never was.
     *
     * @param tradeId the instrument's count of its trades.
     * @return this.
     */
    public BustTrade bust(final long tradeId) {
        this.tradeId = tradeId;
        this.price = BustTradeEncoder.priceNullValue();
        return this;
    }

    /**
     * Gives the trade another price.
     *
     * @param tradeId the instrument's count of its trades.
     * @param price whole ticks, in the instrument's price unit.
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
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .tradeId(tradeId)
            .price(price);
        return encoder.header();
    }

    @Override
    BustTrade self() {
        return this;
    }
}
