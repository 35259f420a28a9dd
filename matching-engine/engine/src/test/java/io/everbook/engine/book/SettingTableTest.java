package io.everbook.engine.book;

import io.everbook.engine.book.SettingTable.Row;
import io.everbook.engine.book.SettingTable.Type;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.ChangeInstrumentRulesDecoder;
import io.everbook.protocol.InstrumentRulesChangedDecoder;
import io.everbook.protocol.InstrumentRulesStateDecoder;
import io.everbook.protocol.SettingKey;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the table of the rules with the schema and with the record, so that none has a setting of its own. */
class SettingTableTest {
    private static final String OFFSET = "EncodingOffset";
    private static final List<RecordComponent> COMPONENTS = List.of(InstrumentRules.class.getRecordComponents());
    /** Every number is different, and is its own position in the schema plus 100. */
    private static final InstrumentRules RULES = InstrumentRules.read(InstrumentRules.SETTINGS.words(
        row -> row.type().choices().length > 0 ? row.type().max() : 100 + row.offset()));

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
        assertThat(InstrumentRules.decode(buffer, first)).isEqualTo(RULES);
    }

    /** Definition pages and the hashes in stored snapshots have this order. */
    @Test
    void shouldKeepTheReleasedWords() {
        final List<Long> words = new ArrayList<>();
        InstrumentRules.SETTINGS.write(RULES, words::add);

        assertThat(words).containsExactly(
            RULES.staticPrice(), RULES.minNotional(), RULES.breakerBucketNs(), RULES.callNs(),
            RULES.indicativeIntervalNs(), RULES.minAllocation(), (long) RULES.entryBand(), (long) RULES.executionBand(),
            (long) RULES.breakerBand(), (long) RULES.breakerBuckets(), (long) RULES.maxOpenOrders(),
            (long) RULES.maxElections(), (long) RULES.baseAsset(), (long) RULES.quoteAsset(),
            (long) Allocation.TOP_PRO_RATA.value());
    }

    @Test
    void shouldWriteTheWordsInOrderOfTheirOffsets() {
        final List<Long> words = new ArrayList<>();
        final Row<long[]> later = Row.of("later", Type.NUMBER, 4, values -> values[1], "");
        final Row<long[]> first = Row.of("first", Type.NUMBER, 0, values -> values[0], "");

        new SettingTable<>(List.of(later, first)).write(new long[] {1, 2}, words::add);

        assertThat(words).containsExactly(1L, 2L);
    }

    @Test
    void shouldListTheKeyedSettingsInTheOrderOfTheSchemasKeys() {
        assertThat(KeyedSetting.ALL).allMatch(setting -> KeyedSetting.of(setting.key().value()) == setting)
            .extracting(KeyedSetting::name).containsExactlyElementsOf(
                Stream.of(SettingKey.values()).map(SettingKey::name).takeWhile(name -> !name.matches("NULL.*|SBE.*"))
                    .toList());
    }
}
