package io.everbook.engine.rules;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the manual's index of rules, its section headings and the tests all use the same rule ids.
 */
class RuleTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final Path RULES = ROOT.resolve("docs/reference/rules");
    private static final Pattern ID = Pattern.compile("\\b[A-Z]{2,3}-\\d\\b");

    @Test
    void shouldHaveATestForEachRule() throws IOException {
        final Set<String> tested = new TreeSet<>();
        for (final String module : List.of("matching-engine", "matching-engine/engine")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/test/java"))) {
                for (final Path file : files.filter(Files::isRegularFile).toList()) {
                    tested.addAll(ids(file, "    @Rule("));
                }
            }
        }
        // The module of perpetuals has a test like this one for its own page.
        tested.addAll(ids(RULES.resolve("perpetuals.md"), "#"));
        assertThat(tested).isEqualTo(indexed()).hasSizeGreaterThan(50);
    }

    @Test
    void shouldHaveOneSectionForEachRule() throws IOException {
        final List<String> described = new ArrayList<>();
        try (Stream<Path> pages = Files.list(RULES)) {
            for (final Path page : pages.toList()) {
                described.addAll(ids(page, "#"));
            }
        }
        assertThat(described).containsExactlyInAnyOrderElementsOf(indexed());
    }

    private static Set<String> indexed() throws IOException {
        return new TreeSet<>(ids(RULES.resolve("README.md"), "|"));
    }

    private static List<String> ids(final Path page, final String linePrefix) throws IOException {
        return Files.readAllLines(page).stream().filter(line -> line.startsWith(linePrefix))
            .flatMap(line -> ID.matcher(line).results()).map(MatchResult::group).toList();
    }
}
