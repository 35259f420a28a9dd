package io.everbook.perpetuals.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.engine.MatchingEngine;
import io.everbook.testing.Suite;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the engine with the model over seeded random episodes, some of which begin at logic version 7: more than 10
 * million commands in the full suite. A failure names its seed and prints a shrunk case. These invariants hold after
 * every record:
 *
 * <ul>
 * <li>F1: the sizes in an instrument sum to 0, and the long ones to the open interest.
 * <li>F2: wallets less costs, fees, the fund, the funding pools and held money sum to the outstanding amount.
 * <li>F3: a position without size has no cost.
 * <li>F4: outside the auctions of version 7, a unit's own trade never makes it unsafe.
 * <li>F5: no liquidation takes a unit's equity below 0, and no deleveraging takes a counterparty's below 0.
 * <li>F6: no unit is liquidated while it is safe, and no position at a stale mark.
 * <li>F7: the visits, fills and events of a record are bounded.
 * </ul>
 */
class ReferenceModelTest {
    /** Each line has a path and the outcomes that every run must reach. */
    private static final String PATHS = """
        order: NONE, INSUFFICIENT_BALANCE, POSITION_LIMIT, NO_REFERENCE
        market: NONE, INSUFFICIENT_BALANCE, POSITION_LIMIT, NO_REFERENCE
        amend: NONE, INSUFFICIENT_BALANCE, POSITION_LIMIT, NO_REFERENCE
        replace: NONE, INSUFFICIENT_BALANCE, POSITION_LIMIT, NO_REFERENCE
        list: NONE, INSUFFICIENT_BALANCE, POSITION_LIMIT, NO_REFERENCE
        quote: NONE, INSUFFICIENT_BALANCE, POSITION_LIMIT, NO_REFERENCE
        activation: NONE, INSUFFICIENT_BALANCE, POSITION_LIMIT
        peg: NONE, INSUFFICIENT_BALANCE
        trigger: LAST, MARK, INDEX, leg
        run: after a trial, refreshes an iceberg
        trade: TAKER, AUCTION, OFF_BOOK, with oneself
        RED-1: trimmed, WOULD_NOT_REDUCE
        FEE-1: fee, rebate, no rebate
        CROSS: TRADE, LIQUIDATION, DELEVERAGING, FINAL_SETTLEMENT, BUST, CORRECTION
        ISOLATED: TRADE, LIQUIDATION, DELEVERAGING, FINAL_SETTLEMENT, BUST, CORRECTION
        MGN-5: isolated wallet funded, market order in a call
        MGN-7: TAKER_UNFUNDED, MAKER_UNFUNDED, TAKER_OVER_LIMIT, UNPRICED, FILL_OR_KILL, MINIMUM_QUANTITY
        MGN-7: shortfall drawn
        TPS-6: market
        MGN-8: cancelled, refused
        MGN-9: wallet, margin, part
        PRC-6: held back, caught up by the timer
        ADL-5: gain held
        raise: NONE
        leverage: NONE, INSUFFICIENT_BALANCE, POSITION_LIMIT
        mode: NONE, OPEN_POSITIONS, ACCOUNT_IN_USE
        margin in: NONE, INSUFFICIENT_BALANCE
        margin out: NONE, INSUFFICIENT_BALANCE
        spot: NONE, INSUFFICIENT_BALANCE
        transfer: NONE, INSUFFICIENT_BALANCE
        withdrawal: NONE, INSUFFICIENT_BALANCE, WITHDRAWALS_SUSPENDED
        price: ignored, without a quorum
        mark: INDEX, GIVEN, BASIS
        premium: IMPACT, MARK
        FND-3: longs pay, shorts pay, capped
        FND-4: in a sweep
        FND-5: fund receives
        LIQ-3: first, further, slice, another position waits, LIQUIDATION, EXECUTION_BAND, CIRCUIT_BREAKER
        LIQ-4: fund pays, fund receives, TAKER_UNFUNDED, MAKER_UNFUNDED
        ADL-1: fund pays, fundLimit reached
        ADL-2: ranked
        ADL-3: at a loss, at the mark
        ADL-4: fund pays, fund receives
        PAU-1: after an outage, after a gap, ends after the grace, ended by the operator
        state: CIRCUIT_BREAKER, SCHEDULED, BAND, OUTAGE, REOPENING
        restart: at random
        """;
    private static final String RARE_PATHS = """
        activation: NO_REFERENCE
        peg: POSITION_LIMIT, NO_REFERENCE
        MGN-7: MAKER_OVER_LIMIT
        FND-4: at a fill
        ADL-3: limited by equity, no counterparty
        ADL-1: index bound, distance limited
        ADL-4: fundLimit reached
        PRC-7: TRADE, TAKER_UNFUNDED
        TPS-6: limit
        """;

    private final Map<String, Long> reached = new TreeMap<>();
    private int newest = MatchingEngine.LOGIC_VERSION;

    @Test
    @Timeout(1_800)
    @Tag(Suite.MEDIUM)
    void shouldAgreeWithTheModelAfterEveryRecord() {
        final int episodes = Suite.size(12, 2_500);

        final long commands = play(Suite.seed(), episodes, 4_200, 3, 5, 6, 8, 10);

        assertThat(commands).isGreaterThanOrEqualTo(Suite.size(40_000, 10_000_000));
        assertReached(episodes > 100 ? PATHS + RARE_PATHS : PATHS);
    }

    @Test
    @Timeout(1_800)
    @Tag(Suite.MEDIUM)
    void shouldAgreeWithTheModelWhenSweepsTakeSeveralRecords() {
        play(Suite.seed(), Suite.size(1, 24), 600, 250, 250, 200, 400);
        if (!reached.containsKey("F7 many payments")) {
            // Few episodes fill a record with funding payments. This one does.
            play(1, 1, 600, 250);
        }

        assertReached("restart: during a sweep, during a run\nF7: many payments");
    }

    /** Each episode has a coincidence that random runs rarely reach, and was found at logic version 8. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a view before a due visit | 5161649274996 | 4200 | 5 | ADL-5: suspended until an overdue visit
        an auction starts during a pause | 1498193642337 | 4200 | 6 | PRC-6: caught up by the timer
        a settlement amid a liquidation | 10136412477684 | 1073 | 10 | CROSS: LIQUIDATION, FINAL_SETTLEMENT
        a settlement releases held gains | 14467263668745 | 2687 | 3 | PAU-1: after an outage
        a spot order before its funding | 14414956937812 | 258 | 250 | MGN-6: funding not yet received
        a stale mark during a liquidation | 15917594332863 | 0 | 400 | LIQ-3: cause lost
        a move of margin pays funding | 16808380121864 | 117 | 250 | ADL-5: funding of a move
        a rejected move of margin | 16808380121927 | 122 | 400 | ADL-5: funding of a rejected move
        new settings before a late timer | 17544641979940 | 118 | 250 | FND-3: before a change
        an order in the record of its liquidation | 17317584599096 | 871 | 5 | MGN-9: margin
        a trial that exceeds the budget | 726467326786 | 175 | 200 | WRK-3: WORK_LIMIT
        """)
    @Tag(Suite.MEDIUM)
    void shouldAgreeWithTheModelInRareEpisodes(
        final String name, final long seed, final int length, final int accounts, final String paths) {
        newest = 8;
        play(seed, 1, length, accounts);

        assertReached(paths);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAgreeWithTheModelOnAnIndexThatWasHeldBackBeforeVersion9() {
        play(2_464_915_730_869L, 1, 4_200, 10);

        assertReached("PRC-7: renewed by the timer");
    }

    /** Every episode ends with the settlement of all instruments, so short ones reach its rules more often. */
    @Test
    void shouldAgreeWithTheModelOnTheDebtsOfFinalSettlements() {
        play(Suite.seed(), Suite.size(60, 2_000), 400, 3, 5, 6, 8, 10);
        assertReached("FIN-1: deficit isolated");
    }

    /** Episodes share nothing, so the result does not depend on the threads. Returns the number of commands. */
    private long play(final long first, final int episodes, final int length, final int... accountCounts) {
        final AtomicLong commands = new AtomicLong();
        LongStream.range(first, first + episodes).parallel().<Supplier<AssertionError>>mapToObj(seed -> {
            final int accounts = accountCounts[Math.floorMod(seed, accountCounts.length)];
            final List<Long> steps = new SplittableRandom(seed).longs(length).boxed().toList();
            final Tally tally = new Tally();
            final Episode episode = new Episode(seed, accounts, newest, tally, null);
            try {
                commands.addAndGet(episode.play(steps));
            } catch (final AssertionError | RuntimeException e) {
                return () -> new Shrinker(seed, accounts, newest).explain(steps.subList(0, episode.played()), e);
            }
            count(tally);
            return null;
        }).filter(Objects::nonNull).findFirst().ifPresent(failure -> {
            throw failure.get();
        });
        System.out.println("seed " + first + ", " + commands + " commands: " + reached);
        return commands.get();
    }

    private synchronized void count(final Tally tally) {
        tally.byName().forEach((name, count) -> reached.merge(name, count, Long::sum));
    }

    private void assertReached(final String paths) {
        final Stream<String> names = paths.lines().map(line -> line.split(": "))
            .flatMap(parts -> Stream.of(parts[1].split(", ")).map(outcome -> parts[0] + " " + outcome));
        assertThat(names.filter(name -> !reached.containsKey(name))).as("paths that were not reached").isEmpty();
    }
}
