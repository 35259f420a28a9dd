package io.everbook.gateway.stream;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class FanOutTest {
    private long nowNs;
    private long writeNs = 10_000;
    private final FanOut fanOut = new FanOut(() -> nowNs, () -> { });
    private final FanOut.Topic topic = fanOut.newTopic();

    private final class Client implements Subscriber {
        private final List<ByteBuf> buffers = new ArrayList<>();
        private int writes;

        @Override
        public void queue(final ByteBuf frames) {
            buffers.add(frames);
        }

        @Override
        public void flush() {
            writes++;
            nowNs += writeNs;
        }

        private List<String> messages() {
            final EmbeddedChannel decoder = new EmbeddedChannel(new WebSocket13FrameDecoder(false, false, 1 << 20));
            decoder.writeInbound(buffers.toArray());
            buffers.clear();
            final List<String> texts =
                decoder.inboundMessages().stream().map(frame -> ((TextWebSocketFrame) frame).text()).toList();
            decoder.finishAndReleaseAll();
            return texts;
        }
    }

    @AfterEach
    void release() {
        topic.subscribers().forEach(client -> ((Client) client).buffers.forEach(ByteBuf::release));
    }

    @Test
    void shouldShareFramesOfEveryLengthAndWriteOncePerSubscriber() {
        final List<Client> clients = subscribe(3);
        final FanOut.Topic other = fanOut.newTopic();
        other.subscribers().addAll(clients);
        final List<String> texts =
            List.of("a".repeat(125), "\u00e9".repeat(63), "c".repeat(65_535), "d".repeat(65_536), "other");
        texts.subList(0, 4).forEach(topic::publish);
        other.publish("other");

        fanOut.poll();

        final ByteBuf shared = Stream.iterate(clients.get(0).buffers.get(0), Objects::nonNull, ByteBuf::unwrap)
            .reduce((view, viewed) -> viewed).orElseThrow();
        assertThat(shared.refCnt()).isEqualTo(3);
        for (final Client client : clients) {
            assertThat(client.writes).isOne();
            assertThat(client.messages()).isEqualTo(texts);
        }
    }

    @Test
    void shouldKeepToItsShareOfTimeAndLoseNothing() {
        final List<Client> clients = subscribe(1_000);
        final List<String> texts = IntStream.range(0, 2_000).mapToObj(Integer::toString).toList();
        for (final String text : texts) {
            topic.publish(text);
            pollFor(1_000_000);
        }

        assertThat(clients.stream().mapToLong(client -> client.writes * writeNs).sum())
            .isBetween(nowNs / (FanOut.TIME_SHARE + 1), nowNs / (FanOut.TIME_SHARE - 1));
        pollFor(FanOut.ROUND_MAX_NS);
        assertThat(clients.get(999).messages()).isEqualTo(texts);
    }

    @ParameterizedTest
    @CsvSource({"10, 11000000", "2000, 1001000000"})
    void shouldFinishARoundInTimeIfWritesAreSlow(final int count, final long limitNs) {
        writeNs = 200_000;
        final List<Client> clients = subscribe(count);
        topic.publish("one");

        pollFor(limitNs);

        assertThat(clients).allMatch(client -> client.writes == 1);
    }

    @Test
    void shouldNotLetABacklogGrowToTheLimitForSlowReaders() {
        final Client client = subscribe(1).get(0);
        IntStream.range(0, 3).forEach(i -> topic.publish("a".repeat(FanOut.BATCH_MAX / 2)));

        assertThat(client.writes).isOne();
        assertThat(client.messages()).hasSize(3);
    }

    private List<Client> subscribe(final int count) {
        final List<Client> clients = Stream.generate(Client::new).limit(count).toList();
        topic.subscribers().addAll(clients);
        return clients;
    }

    private void pollFor(final long durationNs) {
        for (final long endNs = nowNs + durationNs; nowNs < endNs; nowNs += 100_000) {
            fanOut.poll();
        }
    }
}
