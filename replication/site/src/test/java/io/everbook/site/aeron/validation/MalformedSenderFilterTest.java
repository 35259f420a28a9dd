package io.everbook.site.aeron.validation;

import org.junit.jupiter.api.Test;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class MalformedSenderFilterTest {
    private static final InetSocketAddress STRANGER = new InetSocketAddress("10.0.0.1", 5_000);
    private static final InetSocketAddress CLIENT = new InetSocketAddress("10.0.0.1", 5_001);

    private final MalformedSenderFilter nuisances = new MalformedSenderFilter();

    @Test
    void shouldIgnoreWhoSendsMalformedPacketsForTheRestOfASecondAndNobodyElse() {
        add(15, 1);
        assertThat(nuisances.isIgnored(STRANGER, 1)).isFalse();

        add(1, 1);
        assertThat(nuisances.isIgnored(STRANGER, 1)).isTrue();
        assertThat(nuisances.isIgnored(CLIENT, 1)).isFalse();
        assertThat(nuisances.isIgnored(STRANGER, 1 + TimeUnit.SECONDS.toNanos(1))).isFalse();
    }

    @Test
    void shouldForgetAMalformedPacketAfterASecond() {
        for (int second = 1; second < 100; second++) {
            add(1, TimeUnit.SECONDS.toNanos(second));
            assertThat(nuisances.isIgnored(STRANGER, TimeUnit.SECONDS.toNanos(second))).isFalse();
        }
    }

    private void add(final int packets, final long nowNs) {
        for (int i = 0; i < packets; i++) {
            nuisances.add(STRANGER, nowNs);
        }
    }
}
