package io.everbook.site.replication;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.everbook.protocol.FedRecordsDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.FeedRefusal;
import io.everbook.site.validation.MessageShape;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.security.SecureRandom;

/**
 * Takes the records of the feed that a standby wants, each once and in order. A feed's id is chance, and known to the
 * two sites alone, so that nobody else can put records in. One thread.
 */
public final class StandbyFeedReceiver implements FragmentHandler {
    private static final MessageShape SHAPE = MessageShape.of(FedRecordsDecoder.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FedRecordsDecoder block = new FedRecordsDecoder();
    private final UnsafeBuffer records = new UnsafeBuffer(new byte[StandbyFeedSender.PACKET + RecordDeltaCodec.ROOM]);
    private final RecordDeltaCodec packing = new RecordDeltaCodec();
    private final SecureRandom random = new SecureRandom();
    private final Sink sink;
    private Beacon.Want want = Beacon.Want.NOTHING;
    private FeedRefusal refusal = FeedRefusal.NONE;
    private long next;

    /** Takes records. */
    @FunctionalInterface
    public interface Sink {
        /** {@return false if it takes no more of this feed} */
        boolean onRecord(
            long timeNs, long position, long connection, long checksum, DirectBuffer command, int offset, int length);
    }

    /** Wants nothing yet. */
    public StandbyFeedReceiver(final Sink sink) {
        this.sink = sink;
    }

    /** Wants another feed, or none, in place of the one before. */
    public Beacon.Want open(final int source, final long behind, final long chain) {
        want = source == Beacon.NONE ? Beacon.Want.NOTHING : new Beacon.Want(source, random.nextLong(), behind, chain);
        refusal = FeedRefusal.NONE;
        next = behind + 1;
        return want;
    }

    /** {@return NONE while the feed goes on} */
    public FeedRefusal refusal() {
        return refusal;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header frame) {
        final int blockEnd = SHAPE.measure(buffer, offset, length);
        if (blockEnd == MessageShape.REFUSED || want == Beacon.Want.NOTHING || refusal != FeedRefusal.NONE
            || block.wrapAndApplyHeader(buffer, offset, header).wantId() != want.id()) {
            return;
        }
        if (block.refusal() > 0 && block.refusal() < FeedRefusal.BROKEN.ordinal()) {
            refusal = FeedRefusal.values()[block.refusal()];
        } else if (block.firstSequence() != next || !take(buffer, offset + blockEnd, length - blockEnd)) {
            refusal = FeedRefusal.BROKEN;
        }
    }

    private boolean take(final DirectBuffer buffer, final int offset, final int length) {
        if (length > StandbyFeedSender.PACKET) {
            return false;
        }
        records.putBytes(0, buffer, offset, length);
        packing.clear();
        for (int at = 0; at < length; next++) {
            at = packing.take(records, at, length);
            if (at == RecordDeltaCodec.MALFORMED || !packing.give(sink)) {
                return false;
            }
        }
        return true;
    }
}
