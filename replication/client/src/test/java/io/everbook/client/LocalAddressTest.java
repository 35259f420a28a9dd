package io.everbook.client;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LocalAddressTest {
    @ParameterizedTest
    @CsvSource({"::1, [::1]", "[::1], [::1]", "fd00::A:1, [fd00::A:1]", "10.9.0.1, 10.9.0.1", "10.9.0.1:9, 10.9.0.1:9"})
    void shouldAddBracketsOnlyToABareIpv6Address(final String given, final String used) {
        assertThat(new ClientConfig().localAddress(given).localAddress()).isEqualTo(used);
    }
}
