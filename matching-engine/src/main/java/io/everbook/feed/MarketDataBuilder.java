package io.everbook.feed;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.api.internal.Internal;
import io.everbook.protocol.DefineAssetDecoder;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedInstrumentDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentTermsDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SetBustWindowDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;

import java.util.List;

/**
 * Converts journal records into numbered market data packets for each channel (MDT-1). The packets depend only on the
 * records, so all sites produce identical packets, and all published data is committed.
 *
 * <p>The builder needs every record, from the first one or from a saved state. It is not thread-safe and does not
 * allocate in steady state.
 */
public final class MarketDataBuilder {
    private static final FeedChannel[] CHANNELS = {FeedChannel.TOP, FeedChannel.LEVELS, FeedChannel.ORDERS};
    private static final FeedBook EMPTY = new Levels();

    private final EventDispatcher dispatcher = new EventDispatcher();
    private final RecordPacker[] channels = new RecordPacker[CHANNELS.length];
    private final BookKeeper books;
    private final int partition;
    private long sequence;
    private long chain;
    /** A builder that begins late has no complete statistics, so it spends no memory on correcting them. */
    private boolean hasAllTrades = true;
    /** Initial orders have lost their display ids. Their new ones are below all execution ids. */
    private long initialDisplayId = Long.MIN_VALUE / 2;

    /**
     * Creates a builder that expects the journal's first record.
     *
     * @param partition the journal's partition id.
     * @param sink receives the packets on the thread that calls {@link #onRecord}.
     */
    public MarketDataBuilder(final int partition, final PacketSink sink) {
        this(partition, sink, (instrument, side, price, quantity, orders, isNew) -> { });
    }

    /**
     * Creates a builder for a caller that reads its books.
     *
     * @param partition the journal's partition id.
     * @param sink receives the packets.
     * @param listener receives the changes of levels.
     * @hidden
     */
    @Internal
    public MarketDataBuilder(final int partition, final PacketSink sink, final LevelListener listener) {
        this.partition = partition;
        for (int i = 0; i < channels.length; i++) {
            channels[i] = new RecordPacker(partition, CHANNELS[i], sink);
        }
        books = new BookKeeper(new BookChanges(channels, listener));
    }

    /**
     * Applies a record and passes the resulting packets to the sink.
     *
     * @param record the record with the next sequence.
     * @throws EverbookException if the record is out of sequence or inconsistent with earlier records.
     */
    public void onRecord(final JournalRecord record) {
        if (record.sequence() != sequence + 1) {
            throw new EverbookException("market data is at sequence " + sequence + " and cannot apply sequence "
                + record.sequence() + ": every record is needed, in order");
        }
        sequence = record.sequence();
        chain = record.checksum();
        for (final RecordPacker channel : channels) {
            channel.begin(record);
        }
        books.begin(sequence, record.timeNs());
        dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), books);
        books.end();
        if (books.hasAccepted(DefineAssetDecoder.TEMPLATE_ID)) {
            final DefineAssetDecoder command = new DefineAssetDecoder()
                .wrapAndApplyHeader(record.buffer(), record.commandOffset(), new MessageHeaderDecoder());
            books.defineAsset(command.asset(), command.decimals());
        } else if (books.hasAccepted(SetBustWindowDecoder.TEMPLATE_ID) && hasAllTrades) {
            books.trades().window(new SetBustWindowDecoder()
                .wrapAndApplyHeader(record.buffer(), record.commandOffset(), new MessageHeaderDecoder()).trades());
        }
        for (final RecordPacker channel : channels) {
            channel.end();
        }
    }

    /** {@return the sequence of the last applied record, or 0 if there is none} */
    public long sequence() {
        return sequence;
    }

    /**
     * Returns the number of a channel's latest packet.
     *
     * @param channel the channel.
     * @return the packet number, or 0 if there is none.
     */
    public long packetNumber(final FeedChannel channel) {
        return channel(channel).packetNumber();
    }

    /**
     * Encodes a heartbeat with a channel's position, from which receivers detect lost packets.
     *
     * @param channel the channel.
     * @param sink receives one FeedHeartbeat.
     */
    public void heartbeat(final FeedChannel channel, final PacketSink sink) {
        channel(channel).heartbeat(sink);
    }

    /**
     * Starts after a given record, with books from another source such as an engine snapshot. Call {@link #begunWith}
     * for each instrument and order. Later packets have the correct content, but their numbers differ from those of the
     * public feed.
     *
     * @param lastSequence the sequence of the last record that the books include.
     */
    public void beginBehind(final long lastSequence) {
        sequence = lastSequence;
        hasAllTrades = false;
    }

    /**
     * Starts like {@link #beginBehind(long)}, for a caller that publishes the packets. They have no statistics, which
     * would be incomplete.
     *
     * @param lastSequence the sequence of the last record that the books include.
     * @param timeNs the time of that record.
     * @param epoch its epoch.
     * @hidden
     */
    @Internal
    public void beginBehind(final long lastSequence, final long timeNs, final long epoch) {
        beginBehind(lastSequence);
        for (final RecordPacker channel : channels) {
            channel.beginBehind(lastSequence, timeNs, epoch);
        }
    }

    /**
     * Adds an instrument with its definition to the initial state.
     *
     * @param definition its id and filters.
     * @param terms its terms, or null.
     * @param symbol its symbol, or an empty string.
     * @param state its trading state.
     * @hidden
     */
    @Internal
    public void begunWith(
        final FeedInstrumentDecoder definition, final InstrumentTermsDecoder terms, final String symbol,
        final InstrumentState state) {
        final InstrumentFeed feed = new InstrumentFeed(definition.header().instrument());
        feed.facts().define(definition);
        if (terms != null) {
            feed.facts().define(terms);
        }
        feed.facts().symbol(symbol);
        feed.facts().state(state, StateReason.NULL_VAL);
        books.add(feed);
    }

    /**
     * Adds an asset to the initial state.
     *
     * @param id the asset id.
     * @param name its name, or an empty string.
     * @param decimals its decimal places, or -1 if it has not been defined.
     * @hidden
     */
    @Internal
    public void begunWithAsset(final int id, final String name, final int decimals) {
        books.assets().put(id, new AssetFacts(id, name, decimals));
    }

    /**
     * Encodes a channel's state after the last record.
     *
     * @param channel the channel.
     * @param sink receives the parts in order.
     * @hidden
     */
    @Internal
    public void snapshot(final FeedChannel channel, final PacketSink sink) {
        final FrozenSnapshot snapshot = new FrozenSnapshot();
        new SnapshotPacker(channel(channel), books).take(snapshot);
        for (int i = 0; i < snapshot.count(); i++) {
            sink.packet(channel, snapshot.part(i), 0, snapshot.length(i));
        }
    }

    /**
     * Adds an instrument to the initial state after {@link #beginBehind}.
     *
     * @param instrument the instrument id.
     */
    public void begunWith(final int instrument) {
        books.add(new InstrumentFeed(instrument));
    }

    /**
     * Adds a displayed order to the end of its level in the initial state after {@link #beginBehind}.
     *
     * @param instrument the id of an instrument that has been added.
     * @param orderId the exchange order id.
     * @param side the order's side.
     * @param price the limit price in price units.
     * @param quantity the displayed quantity in quantity units.
     */
    public void begunWith(
        final int instrument, final long orderId, final Side side, final long price, final long quantity) {
        final InstrumentFeed feed = books.find(instrument);
        feed.orders().add(orderId, initialDisplayId++, side, price, quantity);
        final PriceLevels levels = feed.orders().levels().side(side);
        feed.published().side(side).set(price, levels.quantity(levels.find(price)), levels.count(levels.find(price)));
    }

    /**
     * Returns the published levels of an instrument.
     *
     * @param instrument the instrument id.
     * @return a view that is valid until the next record; it is empty if there is no such instrument.
     * @hidden
     */
    @Internal
    public FeedBook book(final int instrument) {
        final InstrumentFeed feed = books.find(instrument);
        return feed == null ? EMPTY : feed.published();
    }

    int partition() {
        return partition;
    }

    /** Returns the checksum of the last applied record. */
    long chain() {
        return chain;
    }

    void restore(final long savedSequence, final long savedChain) {
        sequence = savedSequence;
        chain = savedChain;
    }

    BookKeeper books() {
        return books;
    }

    RecordPacker channel(final FeedChannel channel) {
        return channels[channel.value() - 1];
    }

    List<InstrumentFeed> instruments() {
        return books.instruments();
    }
}
