package io.everbook.feed;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.MissedTradeEncoder;
import io.everbook.protocol.MissedTradesEncoder;
import io.everbook.protocol.MissedTradesRequestDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TradeBustedDecoder;

/**
 * Reads past trades from the journal and packs them. A response covers at most {@link #RECORDS_MAX} records and
 * {@link #TRADES_MAX} trades, so that it does not delay other subscribers.
 */
final class TradesPacker extends Packer implements EventListener {
    static final int RECORDS_MAX = 4096;
    static final int TRADES_MAX = 1024;

    private static final long NO_PRICE = MissedTradeEncoder.correctedPriceNullValue();

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final MissedTradesEncoder packet = new MissedTradesEncoder();
    private final MissedTradeEncoder trade = new MissedTradeEncoder();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final JournalReader reader;
    private final int partition;
    private PacketSink sink;
    private long firstSequence;
    private long fromSequence;
    private int fromTrade;
    private long sequence;
    private int place;
    private long timeNs;
    private int counted;
    private int packed;

    TradesPacker(final JournalReader reader, final int partition, final FeedChannel channel) {
        super(channel, MissedTradesEncoder.BLOCK_LENGTH);
        this.reader = reader;
        this.partition = partition;
    }

    /** Responds with the trades up to a record, and restores the reader's position. */
    void answer(final MissedTradesRequestDecoder request, final long last, final PacketSink answer) {
        final long back = reader.nextSequence();
        sink = answer;
        packed = 0;
        firstSequence = Math.max(1, reader.firstSequence());
        begin(request);
        try {
            packTrades(Math.min(request.toSequence(), last));
        } finally {
            flush(true);
            reader.seek(back);
        }
    }

    private void begin(final MissedTradesRequestDecoder request) {
        sequence = Math.max(request.fromSequence(), firstSequence);
        place = sequence == request.fromSequence() ? Math.max(0, request.fromTrade()) : 0;
        fromSequence = sequence;
        fromTrade = place;
    }

    private void packTrades(final long to) {
        if (sequence <= to) {
            reader.seek(sequence);
        }
        for (int records = 0; records < RECORDS_MAX && sequence <= to && packed < TRADES_MAX; records++) {
            packTrades(reader.next());
        }
    }

    private void packTrades(final JournalRecord record) {
        timeNs = record.timeNs();
        counted = 0;
        dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), this);
        if (place >= counted) {
            sequence++;
            place = 0;
        }
    }

    /** Reports a trade as {@link BookKeeper} does live: from the taker's event, or else the buyer's. */
    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        final boolean aggressor = event.liquidity() == Liquidity.TAKER;
        if ((aggressor || event.liquidity() != Liquidity.MAKER && event.side() == Side.BUY) && isNext()) {
            NamedFields.tradeFlags(add(event.instrument(), event.tradeId(), event.price(), event.quantity())
                .correctedPrice(NO_PRICE)
                .aggressorSide(aggressor ? event.side() : Side.NULL_VAL)
                .busted((short) 0), TradeFlags.of(event));
        }
    }

    @Override
    public void onTradeBusted(final TradeBustedDecoder event) {
        if (event.orderId() == 0 && isNext()) {
            add(event.instrument(), event.tradeId(), event.price(), event.quantity())
                .correctedPrice(event.correctedPrice())
                .aggressorSide(Side.NULL_VAL)
                .busted((short) 1);
        }
    }

    private boolean isNext() {
        return counted++ == place && packed < TRADES_MAX;
    }

    private MissedTradeEncoder add(final int instrument, final long tradeId, final long price, final long quantity) {
        final int offset = claim(MissedTradeEncoder.BLOCK_LENGTH);
        place++;
        packed++;
        return trade.wrapAndApplyHeader(buffer(), offset, messageHeader)
            .sequence(sequence)
            .timeNs(timeNs)
            .tradeId(tradeId)
            .price(price)
            .quantity(quantity)
            .instrument(instrument)
            .pad1(0);
    }

    /** Its messages have no number of their own. */
    @Override
    long sequence(final InstrumentFeed instrument) {
        return 0;
    }

    @Override
    void complete(final int length, final boolean last) {
        packet.wrapAndApplyHeader(buffer(), 0, messageHeader)
            .fromSequence(fromSequence)
            .nextSequence(sequence)
            .firstSequence(firstSequence)
            .fromTrade(fromTrade)
            .nextTrade(place)
            .partition(partition)
            .channel(channel())
            .endOfAnswer((short) (last ? 1 : 0))
            .pad1(0);
        fromSequence = sequence;
        fromTrade = place;
        sink.packet(channel(), buffer(), 0, length);
    }
}
