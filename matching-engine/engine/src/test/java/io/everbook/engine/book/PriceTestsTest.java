package io.everbook.engine.book;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class PriceTestsTest {
    private final PriceTests tests = new PriceTests();

    @Test
    void shouldRestForExactlyAsLongAsTheInstrumentWasFrozen() {
        tests.rest(1_000, 50);

        assertThat(tests.rests(1_049)).isTrue();
        assertThat(tests.rests(1_050)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {SpecialTerms.ON_MARK, SpecialTerms.ON_INDEX})
    void shouldRememberTheLastTestedPriceUntilTheNextTest(final int trigger) {
        tests.skip(trigger, 100);
        tests.skip(trigger, 90);
        assertThat(tests.isUsed()).isTrue();

        assertThat(tests.takeTested(trigger, 80)).isEqualTo(100);
        assertThat(tests.isUsed()).isFalse();
        assertThat(tests.takeTested(trigger, 70)).isEqualTo(70);
    }
}
