package io.everbook.site.replication;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.everbook.protocol.FedRecordsDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.FeedRefusal;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.security.SecureRandom;

/**
 * Receives a standby's feed and delivers each record once and in order. The feed's id is random and known only to the
 * two sites, which keeps other senders from injecting records. Not thread safe.
 */
public final class StandbyFeedReceiver implements FragmentHandler {
    private static final MessageShape SHAPE = MessageShape.of(FedRecordsDecoder.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FedRecordsDecoder block = new FedRecordsDecoder();
    private final UnsafeBuffer records = new UnsafeBuffer(new byte[StandbyFeedSender.PACKET + RecordDeltaCodec.ROOM]);
    private final RecordDeltaCodec deltaCodec = new RecordDeltaCodec();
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

    /** Creates a receiver without a feed. */
    public StandbyFeedReceiver(final Sink sink) {
        this.sink = sink;
    }

    /** Replaces the requested feed with a new one, or with none. */
    public Beacon.Want open(final int source, final long behind, final long chain) {
        want = source == Beacon.NONE ? Beacon.Want.NOTHING : new Beacon.Want(source, random.nextLong(), behind, chain);
        refusal = FeedRefusal.NONE;
        next = behind + 1;
        return want;
    }

    /** {@return why the feed has ended, or NONE while it continues} */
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
        deltaCodec.clear();
        for (int at = 0; at < length; next++) {
            at = deltaCodec.take(records, at, length);
            if (at == RecordDeltaCodec.MALFORMED || !deltaCodec.give(sink)) {
                return false;
            }
        }
        return true;
    }
}
