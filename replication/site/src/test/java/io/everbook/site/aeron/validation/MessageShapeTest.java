package io.everbook.site.aeron.validation;

import io.everbook.protocol.EventReplayRequestDecoder;
import io.everbook.protocol.EventReplayRequestEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteStatusRequestDecoder;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MessageShapeTest {
    private static final int OFFSET = 16;

    private final MessageShape shape = MessageShape.of(EventReplayRequestDecoder.class);
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final int length = request(new byte[5], new byte[3]);

    @Test
    void shouldMeasureAMessageWhateverFollowsIt() {
        assertThat(shape.measure(buffer, OFFSET, length)).isEqualTo(length);
        assertThat(shape.measure(buffer, OFFSET, length + 100)).isEqualTo(length);
    }

    @Test
    void shouldRefuseEveryTruncatedMessage() {
        for (int cut = 0; cut < length; cut++) {
            assertThat(shape.measure(buffer, OFFSET, cut)).as("of %s bytes", cut).isEqualTo(MessageShape.REFUSED);
        }
    }

    @Test
    void shouldRefuseATextThatClaimsMoreThanCame() {
        final int firstText = OFFSET + MessageShape.HEADER_LENGTH + EventReplayRequestDecoder.BLOCK_LENGTH;
        for (final int claimed : new int[] {6 + Integer.BYTES + 3, 1 << 20, Integer.MAX_VALUE, Integer.MIN_VALUE, -1}) {
            buffer.putInt(firstText, claimed);
            assertThat(shape.measure(buffer, OFFSET, length)).as("%s", claimed).isEqualTo(MessageShape.REFUSED);
        }
    }

    @Test
    void shouldRefuseAnotherBlockAndAnotherMessage() {
        assertThat(MessageShape.of(SiteStatusRequestDecoder.class).measure(buffer, OFFSET, length))
            .isEqualTo(MessageShape.REFUSED);
        for (final int block : new int[] {0, EventReplayRequestDecoder.BLOCK_LENGTH - 1, 0xFFFF}) {
            buffer.putShort(OFFSET, (short) block);
            assertThat(shape.measure(buffer, OFFSET, length)).as("%s", block).isEqualTo(MessageShape.REFUSED);
        }
    }

    private int request(final byte[] channel, final byte[] credentials) {
        final EventReplayRequestEncoder encoder = new EventReplayRequestEncoder()
            .wrapAndApplyHeader(buffer, OFFSET, new MessageHeaderEncoder())
            .putResponseChannel(channel, 0, channel.length)
            .putCredentials(credentials, 0, credentials.length);
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }
}
