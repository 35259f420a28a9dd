package io.everbook.engine.book;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.SettingTable.Row;
import io.everbook.engine.book.SettingTable.Type;
import io.everbook.engine.state.Hasher;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.ChangeInstrumentRulesDecoder;
import io.everbook.protocol.InstrumentRulesChangedDecoder;
import io.everbook.protocol.InstrumentRulesStateDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the table of the rules with the schema and with the record, so that none has a setting of its own. */
class SettingTableTest {
    private static final String OFFSET = "EncodingOffset";
    private static final List<RecordComponent> COMPONENTS = List.of(InstrumentRules.class.getRecordComponents());
    /** Every number is different, and is its own position in the schema plus 100. */
    private static final InstrumentRules RULES = InstrumentRules.read(InstrumentRules.SETTINGS.words(
        row -> row.type().choices().length > 0 ? row.type().max() : 100 + row.offset()));
    private static final SettingTable<long[]> GROWN = new SettingTable<>(List.of(
        Row.of("first", Type.NUMBER, 0, values -> values[0], ""),
        new Row<>("second", Type.NUMBER, 4, values -> values[1], "", Feature.VENUE_FILES),
        new Row<>("third", Type.NUMBER, 8, values -> values[2], "", Feature.VENUE_FILES)));

    @ParameterizedTest
    @ValueSource(classes = {
        ChangeInstrumentRulesDecoder.class, InstrumentRulesChangedDecoder.class, InstrumentRulesStateDecoder.class})
    void shouldHaveEveryFieldOfAMessageInItsPlace(final Class<?> message) throws ReflectiveOperationException {
        final int first = (int) message.getMethod("staticPrice" + OFFSET).invoke(null);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        InstrumentRules.SETTINGS.encode(RULES, buffer, first);
        final Object decoder = message.getConstructor().newInstance();
        message.getMethod("wrap", DirectBuffer.class, int.class, int.class, int.class)
            .invoke(decoder, buffer, 0, buffer.capacity(), InstrumentRulesStateDecoder.SCHEMA_VERSION);

        final Map<Integer, String> fields = new TreeMap<>();
        for (final Method method : message.getMethods()) {
            if (method.getName().endsWith(OFFSET)) {
                fields.put((int) method.invoke(null) - first, method.getName().replace(OFFSET, ""));
            }
        }
        final List<Row<InstrumentRules>> rows =
            InstrumentRules.SETTINGS.rows().stream().sorted(Comparator.comparingInt(Row::offset)).toList();
        assertThat(rows).hasSameSizeAs(COMPONENTS);
        for (int i = 0; i < rows.size(); i++) {
            final Row<InstrumentRules> row = rows.get(i);
            final String field = fields.remove(row.offset());
            // A field that was released as padding keeps its name.
            assertThat(field).as(row.name()).matches(COMPONENTS.get(i).getName() + "|pad\\d");
            assertThat(message.getMethod(field + "EncodingLength").invoke(null)).as(field)
                .isEqualTo(row.type().bytes());
            assertThat(message.getMethod(field).invoke(decoder)).as(field)
                .hasToString(COMPONENTS.get(i).getAccessor().invoke(RULES).toString());
        }
        assertThat(fields.values()).allMatch(name -> name.matches("header|commandNumber|instrument|pad\\d"));
        assertThat(InstrumentRules.decode(buffer, first, feature -> true)).isEqualTo(RULES);
    }

    /** Definition pages and the hashes in stored snapshots have this order. */
    @Test
    void shouldKeepTheReleasedWordsAndAddOnlySettingsThatStartAsPadding() {
        final List<Long> words = new ArrayList<>();
        InstrumentRules.SETTINGS.write(RULES, words::add);

        assertThat(words).startsWith(RULES.staticPrice(), RULES.minNotional(), RULES.breakerBucketNs(), RULES.callNs(),
            RULES.indicativeIntervalNs(), RULES.minAllocation(), (long) RULES.entryBand(), (long) RULES.executionBand(),
            (long) RULES.breakerBand(), (long) RULES.breakerBuckets(), (long) RULES.maxOpenOrders(),
            (long) RULES.maxElections(), (long) RULES.baseAsset(), (long) RULES.quoteAsset(),
            (long) Allocation.TOP_PRO_RATA.value());
        assertThat(InstrumentRules.SETTINGS.rows().stream().filter(row -> row.since() == null)).hasSize(15);
        assertThat(InstrumentRules.SETTINGS.rows()).noneMatch(row -> row.since() != null && row.type().min() != 0);
    }

    @Test
    void shouldIgnoreASettingUntilItsFeatureIsInForce() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[12]);
        GROWN.encode(new long[] {1, 2, 3}, buffer, 0);

        assertThat(three(GROWN.decode(buffer, 0, feature -> false))).containsExactly(1, 0, 0);
        assertThat(three(GROWN.decode(buffer, 0, feature -> true))).containsExactly(1, 2, 3);
    }

    @Test
    void shouldChangeTheHashOnlyWhenAnAddedSettingIsUsed() {
        assertThat(hash(7, 0, 0)).isEqualTo(new Hasher().begin(0).add(7).value());
        assertThat(List.of(hash(7, 0, 0), hash(7, 1, 0), hash(7, 0, 1), hash(7, 0, 2))).doesNotHaveDuplicates();
    }

    @Test
    void shouldWriteTheWordsInOrderOfTheirOffsets() {
        final List<Long> words = new ArrayList<>();
        final Row<long[]> later = Row.of("later", Type.NUMBER, 4, values -> values[1], "");

        new SettingTable<>(List.of(later, GROWN.rows().get(0))).write(new long[] {1, 2}, words::add);

        assertThat(words).containsExactly(1L, 2L);
    }

    private static long[] three(final LongSupplier words) {
        return new long[] {words.getAsLong(), words.getAsLong(), words.getAsLong()};
    }

    private static long hash(final long... values) {
        final Hasher hasher = new Hasher().begin(0);
        GROWN.addTo(values, hasher);
        return hasher.value();
    }
}
