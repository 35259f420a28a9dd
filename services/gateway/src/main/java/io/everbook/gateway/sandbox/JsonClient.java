package io.everbook.gateway.sandbox;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A minimal client for the JSON API over WebSocket. Its frames use a masking key of 0. */
public final class JsonClient extends SocketClient {
    private static final int TEXT = 0x81;
    private static final int CLOSE = 0x88;
    private static final int PING = 0x89;
    private static final int PONG = 0x8A;
    private static final int MASKED = 0x80;
    private static final int LONGER = 126;

    /** Connects to the port on loopback and upgrades to WebSocket. */
    public JsonClient(final int port, final String path) {
        this(connect(port), path);
    }

    /** Upgrades a connected socket to WebSocket. */
    public JsonClient(final Socket socket, final String path) {
        super(socket);
        write(("GET " + path + " HTTP/1.1\r\nHost: gateway\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n\r\n").getBytes(UTF_8),
                true);
        final String result = readUntil("\r\n\r\n");
        if (!result.startsWith("HTTP/1.1 101")) {
            close();
            throw new UncheckedIOException(new IOException(result));
        }
    }

    /** Connects to the WebSocket API and logs the session on. */
    public static JsonClient loggedOn(final int port, final int session, final Signer signer) {
        final JsonClient line = new JsonClient(port, "/ws-api/v3?returnRateLimits=false");
        final String params = "apiKey=" + session + '.' + SandboxMarket.KEY + "&timestamp="
            + System.currentTimeMillis();
        line.send(request("0", "session.logon", params + "&signature=" + signer.sign(params)), true);
        final String result = line.receive();
        if (!result.contains("\"status\":200")) {
            line.close();
            throw new UncheckedIOException(new IOException(result));
        }
        return line;
    }

    /** Builds a request from parameters in the form of a URL query string. */
    public static String request(final String id, final String method, final String params) {
        return "{\"id\":\"" + id + "\",\"method\":\"" + method + "\",\"params\":{" + Stream.of(params.split("&"))
            .map(each -> '"' + each.substring(0, each.indexOf('=')) + "\":\"" + each.substring(each.indexOf('=') + 1))
            .collect(Collectors.joining("\",")) + "\"}}";
    }

    /** Returns a request for a limit order for 0.001 BTC. Side 1 buys. */
    public static String order(final String name, final int side, final String price) {
        return request(name, "order.place", "symbol=BTCUSDT&side=" + (side == 1 ? "BUY" : "SELL") + "&type=LIMIT&price="
            + price + "&quantity=0.001&newClientOrderId=" + name + "&timestamp=" + System.currentTimeMillis());
    }

    /** Sends a text frame. */
    public void send(final String text, final boolean flushes) {
        send(TEXT, text.getBytes(UTF_8), flushes);
    }

    private void send(final int kind, final byte[] bytes, final boolean flushes) {
        final ByteBuffer frame = ByteBuffer.allocate(bytes.length + (bytes.length < LONGER ? 6 : 8)).put((byte) kind);
        if (bytes.length < LONGER) {
            frame.put((byte) (MASKED | bytes.length));
        } else {
            frame.put((byte) (MASKED | LONGER)).putShort((short) bytes.length);
        }
        write(frame.putInt(0).put(bytes).array(), flushes);
    }

    /** Waits for the next message. If the gateway closes the connection, throws an exception with the reason. */
    public String receive() {
        while (true) {
            final byte[] head = read(2);
            final byte[] bytes = read(head[1] < LONGER ? head[1] : head[1] == LONGER
                ? ByteBuffer.wrap(read(2)).getChar() : (int) ByteBuffer.wrap(read(Long.BYTES)).getLong());
            switch (head[0] & 0xFF) {
                case PING -> send(PONG, bytes, true);
                case CLOSE ->
                    throw new UncheckedIOException(new EOFException("closed " + ByteBuffer.wrap(bytes).getShort()
                    + ": " + new String(bytes, 2, bytes.length - 2, UTF_8)));
                default -> {
                    return new String(bytes, UTF_8);
                }
            }
        }
    }
}
