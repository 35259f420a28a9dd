package io.everbook.testkit.verify.gateway;

import com.paritytrading.nassau.soupbintcp.SoupBinTCP;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClient;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClientStatusListener;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/** A connection of the nassau library that moves on to the next gateway whenever it ends. One thread polls it. */
abstract class SoupLine implements SoupBinTCPClientStatusListener {
    private static final int PAYLOAD_MAX = 8_192;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    SoupBinTCPClient client;

    private int gateway;
    private long retryNs = System.nanoTime();

    SoupLine(final int firstGateway) {
        gateway = firstGateway;
    }

    abstract int port(int at);

    abstract void logOn() throws IOException;

    abstract void onMessage(UnsafeBuffer message) throws IOException;

    abstract void onEnded();

    final void login(final long number) throws IOException {
        final SoupBinTCP.LoginRequest request = new SoupBinTCP.LoginRequest();
        request.setUsername("");
        request.setPassword("");
        request.setRequestedSession("");
        request.setRequestedSequenceNumber(number);
        client.login(request);
    }

    /** Connects if necessary, and handles what has arrived. */
    final void poll() {
        try {
            if (client == null && System.nanoTime() - retryNs >= 0) {
                connect();
            }
            for (int read = 1; client != null && read > 0;) {
                client.keepAlive();
                read = client.receive();
                if (read < 0) {
                    end();
                }
            }
        } catch (final IOException ex) {
            end();
        }
    }

    private void connect() throws IOException {
        final SocketChannel channel = SocketChannel.open(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port(gateway % Providers.NAMES.size())));
        client = new SoupBinTCPClient(channel, PAYLOAD_MAX, payload -> {
            final byte[] copy = new byte[payload.remaining()];
            payload.get(copy);
            onMessage(new UnsafeBuffer(copy));
        }, this);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        logOn();
    }

    final void end() {
        CloseHelper.quietClose(client);
        client = null;
        gateway++;
        retryNs = System.nanoTime() + RETRY_NS;
        onEnded();
    }

    @Override
    public final void heartbeatTimeout(final SoupBinTCPClient session) throws IOException {
        throw new IOException("the gateway is silent");
    }

    @Override
    public final void loginRejected(final SoupBinTCPClient session, final SoupBinTCP.LoginRejected rejected)
        throws IOException {
        throw new IOException("the login was rejected");
    }

    @Override
    public final void endOfSession(final SoupBinTCPClient session) throws IOException {
        throw new IOException("the generation has ended");
    }
}
