package io.everbook.site.aeron.validation;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class LogonBudgetTest {
    private final LogonBudget budget = new LogonBudget(() -> 1_024, TimeUnit.SECONDS.toNanos(10));

    @Test
    void shouldLeavePlacesForOtherAddressesAndFreeThemAfterTheTimeout() throws UnknownHostException {
        assertThat(admitted("10.0.0.1", 0)).isEqualTo(128);
        assertThat(admitted("10.0.0.2", 0)).isEqualTo(64);
        assertThat(admitted("10.0.0.1", 15)).isZero();
        assertThat(admitted("10.0.0.1", 16)).isEqualTo(128);
    }

    private long admitted(final String address, final int second) throws UnknownHostException {
        final InetAddress source = InetAddress.getByName(address);
        return IntStream.range(0, 1_000).filter(i -> budget.take(source, TimeUnit.SECONDS.toNanos(second))).count();
    }
}
