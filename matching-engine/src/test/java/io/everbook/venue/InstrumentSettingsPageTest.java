package io.everbook.venue;

import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.book.SettingTable;
import io.everbook.engine.book.SettingTable.Row;
import io.everbook.engine.book.SettingTable.Type;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Keeps the manual's page of instrument settings equal to the engine's tables. */
class InstrumentSettingsPageTest {
    private static final Path PAGE =
        Path.of(System.getProperty("everbook.root"), "docs/reference/instrument-settings.md");
    private static final String MARKER = "<!-- InstrumentSettingsPageTest generates the rest from the engine. -->\n";

    @Test
    void shouldDescribeEverySettingAsItsTableDoes() throws IOException {
        final String page = Files.readString(PAGE);
        assertThat(page).contains(MARKER);
        final String expected = page.substring(0, page.indexOf(MARKER)) + MARKER
            + section("Trading rules", InstrumentRules.class, InstrumentRules.SETTINGS)
            + section("Auction price options", InstrumentTerms.class, InstrumentTerms.SETTINGS) + keyed();
        final Path generated = Files.writeString(Path.of("target/instrument-settings.md").toAbsolutePath(), expected);

        assertThat(PAGE).as("to update the page: cp %s %s", generated, PAGE).hasSameTextualContentAs(generated);
    }

    /** VenueTest applies and exports the full file. */
    @Test
    void shouldHaveEverySettingOnThePageAndInTheFullFile() throws IOException {
        assertThat(Files.readString(PAGE))
            .contains(InstrumentReader.SETTINGS.stream().map(name -> "`" + name + "`").toList());
        assertThat(VenueTest.FULL).contains(InstrumentReader.SETTINGS.stream().map(name -> name + ":").toList());
    }

    /** The last components of a record are the settings of its table, in the order of their offsets. */
    private static <T> String section(final String title, final Class<T> holder, final SettingTable<T> table) {
        final RecordComponent[] components = holder.getRecordComponents();
        final List<Row<T>> byOffset = table.rows().stream().sorted(Comparator.comparingInt(Row::offset)).toList();
        return "\n## " + title + "\n\nThese are the fields of `Change" + holder.getSimpleName() + "`.\n\n"
            + "| Setting | Field | Values | Default | Meaning |\n|---|---|---|---|---|\n"
            + table.rows().stream()
            .map(row -> line(row, components[components.length - byOffset.size() + byOffset.indexOf(row)].getName()))
            .collect(Collectors.joining());
    }

    private static String keyed() {
        return "\n## Settings with a key\n\n`ChangeSetting` [changes](rules/shares.md#settings-with-a-key-set-1) these."
            + " In the venue file, `none` is the highest value, and `default` restores the default.\n\n"
            + "| Setting | Set for | Default | Highest | Logic version | Meaning |\n|---|---|--:|--:|--:|---|\n"
            + KeyedSetting.ALL.stream().filter(setting -> setting != KeyedSetting.CLOSING_ONLY)
            .map(setting -> String.format(Locale.ROOT, "| `%s` | %s | %,d | %s | %d | %s |\n", Notation.word(setting),
                Notation.word(setting.scope()).replace('-', ' '), setting.usual(), highest(setting),
                setting.since().since(), setting.description())).collect(Collectors.joining());
    }

    private static String highest(final KeyedSetting setting) {
        return setting == KeyedSetting.ORDER_LIMITS ? "All"
            : setting.max() == Integer.MAX_VALUE ? "No limit" : String.format(Locale.ROOT, "%,d", setting.max());
    }

    private static String line(final Row<?> row, final String field) {
        final boolean isAsset = SettingValues.ASSETS.contains(row.name());
        return Stream.of("`" + row.name() + "`", "`" + field + "`",
            isAsset ? "An asset, or `none`" : values(row.type()), isAsset ? "From the symbol" : usual(row.type()),
            row.description())
            .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String values(final Type type) {
        return switch (type.kind()) {
            case CHOICE -> "`" + String.join("`, `", Notation.words(type.choices())) + "`";
            case RATE -> "0% to " + new SettingValues(Scale.NONE).text(type, type.max());
            case NUMBER -> type.max() == Integer.MAX_VALUE ? "0 or more"
                : String.format(Locale.ROOT, "0 to %,d", type.max());
            case MONEY -> "An amount of the quote asset";
            default -> "A " + Notation.word(type.kind());
        };
    }

    private static String usual(final Type type) {
        if (type.choices().length > 0) {
            return "`" + Notation.word(type.choices()[0]) + "`";
        }
        return type.min() == InstrumentRules.NO_PRICE ? "None" : Long.toString(type.min());
    }
}
