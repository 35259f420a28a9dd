package io.everbook.site.aeron.log;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.logbuffer.Header;
import io.everbook.api.EverbookException;
import io.everbook.embedded.SnapshotFollower.Finished;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ServiceSnapshotDecoder;
import io.everbook.protocol.ServiceSnapshotEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The service's record in a log snapshot. The engine's state is in a separate file (design rule 9).
 *
 * @param sequence of the last record it covers.
 * @param chain that record's checksum.
 * @param epoch of that moment.
 * @param logPosition of the newest log message it covers.
 * @param engineSequence of the newest engine snapshot that was finished then, which names its file; 0: none.
 * @param nextConnection above every connection that was opened until then.
 */
public record ServiceSnapshot(
    long sequence, long chain, long epoch, long logPosition, long engineSequence, long engineHash,
    long nextConnection) {
    /** A placeholder that stands for the end of the journal. */
    public static final ServiceSnapshot END = at(-1, 0);

    private static final int MAX_ATTEMPTS = 10_000;
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + ServiceSnapshotEncoder.BLOCK_LENGTH;

    /** Returns a placeholder for a log that starts after the given record. */
    public static ServiceSnapshot at(final long sequence, final long chain) {
        return new ServiceSnapshot(sequence, chain, 0, 0, -1, 0, 1);
    }

    /** Returns a copy that refers to another engine snapshot. */
    public ServiceSnapshot naming(final Finished engine) {
        return new ServiceSnapshot(
            sequence, chain, epoch, logPosition, engine.sequence(), engine.fullHash(), nextConnection);
    }

    /** Writes this snapshot to Aeron's snapshot publication. */
    public void publish(final ExclusivePublication publication, final IdleStrategy idleStrategy) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);
        new ServiceSnapshotEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .sequence(sequence)
            .chain(chain)
            .epoch(epoch)
            .logPosition(logPosition)
            .engineHash(engineHash)
            .engineSequence(engineSequence)
            .nextConnection(nextConnection);
        long position = 0;
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            position = publication.offer(buffer, 0, LENGTH);
            if (position > 0) {
                return;
            }
            idleStrategy.idle();
        }
        throw new EverbookException("cannot append a record to the log's snapshot, offer=" + position
            + "; check the archive's errors and the free disk space");
    }

    /** Polls the image until it has delivered a snapshot. Aeron's own records before it are skipped. */
    public static ServiceSnapshot read(final Image image, final IdleStrategy idleStrategy) {
        final Reader reader = new Reader();
        while (reader.snapshot == null) {
            final int fragments = image.poll(reader::onFragment, 1);
            if (fragments == 0 && (image.isClosed() || image.isEndOfStream())) {
                throw new EverbookException("the log's snapshot ended before its ServiceSnapshot record");
            }
            idleStrategy.idle(fragments);
        }
        return reader.snapshot;
    }

    private static final class Reader {
        private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
        private final ServiceSnapshotDecoder decoder = new ServiceSnapshotDecoder();
        private ServiceSnapshot snapshot;

        private void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
            messageHeader.wrap(buffer, offset);
            if (messageHeader.schemaId() == SnapshotMarkerDecoder.SCHEMA_ID) {
                return;
            }
            if (messageHeader.schemaId() != ServiceSnapshotDecoder.SCHEMA_ID
                || messageHeader.templateId() != ServiceSnapshotDecoder.TEMPLATE_ID) {
                throw new EverbookException("the log's snapshot holds schema " + messageHeader.schemaId()
                    + " template " + messageHeader.templateId() + " where a ServiceSnapshot was expected");
            }
            decoder.wrapAndApplyHeader(buffer, offset, messageHeader);
            snapshot = new ServiceSnapshot(decoder.sequence(), decoder.chain(), decoder.epoch(),
                decoder.logPosition(), decoder.engineSequence(), decoder.engineHash(),
                decoder.nextConnection());
        }
    }
}
