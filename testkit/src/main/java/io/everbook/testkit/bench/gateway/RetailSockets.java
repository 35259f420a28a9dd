package io.everbook.testkit.bench.gateway;

import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.testkit.process.Waiting;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The WebSockets of the retail benchmark's customers and market data subscribers. One thread reads every frame of all
 * of them, responds to pings and counts the trades. A closed connection invalidates the measurement.
 */
final class RetailSockets implements AutoCloseable {
    static final List<String> STREAMS = List.of("trade", "depth", "bookTicker", "kline_1m", "ticker");

    private static final long TRADE_PREFIX = ByteBuffer.wrap("{\"e\":\"tr".getBytes(US_ASCII)).getLong();
    private static final byte PING = (byte) 0x89;
    private static final byte[] PONG = {(byte) 0x8A, (byte) 0x80, 0, 0, 0, 0};
    private static final int LENGTH_16 = 126;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 18);
    private final Queue<SocketChannel> channels = new ConcurrentLinkedQueue<>();
    private final List<Reader> subscribers = new ArrayList<>();
    private final Selector selector = Selector.open();
    private final int port;
    private volatile long bytes;
    private volatile Exception failure;

    private static final class Reader {
        private byte[] partialFrame = new byte[0];
        private volatile long lastTradeNs;
        private volatile long trades;
    }

    RetailSockets(final int port) throws IOException {
        this.port = port;
        final Thread thread = new Thread(this::readUntilClosed, "retail-sockets");
        thread.setDaemon(true);
        thread.start();
    }

    /** May be called from several threads. */
    void openUserStream(final int session, final Signer signer) {
        final String params = "apiKey=" + session + '.' + SandboxMarket.KEY + "&recvWindow=60000&timestamp="
            + System.currentTimeMillis();
        open("/ws-api/v3", JsonClient.request(
            "1", "userDataStream.subscribe.signature", params + "&signature=" + signer.sign(params)));
    }

    void subscribe(final List<String> streams) {
        subscribers.add(open("/ws", "{\"id\":1,\"method\":\"SUBSCRIBE\",\"params\":"
            + streams.stream().map(name -> "\"btcusdt@" + name + '"').toList() + '}'));
    }

    private Reader open(final String path, final String request) {
        try {
            final SocketChannel channel =
                SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            channels.add(channel);
            final JsonClient line = new JsonClient(channel.socket(), path);
            line.send(request, true);
            final String response = line.receive();
            GatewayLoad.require(response.contains("\"result\""), response);
            final Reader reader = new Reader();
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, reader);
            return reader;
        } catch (final IOException ex) {
            throw new UncheckedIOException("cannot open connection " + channels.size() + "; check 'ulimit -n'", ex);
        }
    }

    /** Waits until every subscriber has received exactly this many trades. */
    void awaitTrades(final long trades) {
        Waiting.until(() -> failure != null || subscribers.stream().allMatch(each -> each.trades == trades),
            RetailGateway.TIMEOUT_MS, () -> "every subscriber to receive " + trades + " trades");
        GatewayLoad.require(failure == null, "a connection failed: " + failure);
    }

    /** Returns when each subscriber received its last trade, in the order in which they connected. */
    long[] lastTradesNs() {
        return subscribers.stream().mapToLong(each -> each.lastTradeNs).toArray();
    }

    long bytes() {
        return bytes;
    }

    private void readUntilClosed() {
        try {
            while (selector.isOpen()) {
                selector.select(100);
                for (final SelectionKey key : selector.selectedKeys()) {
                    read((SocketChannel) key.channel(), (Reader) key.attachment());
                }
                selector.selectedKeys().clear();
            }
        } catch (final IOException | RuntimeException ex) {
            failure = ex;
        }
    }

    private void read(final SocketChannel channel, final Reader reader) throws IOException {
        final int count = channel.read(buffer.clear().put(reader.partialFrame));
        if (count < 0) {
            throw new IOException("the gateway has closed it");
        }
        bytes += count;
        final int end = buffer.position();
        int at = 0;
        int trades = 0;
        while (end - at >= 2) {
            final int code = buffer.get(at + 1);
            GatewayLoad.require(code <= LENGTH_16, "a message is longer than 64 KiB");
            final int payload = at + (code < LENGTH_16 ? 2 : 4);
            final int length = code < LENGTH_16 || payload > end ? code : buffer.getChar(at + 2);
            if (payload + length > end) {
                break;
            }
            if (buffer.get(at) == PING) {
                channel.write(ByteBuffer.wrap(PONG));
            }
            trades += length >= Long.BYTES && buffer.getLong(payload) == TRADE_PREFIX ? 1 : 0;
            at = payload + length;
        }
        if (trades > 0) {
            reader.lastTradeNs = System.nanoTime();
            reader.trades += trades;
        }
        reader.partialFrame = new byte[end - at];
        buffer.get(at, reader.partialFrame);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(selector);
        CloseHelper.quietCloseAll(channels);
    }
}
