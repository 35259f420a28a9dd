package io.everbook.cli.admin;

import io.everbook.api.Reopen;
import io.everbook.protocol.InstrumentState;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ReopenPlanTest {
    private static final List<InstrumentRange> ALL = List.of(InstrumentRange.ALL);
    private static final ToIntFunction<String> SYMBOLS =
        symbol -> Map.of("BTC_X/USDT", 4, "700", 5).getOrDefault(symbol, 0);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"instruments 1-20|cancel-only 10m participants=3|auction hold band=2.5%|continuous",
        "\uFEFF# ours\r|Instruments 1 \u2013 20\r|\r|\tCANCEL_ONLY\u00a0600 s  participants = 3\r|"
            + "Auction HOLD band=2,5 % # wide\r|continuous \r|"})
    void shouldReadAPlanAsPeopleTypeIt(final String text) throws IOException {
        assertThat(read(text).values().stream().map(ReopenPlanTest::bytes)).containsExactly(bytes(new Reopen()
            .instruments(1, 20).step(InstrumentState.CANCEL_ONLY, 600_000_000_000L, 3, 0)
            .step(InstrumentState.OPENING_AUCTION, 0, 0, 250).step(InstrumentState.CONTINUOUS, 0)));
    }

    @ParameterizedTest
    @CsvSource({"'', must end in", "auction 1m, must end in", "auction 10|continuous, line 1: expected",
        "continuous|auction 1m, line 2: the previous step", "post-only 1m band=1%|continuous, only in an auction step",
        "instruments 1-5|continuous|instruments 5|continuous, line 3: an earlier group",
        "instruments 9-1|continuous, not a valid instrument list",
        "instruments 1|auction 1m|instruments 2, the previous group"})
    void shouldNameTheLineThatIsWrong(final String text, final String message) {
        assertThatThrownBy(() -> read(text)).hasMessageContaining(message);
    }

    @Test
    void shouldGiveAPresetToEachChosenRange() {
        assertThat(ReopenPlan.read("Crypto", InstrumentRange.parseAll("1-5,9", SYMBOLS), SYMBOLS)).hasSize(2);
        assertThat(ReopenPlan.read("securities", ALL, SYMBOLS)).containsOnlyKeys(ALL);
        assertThatThrownBy(() -> ReopenPlan.read("bonds", ALL, SYMBOLS)).hasMessageContaining("[crypto, securities]");
    }

    @Test
    void shouldAcceptSymbols() throws IOException {
        assertThat(read("instruments btc_x/usdt, 7|post_only"))
            .containsOnlyKeys(new InstrumentRange(4, 4, "BTC_X/USDT"), new InstrumentRange(7, 7, null));
        assertThat(read("instruments 700, +700|post_only"))
            .containsOnlyKeys(new InstrumentRange(5, 5, "700"), new InstrumentRange(700, 700, null));
        assertThat(InstrumentRange.parseAll("700, +700", SYMBOLS)).map(Object::toString)
            .containsExactly("instrument 700 (id 5)", "instrument 700");
        assertThatThrownBy(() -> read("instruments 1-5, BTC_X/USDT")).hasMessageEndingWith("instrument BTC_X/USDT");
        assertThatThrownBy(() -> read("instruments ETH")).hasMessageContaining("line 1: there is no instrument");
    }

    private Map<InstrumentRange, Reopen> read(final String text) throws IOException {
        return ReopenPlan.read(Files.writeString(directory.resolve("plan"), text.replace('|', '\n')).toString(),
            ALL, SYMBOLS);
    }

    private static byte[] bytes(final Reopen command) {
        final byte[] bytes = new byte[Reopen.MAX_ENCODED_LENGTH];
        command.encode(new UnsafeBuffer(bytes), 0, 1, 1, 1, 0);
        return bytes;
    }
}
