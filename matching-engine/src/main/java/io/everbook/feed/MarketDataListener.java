package io.everbook.feed;

import io.everbook.protocol.FeedAuctionDecoder;
import io.everbook.protocol.FeedExtensionEventDecoder;
import io.everbook.protocol.FeedInstrumentDecoder;
import io.everbook.protocol.FeedInstrumentRemovedDecoder;
import io.everbook.protocol.FeedInstrumentTermsDecoder;
import io.everbook.protocol.FeedLevelDecoder;
import io.everbook.protocol.FeedOrderAddedDecoder;
import io.everbook.protocol.FeedOrderReducedDecoder;
import io.everbook.protocol.FeedOrderRemovedDecoder;
import io.everbook.protocol.FeedStateDecoder;
import io.everbook.protocol.FeedStatisticsDecoder;
import io.everbook.protocol.FeedSymbolDecoder;
import io.everbook.protocol.FeedTopDecoder;
import io.everbook.protocol.FeedTradeBustedDecoder;
import io.everbook.protocol.FeedTradeDecoder;
import io.everbook.protocol.MissedTradeDecoder;

/**
 * Receives the messages of a {@link MarketDataReceiver}, each after it has been applied to the book. All methods do
 * nothing by default. A book may be crossed between the messages of one record, so read it in {@link #onEndOfEvent}.
 *
 * <p>Methods are called on the receiver's thread. Decoders and instruments are valid only during the call.
 */
public interface MarketDataListener {
    /**
     * Called when the receiver changes its state.
     *
     * @param before the previous state.
     * @param now the new state.
     * @param why a description of the cause, for logging.
     */
    default void onReceiverState(final ReceiverState before, final ReceiverState now, final String why) {
    }

    /** Called before a snapshot is applied, when all books have been cleared. */
    default void onBooksReset() {
    }

    /**
     * Called when the books are consistent: after the last message of a record or of a snapshot.
     *
     * @param sequence the record's sequence.
     * @param timeNs the record's engine time in nanoseconds since the epoch.
     */
    default void onEndOfEvent(final long sequence, final long timeNs) {
    }

    /**
     * Called when the receiver has recovered from a snapshot instead of retransmitted packets. The books are correct,
     * but the trades in the gap are delivered only if you call {@link MarketDataReceiver#fetchTrades}. After a
     * promotion that lost records the range is unknown, and only {@link #onReceiverState} is called.
     *
     * @param fromSequence the first sequence of the gap.
     * @param toSequence the last sequence of the gap.
     */
    default void onTradesMissed(final long fromSequence, final long toSequence) {
    }

    /**
     * Called for each fetched trade or trade bust, in their original order.
     *
     * @param trade the received message.
     */
    default void onMissedTrade(final MissedTradeDecoder trade) {
    }

    /**
     * Called when a fetch of trades has ended.
     *
     * @param fromSequence the first sequence covered; later than requested if the start of the journal was deleted.
     * @param toSequence the last sequence covered; earlier than requested if the requests failed.
     * @param missing a description of what is missing, or null if all trades were delivered.
     */
    default void onMissedTradesEnd(final long fromSequence, final long toSequence, final String missing) {
    }

    /**
     * Called when an instrument is defined, when its filters change, or when a snapshot introduces it.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onInstrument(final FollowedInstrument instrument, final FeedInstrumentDecoder message) {
    }

    /**
     * Called after an instrument's definition if it has a scale, a tick table or auction price rules.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onInstrumentTerms(final FollowedInstrument instrument, final FeedInstrumentTermsDecoder message) {
    }

    /**
     * Called when an instrument's symbol changes, and after its definition if it has a symbol.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onSymbol(final FollowedInstrument instrument, final FeedSymbolDecoder message) {
    }

    /**
     * Called with an instrument's trading state.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onState(final FollowedInstrument instrument, final FeedStateDecoder message) {
    }

    /**
     * Called when an instrument and its book are removed.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onInstrumentRemoved(
        final FollowedInstrument instrument, final FeedInstrumentRemovedDecoder message) {
    }

    /**
     * Called with an indicative or final auction result.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onAuction(final FollowedInstrument instrument, final FeedAuctionDecoder message) {
    }

    /**
     * Called when a trade is busted or corrected. Updated statistics follow.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onTradeBusted(final FollowedInstrument instrument, final FeedTradeBustedDecoder message) {
    }

    /**
     * Called for each trade, including those that {@link TradeFlags} marks as off-book.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onTrade(final FollowedInstrument instrument, final FeedTradeDecoder message) {
    }

    /**
     * Called with the day's statistics.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onStatistics(final FollowedInstrument instrument, final FeedStatisticsDecoder message) {
    }

    /**
     * Called with the best bid and offer.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onTop(final FollowedInstrument instrument, final FeedTopDecoder message) {
    }

    /**
     * Called with the new state of a price level.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onLevel(final FollowedInstrument instrument, final FeedLevelDecoder message) {
    }

    /**
     * Called when an order is added at the back of its price level.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onOrderAdded(final FollowedInstrument instrument, final FeedOrderAddedDecoder message) {
    }

    /**
     * Called when an order's displayed quantity decreases.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onOrderReduced(final FollowedInstrument instrument, final FeedOrderReducedDecoder message) {
    }

    /**
     * Called when an order is no longer displayed.
     *
     * @param instrument the affected instrument.
     * @param message the received message.
     */
    default void onOrderRemoved(final FollowedInstrument instrument, final FeedOrderRemovedDecoder message) {
    }

    /**
     * Called for each public event of an extension. A snapshot repeats the latest event of each extension, type and
     * instrument, after all instruments.
     *
     * @param message the event.
     */
    default void onExtensionEvent(final FeedExtensionEventDecoder message) {
    }
}
