package io.everbook.feed;

import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.FeedExtensionEventDecoder;
import io.everbook.protocol.FeedExtensionEventEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the public events of extensions, and keeps the latest for each extension, type and instrument. It allocates
 * only for the first event of such a combination. Not thread-safe.
 */
final class PublicEvents {
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + FeedExtensionEventEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer current = new UnsafeBuffer(new byte[LENGTH]);
    private final FeedExtensionEventEncoder encoder =
        new FeedExtensionEventEncoder().wrapAndApplyHeader(current, 0, new MessageHeaderEncoder());
    private final FeedExtensionEventDecoder decoder = new FeedExtensionEventDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Long2ObjectHashMap<byte[]> latest = new Long2ObjectHashMap<>();

    /** The map's own order depends on its history, but the snapshots of all publishers must be equal. */
    private final LongArrayList keys = new LongArrayList();

    /** Returns the event as a feed message, which is valid until the next call. */
    DirectBuffer encode(final ExtensionEventDecoder event) {
        encoder.timeNs(event.header().timeNs())
            .extension(event.extension())
            .eventType(event.eventType())
            .instrument(event.instrument());
        for (int i = 0; i < ExtensionEventDecoder.valuesLength(); i++) {
            encoder.values(i, event.values(i));
        }
        return current;
    }

    void keep(final DirectBuffer message, final int offset) {
        decoder.wrapAndApplyHeader(message, offset, header);
        final long key = (long) decoder.instrument() << Integer.SIZE | (long) decoder.extension() << Short.SIZE
            | decoder.eventType();
        if (!latest.containsKey(key)) {
            latest.put(key, new byte[LENGTH]);
            keys.addLong(key);
        }
        message.getBytes(offset, latest.get(key));
    }

    void forget(final int instrument) {
        for (int i = keys.size() - 1; i >= 0; i--) {
            if (keys.getLong(i) >> Integer.SIZE == instrument) {
                latest.remove(keys.removeAt(i));
            }
        }
    }

    void packAll(final Packer out) {
        for (int i = 0; i < keys.size(); i++) {
            out.buffer().putBytes(out.claim(FeedExtensionEventEncoder.BLOCK_LENGTH), latest.get(keys.getLong(i)));
        }
    }
}
