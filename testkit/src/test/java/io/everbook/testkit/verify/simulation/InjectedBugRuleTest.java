package io.everbook.testkit.verify.simulation;

import io.everbook.cli.Everbook;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** The command counts the decisions of the rules, steers towards the rare ones, and notices when one is missing. */
class InjectedBugRuleTest {
    @ParameterizedTest
    @Tag(Suite.SLOW)
    @CsvSource({"peers-memory-ignored, ADMISSION", "positions-not-read, TRUTHFUL_BEACON",
        "synced-without-checksum, M4_RELEASED_WHEN_SAFE", "promotion-not-synced, TAKEOVER",
        "position-without-term, ADMISSION"})
    void shouldFindASwitchedOffRule(final String bug, final Violation.Check check) {
        assertThat(simulate("--seeds", "2000", "--planted", bug)).contains("violates " + check);
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldSeeEveryRuleDecide() {
        final String report = simulate("--seeds", "2000");

        assertThat(Rule.values()).allSatisfy(rule -> assertThat(report).containsPattern(rule.label + " +[1-9]"));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCountTheRunsInWhichARuleHasDecided() {
        assertThat(simulate("--seeds", "20")).containsPattern("sync-before-promotion +(1?[1-9]|10)\\R")
            .containsPattern("never seen: .*recovery-still-due");
    }

    @Test
    void shouldPreferTheStoryThatReachesARareRule() {
        final Steering steering = new Steering();
        for (long seed = 0; seed < 500; seed++) {
            final Coverage run = new Coverage();
            run.onRule(Story.of(seed) == Story.FORK ? Rule.BRANCH_YIELDS : Rule.CONSENT);
            steering.onRun(seed, run);
        }

        assertThat(forks(LongStream.range(0, 2_000).map(steering::choose)))
            .isGreaterThan(2 * forks(LongStream.range(0, 2_000)));
    }

    private static long forks(final LongStream seeds) {
        return seeds.filter(seed -> Story.of(seed) == Story.FORK).count();
    }

    private static String simulate(final String... options) {
        final StringWriter out = new StringWriter();
        final int exit = Everbook.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(
            Stream.concat(Stream.of("verify", "--simulate", "--seed", "1"), Stream.of(options)).toArray(String[]::new));
        assertThat(exit).as(out.toString()).isZero();
        return out.toString();
    }
}
