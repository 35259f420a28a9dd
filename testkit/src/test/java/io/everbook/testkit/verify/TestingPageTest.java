package io.everbook.testkit.verify;

import io.everbook.testkit.verify.alerts.AlertDrill;
import io.everbook.testkit.verify.cascade.CascadeScenario;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.gateway.GatewayFailover;
import io.everbook.testkit.verify.money.HistoryScenario;
import io.everbook.testkit.verify.money.RestoreScenario;
import io.everbook.testkit.verify.money.WithdrawalScenario;
import io.everbook.testkit.verify.scenario.Scenario;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** The page on testing lists exactly the scenarios, invariants and faults that the code has. */
class TestingPageTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final Path PAGE = ROOT.resolve("docs/internals/testing.md");
    private static final String MARKER =
        "<!-- TestingPageTest generates this table from the Javadoc of the scenarios. -->\n";
    private static final String FIRST_CELL = "(?m)^\\| `([a-z-]+)` \\|";
    private static final String ENGINE_TESTS = "matching-engine/engine/src/test/java/io/everbook/engine/";
    /** These sources name the invariants that are not constants of {@link Invariant}. */
    private static final List<String> OTHER_CHECKS = List.of(
        ENGINE_TESTS + "reference/DifferentialRun.java",
        ENGINE_TESTS + "ZeroAllocationTest.java",
        "testkit/src/main/java/io/everbook/testkit/verify/journal/CrashTally.java");

    @Test
    void shouldDescribeEveryClusterScenarioAsItsJavadocDoes() throws IOException {
        final String page = Files.readString(PAGE);
        assertThat(page).contains(MARKER);
        final int start = page.indexOf(MARKER) + MARKER.length();
        final StringBuilder expected = new StringBuilder(page.substring(0, start))
            .append("\n| Scenario | Subject |\n|---|---|\n");
        for (final Scenario scenario : Scenario.values()) {
            expected.append(row(scenario));
        }
        expected.append(page.substring(page.indexOf("\n\n", start) + 1));
        final Path generated = Files.writeString(Path.of("target/testing.md").toAbsolutePath(), expected);

        assertThat(PAGE).as("to update the page: cp %s %s", generated, PAGE).hasSameTextualContentAs(generated);
    }

    @Test
    void shouldListEveryOtherScenario() throws IOException {
        final List<String> names = new ArrayList<>(GatewayFailover.NAMES);
        names.add(RestoreScenario.NAME);
        names.add(HistoryScenario.NAME);
        names.add(WithdrawalScenario.NAME);
        names.add(CascadeScenario.NAME);
        names.add(AlertDrill.NAME);

        assertThat(new TreeSet<>(find(FIRST_CELL, section("Other scenarios"))))
            .containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void shouldListEveryInvariant() throws IOException {
        final Set<String> ids = new TreeSet<>(Stream.of(Invariant.values()).map(Invariant::name).toList());
        for (final String source : OTHER_CHECKS) {
            ids.addAll(find("\\b(I\\d+)\\b", Files.readString(ROOT.resolve(source))));
        }

        assertThat(find("(?m)^\\| ([A-Z_\\d]+) \\|", section("Invariants"))).containsExactlyInAnyOrderElementsOf(ids);
    }

    @Test
    void shouldListEveryRandomFault() throws IOException {
        assertThat(find("`([a-z][a-z-]+)`", section("Random fault runs"))).containsExactlyInAnyOrderElementsOf(
            Stream.concat(FaultKind.ofSites().stream(), FaultKind.ofOthers().stream()).map(FaultKind::label).toList());
    }

    /** The row links to the scenario's source, and quotes the first paragraph of its Javadoc. */
    private static String row(final Scenario scenario) throws IOException {
        final String source =
            "testkit/src/main/java/" + scenario.play().getClass().getName().replace('.', '/') + ".java";
        final String summary = find("(?ms)^/\\*\\*(.*?)(?:<p>|\\*/)", Files.readString(ROOT.resolve(source))).get(0);
        return "| [`" + scenario.label() + "`](../../" + source + ") | " + summary.replaceAll("[\\s*]+", " ").trim()
            + " |\n";
    }

    private static String section(final String heading) throws IOException {
        return Stream.of(Files.readString(PAGE).split("(?m)^## "))
            .filter(section -> section.startsWith(heading + "\n")).findFirst().orElseThrow();
    }

    private static List<String> find(final String regex, final String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
    }
}
