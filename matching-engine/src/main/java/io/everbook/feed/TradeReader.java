package io.everbook.feed;

import io.everbook.api.ClientOrderId;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.api.Trade;
import io.everbook.api.internal.Internal;
import io.everbook.protocol.FillSettledDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TradeBustedDecoder;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives trades from journal records. A fill names no account, so the reader must see every record, either from the
 * first or from a snapshot on. It is not thread-safe.
 *
 * @hidden
 */
@Internal
public final class TradeReader {
    private final OwnerDirectory owners = new OwnerDirectory();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final Fills fills = new Fills();
    private final List<Trade> trades = new ArrayList<>();
    private final List<Trade.Correction> corrections = new ArrayList<>();

    /** Creates a reader that knows no orders. */
    public TradeReader() {
    }

    /**
     * Learns the orders of a snapshot, before any record is read.
     *
     * @param snapshot the snapshot's file.
     * @param journal the journal, which is left at an undefined position.
     * @return false if the snapshot is damaged or belongs to another journal.
     */
    public boolean beginAt(final Path snapshot, final JournalReader journal) {
        return OwnerSnapshot.teachFrom(snapshot, owners, journal);
    }

    /**
     * Reads the next record for its orders alone.
     *
     * @param record the record.
     */
    public void skip(final JournalRecord record) {
        dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), owners);
    }

    /**
     * Reads the next record, and adds to {@link #trades} and {@link #corrections}.
     *
     * @param record the record.
     */
    public void read(final JournalRecord record) {
        skip(record);
        fills.record = record;
        dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), fills);
        fills.completeTrade();
    }

    /** {@return the trades read so far, from which the caller removes those that it has used} */
    public List<Trade> trades() {
        return trades;
    }

    /** {@return the corrections read so far, from which the caller removes those that it has used} */
    public List<Trade.Correction> corrections() {
        return corrections;
    }

    /** Pairs the two fills of each trade. They are adjacent in a record, and each is followed by its fees. */
    private final class Fills implements EventListener {
        private final Trade.Fill[] sides = new Trade.Fill[2];
        private JournalRecord record;
        private int instrument;
        private long tradeId;
        private long price;
        private long quantity;
        private Side aggressor = Side.NULL_VAL;
        private int newest;

        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            if (event.tradeId() != tradeId || event.instrument() != instrument) {
                completeTrade();
            }
            instrument = event.instrument();
            tradeId = event.tradeId();
            price = event.price();
            quantity = event.quantity();
            aggressor = event.liquidity() == Liquidity.TAKER ? event.side() : aggressor;
            newest = event.side() == Side.BUY ? 0 : 1;
            sides[newest] = new Trade.Fill(event.header().session(), Math.max(0, owners.account(event.orderId())),
                event.orderId(), ClientOrderId.uuid(event.clientOrderId()), 0, 0, 0);
        }

        /** Of two such events, the first is the rounding (FEE-2). */
        @Override
        public void onFillSettled(final FillSettledDecoder event) {
            final Trade.Fill fill = sides[newest];
            if (fill != null && event.orderId() == fill.orderId()) {
                sides[newest] = new Trade.Fill(fill.session(), event.account(), fill.orderId(), fill.clientOrderId(),
                    event.fee(), event.asset(), fill.fee());
            }
        }

        @Override
        public void onTradeBusted(final TradeBustedDecoder event) {
            if (event.header().flags().terminal()) {
                corrections.add(new Trade.Correction(
                    record.sequence(), event.instrument(), event.tradeId(), event.correctedPrice()));
            }
        }

        void completeTrade() {
            if (sides[0] != null && sides[1] != null) {
                trades.add(new Trade(record.sequence(), record.timeNs(), instrument, tradeId, price, quantity,
                    aggressor, sides[0], sides[1]));
            } else if (tradeId != 0) {
                throw new EverbookException("record " + record.sequence() + " has only one side of trade " + tradeId);
            }
            sides[0] = null;
            sides[1] = null;
            tradeId = 0;
            aggressor = Side.NULL_VAL;
        }
    }
}
