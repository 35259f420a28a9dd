package io.everbook.site.inquiry;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.everbook.protocol.EventReplayRequestDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SiteCopyRequestDecoder;
import io.everbook.protocol.SiteStatusDecoder;
import io.everbook.site.PeerStatus;
import io.everbook.site.aeron.validation.MessageShape;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Arbitrary bytes for what a site asks and is asked outside the log: whatever is of the right shape can be read without
 * an exception, and without reaching beyond the message, which would throw here, where bounds are checked.
 */
class InquiryFuzzTest {
    private static final int RANDOM_INPUTS = 200_000;
    private static final MessageShape STATUS = MessageShape.of(SiteStatusDecoder.class);
    private static final MessageShape REPLAY = MessageShape.of(EventReplayRequestDecoder.class);
    private static final MessageShape COPY = MessageShape.of(SiteCopyRequestDecoder.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @FuzzTest(maxDuration = "2h", maxExecutions = 100_000_000)
    void shouldReadWhatIsOfTheRightShape(final byte[] data) {
        if (fits(STATUS, data)) {
            PeerStatus.decode(new UnsafeBuffer(data), 0, data.length);
        }
        if (fits(REPLAY, data)) {
            ReplayRequest.of(new EventReplayRequestDecoder().wrapAndApplyHeader(new UnsafeBuffer(data), 0, header));
        }
        if (fits(COPY, data)) {
            CopyRequest.of(new SiteCopyRequestDecoder().wrapAndApplyHeader(new UnsafeBuffer(data), 0, header));
        }
    }

    private static boolean fits(final MessageShape shape, final byte[] data) {
        return shape.measure(new UnsafeBuffer(data), 0, data.length) != MessageShape.REFUSED;
    }

    @Test
    void shouldReadWhatIsOfTheRightShapeAmongSeededRandomBytes() {
        final SplittableRandom random = new SplittableRandom(1);
        final int[][] kinds = {
            {SiteStatusDecoder.TEMPLATE_ID, SiteStatusDecoder.BLOCK_LENGTH},
            {EventReplayRequestDecoder.TEMPLATE_ID, EventReplayRequestDecoder.BLOCK_LENGTH},
            {SiteCopyRequestDecoder.TEMPLATE_ID, SiteCopyRequestDecoder.BLOCK_LENGTH}};
        for (int i = 0; i < RANDOM_INPUTS; i++) {
            shouldReadWhatIsOfTheRightShape(message(kinds[random.nextInt(kinds.length)], random));
        }
    }

    /** Of one kind, with a few small lengths and texts behind its block, cut off anywhere. */
    private static byte[] message(final int[] kind, final SplittableRandom random) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[512]);
        message.putShort(0, (short) kind[1]);
        message.putShort(2, (short) kind[0]);
        message.putShort(4, (short) MessageHeaderDecoder.SCHEMA_ID);
        message.putShort(6, (short) MessageHeaderDecoder.SCHEMA_VERSION);
        final int texts = MessageHeaderDecoder.ENCODED_LENGTH + kind[1];
        for (int i = 0; i < 8; i++) {
            message.putInt(texts + random.nextInt(32), random.nextInt(4) == 0 ? random.nextInt() : random.nextInt(16));
        }
        return Arrays.copyOf(message.byteArray(), random.nextInt(texts + 128));
    }
}
