package io.everbook.gateway.admin;

import io.everbook.gateway.keys.HmacSecrets;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.ProtocolServer;
import io.everbook.site.aeron.validation.Refusals;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Serves the administration endpoint over HTTP. It is used only by the gateway's thread. */
public final class AdminServer implements ProtocolServer {
    /** It has its own limit, so that customers' connections cannot crowd it out. */
    public static final int CONNECTIONS_MAX = 256;

    private static final int BODY_MAX = 4_096;
    private static final int PIPELINED_MAX = 64;
    /** Counted from the last response, so a client that sends a request slowly is disconnected too. */
    private static final int IDLE_S = 60;

    private final GatewayContext gateway;
    private final AdminTokens tokens;
    private final CustomerApi api;
    private final Refusals refusals;
    private boolean isDraining;

    public AdminServer(final GatewayContext gateway, final AdminSettings settings, final HmacSecrets secrets) {
        this.gateway = gateway;
        tokens = settings.tokens();
        api = new CustomerApi(gateway, secrets, settings.session());
        refusals = new Refusals("admin requests", gateway.messages());
    }

    @Override
    public void accept(final Channel channel) {
        channel.pipeline().addLast(new IdleStateHandler(0, IDLE_S, 0), new HttpServerCodec(),
            new HttpObjectAggregator(BODY_MAX, true), new Connection());
    }

    @Override
    public int flush() {
        return 0;
    }

    @Override
    public void tick(final long nowNs) {
    }

    @Override
    public boolean drain() {
        isDraining = true;
        return true;
    }

    /** Connections hold no state, and their requests are refused until the gateway is ready again. */
    @Override
    public void disconnect(final String reason) {
    }

    private CompletableFuture<Reply> handle(final String tokenName, final FullHttpRequest request) {
        try {
            AdminError.INVALID.unless(request.decoderResult().isSuccess(), "the HTTP request is malformed");
            AdminError.UNAUTHENTICATED.unless(tokenName != null, "expected 'Authorization: Bearer' and a valid token");
            final String notReady = isDraining ? DRAINING : gateway.notReady().get();
            AdminError.UNAVAILABLE.unless(notReady == null, notReady);
            return api.handle(tokenName, request.method() + " " + request.uri(), request.content().toString(UTF_8));
        } catch (final AdminError.Refused ex) {
            return CompletableFuture.completedFuture(ex.reply());
        }
    }

    /** Sends the responses in the order of their requests. */
    private final class Connection extends SimpleChannelInboundHandler<FullHttpRequest> {
        private CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);
        private int pending;
        private boolean isEnding;

        @Override
        protected void channelRead0(final ChannelHandlerContext context, final FullHttpRequest request) {
            if (isEnding) {
                return;
            }
            final String tokenName = tokens.nameOf(request.headers().get(HttpHeaderNames.AUTHORIZATION));
            if (tokenName == null) {
                refusals.add("no valid token from " + GatewayContext.address(context.channel()));
            }
            final boolean isLast = ++pending >= PIPELINED_MAX || tokenName == null || !HttpUtil.isKeepAlive(request)
                || request.decoderResult().isFailure() || !context.channel().isWritable();
            isEnding = isLast;
            sent = sent.thenAcceptBoth(handle(tokenName, request), (earlier, reply) -> send(context, reply, isLast));
        }

        private void send(final ChannelHandlerContext context, final Reply reply, final boolean isLast) {
            pending--;
            final FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()), Unpooled.copiedBuffer(reply.body().toString(), UTF_8));
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/json")
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store");
            if (HttpResponseStatus.UNAUTHORIZED.equals(response.status())) {
                response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer");
            }
            HttpUtil.setContentLength(response, response.content().readableBytes());
            HttpUtil.setKeepAlive(response, !isLast);
            context.writeAndFlush(response)
                .addListener(isLast ? ChannelFutureListener.CLOSE : ChannelFutureListener.CLOSE_ON_FAILURE);
        }

        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
            if (event instanceof IdleStateEvent) {
                context.close();
            }
        }

        /** Only the type is logged: a TLS error quotes the bytes of a plain request, which include its token. */
        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
            if (!(cause instanceof IOException)) {
                refusals.add("a connection failed with " + Objects.requireNonNullElse(cause.getCause(), cause)
                    .getClass().getSimpleName());
            }
            context.close();
        }
    }
}
