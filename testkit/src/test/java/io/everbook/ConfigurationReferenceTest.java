package io.everbook;

import io.everbook.gateway.GatewayProperties;
import io.everbook.history.HistoryProperties;
import io.everbook.site.SiteProperties;
import io.everbook.site.config.ConfigKey;
import io.everbook.site.config.KeyTable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps the key tables of the configuration reference equal to the declarations of the keys.
 */
class ConfigurationReferenceTest {
    private static final Path PAGE = Path.of(System.getProperty("everbook.root"), "docs/reference/configuration.md");
    private static final Pattern TABLE = Pattern.compile("(?m)^\\| Key \\|.*\n(\\|.*\n)*");

    @Test
    void shouldDescribeEveryKeyAsItsDeclarationDoes() throws IOException {
        final List<KeyTable> tables =
            Stream.of(SiteProperties.tables(), GatewayProperties.tables(), HistoryProperties.tables())
                .flatMap(List::stream).toList();
        final StringBuilder page = new StringBuilder(Files.readString(PAGE));
        assertThat(TABLE.matcher(page).results()).as("the key tables of the page").hasSameSizeAs(tables);
        for (final KeyTable table : tables) {
            final int heading = page.indexOf("\n## " + table.heading() + "\n");
            final Matcher old = TABLE.matcher(page);
            assertThat(heading >= 0 && old.find(heading)).as("a table under '%s'", table.heading()).isTrue();
            page.replace(old.start(), old.end(), markdown(table));
        }
        final Path generated = Files.writeString(Path.of("target/configuration.md").toAbsolutePath(), page);

        assertThat(PAGE).as("to update the page: cp %s %s", generated, PAGE).hasSameTextualContentAs(generated);
    }

    private static String markdown(final KeyTable table) {
        final String header = table.keys().get(0).kind() == null ? "| Key | Default | Description |\n|---|---|---|\n"
            : "| Key | Default | Kind | Description |\n|---|---|---|---|\n";
        return header + table.keys().stream().map(ConfigurationReferenceTest::row).collect(Collectors.joining());
    }

    private static String row(final ConfigKey<?> key) {
        final String kind = key.kind() == null ? "" : key.kind().name().toLowerCase(Locale.ROOT) + " | ";
        return ("| `" + key.name() + "` | " + key.whenAbsent() + " | " + kind + key.description() + " |\n")
            .replace("|  |", "| |");
    }
}
