package io.everbook.api;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class Bytes32Test {
    @ParameterizedTest
    @ValueSource(strings = {"", "SEPA 2026/17 ", "0123456789abcdef0123456789abcdef",
        "ff23456789abcdef0123456789abcdef0123456789abcdef0123456789abcd00",
        "4100420000000000000000000000000000000000000000000000000000000000"})
    void shouldShowWhatItParsed(final String text) {
        assertThat(Bytes32.of(Bytes32.parse(text).bytes())).hasToString(text);
    }

    @Test
    void shouldRefuseWhatItWouldTruncate() {
        assertThatThrownBy(() -> Bytes32.of(new byte[33])).hasMessageContaining("but has 33");
        assertThatThrownBy(() -> Bytes32.parse("x".repeat(33))).hasMessageContaining("at most 32");
    }
}
