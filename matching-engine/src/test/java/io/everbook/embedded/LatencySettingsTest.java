package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.api.SetSafety;
import io.everbook.engine.Genesis;
import io.everbook.journal.Platform;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The settings {@code expectedOrders}, {@code exchangeCpus} and {@code backgroundCpus}. */
@Timeout(60)
class LatencySettingsTest {
    private static final int ROW_BYTES = 156;

    @TempDir
    private Path directory;

    @Test
    void shouldAllocateTheRowsOfTheExpectedOrdersWhenItOpens() {
        final int orders = 500_000;
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().expectedOrders(orders).conclude())) {
            assertThat(exchange.isAlive()).isTrue();
            assertThat(ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class))
                .filteredOn(pool -> pool.getName().equals("direct")).singleElement()
                .satisfies(pool -> assertThat(pool.getTotalCapacity()).isGreaterThan((long) orders * ROW_BYTES));
        }
    }

    @Test
    void shouldRefuseInvalidValues() {
        assertThatThrownBy(config().expectedOrders(-1)::conclude).hasMessageContaining("expectedOrders(-1)");
        assertThatThrownBy(config().backgroundCpus(0, -1)::conclude).hasMessageContaining("backgroundCpus has CPU -1");
        assertThatThrownBy(config().exchangeCpus(1_024)::conclude).hasMessageContaining("exchangeCpus has CPU 1024");
        assertThatThrownBy(config().exchangeCpus(0)::conclude).hasMessageContaining("needs backgroundCpus");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux pins threads")
    void shouldRefuseAMissingCpuAndChangeNothing() {
        final BitSet all = Platform.cpus();
        final EmbeddedConfig config = config().backgroundCpus(all.nextSetBit(0), 1_023).conclude();

        assertThatThrownBy(() -> EmbeddedExchange.open(config).close()).isInstanceOf(EverbookException.class)
            .hasMessageContaining("backgroundCpus: cannot pin a thread to CPU 1023");
        assertThat(directory).isEmptyDirectory();
        assertThat(Platform.cpus()).isEqualTo(all);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux pins threads")
    void shouldPinEveryThreadThatItStartsButNotTheCaller() throws InterruptedException {
        final BitSet all = Platform.cpus();
        assumeTrue(all.cardinality() > 1, "needs two CPUs");
        final int first = all.nextSetBit(0);
        final int last = all.length() - 1;
        final List<String> background = Stream.of("everbook-journa", "everbook-space", "everbook-sync",
            "snapshot-follow").map(name -> name + " " + first).toList();
        try (EmbeddedExchange exchange =
            EmbeddedExchange.open(config().exchangeCpus(last).backgroundCpus(first).conclude())) {
            // The safe mark starts the thread that syncs.
            exchange.submitter(Genesis.OPERATOR_SESSION).submit(new SetSafety().intervalNs(1_000_000_000)).join();
            exchange.call(EmbeddedExchange::snapshot).thenCompose(Function.identity()).join();

            assertThat(exchange.call(own -> Platform.cpus()).join().stream()).containsExactly(last);
            for (int waits = 0; waits < 1_000 && !threads().containsAll(background); waits++) {
                Thread.sleep(10);
            }
            assertThat(threads()).containsAll(background);
            assertThat(Platform.cpus()).isEqualTo(all);
        }
    }

    /** The name of each thread, which the kernel shortens, and its CPUs. */
    private static Set<String> threads() {
        return Stream.of(Platform.proc("self/task").toFile().listFiles()).map(File::toPath)
            .map(task -> Platform.lines(task.resolve("status")).stream()
                .filter(line -> line.startsWith("Name:") || line.startsWith("Cpus_allowed_list:"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip()).collect(Collectors.joining(" ")))
            .collect(Collectors.toSet());
    }

    private EmbeddedConfig.Builder config() {
        return EmbeddedConfig.builder().directory(directory);
    }
}
