package io.everbook.testkit.verify.check;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.client.Loss;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class PromotionLossesTest {
    private final JsonObject promotion = JsonParser.parseString(
        "{lastSequence: 900, sessions: [{session: 111, keptCommand: 40, keptEvent: 70}]}").getAsJsonObject();

    @ParameterizedTest
    @CsvSource({"111, 900, 41, 71, true", "112, 900, 41, 71, false", "111, 899, 41, 71, false",
        "111, 900, 40, 71, false", "111, 900, 41, 72, false"})
    void shouldExplainOnlyALossThatBeginsAfterWhatWasKept(
        final int session, final long sequence, final long command, final long event, final boolean isExplained) {
        final Loss loss = new Loss(session, sequence, command, 50, event, 80);

        assertThat(PromotionLosses.explains(promotion, loss)).isEqualTo(isExplained);
    }
}
