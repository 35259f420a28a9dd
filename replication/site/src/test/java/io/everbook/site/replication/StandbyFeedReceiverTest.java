package io.everbook.site.replication;

import io.everbook.protocol.FedRecordsEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.site.protocol.FeedRefusal;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class StandbyFeedReceiverTest {
    /** Of a record with up to 16 bytes of command, all zeros. */
    private static final int PAIRS = 3;

    private final List<Integer> taken = new ArrayList<>();
    private final StandbyFeedReceiver tap =
        new StandbyFeedReceiver((time, position, connection, sum, command, offset, length) -> taken.add(length));
    private final long id = tap.open(1, 40, 0).id();

    @Test
    void shouldTakeItsOwnFeedInOrderUntilSomethingIsMissing() {
        send(id + 1, 41, 8);
        send(id, 41, 8);
        assertThat(tap.refusal()).isEqualTo(FeedRefusal.NONE);
        send(id, 43, 8);
        send(id, 42, 8);

        assertThat(taken).containsExactly(8);
        assertThat(tap.refusal()).isEqualTo(FeedRefusal.BROKEN);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 17, Short.MAX_VALUE})
    void shouldNotBelieveALengthThatThePacketDoesNotHold(final int claimed) {
        send(id, 41, claimed);

        assertThat(taken).isEmpty();
        assertThat(tap.refusal()).isEqualTo(FeedRefusal.BROKEN);
    }

    private void send(final long feed, final long sequence, final int claimed) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[StandbyFeedSender.BLOCK_END + Short.BYTES + PAIRS]);
        new FedRecordsEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .wantId(feed).firstSequence(sequence);
        message.putShort(StandbyFeedSender.BLOCK_END, (short) claimed, ByteOrder.LITTLE_ENDIAN);
        tap.onFragment(message, 0, message.capacity(), null);
    }
}
