package io.everbook.site.aeron.validation;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.SplittableRandom;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Arbitrary packets to one stream of a port, as strangers may send them: whoever reads the stream finds frames that lie
 * in their term, and the decoders that Aeron reads them with never reach beyond a message. Each input is a row of
 * packets: mostly frames at a few places with a message of the ingress, changed by some bytes of the input.
 */
class FrameFuzzTest {
    private static final int RANDOM_INPUTS = 20_000;
    private static final long ALL_INPUTS = 10_000_000;
    private static final int PLACES = 16;
    private static final int WHOLE = 0xC0;
    private static final int BEGIN = 0x80;
    private static final int[][] KINDS = {
        {SessionConnectRequestDecoder.TEMPLATE_ID, SessionConnectRequestDecoder.BLOCK_LENGTH},
        {ChallengeResponseDecoder.TEMPLATE_ID, ChallengeResponseDecoder.BLOCK_LENGTH},
        {AdminRequestDecoder.TEMPLATE_ID, AdminRequestDecoder.BLOCK_LENGTH}};

    @FuzzTest(maxDuration = "2h", maxExecutions = ALL_INPUTS)
    void shouldLeaveNothingToReadThatIsNotThere(final byte[] data) {
        final GuardedTerm term = new GuardedTerm();
        int next = 0;
        while (next < data.length) {
            final int end = Math.min(data.length, next + 1 + (data[next] & 0x3F));
            term.receive(packet(Arrays.copyOfRange(data, next, end)));
            next = end;
        }
        term.read(BEGIN).forEach(FrameFuzzTest::decode);
    }

    private static byte[] packet(final byte[] input) {
        final byte[] message = new byte[24 + 3 * input.length];
        final int[] kind = KINDS[input.length % KINDS.length];
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        buffer.putShort(0, (short) kind[1]);
        buffer.putShort(2, (short) kind[0]);
        buffer.putShort(4, (short) MessageHeaderDecoder.SCHEMA_ID);
        buffer.putShort(6, (short) MessageHeaderDecoder.SCHEMA_VERSION);
        final int place = input.length > 1 ? (input[1] & PLACES - 1) * 32 : 0;
        final byte[] frame = GuardedTerm.frame(place, WHOLE, message);
        for (int i = 2; i + 1 < input.length; i += 2) {
            frame[(input[i] & 0xFF) % frame.length] = input[i + 1];
        }
        return frame;
    }

    /** As Aeron does; what reaches beyond the message throws here, where bounds are checked. */
    private static void decode(final byte[] message) {
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        switch (header.wrap(buffer, 0).templateId()) {
            case SessionConnectRequestDecoder.TEMPLATE_ID ->
                read(new SessionConnectRequestDecoder().wrapAndApplyHeader(buffer, 0, header));
            case ChallengeResponseDecoder.TEMPLATE_ID ->
                read(new ChallengeResponseDecoder().wrapAndApplyHeader(buffer, 0, header));
            case AdminRequestDecoder.TEMPLATE_ID ->
                new AdminRequestDecoder().wrapAndApplyHeader(buffer, 0, header).wrapPayload(new UnsafeBuffer());
            default -> assertThat(message).hasSizeGreaterThanOrEqualTo(MessageHeaderDecoder.ENCODED_LENGTH);
        }
    }

    /** Its text holds every field. */
    private static void read(final Object message) {
        assertThat(message.toString()).isNotEmpty();
    }

    @Test
    void shouldLeaveNothingToReadThatIsNotThereOfSeededRandomPackets() {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < RANDOM_INPUTS; i++) {
            final byte[] data = new byte[random.nextInt(200)];
            random.nextBytes(data);
            shouldLeaveNothingToReadThatIsNotThere(data);
        }
    }
}
