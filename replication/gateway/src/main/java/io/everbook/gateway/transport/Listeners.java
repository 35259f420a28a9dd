package io.everbook.gateway.transport;

import io.everbook.api.EverbookException;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Opens the listening sockets of the protocol servers, adds TLS and enforces the connection limits. It is used only by
 * the gateway's thread.
 */
public final class Listeners implements AutoCloseable {
    /** The number of unsent bytes above which a client counts as a slow reader. */
    public static final int UNSENT_MAX = 1 << 20;

    private static final int BACKLOG = 4_096;

    private final List<Channel> servers = new ArrayList<>();
    private final Map<String, Integer> byAddress = new HashMap<>();
    private final EventLoopGroup loop;
    private final SslContext tls;
    private final int most;
    private final int mostOfAddress;
    private int connections;
    private long refused;

    /** Creates the listeners. A null TLS context means plain TCP. */
    public Listeners(final EventLoopGroup loop, final SslContext tls, final int most, final int mostOfAddress) {
        this.loop = loop;
        this.tls = tls;
        this.most = most;
        this.mostOfAddress = mostOfAddress;
    }

    /** {@return a TLS server context for the certificate chain and the key in two PEM files} */
    public static SslContext tls(final Path certificate, final Path key) {
        try {
            return SslContextBuilder.forServer(certificate.toFile(), key.toFile()).build();
        } catch (final IOException | IllegalArgumentException ex) {
            throw new EverbookException("TLS needs certificates and a PKCS#8 key without a password, both as PEM: "
                + ex.getMessage(), ex);
        }
    }

    /** Starts to listen. The event loop must run for the returned future to complete. */
    public ChannelFuture open(final InetSocketAddress address, final ProtocolServer protocol) {
        final ChannelFuture bound = new ServerBootstrap().group(loop).channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(UNSENT_MAX / 2, UNSENT_MAX))
            .childHandler(new ChannelInitializer<>() {
                @Override
                protected void initChannel(final Channel channel) {
                    admit(channel, protocol);
                }
            }).bind(address);
        servers.removeIf(server -> !server.isOpen());
        servers.add(bound.channel());
        return bound;
    }

    private void admit(final Channel channel, final ProtocolServer protocol) {
        final String address = channel.remoteAddress() == null ? null : GatewayContext.address(channel);
        if (address == null || connections >= most || byAddress.getOrDefault(address, 0) >= mostOfAddress) {
            refused++;
            channel.close();
            return;
        }
        connections++;
        byAddress.merge(address, 1, Integer::sum);
        channel.closeFuture().addListener(closed -> {
            connections--;
            byAddress.compute(address, (same, count) -> count == 1 ? null : count - 1);
        });
        if (tls != null) {
            channel.pipeline().addLast(tls.newHandler(channel.alloc()));
        }
        protocol.accept(channel);
    }

    /** {@return the number of open connections} */
    public int connections() {
        return connections;
    }

    /** {@return the number of connections that were refused because of a limit} */
    public long refused() {
        return refused;
    }

    @Override
    public void close() {
        servers.forEach(Channel::close);
    }
}
