package io.everbook.testkit.demo;

import io.everbook.testing.Suite;
import io.everbook.testkit.fault.network.VirtualNetwork;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Cuts off the leader and a follower in turn, at 1,000 commands a second. With {@code -Dheals=20} it measures.
 */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class HealTest {
    private static final long[] CUTS_MS = {500, 1_000, 2_000, 300, 4_000};

    private final Path directory = Path.of("target", "sites", "heal").toAbsolutePath();

    @BeforeEach
    void begin() {
        IoUtil.delete(directory.toFile(), true);
        final String reason = VirtualNetwork.unavailable();
        assumeTrue(reason == null, reason);
    }

    @Test
    void shouldNotElectAgainWhenALinkHeals() {
        try (PartitionHealRun trial = new PartitionHealRun(directory, Map.of())) {
            final List<PartitionHealRun.Heal> heals = IntStream.range(0, Integer.getInteger("heals", 2))
                .mapToObj(i -> trial.heal(i % 2 == 0, CUTS_MS[i / 2 % CUTS_MS.length])).toList();

            heals.forEach(System.out::println);
            assertThat(heals).allMatch(heal -> heal.outages() == 0).anyMatch(heal -> heal.gapMs() > 100);
        }
        IoUtil.delete(directory.toFile(), true);
    }

    @Test
    void shouldEndASiteThatWasCutOffUntilTheOthersHadDeletedWhatItLacks() throws IOException {
        try (PartitionHealRun trial = new PartitionHealRun(directory, Map.of("log.termLength", "65536"))) {
            assertThat(trial.overstay()).contains("was away for too long").contains("--seed-from PEER");
        }
        IoUtil.delete(directory.toFile(), true);
    }
}
