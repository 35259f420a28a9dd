package io.everbook.exchange;

import io.everbook.api.Epoch;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.exchange.StorePosition.Mark;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A history is written as the generation of each record after the first, which is of generation 0. */
class StorePositionTest {
    @TempDir
    private Path directory;
    private int journals;

    @ParameterizedTest
    @CsvSource({
        "'0 0 0', '0 0 0 0', 4, the journal continues the store",
        "'0 0 0', '0 0 0 33', 4, a promotion has lost nothing",
        "'0 0 0 0', '0 0 33', 3, a promotion has lost two records",
        "'0 0 0 0', '0 33 33 33 33 33', 2, the journal has grown past the loss",
        "'0 0 33 33', '0 0 33 66 98', 4, the store has missed two promotions",
        "'0 33 33', '0 0 0 34', 2, the store has followed a promotion that was dropped",
        "'0 0 0 33', '0 34 34 34 34', 2, and that promotion had kept more",
        "'0 0 0', '0', -1, the journal lags",
        "'0 33', '0 0 0 0', -1, the site has missed the promotion"})
    @Tag(Suite.MEDIUM)
    void shouldFindTheLastRecordThatTheStoreShares(
        final String stored, final String journal, final long lastKept, final String story) {
        assertThat(lastKept(position(stored, 1), journal)).as(story).isEqualTo(lastKept);
    }

    @ParameterizedTest
    @CsvSource({"0 0 0 0", "0 33 33 33"})
    void shouldNeverRollBackTheStoreOfAnotherExchange(final String journal) {
        assertThatThrownBy(() -> lastKept(position("0 0 0", 2), journal)).hasMessageContaining("another exchange");
    }

    @Test
    void shouldRecogniseAJournalThatCatchesUpDuringTheComparison() {
        final StorePosition position = position("0 0", 1);
        try (ScriptedJournal journal = write("0", 1)) {
            final JournalReader growing = (JournalReader) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {JournalReader.class}, (proxy, method, arguments) -> {
                    final Object result = method.invoke(journal.reader, arguments);
                    if ("lastSequence".equals(method.getName())) {
                        append(journal, "0");
                    }
                    return result;
                });

            assertThat(position.lastKeptIn(growing)).isEqualTo(StorePosition.BEHIND);
            assertThat(position.lastKeptIn(growing)).isEqualTo(3);
        }
    }

    @Test
    void shouldStayWithinItsStatedLengthAndRefuseOtherText() {
        StorePosition position = StorePosition.NONE;
        for (int i = 100; i > 0; i--) {
            final Mark mark = new Mark(Epoch.GENERATION_MAX - i, Long.MAX_VALUE - i, -1);
            position = position.after(Long.MAX_VALUE, List.of(mark), mark);
        }

        assertThat(position.text()).hasSizeLessThanOrEqualTo(400);
        assertThat(StorePosition.parse(position.text())).isEqualTo(position);
        assertThatThrownBy(() -> StorePosition.parse("17")).hasMessageContaining("'17'");
    }

    private StorePosition position(final String history, final long timeNs) {
        try (ScriptedJournal journal = write(history, timeNs)) {
            final List<Mark> marks = new ArrayList<>();
            for (JournalRecord record = journal.reader.next(); record != null; record = journal.reader.next()) {
                marks.add(Mark.of(record));
            }
            return StorePosition.parse(StorePosition.NONE.after(0, marks, marks.get(marks.size() - 1)).text());
        }
    }

    private long lastKept(final StorePosition position, final String history) {
        try (ScriptedJournal journal = write(history, 1)) {
            return position.lastKeptIn(journal.reader);
        }
    }

    private ScriptedJournal write(final String history, final long timeNs) {
        final ScriptedJournal journal = new ScriptedJournal(directory.resolve("journal" + journals++), timeNs);
        append(journal, history);
        return journal;
    }

    private static void append(final ScriptedJournal journal, final String history) {
        for (final String generation : history.split(" ")) {
            journal.log(journal.commands.termStarted(
                Epoch.of(Integer.parseInt(generation), journal.engine.sequence()), 0));
        }
    }
}
