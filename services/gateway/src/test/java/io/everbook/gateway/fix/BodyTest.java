package io.everbook.gateway.fix;

import io.everbook.gateway.state.Decimals;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;

import static org.assertj.core.api.Assertions.assertThat;

class BodyTest {
    @Test
    void shouldWriteEveryTagAndDecimalAsTheJdkDoes() {
        final long[] values = {0, 1, 9, 10, 100, 12_345, -1, -120, 999_999_999_999_999_999L, Long.MAX_VALUE};
        final Body body = new Body();
        final StringBuilder expected = new StringBuilder();
        for (int tag = 1; tag < 1_100; tag++) {
            final int places = tag % 23 - 2;
            final long units = values[tag % values.length];
            body.add(tag, new Decimals(places), units);
            expected.append(tag).append('=').append(BigDecimal.valueOf(units, places).toPlainString()).append(Body.END);
        }
        assertThat(body).hasToString(expected.toString());
    }

    @Test
    void shouldWriteTimesThatShareACacheEntry() {
        final Body body = new Body().time(42, 7).timeNs(52, 61_000_020_999L).timeNs(60, 86_399_999_999_999L);
        assertThat(body.toString().replace(Body.END, '|'))
            .isEqualTo("42=19700101-00:00:00.007|52=19700101-00:01:01.000020|60=19700101-23:59:59.999999|");
        body.truncateToMillis();
        assertThat(body.toString().replace(Body.END, '|'))
            .isEqualTo("42=19700101-00:00:00.007|52=19700101-00:01:01.000|60=19700101-23:59:59.999|");
    }
}
