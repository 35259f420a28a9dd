package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.stream.SocketWriter;
import io.everbook.gateway.transport.KeyWatch;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A WebSocket connection, either to the request API or to the market data streams. A client that does not keep up is
 * disconnected. It runs on the gateway's thread, to which a delivery thread passes the frames of a subscriber.
 */
final class WebSocketConnection extends Peer<WebSocketFrame> {
    private static final long PING_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long IDLE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int UNANSWERED_MAX = 1_024;
    private static final int PASSED_BYTES_MAX = 1 << 20;
    /** What a frame counts for in addition to its payload. */
    private static final int FRAME_BYTES = 128;

    private final Map<String, Streams.Subscription> streams = new TreeMap<>();
    private final Map<Long, UserStreams.Subscription> subscriptions = new TreeMap<>();
    private final Deque<Request> held = new ArrayDeque<>();
    private final long sinceMs = System.currentTimeMillis();
    private final AtomicInteger passedBytes = new AtomicInteger();
    private final SocketPath path;
    private final SocketWriter writer;
    private volatile boolean isFlooding;
    private ApiRequest.Customer customer;
    private long authorisedMs;
    private long receivedNs = System.nanoTime();
    private long pingedNs = receivedNs;
    private int unanswered;
    private boolean returnsLimits = true;
    private long nextSubscriptionId;
    private boolean usesMicros;
    private boolean isCombined;
    private boolean isVerifying;
    private boolean isAwake;
    private boolean isEnding;
    private boolean isDismissed;
    private boolean isDraining;

    WebSocketConnection(final JsonServer server, final Channel channel, final SocketPath path) {
        super(server, channel);
        this.path = path;
        isCombined = path.isCombined();
        writer = new SocketWriter(channel, (status, reason) -> onGatewayThread(() -> end(status, reason)));
    }

    /** Completes the upgrade and replaces the HTTP connection. */
    void begin(final HttpConnection before, final FullHttpRequest request, final QueryStringDecoder uri) {
        final WebSocketServerHandshaker handshaker = new WebSocketServerHandshakerFactory(uri.path(), null,
            WebSocketDecoderConfig.newBuilder().maxFramePayloadLength(LENGTH_MAX).build()).newHandshaker(request);
        ApiError.MALFORMED.unless(handshaker instanceof WebSocketServerHandshaker13, "Sec-WebSocket-Version must be"
            + " 13.");
        returnsLimits = !List.of("false").equals(uri.parameters().get("returnRateLimits"));
        usesMicros = uri.parameters().getOrDefault("timeUnit", List.of()).stream().anyMatch(Timestamp::isMicros);
        final Runnable subscribe = resolve(path.names(), path.listenKeys());
        channel.closeFuture().addListener(closed -> loop.execute(this::leave));
        handshaker.handshake(channel, request);
        channel.pipeline().remove("arrivals");
        channel.pipeline().replace(before, "fragments", new WebSocketFrameAggregator(LENGTH_MAX));
        channel.pipeline().addLast(this);
        subscribe.run();
    }

    /** Throws unless all names are valid, and returns the step that subscribes to them. */
    private Runnable resolve(final List<String> names, final List<String> listenKeys) {
        final List<Streams.Subscription> named = server.streams().resolve(this, names);
        final List<ListenKeys.Listener> listeners = server.listenKeys().resolve(this, listenKeys);
        return () -> {
            listeners.forEach(server.listenKeys()::subscribe);
            named.forEach(each -> server.streams().subscribe(this, each));
        };
    }

    private void unsubscribe(final List<String> names) {
        server.streams().unsubscribe(this, names);
        server.listenKeys().unsubscribe(this, names);
    }

    private List<String> subscribed() {
        return Stream.concat(streams.keySet().stream(), server.listenKeys().of(this).stream()).toList();
    }

    private void leave() {
        unsubscribe(subscribed());
        server.users().end(this, subscription -> true);
        server.keys().remove(this);
    }

    private void serveHeld() {
        while (!isVerifying && !held.isEmpty() && !isDismissed) {
            final Request request = held.removeFirst();
            request.attempt(request::take);
        }
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final WebSocketFrame frame) {
        if (loop.inEventLoop()) {
            onFrame(frame);
        } else if (!isFlooding && channel.isOpen()) {
            pass(context, frame);
        }
    }

    private void pass(final ChannelHandlerContext context, final WebSocketFrame frame) {
        final int bytes = FRAME_BYTES + frame.content().readableBytes();
        if (passedBytes.addAndGet(bytes) > PASSED_BYTES_MAX) {
            isFlooding = true;
            loop.execute(() -> end(WebSocketCloseStatus.POLICY_VIOLATION, "too many requests were sent at once"));
            return;
        }
        frame.retain();
        loop.execute(() -> {
            try {
                onFrame(frame);
            } catch (final RuntimeException ex) {
                exceptionCaught(context, ex);
            } finally {
                frame.release();
                passedBytes.addAndGet(-bytes);
            }
        });
    }

    private void onFrame(final WebSocketFrame frame) {
        receivedNs = System.nanoTime();
        if (isDraining && isEnding) {
            if (frame instanceof CloseWebSocketFrame) {
                channel.close();
            }
        } else if (frame instanceof TextWebSocketFrame text) {
            if (++unanswered == UNANSWERED_MAX) {
                channel.config().setAutoRead(false);
            }
            held.addLast(new Request(text.text()));
            serveHeld();
        } else if (frame instanceof PingWebSocketFrame) {
            write(new PongWebSocketFrame(frame.content().retain()));
        } else if (frame instanceof CloseWebSocketFrame) {
            end(WebSocketCloseStatus.NORMAL_CLOSURE, "");
        } else if (!(frame instanceof PongWebSocketFrame)) {
            end(WebSocketCloseStatus.INVALID_MESSAGE_TYPE, "requests must be text frames");
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        if (cause instanceof TooLongFrameException) {
            onGatewayThread(
                () -> end(WebSocketCloseStatus.MESSAGE_TOO_BIG, "a request must not exceed " + LENGTH_MAX + " bytes"));
        } else {
            super.exceptionCaught(context, cause);
        }
    }

    void send(final String text) {
        write(new TextWebSocketFrame(ByteBufUtil.writeUtf8(channel.alloc(), text)));
    }

    /** Sends an event of a stream that is this connection's own. */
    void sendEvent(final String stream, final JsonElement event) {
        final String text = Json.text(event, usesMicros);
        send(isCombined ? MarketStream.combined(stream, text) : text);
    }

    private void write(final WebSocketFrame frame) {
        writer.send(frame);
        if (!isAwake) {
            isAwake = true;
            server.wake(this);
        }
    }

    void flush() {
        isAwake = false;
        writer.flush();
    }

    void end(final WebSocketCloseStatus status, final String reason) {
        if (!isEnding) {
            isEnding = true;
            isDismissed = !WebSocketCloseStatus.NORMAL_CLOSURE.equals(status);
            writer.close(status, Memo.printable(reason), false);
        }
    }

    @Override
    void tick(final long nowNs) {
        if (nowNs - receivedNs > IDLE_TIMEOUT_NS) {
            end(WebSocketCloseStatus.POLICY_VIOLATION, "no complete request or pong was received for a minute");
        } else if (nowNs - pingedNs > PING_NS) {
            pingedNs = nowNs;
            write(new PingWebSocketFrame());
        }
    }

    /** Applies a shorter idle timeout, with three pings within it. Returns whether the connection is still open. */
    boolean checkAlive(final long timeoutNs, final long nowNs) {
        if (nowNs - receivedNs > timeoutNs && channel.config().isAutoRead()) {
            end(WebSocketCloseStatus.POLICY_VIOLATION, "no request or pong was received for cancel-on-disconnect");
        } else if (Math.min(nowNs - receivedNs, nowNs - pingedNs) > timeoutNs / 4) {
            pingedNs = nowNs;
            write(new PingWebSocketFrame());
        }
        return channel.isOpen() && !isEnding;
    }

    /** Waits for the client's close frame: closing with unread input resets the socket, which can lose responses. */
    @Override
    void drain() {
        isDraining = true;
        if (unanswered == 0 && !isEnding) {
            isEnding = true;
            writer.close(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE, JsonServer.DRAINING, true);
        }
    }

    @Override
    long nextTickNs(final long nowNs) {
        return nowNs + Math.min(pingedNs + PING_NS - nowNs, receivedNs + IDLE_TIMEOUT_NS - nowNs);
    }

    @Override
    void disconnect(final String reason) {
        end(WebSocketCloseStatus.TRY_AGAIN_LATER, reason);
    }

    void onAccessEnded(final KeyWatch.Cause cause) {
        end(WebSocketCloseStatus.POLICY_VIOLATION, cause.text());
    }

    /** A connection without a subscription outlives its key, so that it can log on with another. */
    private void onLogonEnded(final KeyWatch.Cause cause) {
        if (cause == KeyWatch.Cause.LOGGED_OUT) {
            onAccessEnded(cause);
        }
    }

    SocketWriter writer() {
        return writer;
    }

    boolean isFutures() {
        return path.isFutures();
    }

    boolean isCombined() {
        return isCombined;
    }

    /** The subscribed market streams by name. */
    Map<String, Streams.Subscription> streams() {
        return streams;
    }

    ApiRequest.Customer customer() {
        return customer;
    }

    /** The active user stream subscriptions by id. */
    Map<Long, UserStreams.Subscription> subscriptions() {
        return subscriptions;
    }

    long nextSubscriptionId() {
        return nextSubscriptionId++;
    }

    boolean usesMicros() {
        return usesMicros;
    }

    /** Logs on, or out if the customer is null. A subscription ends with the logon that authorised it. */
    JsonObject logOn(final ApiRequest.Customer next) {
        server.users().end(this, subscription -> subscription.isByLogon() && !subscription.customer().equals(next));
        customer = next;
        if (next != null && channel.isOpen()) {
            server.keys().put(this, next.key(), this::onLogonEnded);
        } else {
            server.keys().remove(this);
        }
        authorisedMs = System.currentTimeMillis();
        return status();
    }

    JsonObject status() {
        return Json.object("apiKey", customer == null ? null : customer.apiKey(),
            "authorizedSince", customer == null ? null : Json.timeMs(authorisedMs),
            "connectedSince", Json.timeMs(sinceMs), "returnRateLimits", returnsLimits, "serverTime", Json.now(),
            "userDataStream", !subscriptions.isEmpty());
    }

    private final class Request extends ApiRequest {
        private final boolean isOfApi = path.isApi();
        private final String text;
        private JsonElement id = JsonNull.INSTANCE;
        private String signed;
        private boolean wantsLimits = returnsLimits;

        private Request(final String text) {
            super(channel, WebSocketConnection.this.address, server.metrics());
            this.text = text;
        }

        private void take() {
            final UniqueNamesReader reader = new UniqueNamesReader(text);
            final JsonObject request = parse(reader);
            id = request.get("id") instanceof JsonPrimitive given ? given : id;
            reader.requireUniqueNames();
            ApiError.MISSING.unless(request.get("method") instanceof JsonPrimitive, "A request must have a 'method'.");
            final String method = request.get("method").getAsString();
            ApiError.UNAVAILABLE.unless(!isDraining, "Not submitted: " + JsonServer.DRAINING + ".");
            if (isOfApi) {
                ApiError.UNSUPPORTED.unless(!method.contains(" "), "There is no such method.");
                read(request.get("params"));
                signed = params.has("signature") ? params.signed() : null;
                wantsLimits = params.flag("returnRateLimits", wantsLimits);
                server.api().take(path.method(method), this);
            } else {
                server.api().weigh(address, 1);
                final JsonElement given = request.get("params");
                ApiError.MALFORMED.unless(given == null || given.isJsonArray() || given.isJsonNull(),
                    "'params' must be an array.");
                reply(stream(method, given instanceof JsonArray names ? names : new JsonArray()));
            }
        }

        private JsonObject parse(final UniqueNamesReader reader) {
            try {
                if (reader.parse() instanceof JsonObject request) {
                    return request;
                }
            } catch (final JsonParseException ex) {
                server.api().weigh(address, 1);
            }
            throw ApiError.MALFORMED.of("A request must be one JSON object.");
        }

        private void read(final JsonElement given) {
            ApiError.MALFORMED.unless(given == null || given.isJsonObject() || given.isJsonNull(),
                "'params' must be an object.");
            if (given instanceof JsonObject all) {
                params.putAll(all);
            }
        }

        private JsonElement stream(final String method, final JsonArray given) {
            final List<String> names =
                given.asList().stream().map(name -> name.isJsonPrimitive() ? name.getAsString() : "").toList();
            switch (method) {
                case "SUBSCRIBE" -> resolve(names.stream().filter(name -> !SocketPath.isListenKey(name)).toList(),
                    names.stream().filter(SocketPath::isListenKey).toList()).run();
                case "UNSUBSCRIBE" -> unsubscribe(names);
                case "SET_PROPERTY" -> {
                    final boolean combines = names.equals(List.of("combined", "true"));
                    ApiError.MALFORMED.unless(combines || names.equals(List.of("combined", "false")),
                        "'params' must be the property 'combined' and true or false.");
                    if (combines != isCombined) {
                        server.streams().changeFormat(WebSocketConnection.this, () -> isCombined = combines);
                    }
                }
                case "GET_PROPERTY" -> {
                    ApiError.MALFORMED.unless(names.equals(List.of("combined")), "The only property is 'combined'.");
                    return new JsonPrimitive(isCombined);
                }
                case "LIST_SUBSCRIPTIONS" -> {
                    return Json.array(subscribed().stream());
                }
                default -> throw ApiError.UNSUPPORTED.of("This endpoint supports only SUBSCRIBE, UNSUBSCRIBE,"
                    + " LIST_SUBSCRIPTIONS, SET_PROPERTY and GET_PROPERTY.");
            }
            return JsonNull.INSTANCE;
        }

        @Override
        String apiKey() {
            return params.text("apiKey", null);
        }

        @Override
        String signed() {
            return signed;
        }

        @Override
        void holdLaterRequests(final boolean holds) {
            isVerifying = holds;
            if (!holds && !held.isEmpty()) {
                loop.execute(WebSocketConnection.this::serveHeld);
            }
        }

        @Override
        WebSocketConnection socket() {
            return WebSocketConnection.this;
        }

        @Override
        void respond(final int status, final JsonElement body) {
            final JsonObject result = isOfApi ? Json.object("id", id, "status", status) : Json.object("id", id);
            result.add(status == HttpResponseStatus.OK.code() ? "result" : "error", body);
            if (isOfApi && wantsLimits) {
                result.add("rateLimits", limits());
            }
            send(Json.text(result, usesMicros));
            if (--unanswered == UNANSWERED_MAX / 2) {
                channel.config().setAutoRead(true);
            }
        }

        private JsonArray limits() {
            final Api api = server.api();
            final JsonArray limits = Json.array(api.weightLimit().usage(this));
            if (customer != null) {
                limits.add(Json.with(api.orderLimit().terms(), "count", api.orderLimit().used(customer.session())));
            }
            return limits;
        }
    }
}
