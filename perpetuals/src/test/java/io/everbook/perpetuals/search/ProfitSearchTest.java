package io.everbook.perpetuals.search;

import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.search.Group.Outcome;
import io.everbook.perpetuals.search.Move.Kind;
import io.everbook.testing.Suite;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static io.everbook.perpetuals.search.Group.DOLLAR;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets colluding accounts search for a way to take money from the insurance fund. The same search finds the known
 * faults of logic version 7, which shows that it is strong enough. Each run prints its best sequence, shrunk.
 */
@Timeout(1_800)
@Tag(Suite.MEDIUM)
class ProfitSearchTest {
    private static final int PLAYS = Suite.size(1_000, 20_000);
    /** A search that must succeed ends at its first success, so it can have many attempts. */
    private static final int ATTEMPTS = 50_000;
    /** Orders, trades and time are the most frequent moves. */
    private static final List<Kind> CUSTOMERS = List.of(
        Kind.ORDER, Kind.ORDER, Kind.ORDER, Kind.ORDER, Kind.TRADE, Kind.TRADE, Kind.TRADE, Kind.WAIT, Kind.WAIT,
        Kind.AMEND, Kind.CANCEL, Kind.TRANSFER, Kind.WITHDRAW, Kind.LEVERAGE, Kind.MODE, Kind.MARGIN);
    private static final List<Kind> STATES = plus(CUSTOMERS, Kind.AUCTION, Kind.AUCTION, Kind.HALT, Kind.RESUME);
    private static final List<Kind> GAPS = plus(STATES, Kind.GAP, Kind.GAP);

    @Test
    void shouldGainNothingWhileTheIndexDoesNotMove() {
        assertNever(defaults(), STATES, outcome -> outcome.gain() > 0 || outcome.paid() > 0);
    }

    @Test
    void shouldGainNothingFromAStillIndexWithTheSettingsOfAnOlderInstrument() {
        assertNever(releasedDefaults(), STATES, outcome -> outcome.paid() > 0);
    }

    @Test
    void shouldGainNoMoreFromGapsInTheIndexThanTheManualStates() {
        assertThat(assertNever(defaults(), GAPS, outcome -> outcome.excess() > 0).paid())
            .as("payments for real gaps").isPositive();
    }

    @Test
    void shouldFindLiquidationsIntoTheGroupsOwnOrdersAtVersion7() {
        assertFinds(CUSTOMERS, outcome -> outcome.gain() > 1_000 * DOLLAR && outcome.paidOnTheBook() > outcome.gain());
    }

    @Test
    void shouldFindAuctionTradesFarFromTheMarkAtVersion7() {
        assertFinds(STATES, outcome -> outcome.gain() > 1_000 * DOLLAR && outcome.hasAuctionLoss()
            && outcome.paid() - outcome.paidOnTheBook() > outcome.gain());
    }

    private static Outcome assertNever(
        final PerpetualSettings.Builder settings, final List<Kind> kinds, final Predicate<Outcome> fault) {
        final Search.Play<Outcome> play = search(MatchingEngine.LOGIC_VERSION, settings, kinds).run(PLAYS, fault);
        assertThat(play.outcome()).as(String.join("\n", play.log())).matches(fault.negate());
        return play.outcome();
    }

    private static void assertFinds(final List<Kind> kinds, final Predicate<Outcome> goal) {
        assertThat(search(7, releasedDefaults(), kinds).run(ATTEMPTS, goal).outcome()).matches(goal);
    }

    /** Prefers the plays that gained most, or else came closest to a bankruptcy. */
    private static Search<Outcome> search(
        final int logicVersion, final PerpetualSettings.Builder settings, final List<Kind> kinds) {
        return new Search<>(logicVersion, moves -> {
            final Group group = new Group(new EngineFixture(new Perpetuals(), logicVersion), settings.build());
            return new Search.Play<>(moves, group.play(moves), group.log);
        }, Comparator.<Outcome>comparingLong(outcome -> -Math.max(0, outcome.gain()))
            .thenComparingLong(outcome -> -outcome.paid()).thenComparingLong(Outcome::lowestCover),
            kinds, Suite.seed());
    }

    /** The manual's perpetual. One source with a long maxAgeMs saves commands, and gives the group nothing. */
    static PerpetualSettings.Builder defaults() {
        return PerpetualSettings.builder().tier(0, 5_000, 50).tier(250_000 * DOLLAR, 25_000, 20).maxPosition(500_000)
            .intervalMs(28_800_000).quorum(1).maxAgeMs(30_000_000);
    }

    private static PerpetualSettings.Builder releasedDefaults() {
        return defaults().maxBasis(20_000).cap(7_500).slippage(50_000).penalty(15_000)
            .fundLimit(PerpetualSettings.NO_LIMIT);
    }

    private static List<Kind> plus(final List<Kind> kinds, final Kind... more) {
        return Stream.concat(kinds.stream(), Stream.of(more)).toList();
    }
}
