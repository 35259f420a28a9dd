package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import io.everbook.gateway.venue.Memo;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A connection that speaks HTTP: one request at a time, in their order.
 */
final class Http extends Peer<FullHttpRequest> {
    private static final long PATIENCE_S = 10;
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final int WAITING_MAX = 64;
    private static final Pattern SIGNATURE = Pattern.compile("(^|&)signature=[^&]*");
    private static final Pattern OF_SOCKET = Pattern.compile("/ws-api/v3|/stream|/ws(/.*)?");

    private final Deque<Request> waiting = new ArrayDeque<>();
    private long heardNs = System.nanoTime();
    private boolean isBegun = true;
    private boolean isEnding;

    private Http(final JsonDoor door, final Channel channel) {
        super(door, channel);
    }

    static void accept(final JsonDoor door, final Channel channel) {
        final Http http = new Http(door, channel);
        channel.pipeline().addLast("arrivals", http.new Arrivals())
            .addLast(new HttpServerCodec(), http.new Aggregator(), http);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final FullHttpRequest request) {
        isBegun = false;
        if (isEnding) {
            return;
        }
        final Throwable malformed = request.decoderResult().cause();
        if (malformed != null) {
            end((malformed instanceof TooLongFrameException ? Fault.TOO_LARGE : Fault.MALFORMED)
                .of("The request can't be read: " + Memo.printable(String.valueOf(malformed.getMessage()))));
        } else if (waiting.isEmpty() && request.headers().containsValue(HttpHeaderNames.UPGRADE, "websocket", true)) {
            upgrade(request);
        } else if (waiting.size() == WAITING_MAX || !channel.isWritable()) {
            end(Fault.TOO_MANY_REQUESTS.of("Too many requests wait on this connection, or answers aren't read."));
        } else if (waiting.add(new Request(request)) && waiting.size() == 1) {
            waiting.getFirst().begin();
        }
    }

    private void upgrade(final FullHttpRequest request) {
        try {
            final QueryStringDecoder uri = new QueryStringDecoder(request.uri());
            Fault.UNSUPPORTED.unless(OF_SOCKET.matcher(uri.path()).matches(),
                "WebSockets are at /ws, /stream and /ws-api/v3.");
            door.api().weigh(address, 2);
            door.api().requireReady();
            new Socket(door, channel, uri.path()).begin(this, request, uri);
        } catch (final ApiException ex) {
            end(ex);
        } catch (final IllegalArgumentException | WebSocketHandshakeException ex) {
            end(Fault.MALFORMED.of("That is no handshake of WebSocket: " + Memo.printable(ex.getMessage())));
        }
    }

    private void end(final ApiException error) {
        if (!isEnding) {
            respond(response(error.status(), error.json()), false);
        }
    }

    private FullHttpResponse response(final int status, final JsonElement body) {
        final FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status), ByteBufUtil.writeUtf8(channel.alloc(), body.toString()));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/json;charset=UTF-8")
            .setInt(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
            .setInt("X-MBX-USED-WEIGHT-1M", door.api().weightLimit().used(address));
        return response;
    }

    private void respond(final FullHttpResponse response, final boolean goesOn) {
        HttpUtil.setKeepAlive(response, goesOn);
        heardNs = System.nanoTime();
        isEnding |= !goesOn;
        final ChannelFuture written = channel.writeAndFlush(response);
        if (!goesOn) {
            written.addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    void tick(final long nowNs) {
        final boolean isLate = nowNs - heardNs > TimeUnit.SECONDS.toNanos(PATIENCE_S);
        if (isEnding ? isLate : waiting.isEmpty() && nowNs - heardNs > IDLE_NS) {
            channel.close();
        } else if (isBegun && waiting.isEmpty() && isLate) {
            end(Fault.TOO_SLOW.of("The request wasn't whole within " + PATIENCE_S + " s."));
        }
    }

    @Override
    void dismiss(final String reason) {
        channel.close();
    }

    private final class Request extends Call {
        private final String method;
        private final String uri;
        private final String body;
        private final String apiKey;
        private final boolean keepsAlive;

        private Request(final FullHttpRequest request) {
            super(Http.this.address);
            method = request.method().name();
            uri = request.uri();
            body = request.content().toString(UTF_8);
            apiKey = request.headers().get("X-MBX-APIKEY");
            keepsAlive = HttpUtil.isKeepAlive(request);
        }

        private void begin() {
            attempt(() -> door.api().take(method + ' ' + read(), this));
        }

        /** Takes the parameters, and gives the path. */
        private String read() {
            try {
                final QueryStringDecoder query = new QueryStringDecoder(uri);
                Stream.of(query, new QueryStringDecoder(body, false)).forEach(each -> each.parameters()
                    .forEach((name, values) -> values.forEach(value -> params.put(name, value))));
                return query.path();
            } catch (final IllegalArgumentException ex) {
                throw Fault.MALFORMED.of("The parameters aren't URL-encoded.");
            }
        }

        @Override
        String apiKey() {
            return apiKey;
        }

        @Override
        String signed() {
            return unsigned(new QueryStringDecoder(uri).rawQuery()) + unsigned(body);
        }

        private String unsigned(final String parameters) {
            return SIGNATURE.matcher(parameters).replaceFirst("").replaceFirst("^&", "");
        }

        @Override
        Socket socket() {
            return null;
        }

        @Override
        void answer(final int status, final JsonElement result) {
            final FullHttpResponse response = response(status, result);
            if (customer != null) {
                response.headers().setInt("X-MBX-ORDER-COUNT-10S", door.api().orderLimit().used(customer.session()));
            }
            if (status == Fault.TOO_MANY_REQUESTS.status()) {
                response.headers().set(HttpHeaderNames.RETRY_AFTER,
                    (customer == null ? door.api().weightLimit() : door.api().orderLimit()).secondsLeft());
            }
            respond(response, keepsAlive);
            waiting.removeFirst();
            if (!waiting.isEmpty() && !isEnding) {
                channel.eventLoop().execute(waiting.getFirst()::begin);
            }
        }
    }

    /** Notes when a request begins to come: however slowly it goes on, it has its time from then. */
    private final class Arrivals extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(final ChannelHandlerContext context, final Object bytes) {
            heardNs = isBegun || isEnding ? heardNs : System.nanoTime();
            isBegun = true;
            context.fireChannelRead(bytes);
        }
    }

    private final class Aggregator extends HttpObjectAggregator {
        private Aggregator() {
            super(LENGTH_MAX, true);
        }

        @Override
        protected void handleOversizedMessage(final ChannelHandlerContext context, final HttpMessage oversized) {
            end(Fault.TOO_LARGE.of("A request's body has up to " + LENGTH_MAX + " bytes."));
        }
    }
}
