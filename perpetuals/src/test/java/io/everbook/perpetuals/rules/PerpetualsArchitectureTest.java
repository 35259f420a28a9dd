package io.everbook.perpetuals.rules;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

class PerpetualsArchitectureTest {
    private static final JavaClasses MODULE = new ClassFileImporter()
        .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("io.everbook.perpetuals");

    @Test
    void shouldUseNothingButTheSupportedApi() {
        classes().should().onlyDependOnClassesThat().resideInAnyPackage(
            "io.everbook.perpetuals..", "io.everbook.api", "io.everbook.api.extension", "io.everbook.protocol",
            "java..").check(MODULE);
        slices().matching("io.everbook.(**)").should().beFreeOfCycles().check(MODULE);
    }

    /** The price feed runs outside the engine. */
    @Test
    void shouldUseNoClockRandomnessThreadOrFile() {
        noClasses().that().haveNameNotMatching(".*\\.Price(Feed|Source).*").should().dependOnClassesThat()
            .haveNameMatching("java\\.(io|nio|net|time|security|util\\.concurrent|lang\\.reflect)\\..*"
                + "|java\\..*(System|Thread|Runtime|Random|Date|UUID|HashMap|HashSet)").check(MODULE);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldContainNoFloatingPointInstruction() {
        final StringWriter code = new StringWriter();
        final String[] arguments = Stream.concat(Stream.of("-c", "-p"),
            MODULE.stream().map(type -> type.getSource().orElseThrow().getUri().toString())).toArray(String[]::new);

        ToolProvider.findFirst("javap").orElseThrow().run(new PrintWriter(code), new PrintWriter(code), arguments);

        assertThat(code.toString().lines().filter(line -> line.contains(": lmul"))).isNotEmpty();
        assertThat(code.toString().lines().filter(
            Pattern.compile("\\d: ([il]2[fd]|[fd](2|add|sub|mul|div|cmp|const|load|store))").asPredicate())).isEmpty();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldHaveATestForEachRuleInTheManual() throws IOException {
        final Path page = Path.of(System.getProperty("everbook.root"), "docs", "reference", "rules", "perpetuals.md");
        final List<String> described = Files.readAllLines(page).stream().filter(line -> line.startsWith("#"))
            .flatMap(line -> Pattern.compile("[A-Z]{3}-\\d").matcher(line).results()).map(MatchResult::group).toList();

        assertThat(new ClassFileImporter().importPackagesOf(Rule.class).stream()
            .flatMap(type -> type.getMethods().stream()).filter(method -> method.isAnnotatedWith(Rule.class))
            .flatMap(method -> Stream.of(method.getAnnotationOfType(Rule.class).value())).distinct())
            .containsExactlyInAnyOrderElementsOf(described);
    }
}
