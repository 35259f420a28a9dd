package io.everbook.engine.rules;

import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The manual names the engine's rules by their ids; each has a test that carries it, and no test carries another.
 */
class RuleTest {
    private static final Pattern ID = Pattern.compile("\\b[A-Z]{2,3}-\\d\\b");

    @Test
    void shouldHaveATestForEachRule() throws IOException {
        final Set<String> listed = new TreeSet<>();
        Files.readAllLines(Path.of(System.getProperty("everbook.root"), "docs", "reference/rules/README.md")).stream()
            .filter(line -> line.startsWith("|"))
            .forEach(line -> ID.matcher(line).results().forEach(id -> listed.add(id.group())));
        final Set<String> tested = new TreeSet<>();
        new ClassFileImporter().importPackages(
            "io.everbook.engine", "io.everbook.feed", "io.everbook.outcome").stream()
            .flatMap(type -> type.getMethods().stream()).filter(method -> method.isAnnotatedWith(Rule.class))
            .filter(method -> isTest(method)).forEach(method ->
                tested.addAll(Set.of(method.getAnnotationOfType(Rule.class).value())));
        assertThat(tested).isEqualTo(listed).hasSizeGreaterThan(50);
    }

    private static boolean isTest(final JavaMethod method) {
        return method.getAnnotations().stream().anyMatch(annotation ->
            annotation.getRawType().getPackageName().startsWith("org.junit.jupiter"));
    }
}
