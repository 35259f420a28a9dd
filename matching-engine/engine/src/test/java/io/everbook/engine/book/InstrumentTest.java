package io.everbook.engine.book;

import io.everbook.protocol.InstrumentState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class InstrumentTest {
    private static Instrument ofTick(final long tick) {
        final Instrument.Filters filters = new Instrument.Filters(tick, 1, -Long.MAX_VALUE, Long.MAX_VALUE, 1, 1);
        return new Instrument(0, 1, filters, InstrumentState.CONTINUOUS, null, null, null);
    }

    /** The largest price is a multiple of 7, and ends in 7. */
    @ParameterizedTest
    @CsvSource({"7, 0", "10, 7"})
    void shouldRoundToTheLastTickThatThereIs(final long tick, final long beyondLastTick) {
        assertThat(ofTick(tick).ceiling(Long.MAX_VALUE - 1)).isEqualTo(Long.MAX_VALUE - beyondLastTick);
        assertThat(ofTick(tick).floor(1 - Long.MAX_VALUE)).isEqualTo(beyondLastTick - Long.MAX_VALUE);
    }

    @Test
    void shouldHaveNoTermsForSnapshotsUntilItIsGivenAny() {
        final Instrument instrument = ofTick(1);
        assertThat(instrument.hasTerms()).isFalse();
        instrument.terms(InstrumentTerms.NONE);
        assertThat(instrument.hasTerms()).isTrue();
    }

    @Test
    void shouldListAndCompareTheRowsOfAFullTickTable() {
        final TickTable table = new TickTable(row -> 100 * row, row -> 5);
        final List<String> rows = new ArrayList<>();
        table.forEach((from, size) -> rows.add(size + " from " + from));

        assertThat(rows).hasSize(TickTable.ROWS).startsWith("5 from 0", "5 from 100");
        assertThat(table).isEqualTo(new TickTable(row -> 100 * row, row -> 5))
            .isNotEqualTo(new TickTable(row -> 100 * row, row -> 10));
    }

    @Test
    void shouldBeUpToDateOnlyWhenBothOfferedPricesAreApplied() {
        final Ownership ownership = new Ownership(1, true);
        ownership.offer(100, 101);

        ownership.apply(SpecialTerms.ON_MARK);
        assertThat(ownership.isUpToDate()).isFalse();
        ownership.apply(SpecialTerms.ON_INDEX);
        assertThat(ownership.isUpToDate()).isTrue();
    }

    @Test
    void shouldForgetTheSettingsOfAClosedAccountAlone() {
        final Settings settings = new Settings();
        settings.set(KeyedSetting.MAX_LIVE_ORDERS, 1, 5);
        settings.set(KeyedSetting.MAX_LIVE_ORDERS, 2, 7);
        final int limit = settings.accountLimit();

        settings.clear(1);
        settings.clear(limit);

        assertThat(settings.own(KeyedSetting.MAX_LIVE_ORDERS, 1)).isZero();
        assertThat(settings.own(KeyedSetting.MAX_LIVE_ORDERS, 2)).isEqualTo(7);
        assertThat(settings.accountLimit()).isEqualTo(limit);
    }
}
