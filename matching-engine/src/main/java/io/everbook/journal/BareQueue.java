package io.everbook.journal;

import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.bytes.PointerBytesStore;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * A plain Chronicle Queue with the journal's settings, which is the baseline of the journal benchmark. It neither
 * validates nor syncs messages. It is not thread-safe and does not allocate per message.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. It has no replacement.
 *
 * @hidden
 */
public final class BareQueue implements AutoCloseable {
    private final PointerBytesStore bytes = BytesStore.nativePointer();
    private final SingleChronicleQueue queue;
    private final ExcerptAppender appender;

    private BareQueue(final SingleChronicleQueue queue) {
        this.queue = queue;
        appender = queue.createAppender();
        appender.singleThreadedCheckDisabled(true);
    }

    /**
     * Creates a queue.
     *
     * @param config the journal settings, whose directory must exist.
     * @return the queue, which the caller must close.
     */
    public static BareQueue open(final JournalConfig config) {
        return new BareQueue(QueueFiles.writable(config, System::currentTimeMillis));
    }

    /**
     * Appends a message with Chronicle's fastest method for off-heap data.
     *
     * @param buffer the off-heap buffer that holds the message.
     * @param offset the offset of the first byte.
     * @param length the length in bytes.
     */
    public void append(final DirectBuffer buffer, final int offset, final int length) {
        bytes.set(buffer.addressOffset() + offset, length);
        appender.writeBytes(bytes);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(appender, queue);
    }
}
