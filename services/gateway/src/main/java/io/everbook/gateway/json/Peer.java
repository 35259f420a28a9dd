package io.everbook.gateway.json;

import io.everbook.gateway.transport.GatewayContext;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CodecException;

import java.io.IOException;

/**
 * The base class of HTTP and WebSocket connections to the JSON endpoint. It runs on the gateway's thread.
 *
 * @param <T> the type of message that the connection receives.
 */
abstract class Peer<T> extends SimpleChannelInboundHandler<T> {
    static final int LENGTH_MAX = 16 * 1_024;

    final JsonServer server;
    final Channel channel;
    final String address;
    /** The event loop of the gateway's thread. A subscriber's channel leaves it for a delivery thread. */
    final EventLoop loop;

    Peer(final JsonServer server, final Channel channel) {
        this.server = server;
        this.channel = channel;
        address = GatewayContext.address(channel);
        loop = channel.eventLoop();
    }

    final void onGatewayThread(final Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
        } else {
            loop.execute(task);
        }
    }

    /** Acts on the timeouts that have passed. */
    abstract void tick(long nowNs);

    /** Returns when to call {@link #tick} next. No timeout may end earlier, whatever happens in the meantime. */
    abstract long nextTickNs(long nowNs);

    /** Ends the connection if it has no request in flight. It is called repeatedly while the gateway drains. */
    abstract void drain();

    /** Closes the connection because the gateway has stopped serving customers. */
    abstract void disconnect(String reason);

    @Override
    public void handlerAdded(final ChannelHandlerContext context) {
        server.add(this);
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext context) {
        onGatewayThread(() -> server.remove(this));
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        if (!(cause instanceof IOException || cause instanceof CodecException)) {
            onGatewayThread(() -> server.warn("a JSON connection was closed because of " + cause));
        }
        channel.close();
    }
}
