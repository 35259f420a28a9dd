package io.everbook.gateway.transport;

import io.everbook.api.EverbookException;
import io.everbook.gateway.proxy.ProxyHeaderReader;
import io.everbook.gateway.proxy.TrustedProxies;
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

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Opens the listening sockets of the protocol servers, reads PROXY protocol headers, adds TLS and enforces the
 * connection limits. It is used only by the gateway's thread.
 */
public final class Listeners implements AutoCloseable {
    /** The number of unsent bytes above which a client counts as a slow reader. */
    public static final int UNSENT_MAX = 1 << 20;

    private static final int BACKLOG = 4_096;
    private static final Pattern PEM_CERTIFICATE =
        Pattern.compile("-+BEGIN CERTIFICATE-+[^-]+-+END CERTIFICATE-+");
    private static final long WARNING_NS = TimeUnit.MINUTES.toNanos(1);

    private final List<Channel> servers = new ArrayList<>();
    private final EventLoopGroup loop;
    private final SslContext tls;
    private final ConnectionLimits limits;
    private final TrustedProxies proxies;
    private final Consumer<String> warnings;
    private long warnedNs = System.nanoTime() - WARNING_NS;

    /** Creates listeners that trust no proxy. A null TLS context means plain TCP. */
    public Listeners(final EventLoopGroup loop, final SslContext tls, final int most, final int mostOfAddress) {
        this(loop, tls, most, mostOfAddress, new TrustedProxies(List.of()), warning -> { });
    }

    /** Creates listeners that take customers' addresses from these proxies. */
    public Listeners(
        final EventLoopGroup loop, final SslContext tls, final int most, final int mostOfAddress,
        final TrustedProxies proxies, final Consumer<String> warnings) {
        this.loop = loop;
        this.tls = tls;
        this.proxies = proxies;
        this.warnings = warnings;
        limits = new ConnectionLimits(most, mostOfAddress);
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

    /** {@return the earliest expiry among the certificates in a PEM file, or null if it cannot be parsed} */
    public static Instant expiry(final Path certificate) {
        try {
            // The file may also hold the key, which the parser would refuse.
            final String chain = PEM_CERTIFICATE.matcher(Files.readString(certificate, StandardCharsets.ISO_8859_1))
                .results().map(MatchResult::group).collect(Collectors.joining("\n"));
            return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(chain.getBytes(StandardCharsets.ISO_8859_1))).stream()
                .map(each -> ((X509Certificate) each).getNotAfter().toInstant()).min(Instant::compareTo).orElse(null);
        } catch (final IOException | CertificateException ex) {
            return null;
        }
    }

    /** Starts to listen, and optionally requires a PROXY protocol header from trusted proxies. */
    public ChannelFuture open(final InetSocketAddress address, final ProtocolServer protocol, final boolean hasHeader) {
        final ChannelFuture bound = new ServerBootstrap().group(loop).channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(UNSENT_MAX / 2, UNSENT_MAX))
            .childHandler(new ChannelInitializer<>() {
                @Override
                protected void initChannel(final Channel channel) {
                    admit(channel, protocol, hasHeader);
                }
            }).bind(address);
        servers.removeIf(server -> !server.isOpen());
        servers.add(bound.channel());
        return bound;
    }

    private void admit(final Channel channel, final ProtocolServer protocol, final boolean hasHeader) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            channel.close();
            return;
        }
        final InetAddress peer = remote.getAddress();
        final ConnectionLimits.Place place = limits.admit(channel);
        final Consumer<InetAddress> onSource = source -> {
            // A proxy that names no source may still relay a customer's bytes, so their X-Forwarded-For is not read.
            Source.attach(channel, place, (source == null ? peer : source).getHostAddress(),
                source != null && proxies.contains(source) ? proxies : null);
            serve(channel, protocol);
        };
        if (hasHeader && proxies.contains(peer)) {
            ProxyHeaderReader.install(channel, onSource, () -> onInvalidHeader(peer));
        } else {
            onSource.accept(peer);
        }
    }

    private void onInvalidHeader(final InetAddress proxy) {
        if (System.nanoTime() - warnedNs >= WARNING_NS) {
            warnedNs = System.nanoTime();
            warnings.accept("a connection from " + proxy.getHostAddress() + " had no valid PROXY protocol header;"
                + " enable the protocol at that proxy, or check fix.proxyProtocol, json.proxyProtocol and"
                + " binary.proxyProtocol");
        }
    }

    private void serve(final Channel channel, final ProtocolServer protocol) {
        if (tls != null) {
            channel.pipeline().addLast(tls.newHandler(channel.alloc()));
        }
        protocol.accept(channel);
    }

    /** {@return the number of open connections} */
    public int connections() {
        return limits.connections();
    }

    /** {@return the number of connections that exceeded a limit} */
    public long refused() {
        return limits.refused();
    }

    @Override
    public void close() {
        servers.forEach(Channel::close);
    }
}
