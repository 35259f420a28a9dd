package io.everbook.testkit.bench.gateway;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** The baseline of the stream benchmark: a bare Netty server that repeats each message to all subscribers. */
public final class BroadcastProcess {
    private BroadcastProcess() {
    }

    /**
     * Prints the port, and serves on one thread until the standard input ends.
     *
     * @param args none.
     * @throws IOException if the standard input cannot be read.
     */
    public static void main(final String[] args) throws IOException {
        final List<Channel> subscribers = new ArrayList<>();
        final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            final Channel server = new ServerBootstrap().group(loop).channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(final Channel channel) {
                        channel.pipeline().addLast(
                            new HttpServerCodec(), new WebSocketServerProtocolHandler("/ws"), new Relay(subscribers));
                    }
                }).bind(InetAddress.getLoopbackAddress(), 0).syncUninterruptibly().channel();
            System.out.println(GatewayStartProcess.RESULT + ((InetSocketAddress) server.localAddress()).getPort());
            System.in.readAllBytes();
        } finally {
            loop.shutdownGracefully();
        }
    }

    private static final class Relay extends SimpleChannelInboundHandler<TextWebSocketFrame> {
        private final List<Channel> subscribers;

        private Relay(final List<Channel> subscribers) {
            this.subscribers = subscribers;
        }

        @Override
        protected void channelRead0(final ChannelHandlerContext context, final TextWebSocketFrame frame) {
            if (frame.text().contains("SUBSCRIBE")) {
                subscribers.add(context.channel());
                context.writeAndFlush(new TextWebSocketFrame("{\"result\":null}"));
            } else {
                subscribers.forEach(each -> each.writeAndFlush(frame.retainedDuplicate(), each.voidPromise()));
            }
        }
    }
}
