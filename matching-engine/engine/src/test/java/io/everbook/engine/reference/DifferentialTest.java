package io.everbook.engine.reference;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The fast engine against the reference on random commands, of the same seeds every time, so that a build fails for
 * what changed. {@code -Deverbook.seeds=N} adds as many fresh ones, {@code -Deverbook.seed=N} plays one again,
 * {@code -Deverbook.commands=N} so many commands a seed.
 * {@code ./everbook verify --engine} plays millions, and holds what they meet against what there is.
 */
class DifferentialTest {
    private static final int FRESH_SEEDS = 0;
    private static final int FIXED_SEEDS = 4;
    private static final int COMMANDS = Integer.getInteger("everbook.commands", 5_000);

    @Test
    @Tag(Suite.MEDIUM)
    void shouldEqualTheReferenceOnRandomCommands() {
        final Campaign campaign = new Campaign(ReferenceEngine::new);
        final List<Long> seeds = seeds();
        System.out.println("Differential run of " + COMMANDS + " commands on each of the seeds " + seeds);
        for (final long seed : seeds) {
            final Campaign.Failure failure = campaign.run(seed, COMMANDS);
            assertThat(failure).withFailMessage(() -> failure.toString()).isNull();
        }
        System.out.print(campaign.tally());
        DifferentialRun.everyCheck().forEach(check ->
            assertThat(campaign.tally().of("check " + check)).as("times checked: " + check).isPositive());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldEqualTheReferenceInEveryCaseOfMovingMoney() {
        final Campaign campaign = new Campaign(ReferenceEngine::new);
        for (long seed = -1; seed >= -FIXED_SEEDS; seed--) {
            assertThat(campaign.run(seed, COMMANDS)).isNull();
        }
        assertReached(campaign.tally(), CustodyCoverage.expected());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldEqualTheReferenceWithNamesAndCalendars() {
        final Campaign campaign = new Campaign(ReferenceEngine::new);
        for (int i = 0; i < Integer.getInteger("everbook.seeds", 4); i++) {
            assertThat(campaign.run(CommandGenerator.CALENDAR_SEEDS - i, COMMANDS)).isNull();
            assertThat(SlicedRun.failure(CommandGenerator.CALENDAR_SEEDS - i, COMMANDS / 2, new Tally())).isNull();
        }
        assertReached(campaign.tally(),
            List.of("done SetName", "done SetHolidays", "reason NAME_TAKEN", "reason UNKNOWN_CALENDAR",
                "rule CAL-3 missed close", "rule CAL-4 halted at the close", "rule CAL-4 auction continues"));
    }

    @Test
    void shouldEqualTheReferenceWhileMembersAreShortOfSpace() {
        final Campaign campaign = new Campaign(ReferenceEngine::new);
        final Set<Family> families = EnumSet.of(Family.DISKS, Family.ALL.toArray(Family[]::new));

        for (final long seed : new long[] {-1, 1}) {
            assertThat(campaign.run(seed, COMMANDS, CommandGenerator.limitsOf(seed).with(families))).isNull();
        }

        assertReached(campaign.tally(), List.of("reason NO_SPACE"));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldEqualTheReferenceWithOrdersThatAreTiedToPositions() {
        final Campaign campaign = new Campaign(ReferenceEngine::new);
        LongStream.iterate(Long.getLong("everbook.seed", 1), seed -> seed + 1)
            .filter(seed -> CommandGenerator.limitsOf(seed).positions())
            .filter(seed -> CommandGenerator.limitsOf(seed).maxOrders() > 100)
            .limit(Integer.getInteger("everbook.seeds", 4)).forEach(seed -> {
                assertThat(campaign.run(seed, COMMANDS)).isNull();
                assertThat(SlicedRun.failure(seed, COMMANDS / 2, new Tally())).isNull();
            });

        // TiedFlowTest reaches the rare cases, which this flow needs a long run for.
        assertReached(campaign.tally(),
            List.of("end POSITION_CLOSED", "list BRACKET", "rule TPS-2 replaced", "rule TPS-2 resized"));
    }

    /** Only a run of the default length is known to reach every case. The mutation tests use shorter runs. */
    static void assertReached(final Tally tally, final Collection<String> cases) {
        if (System.getProperty("everbook.commands") == null) {
            assertThat(cases).filteredOn(what -> tally.of(what) == 0).isEmpty();
        }
    }

    private static List<Long> seeds() {
        final Long one = Long.getLong("everbook.seed");
        if (one != null) {
            return List.of(one);
        }
        final List<Long> seeds = new ArrayList<>();
        for (long seed = 1; seed <= FIXED_SEEDS; seed++) {
            seeds.add(seed);
        }
        final SplittableRandom fresh = new SplittableRandom();
        for (int i = 0; i < Integer.getInteger("everbook.seeds", FRESH_SEEDS); i++) {
            seeds.add(fresh.nextLong() >>> 1);
        }
        return seeds;
    }
}
