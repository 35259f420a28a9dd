package io.everbook.gateway;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** The manual names every JSON error and the FIX tags of orders. {@code OpenApiTest} covers the routes. */
class ManualTest {
    private static final Path PAGES = Path.of(System.getProperty("everbook.root"), "docs", "integrate");

    @ParameterizedTest
    @CsvSource({"json.ApiError, json.md", "futures.FuturesError, json-futures.md"})
    void shouldListEveryError(final String errors, final String page) throws IOException, ReflectiveOperationException {
        final Class<?> type = Class.forName("io.everbook.gateway." + errors);
        final List<String> cells = new ArrayList<>();
        for (final Object error : type.getEnumConstants()) {
            cells.add("| " + value(type.getDeclaredField("code"), error) + " |");
        }

        assertThat(read(page)).contains(cells);
    }

    @Test
    void shouldNameTheTagsOfOrders() throws IOException, ReflectiveOperationException {
        final List<String> tags = new ArrayList<>();
        for (final Field tag : Class.forName("io.everbook.gateway.fix.Tags").getDeclaredFields()) {
            if (tag.getName().matches(".*(_ID|_PX|_QTY|PRICE|INST|TIME|TYPE|ECT)")) {
                tags.add(value(tag, null));
            }
        }

        assertThat(tags).hasSizeGreaterThan(10);
        assertThat(read("fix.md") + read("fix-orders.md")).contains(tags);
    }

    private static String value(final Field field, final Object owner) throws IllegalAccessException {
        field.setAccessible(true);
        return field.get(owner).toString();
    }

    private static String read(final String page) throws IOException {
        return Files.readString(PAGES.resolve(page));
    }
}
