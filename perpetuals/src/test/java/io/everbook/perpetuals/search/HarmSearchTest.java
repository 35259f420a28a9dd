package io.everbook.perpetuals.search;

import static io.everbook.perpetuals.search.Group.DOLLAR;
import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.search.HarmfulGroup.Harm;
import io.everbook.perpetuals.search.Move.Kind;
import io.everbook.testing.Suite;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Lets three accounts with 5,000 dollars each search for a way to harm honest traders, through crashes, held indexes
 * and halts. The same search finds the known faults of logic version 8. Each run prints its best sequence, shrunk.
 */
@Timeout(3_600)
@Tag(Suite.MEDIUM)
class HarmSearchTest {
    private static final int PLAYS = Suite.size(4, 300);
    /** A play without floods takes a tenth of the time, and money is harder to find. */
    private static final int PLAYS_FOR_MONEY = Suite.size(100, 10_000);
    /** A search that must succeed ends at its first success, so it can have many attempts. */
    private static final int ATTEMPTS = 5_000;
    /** One order leaves at most 100 matches for later, with fewer than ten events each. */
    private static final long MAX_WORK = 1_000;
    private static final List<Kind> KINDS = Stream.concat(Stream.of(Kind.values()),
        Stream.of(Kind.TRADE, Kind.TRADE, Kind.TRADE, Kind.TRADE, Kind.GAP, Kind.GAP, Kind.GAP)).toList();

    /** What the group maximises. */
    private enum Aim {
        REFUSALS(harm -> harm.refusals() + harm.refusedPegs()),
        DELAY(Harm::delayMs),
        WORK(Harm::work),
        MONEY(harm -> harm.money().paid() + Math.max(0, harm.money().gain())),
        /** A bet on a gap also wins money, but has a risk. This aim counts only what is taken after the gap. */
        RISKLESS_MONEY(harm -> DOLLAR * harm.heldDamage() + harm.money().paid());

        private final ToLongFunction<Harm> measure;

        Aim(final ToLongFunction<Harm> measure) {
            this.measure = measure;
        }

        boolean isMoney() {
            return compareTo(MONEY) >= 0;
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldDoNoMoreHarmThanTheManualStates(final Aim aim) {
        final Predicate<Harm> fault = harm -> harm.refusals() > 0 || harm.refusedPegs() > 0 || harm.excessDelayMs() > 0
            || harm.work() > MAX_WORK || harm.heldDamage() > 0 || harm.money().excess() > 0;

        final Search.Play<Harm> play =
            search(MatchingEngine.LOGIC_VERSION, aim).run(aim.isMoney() ? PLAYS_FOR_MONEY : PLAYS, fault);

        assertThat(play.outcome()).as(String.join("\n", play.log())).matches(fault.negate());
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldFindStopsThatKeepAnInstrumentFrozenAtVersion8() {
        assertThat(find(Aim.DELAY, harm -> harm.excessDelayMs() > 3_000)).anyMatch(line -> line.contains("crowd"));
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldFindAnAccountThatFillsTheOrderTableAtVersion8() {
        assertThat(find(Aim.REFUSALS, harm -> harm.refusals() > 0))
            .anyMatch(line -> line.matches(".* enters [0-9]{6} .*"));
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldFindTradesAtAMarkThatIsHeldBackAtVersion8() {
        find(Aim.RISKLESS_MONEY, harm -> harm.heldDamage() > 100 * DOLLAR && harm.money().paid() > 100 * DOLLAR);
    }

    private static List<String> find(final Aim aim, final Predicate<Harm> goal) {
        final Search.Play<Harm> play = search(8, aim).run(ATTEMPTS, goal);
        assertThat(play.outcome()).matches(goal);
        return play.log();
    }

    private static Search<Harm> search(final int logicVersion, final Aim aim) {
        final List<Kind> kinds =
            KINDS.stream().filter(kind -> !aim.isMoney() || kind.compareTo(Kind.DUST) < 0).toList();
        return new Search<>(logicVersion, moves -> new HarmfulGroup(logicVersion).play(moves),
            Comparator.comparingLong(aim.measure).reversed(), kinds, Suite.seed());
    }
}
