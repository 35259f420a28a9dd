package io.everbook.gateway.binary;

import io.everbook.api.CancelOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.gateway.sandbox.BinaryClient;
import io.everbook.protocol.FeedInstrumentDecoder;
import io.everbook.protocol.FeedInstrumentTermsDecoder;
import io.everbook.protocol.FeedOrderAddedDecoder;
import io.everbook.protocol.FeedPacketDecoder;
import io.everbook.protocol.FeedStateDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BinaryFeedTest extends BinaryFixture {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @Test
    void shouldBeginWithTheDefinitionsAndTheOrdersByPriorityAfterARestart() {
        final BinaryClient ann = loggedOn(ANN);
        // The last order reuses the slot of the first.
        List.of(order(1, Side.BUY, PRICE), order(2, Side.BUY, PRICE).quantity(2_000_000),
            new CancelOrder().instrument(1).clientOrderId(0, 1), order(3, Side.BUY, PRICE).quantity(3_000_000))
            .forEach(command -> {
                ann.send(command, true);
                ann.receive();
            });
        restart(binaryOnly());

        final List<String> snapshot = messages(subscriber().receive());

        assertThat(snapshot).containsExactly("1: tick 1, lot 1000", "1: terms", "1: CONTINUOUS",
            "added 2000000", "added 3000000", "2: tick 1, lot 1000", "2: terms", "2: CONTINUOUS");
    }

    @Test
    void shouldShowOnlyThePeakOfAnIceberg() {
        final BinaryClient feed = subscriber();
        feed.receive();

        loggedOn(ANN).send(new NewSpecialOrder().instrument(1).clientOrderId(0, 1).side(Side.BUY).limit(PRICE)
            .quantity(9_000_000).iceberg(1_000_000), true);

        assertThat(messages(feed.receive())).containsExactly("added 1000000");
        restart(binaryOnly());
        assertThat(messages(subscriber().receive())).contains("added 1000000").doesNotContain("added 9000000");
    }

    @Test
    void shouldDropASubscriberThatDoesNotReadAndServeTheOthersWithoutAGap() {
        restart(binaryOnly());
        final BinaryClient slow = subscriber();
        final BinaryClient ann = loggedOn(ANN);
        final List<BinaryClient> fast = new ArrayList<>();
        final Map<BinaryClient, Long> lastPackets = new HashMap<>();
        final int burst = 500;
        for (long id = 0; served.gateway().status().connections() != 1 + fast.size() || id < 20 * burst; id += burst) {
            assertThat(id).as("orders before the slow subscriber was dropped").isLessThan(1_000_000);
            if (id % (8 * burst) == 0 && fast.size() < 3) {
                fast.add(subscriber());
            }
            final long first = id;
            LongStream.rangeClosed(1, burst).forEach(
                i -> ann.send(order(first + i, i % 10 < 5 ? Side.BUY : Side.SELL, PRICE), i == burst));
            for (int accepted = 0; accepted < burst;) {
                accepted += ann.receive().templateId() == OrderAcceptedDecoder.TEMPLATE_ID ? 1 : 0;
            }
            fast.forEach(line -> IntStream.range(0, burst).forEach(i -> follow(line, lastPackets)));
            fast.forEach(line -> line.send('R', new byte[0]));
        }

        assertThatThrownBy(() -> Stream.generate(slow::receive).forEach(packet -> { }))
            .cause().isNotInstanceOf(SocketTimeoutException.class);
        assertThat(lastPackets).hasSize(3);
    }

    private void follow(final BinaryClient line, final Map<BinaryClient, Long> lastPackets) {
        final BinaryClient.Packet packet = line.receive();
        final long number = packet.payload().getLong(MessageHeaderDecoder.ENCODED_LENGTH, LITTLE_ENDIAN);
        final Long before = lastPackets.put(line, number);
        if (packet.templateId() == FeedPacketDecoder.TEMPLATE_ID) {
            assertThat(before).isEqualTo(number - 1);
        }
    }

    @Test
    void shouldRejectAResumption() {
        assertThat(ending(connect(served.gateway().binaryFeedPort()).login("", 2)))
            .contains("always begins with a snapshot").endsWith("JS");
    }

    private BinaryClient subscriber() {
        final BinaryClient line = connect(served.gateway().binaryFeedPort()).login("", 1);
        assertThat(line.receive().text()).isEqualTo("%10d%20d".formatted(0, 1));
        return line;
    }

    private List<String> messages(final BinaryClient.Packet packet) {
        final List<String> texts = new ArrayList<>();
        final UnsafeBuffer bytes = packet.payload();
        for (int at = header.encodedLength() + header.wrap(bytes, 0).blockLength(); at < bytes.capacity();
            at += header.encodedLength() + header.blockLength()) {
            texts.add(describe(bytes, at));
        }
        return texts;
    }

    private String describe(final UnsafeBuffer bytes, final int at) {
        switch (header.wrap(bytes, at).templateId()) {
            case FeedInstrumentDecoder.TEMPLATE_ID:
                final FeedInstrumentDecoder listed = new FeedInstrumentDecoder().wrapAndApplyHeader(bytes, at, header);
                return listed.header().instrument() + ": tick " + listed.tickSize() + ", lot " + listed.lotSize();
            case FeedInstrumentTermsDecoder.TEMPLATE_ID:
                return new FeedInstrumentTermsDecoder().wrapAndApplyHeader(bytes, at, header).instrument() + ": terms";
            case FeedStateDecoder.TEMPLATE_ID:
                final FeedStateDecoder state = new FeedStateDecoder().wrapAndApplyHeader(bytes, at, header);
                return state.header().instrument() + ": " + state.state();
            case FeedOrderAddedDecoder.TEMPLATE_ID:
                return "added " + new FeedOrderAddedDecoder().wrapAndApplyHeader(bytes, at, header).quantity();
            default:
                return "template " + header.templateId();
        }
    }
}
