package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.gateway.transport.Source;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

/** An HTTP connection, which processes its requests one at a time and in order. It runs on the gateway's thread. */
final class HttpConnection extends Peer<FullHttpRequest> {
    private static final long TIMEOUT_S = 10;
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final int WAITING_MAX = 64;
    /** Reading pauses at WAITING_MAX requests, but the last read may hold many more. */
    private static final int PIPELINE_MAX = 4_096;
    private static final Pattern SIGNATURE = Pattern.compile("(^|&)signature=[^&]*");
    private static final Pattern ORIGIN = Pattern.compile("^https?://[^/?]*");

    private final Deque<Request> waiting = new ArrayDeque<>();
    private final Source source;
    private long receivedNs = System.nanoTime();
    private boolean isBegun = true;
    private boolean hasReceived;
    private boolean isEnding;
    private boolean isServing;
    private boolean isInputClosed;
    /** The error that ends the connection once all earlier requests have their responses. */
    private ApiException lastError;
    private String lastOrigin;

    private HttpConnection(final JsonServer server, final Channel channel) {
        super(server, channel);
        source = Source.of(channel);
    }

    static void accept(final JsonServer server, final Channel channel) {
        final HttpConnection http = new HttpConnection(server, channel);
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        channel.pipeline().addLast("arrivals", http.new Arrivals())
            .addLast(new HttpServerCodec(new HttpDecoderConfig(), PIPELINE_MAX), http.new Aggregator(), http);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final FullHttpRequest request) {
        isBegun = false;
        if (isEnding || lastError != null) {
            return;
        }
        lastOrigin = request.headers().get(HttpHeaderNames.ORIGIN);
        final String sender = source.senderOf(request.headers());
        final Throwable malformed = request.decoderResult().cause();
        if (malformed != null) {
            end((malformed instanceof TooLongFrameException ? ApiError.TOO_LARGE : ApiError.MALFORMED)
                .of("The request cannot be parsed: " + Memo.printable(String.valueOf(malformed.getMessage()))));
        } else if (sender == null) {
            end(ApiError.MALFORMED.of(source.senderFault()));
        } else if (request.uri().contains("#")) {
            end(ApiError.MALFORMED.of("The URL must not contain '#'; encode it as %23."));
        } else if (waiting.isEmpty() && request.headers().containsValue(HttpHeaderNames.UPGRADE, "websocket", true)) {
            source.beginRequest(sender);
            upgrade(request);
        } else {
            waiting.add(new Request(request, sender));
            serveNext();
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            isInputClosed = true;
            serveNext();
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        channel.eventLoop().execute(this::serveNext);
    }

    /** A client matches responses to requests by position, so nothing is ever written out of turn. */
    private void serveNext() {
        channel.config().setAutoRead(waiting.size() < WAITING_MAX);
        if (isServing || isEnding || !channel.isWritable()) {
            return;
        }
        if (!waiting.isEmpty()) {
            isServing = true;
            waiting.getFirst().begin();
        } else if (lastError != null) {
            final FullHttpResponse response = response(
                lastError.status(), lastError.json(), false, server.api().weightLimit().used(source.address()));
            server.cors().addHeaders(lastOrigin, false, response.headers());
            writeResponse(response, false);
        } else if (isInputClosed) {
            closeWhenWritten();
        }
    }

    private void closeWhenWritten() {
        isEnding = true;
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    private void upgrade(final FullHttpRequest request) {
        try {
            final QueryStringDecoder uri = new QueryStringDecoder(request.uri());
            final SocketPath path = SocketPath.of(uri);
            // A connection to the request API may be needed for a cancel, so only its requests are limited.
            if (!path.isApi()) {
                Api.requireWithinLimit(channel);
                server.api().weigh(source.address(), 2);
            }
            server.api().requireReady();
            new WebSocketConnection(server, channel, path).begin(this, request, uri);
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        } catch (final ApiException ex) {
            end(ex);
        } catch (final IllegalArgumentException | WebSocketHandshakeException ex) {
            end(ApiError.MALFORMED.of("Invalid WebSocket handshake: " + Memo.printable(ex.getMessage())));
        }
    }

    private void end(final ApiException error) {
        if (lastError == null) {
            lastError = error;
            server.metrics().of(RequestMetrics.Protocol.HTTP, RequestMetrics.Kind.OTHER).record(0, error.fault());
            serveNext();
        }
    }

    private FullHttpResponse response(
        final int status, final JsonElement body, final boolean usesMicros, final int usedWeight) {
        final FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status), ByteBufUtil.writeUtf8(channel.alloc(), Json.text(body, usesMicros)));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/json;charset=UTF-8")
            .setInt(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
            .setInt("X-MBX-USED-WEIGHT-1M", usedWeight);
        if (status == ApiError.TOO_MANY_REQUESTS.status() || status == ApiError.BUSY.status()) {
            response.headers().set(HttpHeaderNames.RETRY_AFTER, retrySeconds(body.getAsJsonObject()));
        }
        return response;
    }

    private static long retrySeconds(final JsonObject error) {
        return error.get("data") instanceof JsonObject data && data.has("retryAfter")
            ? 1 + (data.get("retryAfter").getAsLong() - data.get("serverTime").getAsLong() - 1) / 1_000 : 1;
    }

    private void writeResponse(final FullHttpResponse response, final boolean keepsAlive) {
        // An HTTP/1.0 client waits for the connection to close unless keep-alive is explicit.
        response.headers().set(HttpHeaderNames.CONNECTION, keepsAlive ? "keep-alive" : "close");
        receivedNs = System.nanoTime();
        isEnding |= !keepsAlive;
        final ChannelFuture written = channel.writeAndFlush(response);
        if (!keepsAlive) {
            written.addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    void tick(final long nowNs) {
        final boolean isLate = nowNs - receivedNs > TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        if (isEnding ? isLate : !isServing && nowNs - receivedNs > IDLE_NS) {
            channel.close();
        } else if (isBegun && waiting.isEmpty() && isLate) {
            end(ApiError.TOO_SLOW.of("The request was not complete within " + TIMEOUT_S + " s."));
        }
    }

    @Override
    long nextTickNs(final long nowNs) {
        final long timeoutNs = TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        return nowNs + timeoutNs - Math.max(0, nowNs - receivedNs - 1) % timeoutNs;
    }

    @Override
    void drain() {
        if (waiting.isEmpty() && !isEnding && !(isBegun && hasReceived)) {
            closeWhenWritten();
        }
    }

    @Override
    void disconnect(final String reason) {
        channel.close();
    }

    private final class Request extends ApiRequest {
        private final String method;
        private final String uri;
        private final String body;
        private final String apiKey;
        private final String timeUnit;
        private final String origin;
        private final boolean isPreflight;
        private final boolean keepsAlive;
        private boolean usesMicros;

        private Request(final FullHttpRequest request, final String sender) {
            super(channel, sender, server.metrics());
            method = request.method().name();
            uri = ORIGIN.matcher(request.uri()).replaceFirst("");
            timeUnit = request.headers().get("X-MBX-TIME-UNIT");
            body = request.content().toString(UTF_8);
            apiKey = request.headers().get("X-MBX-APIKEY");
            origin = request.headers().get(HttpHeaderNames.ORIGIN);
            isPreflight = "OPTIONS".equals(method) && server.cors().allows(origin);
            keepsAlive = HttpUtil.isKeepAlive(request);
        }

        private void begin() {
            source.beginRequest(address);
            attempt(() -> serve(method + ' ' + read()));
        }

        /** Health checks are not limited, nor are preflight requests, which precede a browser's cancels. */
        private void serve(final String route) {
            if (isPreflight) {
                reply(new JsonObject());
            } else if ("GET /health".equals(route) || "HEAD /health".equals(route)) {
                kind = null;
                ApiError.UNAVAILABLE.unless(server.unhealthy() == null, "Not ready: " + server.unhealthy() + ".");
                reply(Json.object("status", "READY"));
            } else {
                server.api().take(route, this);
            }
        }

        /** Reads the parameters and returns the path. The body may repeat the query, but not contradict it. */
        private String read() {
            usesMicros = Timestamp.isMicros(timeUnit);
            try {
                final QueryStringDecoder query = new QueryStringDecoder(uri, UTF_8, true, LENGTH_MAX, true);
                // A form has no fragment, but the decoder would stop at a '#'.
                final Map<String, List<String>> all = new HashMap<>(
                    new QueryStringDecoder(body.replace("#", "%23"), UTF_8, false, LENGTH_MAX, true).parameters());
                query.parameters().forEach((name, values) -> {
                    if (!values.equals(all.computeIfAbsent(name, absent -> values))) {
                        throw Params.malformed(Memo.printable(name), "differs between the query and the body");
                    }
                });
                all.forEach((name, values) -> values.forEach(value -> params.put(name, value)));
                return query.path();
            } catch (final IllegalArgumentException ex) {
                throw ApiError.MALFORMED.of("The parameters are not URL-encoded.");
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
        boolean usesMicros() {
            return usesMicros;
        }

        @Override
        WebSocketConnection socket() {
            return null;
        }

        @Override
        void respond(final int status, final JsonElement result) {
            final FullHttpResponse response =
                response(status, result, usesMicros, server.api().weightLimit().used(this));
            server.cors().addHeaders(origin, isPreflight, response.headers());
            if (customer != null) {
                response.headers().setInt("X-MBX-ORDER-COUNT-10S", server.api().orderLimit().used(customer.session()));
            }
            final boolean isLast = (server.isDrainAnnounced() || source.isOverLimit()) && waiting.size() == 1;
            source.endRequest();
            writeResponse(response, keepsAlive && !isLast);
            waiting.removeFirst();
            isServing = false;
            if (!waiting.isEmpty() || lastError != null || isInputClosed) {
                channel.eventLoop().execute(HttpConnection.this::serveNext);
            }
        }
    }

    /** Notes the arrival of a request's first byte, from which its timeout counts. */
    private final class Arrivals extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(final ChannelHandlerContext context, final Object bytes) {
            receivedNs = isBegun || isEnding ? receivedNs : System.nanoTime();
            isBegun = true;
            hasReceived = true;
            context.fireChannelRead(bytes);
        }
    }

    private final class Aggregator extends HttpObjectAggregator {
        private Aggregator() {
            super(LENGTH_MAX, true);
        }

        @Override
        protected void handleOversizedMessage(final ChannelHandlerContext context, final HttpMessage oversized) {
            lastOrigin = oversized.headers().get(HttpHeaderNames.ORIGIN);
            end(ApiError.TOO_LARGE.of("The request body must not exceed " + LENGTH_MAX + " bytes."));
        }
    }
}
