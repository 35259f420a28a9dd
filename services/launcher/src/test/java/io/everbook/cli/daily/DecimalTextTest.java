package io.everbook.cli.daily;

import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class DecimalTextTest {
    @Test
    void shouldConvertExactlyOrNotAtAll() {
        assertThat(DecimalText.parse("AMOUNT", "1000.500", 2)).isEqualTo(100_050);
        Map.of("1,000", "without separators", "1e3", "expected a number", "0.001", "a multiple of 0.01",
            "92233720368547758.08", "the limit is 92233720368547758.07").forEach((text, message) ->
                assertThatThrownBy(() -> DecimalText.parse("AMOUNT", text, 2)).hasMessageContainingAll(text, message));
    }
}
