package io.everbook.feed;

import io.everbook.api.EverbookException;
import io.everbook.api.Xxh64;
import io.everbook.files.AtomicFiles;
import io.everbook.protocol.FeedAssetDecoder;
import io.everbook.protocol.FeedAuctionDecoder;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedExtensionEventDecoder;
import io.everbook.protocol.FeedInstrumentDecoder;
import io.everbook.protocol.FeedInstrumentTermsDecoder;
import io.everbook.protocol.FeedSavedBustWindowDecoder;
import io.everbook.protocol.FeedSavedDecoder;
import io.everbook.protocol.FeedSavedInstrumentDecoder;
import io.everbook.protocol.FeedSavedOrderDecoder;
import io.everbook.protocol.FeedSavedTradeDecoder;
import io.everbook.protocol.FeedStateDecoder;
import io.everbook.protocol.FeedStatisticsDecoder;
import io.everbook.protocol.FeedSymbolDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

import static java.nio.file.StandardOpenOption.READ;

/** Writes and reads the file from which a market data builder resumes. The schema defines its format. */
final class SavedFeed {
    private static final int HASH_LENGTH = Long.BYTES;
    private static final int BUFFER_LENGTH = 1 << 16;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedSavedDecoder saved = new FeedSavedDecoder();
    private final FeedInstrumentDecoder instrument = new FeedInstrumentDecoder();
    private final FeedInstrumentTermsDecoder terms = new FeedInstrumentTermsDecoder();
    private final FeedSymbolDecoder symbol = new FeedSymbolDecoder();
    private final FeedAssetDecoder asset = new FeedAssetDecoder();
    private final FeedStateDecoder state = new FeedStateDecoder();
    private final FeedStatisticsDecoder statistics = new FeedStatisticsDecoder();
    private final FeedAuctionDecoder auction = new FeedAuctionDecoder();
    private final FeedSavedInstrumentDecoder sequences = new FeedSavedInstrumentDecoder();
    private final FeedSavedOrderDecoder order = new FeedSavedOrderDecoder();
    private final FeedSavedTradeDecoder trade = new FeedSavedTradeDecoder();
    private final MarketDataBuilder builder;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);

    private SavedFeed(final MarketDataBuilder builder) {
        this.builder = builder;
    }

    static void write(final MarketDataBuilder builder, final Path file) {
        final Path unfinished = file.resolveSibling(file.getFileName() + ".unfinished");
        try {
            AtomicFiles.write(unfinished, file, channel -> new SavedFeedPacker(
                builder, new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_LENGTH)).pack());
        } catch (final IOException | UncheckedIOException e) {
            throw new EverbookException("cannot save the state of market data to " + file + ": " + e, e);
        }
    }

    static void read(final Path file, final MarketDataBuilder builder) {
        if (builder.sequence() > 0) {
            throw new EverbookException("cannot restore a saved state: market data is already at sequence "
                + builder.sequence());
        }
        try (FileChannel channel = FileChannel.open(file, READ)) {
            final long end = channel.size() - HASH_LENGTH;
            if (end <= 0 || !isSound(fromStart(channel), end)) {
                throw new EverbookException(file + " is damaged: remove it, and restart from the journal's first"
                    + " record");
            }
            new SavedFeed(builder).readParts(fromStart(channel), end);
        } catch (final IOException e) {
            throw new EverbookException("cannot read the state of market data from " + file + ": " + e, e);
        }
    }

    private static DataInputStream fromStart(final FileChannel file) throws IOException {
        return new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0)), BUFFER_LENGTH));
    }

    private static boolean isSound(final DataInputStream in, final long end) throws IOException {
        final Xxh64.Streaming hash = new Xxh64.Streaming();
        final byte[] bytes = new byte[BUFFER_LENGTH];
        for (long left = end; left > 0; left -= bytes.length) {
            final int length = (int) Math.min(left, bytes.length);
            in.readFully(bytes, 0, length);
            hash.update(bytes, 0, length);
        }
        return Long.reverseBytes(in.readLong()) == hash.getValue();
    }

    private void readParts(final DataInputStream in, final long end) throws IOException {
        for (long offset = 0; offset < end; offset += saved.length()) {
            in.readFully(buffer.byteArray(), 0, MessageHeaderDecoder.ENCODED_LENGTH);
            saved.wrapAndApplyHeader(buffer, 0, header);
            in.readFully(buffer.byteArray(), MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength());
            final int messages = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
            in.readFully(buffer.byteArray(), messages, saved.length() - messages);
            readPart(messages, saved.length());
        }
        restoreChannels();
        builder.instruments().forEach(InstrumentFeed::markPublished);
    }

    private void restoreChannels() {
        if (saved.partition() != builder.partition()) {
            throw new EverbookException("market data of partition " + builder.partition() + " cannot resume from a"
                + " state of partition " + saved.partition());
        }
        builder.restore(saved.sequence(), saved.chain());
        builder.channel(FeedChannel.TOP).restore(saved, saved.topPacket(), saved.topGeneration());
        builder.channel(FeedChannel.LEVELS).restore(saved, saved.levelsPacket(), saved.levelsGeneration());
        builder.channel(FeedChannel.ORDERS).restore(saved, saved.ordersPacket(), saved.ordersGeneration());
    }

    private void readPart(final int from, final int to) {
        int offset = from;
        while (offset < to) {
            header.wrap(buffer, offset);
            final int length = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
            readMessage(offset);
            offset += length;
        }
    }

    private void readMessage(final int offset) {
        switch (header.templateId()) {
            case FeedInstrumentDecoder.TEMPLATE_ID -> read(instrument.wrapAndApplyHeader(buffer, offset, header));
            case FeedInstrumentTermsDecoder.TEMPLATE_ID -> read(terms.wrapAndApplyHeader(buffer, offset, header));
            case FeedSymbolDecoder.TEMPLATE_ID -> read(symbol.wrapAndApplyHeader(buffer, offset, header));
            case FeedAssetDecoder.TEMPLATE_ID -> read(asset.wrapAndApplyHeader(buffer, offset, header));
            case FeedStateDecoder.TEMPLATE_ID -> read(state.wrapAndApplyHeader(buffer, offset, header));
            case FeedStatisticsDecoder.TEMPLATE_ID -> read(statistics.wrapAndApplyHeader(buffer, offset, header));
            case FeedAuctionDecoder.TEMPLATE_ID -> read(auction.wrapAndApplyHeader(buffer, offset, header));
            case FeedSavedInstrumentDecoder.TEMPLATE_ID -> read(sequences.wrapAndApplyHeader(buffer, offset, header));
            case FeedSavedOrderDecoder.TEMPLATE_ID -> read(order.wrapAndApplyHeader(buffer, offset, header));
            case FeedExtensionEventDecoder.TEMPLATE_ID -> builder.books().publicEvents().keep(buffer, offset);
            case FeedSavedBustWindowDecoder.TEMPLATE_ID -> builder.books().trades().window(
                new FeedSavedBustWindowDecoder().wrapAndApplyHeader(buffer, offset, header).trades());
            case FeedSavedTradeDecoder.TEMPLATE_ID -> read(trade.wrapAndApplyHeader(buffer, offset, header));
            default -> throw new EverbookException(
                "the saved market data state holds a message template that this release does not support: "
                + header.templateId());
        }
    }

    private void read(final FeedInstrumentDecoder message) {
        final InstrumentFeed feed = new InstrumentFeed(message.header().instrument());
        feed.facts().define(message);
        builder.books().add(feed);
    }

    private void read(final FeedInstrumentTermsDecoder message) {
        find(message.instrument()).facts().define(message.terms());
    }

    private void read(final FeedSymbolDecoder message) {
        find(message.instrument()).facts().symbol(message.symbol());
    }

    private void read(final FeedAssetDecoder message) {
        builder.books().assets().put(message.asset(), AssetFacts.of(message));
    }

    private void read(final FeedStateDecoder message) {
        find(message.header().instrument()).facts().state(message.state(), message.reason());
    }

    private void read(final FeedStatisticsDecoder message) {
        final InstrumentFeed feed = find(message.header().instrument());
        feed.settled().set(message);
        feed.facts().statistics().set(message);
    }

    private void read(final FeedAuctionDecoder message) {
        find(message.header().instrument()).facts().auction().set(message);
    }

    private void read(final FeedSavedTradeDecoder message) {
        builder.books().trades().restore(find(message.instrument()), message);
    }

    private void read(final FeedSavedInstrumentDecoder message) {
        final InstrumentFeed feed = find(message.instrument());
        feed.sequence(FeedChannel.TOP, message.topSequence());
        feed.sequence(FeedChannel.LEVELS, message.levelsSequence());
        feed.sequence(FeedChannel.ORDERS, message.ordersSequence());
    }

    private void read(final FeedSavedOrderDecoder message) {
        find(message.instrument()).orders().add(
            message.orderId(), message.displayId(), message.side(), message.price(), message.quantity());
    }

    private InstrumentFeed find(final int instrumentId) {
        return builder.books().find(instrumentId);
    }
}
