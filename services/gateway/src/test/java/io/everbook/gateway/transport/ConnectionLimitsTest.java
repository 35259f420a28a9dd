package io.everbook.gateway.transport;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class ConnectionLimitsTest {
    private final ConnectionLimits limits = new ConnectionLimits(2, 1);

    @Test
    void shouldCloseTheOldestConnectionOfAFullReserve() {
        final List<EmbeddedChannel> channels =
            Stream.generate(ConnectionLimitsTest::channel).limit(ConnectionLimits.RESERVE_MAX + 3).toList();
        channels.forEach(limits::admit);

        assertThat(channels).filteredOn(channel -> !channel.isOpen()).containsExactly(channels.get(2));
        channels.forEach(EmbeddedChannel::close);
        assertThat(limits.connections()).isZero();
    }

    @Test
    void shouldExpireAConnectionAboveALimitUnlessItIsWaivedWithinTheTotal() {
        final List<EmbeddedChannel> channels = Stream.generate(ConnectionLimitsTest::channel).limit(4).toList();
        for (int i = 0; i < channels.size(); i++) {
            final ConnectionLimits.Place place = limits.admit(channels.get(i));
            place.countFor("2001:db8::" + i);
            if (i >= 2) {
                place.waiveAddressLimit();
            }
        }
        for (final EmbeddedChannel channel : channels) {
            channel.advanceTimeBy(ConnectionLimits.RESERVE_S, TimeUnit.SECONDS);
            channel.runPendingTasks();
        }

        assertThat(channels).map(EmbeddedChannel::isOpen).containsExactly(true, false, true, false);
    }

    private static EmbeddedChannel channel() {
        final EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        return channel;
    }
}
