package io.everbook.api;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class DecimalStepTest {
    @ParameterizedTest
    @CsvSource({"0.05,100.05,10005", "0.05,100,10000", "0.05,-0.10,-10", "0.001,0.015,15", "10,70,70", "0.5,7.50,75",
        "0.000000000000000001,9.223372036854775807,9223372036854775807",
        "0.01,92233720368547758.07,9223372036854775807"})
    void shouldReadExactlyAndWriteTheSameNumber(final String step, final String text, final long units) {
        assertThat(DecimalStep.of(step).parse(text)).isEqualTo(units);

        final String written = DecimalStep.of(step).format(units);
        assertThat(new BigDecimal(written)).isEqualByComparingTo(text);
        assertThat(DecimalStep.of(step).parse(written)).isEqualTo(units);
    }

    @Test
    void shouldSayHowManyUnitsAStepHas() {
        assertThat(DecimalStep.of("0.05").units()).isEqualTo(5);
        assertThat(DecimalStep.of("0.050").units()).isEqualTo(50);
        assertThat(DecimalStep.of("0.050").format(7)).isEqualTo("0.007");
    }

    @ParameterizedTest
    @ValueSource(strings = {"100.03", "100.051", "0.04", "0.0000000000000000001"})
    void shouldRefuseWhatIsNoWholeNumberOfStepsAndNameTheStep(final String text) {
        assertThatThrownBy(() -> DecimalStep.of("0.05").parse(text))
            .hasMessage(text + " is not a multiple of the step 0.05");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abc", "1e5", "1,5", ".5", "1.", "NaN", "+1", " 1", "٣"})
    void shouldRefuseWhatIsNoNumber(final String text) {
        final String message = "'" + text + "' is not a valid decimal number";
        assertThatThrownBy(() -> DecimalStep.of("0.05").parse(text)).hasMessageContaining(message);
        assertThatThrownBy(() -> DecimalStep.of(text)).hasMessageContaining(message);
    }

    @Test
    void shouldRefuseWhatIsTooLargeForALong() {
        assertThatThrownBy(() -> DecimalStep.of("0.01").parse("92233720368547758.08"))
            .hasMessage("92233720368547758.08 is too large for steps of 0.01");
        assertThatThrownBy(() -> DecimalStep.of("0.00")).hasMessageContaining("above 0");
        assertThatThrownBy(() -> DecimalStep.of("-0.01")).hasMessageContaining("above 0");
        assertThatThrownBy(() -> DecimalStep.of("9223372036854775.808")).hasMessageContaining("above 0");
    }

    @Test
    void shouldWriteWhatLiesBetweenTwoUnits() {
        final DecimalStep price = DecimalStep.of("0.05");

        assertThat(price.format(new BigDecimal("10005.250000000"))).isEqualTo("100.0525");
        assertThat(price.format(new BigDecimal("10000.000000000"))).isEqualTo("100.00");
    }
}
