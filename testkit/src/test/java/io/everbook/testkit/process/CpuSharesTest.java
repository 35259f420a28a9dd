package io.everbook.testkit.process;

import io.everbook.cli.support.SystemCommand;
import io.everbook.testing.Suite;
import io.everbook.testing.Timing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag(Suite.SYSTEM)
class CpuSharesTest {
    private static final String WHERE = "cat /proc/self/cgroup";

    @Test
    void shouldRunEachHostInAGroupOfItsOwnAndLeaveNoneBehind() {
        final String reason = CpuShares.unavailable();
        assumeTrue(reason == null, reason);
        final String group = "/everbook-" + ProcessHandle.current().pid() + "-a";
        final CpuShares shares = new CpuShares();

        shares.join("a");
        assertThat(run(shares.inside("a", List.of("sh", "-c", WHERE)))).contains(group);
        assertThat(run(List.of("sh", "-c", WHERE))).contains(group);
        shares.close();

        assertThat(run(List.of("find", "/sys/fs/cgroup", "-name", group.substring(1)))).isEmpty();
    }

    @Test
    void shouldLeaveAConfinedHostHalfOfTheProcessorsUntilItIsReleased() {
        final String reason = CpuShares.unavailable();
        assumeTrue(reason == null, reason);
        try (CpuShares shares = new CpuShares()) {
            final Timing timing = Timing.start();
            shares.confine("b");
            final double confined = processorsTaken(shares);
            shares.release("b");
            final double free = processorsTaken(shares);

            assertThat(confined).isLessThan(Math.max(1, Runtime.getRuntime().availableProcessors() / 2) + 0.5);
            timing.atMost("processor time of a confined host over that of a released one", confined / free, 1);
        }
    }

    /** By more busy loops than there are processors, in 300 ms. */
    private static double processorsTaken(final CpuShares shares) {
        final String loops = "for k in $(seq " + 2 * Runtime.getRuntime().availableProcessors()
            + "); do timeout 0.3 sh -c 'while :; do :; done' & done; wait; times";
        final String[] children = run(shares.inside("b", List.of("bash", "-c", loops))).strip().split("\\s+");
        return Double.parseDouble(children[2].replaceAll(".*m|s", "")) / 0.3;
    }

    private static String run(final List<String> command) {
        return SystemCommand.run(command.toArray(String[]::new));
    }
}
