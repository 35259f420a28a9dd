package io.everbook;

import io.everbook.testkit.verify.alerts.AlertDrill;
import io.everbook.testkit.verify.cascade.CascadeScenario;
import io.everbook.testkit.verify.gateway.GatewayFailover;
import io.everbook.testkit.verify.money.HistoryScenario;
import io.everbook.testkit.verify.money.RestoreScenario;
import io.everbook.testkit.verify.money.WithdrawalScenario;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Every test class and every scenario is reached by {@code .ci/nightly}, and the workflow runs all its parts. */
class CiCoverageTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final Pattern TEST_METHOD =
        Pattern.compile("(?m)^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory|ArchTest|FuzzTest)\\b");
    private static final Pattern ABSTRACT_CLASS = Pattern.compile("(?m)^(public )?abstract class ");

    /** The full suite filters by no tag, so only its name can hide a class from Surefire. */
    @Test
    void shouldRunEveryTestClassInTheFullSuiteOrByName() throws IOException {
        final List<String> classes = new ArrayList<>();
        for (final Path source : testSources()) {
            final String text = Files.readString(source);
            if (TEST_METHOD.matcher(text).find() && !ABSTRACT_CLASS.matcher(text).find()) {
                classes.add(source.getFileName().toString().replace(".java", ""));
            }
        }

        final String nightly = nightly();
        assertThat(classes).hasSizeGreaterThan(200)
            .allMatch(name -> name.endsWith("Test") || nightly.contains(" -Dtest=" + name + " "));
        assertThat(nightly).contains("maven_tests -Pfull");
    }

    @Test
    void shouldPlayEveryScenarioAndPlantedBugEachNight() throws IOException {
        assertThat(nightly()).contains("verify --scenario all --seed", "verify --planted all",
            "    scenario " + CascadeScenario.NAME,
            "for name in " + String.join(" ", GatewayFailover.NAMES) + " " + AlertDrill.NAME + " "
                + WithdrawalScenario.NAME + " " + RestoreScenario.NAME + " " + HistoryScenario.NAME + "; do");
    }

    @Test
    void shouldRunEveryNightlyPartInTheWorkflow() throws IOException {
        final List<String> parts = Pattern.compile("(?m)^part_(\\w+)\\(").matcher(nightly()).results()
            .map(part -> part.group(1)).toList();

        assertThat(nightly()).contains("parts=(" + String.join(" ", parts) + ")");
        assertThat(Files.readString(ROOT.resolve(".github/workflows/nightly.yml"))).contains("part: " + parts);
    }

    private static String nightly() throws IOException {
        return Files.readString(ROOT.resolve(".ci/nightly"));
    }

    private static List<Path> testSources() throws IOException {
        try (Stream<Path> files = Files.find(ROOT, Integer.MAX_VALUE,
            (file, attributes) -> file.toString().matches(".*/src/test/java/.*\\.java"))) {
            return files.toList();
        }
    }
}
