package io.everbook.feed;

import io.everbook.protocol.AuctionStage;
import io.everbook.protocol.FeedAuctionDecoder;
import io.everbook.protocol.FeedAuctionEncoder;

/**
 * A live view of an instrument's latest indicative or final auction result (AUC-1, AUC-3). Read it on the receiver's
 * thread.
 */
public final class AuctionFacts {
    /** The value that represents the absence of a price. */
    public static final long NO_PRICE = FeedAuctionDecoder.priceNullValue();

    private AuctionStage stage = AuctionStage.NULL_VAL;
    private long price = NO_PRICE;
    private long quantity;
    private long imbalance;

    AuctionFacts() {
    }

    void set(final AuctionStage newStage, final long newPrice, final long newQuantity, final long newImbalance) {
        stage = newStage;
        price = newPrice;
        quantity = newQuantity;
        imbalance = newImbalance;
    }

    void set(final FeedAuctionDecoder from) {
        set(FeedInput.stage(from.stageRaw()), from.price(), from.quantity(), from.imbalance());
    }

    void encode(final FeedAuctionEncoder to) {
        to.stage(stage).price(price).quantity(quantity).imbalance(imbalance);
    }

    /** {@return whether the result is indicative or final, or NULL_VAL if none has been published yet} */
    public AuctionStage stage() {
        return stage;
    }

    /** {@return the auction price in price units, or {@link #NO_PRICE} if nothing can trade} */
    public long price() {
        return price;
    }

    /** {@return the quantity that trades at the auction price, in quantity units} */
    public long quantity() {
        return quantity;
    }

    /** {@return the buy quantity minus the sell quantity at the auction price, in quantity units} */
    public long imbalance() {
        return imbalance;
    }
}
