package io.everbook.gateway.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;

import java.net.InetAddress;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reads the PROXY protocol header, version 1 or 2, with which a connection must begin, and then leaves the pipeline. It
 * runs on the gateway's thread.
 */
public final class ProxyHeaderReader extends SimpleChannelInboundHandler<HAProxyMessage> {
    private static final long TIMEOUT_S = 10;

    private final Consumer<InetAddress> onSource;
    private final Runnable onInvalid;
    private Future<?> timeout;

    private ProxyHeaderReader(final Consumer<InetAddress> onSource, final Runnable onInvalid) {
        this.onSource = onSource;
        this.onInvalid = onInvalid;
    }

    /** The source is null if the header names none, as in a health check. An invalid header closes the connection. */
    public static void install(final Channel channel, final Consumer<InetAddress> onSource, final Runnable onInvalid) {
        channel.pipeline().addLast(new HAProxyMessageDecoder(), new ProxyHeaderReader(onSource, onInvalid));
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext context) {
        timeout = context.executor().schedule(() -> refuse(context), TIMEOUT_S, TimeUnit.SECONDS);
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext context) {
        timeout.cancel(false);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final HAProxyMessage header) {
        if (context.channel().isActive()) {
            onSource.accept(Addresses.parse(header.sourceAddress()));
            context.pipeline().remove(this);
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        if (cause instanceof DecoderException) {
            refuse(context);
        } else {
            context.close();
        }
    }

    private void refuse(final ChannelHandlerContext context) {
        onInvalid.run();
        context.close();
    }
}
