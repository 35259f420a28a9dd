package io.everbook.testkit.verify.simulation;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class SimulationTest {
    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepEveryInvariant() {
        assertThat(new Campaign(null).run(Suite.seed(), Suite.size(500, 2_000))).isNull();
    }

    /** A customer repeats a withdrawal in one, and power fails during a change of generation in the other. */
    @Test
    void shouldRaiseNoFalseAlarmInTwoRareRuns() {
        assertThat(new Campaign(null).run(2027010803198L, 1)).isNull();
        assertThat(new Campaign(null).run(2027010864586L, 1)).isNull();
    }

    @Test
    void shouldRepeatARunFromItsSeed() {
        assertThat(trace(7)).hasSizeGreaterThan(20).isEqualTo(trace(7)).isNotEqualTo(trace(8));
    }

    @Test
    void shouldCountTheTransitionsThatTheManualLists() throws IOException {
        final Path page = Path.of(System.getProperty("everbook.root"), "docs", "internals/protocol.md");
        final Stream<String> listed = Pattern.compile("(?m)^\\| `(\\w+)` \\|.*\\| `(.*)` \\|$")
            .matcher(Files.readString(page)).results()
            .flatMap(row -> Stream.of(row.group(2).split("` `")).map(to -> row.group(1) + " to " + to));

        assertThat(listed).containsExactlyInAnyOrderElementsOf(new Coverage().transitions.keySet());
    }

    private static List<String> trace(final long seed) {
        final List<String> trace = new ArrayList<>();
        new World(Schedule.of(seed), null, new Coverage(), trace).play();
        return trace;
    }
}
