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

/** The page on testing lists exactly the scenarios, invariants, faults and injected bugs that the code has. */
class TestingPageTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final String FIRST_CELL = "(?m)^\\| `([a-z-]+)` \\|";
    private static final String ENGINE_TESTS = "matching-engine/src/test/java/io/everbook/engine/";
    /** These sources name the invariants that are not constants of {@link Invariant}. */
    private static final List<String> OTHER_CHECKS = List.of(
        ENGINE_TESTS + "reference/DifferentialRun.java",
        ENGINE_TESTS + "ZeroAllocationTest.java",
        "testkit/src/main/java/io/everbook/testkit/verify/journal/CrashTally.java");

    @Test
    void shouldListEveryScenario() throws IOException {
        final List<String> names = new ArrayList<>(GatewayFailover.NAMES);
        names.add(RestoreScenario.NAME);
        names.add(HistoryScenario.NAME);
        names.add(WithdrawalScenario.NAME);
        names.add(CascadeScenario.NAME);
        names.add(AlertDrill.NAME);
        Stream.of(Scenario.values()).map(Scenario::label).forEach(names::add);

        assertThat(find(FIRST_CELL, section("Scenarios"))).containsExactlyInAnyOrderElementsOf(names);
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

    @Test
    void shouldListEveryInjectedBug() throws IOException {
        assertThat(find(FIRST_CELL, section("Injected bugs")))
            .containsExactlyElementsOf(Stream.of(InjectedBug.values()).map(InjectedBug::label).toList());
    }

    private static String section(final String heading) throws IOException {
        return Stream.of(Files.readString(ROOT.resolve("docs/internals/testing.md")).split("(?m)^## "))
            .filter(section -> section.startsWith(heading + "\n")).findFirst().orElseThrow();
    }

    private static List<String> find(final String regex, final String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
    }
}
