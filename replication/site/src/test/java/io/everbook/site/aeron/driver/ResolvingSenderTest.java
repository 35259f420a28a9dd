package io.everbook.site.aeron.driver;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NameResolverAgent;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.Deadline;
import io.everbook.site.IpEndpoint;
import io.everbook.testing.FreePorts;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

class ResolvingSenderTest {
    private static final int STREAM = 7;

    private final int port = FreePorts.reserve(1);
    private volatile String host = "127.0.0.11";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFollowANameWhileItsOldAddressStillResponds(final boolean isDestination) {
        final String named = "aeron:udp?endpoint=peer.test:" + port;
        try (MediaDriver driver = MediaDriver.launchEmbedded(context());
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final ExclusivePublication sender =
                aeron.addExclusivePublication(isDestination ? "aeron:udp?control-mode=manual" : named, STREAM);
            if (isDestination) {
                sender.addDestination(named);
            }
            final UnsafeBuffer message = new UnsafeBuffer(new byte[8]);
            for (final String address : List.of(host, "127.0.0.12")) {
                final Subscription receiver =
                    aeron.addSubscription("aeron:udp?endpoint=" + address + ":" + port, STREAM);
                host = address;
                Deadline.await(30, () -> "a message at " + address,
                    () -> sender.offer(message) > 0 && receiver.poll((buffer, offset, length, header) -> { }, 1) > 0);
            }
        }
    }

    private MediaDriver.Context context() {
        return new MediaDriver.Context().threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true)
            .publicationTermBufferLength(1 << 20).reResolutionCheckIntervalNs(TimeUnit.MILLISECONDS.toNanos(20))
            .sendChannelEndpointSupplier(DatagramSender::new)
            .nameResolver(new NameResolverAgent() {
                @Override
                public InetAddress resolve(final String name, final String parameter, final boolean isAgain) {
                    return IpEndpoint.address((name.equals("peer.test") ? host : name) + ":0").getAddress();
                }
            });
    }
}
