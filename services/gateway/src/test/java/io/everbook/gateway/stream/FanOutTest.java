package io.everbook.gateway.stream;

import io.everbook.testing.Suite;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
class FanOutTest {
    private final EventLoopGroup gateway = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<Client> clients = new ArrayList<>();
    private final List<Client> written = new CopyOnWriteArrayList<>();
    private volatile Runnable onWrite = () -> { };
    private FanOut fanOut;
    private FanOut.Topic topic;

    /** Both ends of a connection on loopback. */
    private final class Client extends ChannelOutboundHandlerAdapter {
        private final CompletableFuture<String> refusal = new CompletableFuture<>();
        private final Socket socket;
        private final SocketWriter writer;
        private volatile String thread;

        private Client(final ServerSocket server) throws IOException {
            final Channel channel = new Bootstrap().group(gateway).channel(NioSocketChannel.class).handler(this)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(1 << 19, 1 << 20))
                .connect(server.getLocalSocketAddress()).syncUninterruptibly().channel();
            channel.pipeline().addLast(new WebSocket13FrameEncoder(false));
            socket = server.accept();
            socket.setSoTimeout(15_000);
            writer = new SocketWriter(channel, (status, reason) -> refusal.complete(reason));
        }

        @Override
        public void write(final ChannelHandlerContext context, final Object bytes, final ChannelPromise promise) {
            thread = Thread.currentThread().getName();
            written.add(this);
            onWrite.run();
            context.write(bytes, promise);
        }

        private void expect(final String... texts) throws IOException {
            final DataInputStream in = new DataInputStream(socket.getInputStream());
            for (final String text : texts) {
                assertThat(in.read()).isEqualTo(0x81);
                final int code = in.read();
                final int length = code < 126 ? code : code == 126 ? in.readChar() : (int) in.readLong();
                assertThat(new String(in.readNBytes(length), UTF_8)).isEqualTo(text);
            }
        }
    }

    @AfterEach
    void close() {
        cycle(fanOut::close);
        clients.forEach(client -> CloseHelper.close(client.socket));
        gateway.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    @Test
    void shouldDeliverFramesOfEveryLengthInOneWriteFromItsOwnThreads() throws IOException {
        subscribe(2, 4);

        broadcast("a".repeat(125), "\u00e9".repeat(63), "c".repeat(65_535), "d".repeat(65_536));

        assertThat(written).containsExactlyInAnyOrderElementsOf(clients);
        assertThat(clients.stream().map(client -> client.thread).distinct()).hasSize(2)
            .allMatch(name -> name.startsWith("gateway-streams"));
    }

    @Test
    void shouldServeTheSubscribersInEveryOrder() throws IOException {
        subscribe(1, 3);
        final Set<List<Client>> orders = new HashSet<>();
        for (int round = 0; round < 1_000 && orders.size() < 6; round++) {
            broadcast("trade");
            orders.add(List.copyOf(written));
        }

        assertThat(orders).hasSize(6);
    }

    @Test
    void shouldDeliverExactlyTheMessagesOfASubscriptionBetweenItsResponses() throws IOException {
        subscribe(1, 2);
        final SocketWriter writer = clients.get(0).writer;

        cycle(() -> {
            topic.publish("1");
            topic.remove(writer);
            writer.send(new TextWebSocketFrame("left"));
            topic.publish("2");
            topic.add(writer);
            writer.send(new TextWebSocketFrame("joined"));
            topic.publish("3");
        });

        clients.get(0).expect("1", "left", "joined", "3");
        clients.get(1).expect("1", "2", "3");
    }

    @Test
    void shouldSendOnlyTheLatestWaitingMessageOfATopicThatConflates() throws IOException {
        subscribe(1, 1);

        cycle(() -> {
            final FanOut.Topic best = fanOut.newTopic(true);
            best.add(clients.get(0).writer);
            List.of("old", "new").forEach(best::publish);
        });

        clients.get(0).expect("new");
    }

    @Test
    void shouldRefuseOnlyTheSubscriberThatDoesNotRead() throws IOException {
        subscribe(1, 2);
        final Client deaf = clients.get(1);
        final String text = "a".repeat(100_000);
        for (int i = 0; i < 1_000 && !deaf.refusal.isDone(); i++) {
            cycle(() -> topic.publish(text));
            clients.get(0).expect(text);
        }

        assertThat(deaf.refusal).isCompletedWithValue("messages are not read fast enough");
        assertThat(clients.get(0).refusal).isNotDone();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldShedTheRestOfARoundThatFallsTooFarBehind() throws Exception {
        subscribe(1, 2);
        onWrite = () -> {
            onWrite = () -> { };
            cycle(() -> topic.publish("a".repeat(DeliveryThread.BACKLOG_MAX)));
        };

        cycle(() -> topic.publish("first"));

        assertThat(CompletableFuture.anyOf(clients.get(0).refusal, clients.get(1).refusal).get(15, TimeUnit.SECONDS))
            .isEqualTo("the gateway has too many subscribers");
    }

    private void subscribe(final int threads, final int count) throws IOException {
        fanOut = new FanOut(threads);
        topic = fanOut.newTopic(false);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            while (clients.size() < count) {
                clients.add(new Client(server));
            }
        }
        cycle(() -> {
            clients.forEach(client -> topic.add(client.writer));
            topic.publish("during the move");
        });
        for (final Client client : clients) {
            client.expect("during the move");
        }
    }

    private void broadcast(final String... texts) throws IOException {
        written.clear();
        cycle(() -> List.of(texts).forEach(topic::publish));
        for (final Client client : clients) {
            client.expect(texts);
        }
    }

    private void cycle(final Runnable work) {
        CompletableFuture.runAsync(() -> {
            work.run();
            fanOut.flush();
        }, gateway).join();
    }
}
