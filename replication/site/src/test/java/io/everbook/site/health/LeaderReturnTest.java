package io.everbook.site.health;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class LeaderReturnTest {
    private static final long MS = 1_000_000;
    private static final long SECOND = 1_000 * MS;
    private static final int HOUR = 3_600;
    /** Members 0 and 1 are 2 ms apart, and all others are 35 ms away. */
    private static final IntBinaryOperator TWO_NEAR = (one, other) -> one + other == 1 ? 2 : 35;

    @Test
    void shouldLeaveTheDistantMemberTwentySecondsAfterTheCrashedOneHasReturned() {
        final Members cluster = new Members(3, TWO_NEAR).elect(1).run(60);
        cluster.down.add(1);
        assertThat(cluster.elect(2).run(HOUR).leader).as("both that are left need each other").isEqualTo(2);

        cluster.down.clear();
        assertThat(cluster.run(20).leader).isEqualTo(2);
        assertThat(cluster.run(1).leader).isZero();
        assertThat(cluster.run(HOUR).returns).hasSize(1);
    }

    @Test
    void shouldRankTheNamedMembersFirstAndTheOthersByDistance() {
        assertThat(new Members(3, TWO_NEAR).run(1).successors(1)).containsExactly(0, 2, 1);
        assertThat(new Members(3, TWO_NEAR, 2).run(1).successors(0)).containsExactly(2, 1, 0);
        assertThat(new Members(5, (one, other) -> 1).run(1).successors(2)).containsExactly(3, 4, 0, 1, 2);
        assertThat(new Members(5, (one, other) -> 20 * Math.abs(one - other), 4).run(1).successors(3))
            .containsExactly(4, 1, 2, 0, 3);
    }

    @Test
    void shouldGoStraightToTheBestNamedMemberThatIsFit() {
        final Members cluster = new Members(5, TWO_NEAR, 4, 3, 2).elect(0);
        cluster.unfit.add(4);

        assertThat(cluster.run(HOUR).leader).isEqualTo(3);
        assertThat(cluster.returns).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 5, 2", "1, 6, 0", "76, 100, 2", "75, 100, 0"})
    void shouldMoveOnlyForAClearGain(final int nearMs, final int farMs, final int leader) {
        assertThat(new Members(3, (one, other) -> one + other == 1 ? nearMs : farMs).elect(2).run(HOUR).leader)
            .isEqualTo(leader);
    }

    @Test
    void shouldNotTakeAnOverloadedLeaderForADistantOne() {
        final Random random = new Random(Suite.seed());
        final Members cluster =
            new Members(3, (one, other) -> one + other == 1 || random.nextInt(3) == 0 ? 1 : 10 + random.nextInt(200));
        cluster.elect(2);
        while (cluster.nowS < 600) {
            cluster.run(1);
        }

        assertThat(cluster.returns).isEmpty();
    }

    @Test
    void shouldFollowALinkThatHasBecomeLonger() {
        final Members cluster = new Members(3, (one, other) -> 1).elect(2).run(600);
        cluster.roundTripMs = TWO_NEAR;

        assertThat(cluster.run(180).leader).isZero();
    }

    @Test
    void shouldWaitAgainAfterEveryInterruption() {
        final Members cluster = new Members(3, TWO_NEAR, 0, 2).elect(2);
        for (int round = 0; round < 10; round++) {
            cluster.run(19).unfit.add(0);
            cluster.run(1).unfit.clear();
        }

        assertThat(cluster.returns).isEmpty();
    }

    @Test
    void shouldWaitEverLongerForALeaderThatIsLostAgainAndForgetThatAfterThreeHours() {
        final Members cluster = new Members(3, TWO_NEAR, 0);
        for (final int waitS : new int[] {20, 60, 180, 540, 1_620, 4_860, 4_860}) {
            assertThat(cluster.elect(1 + cluster.returns.size() % 2).run(waitS).leader).isNotZero();
            assertThat(cluster.run(1).leader).isZero();
        }

        assertThat(cluster.run(3 * HOUR).elect(1).run(21).leader).isZero();
    }

    @Test
    void shouldNotUndoAHandOverForAFaultForTenMinutes() {
        final Members cluster = new Members(3, TWO_NEAR, 0).elect(0).move(MoveCause.FAULT, 2);

        assertThat(cluster.run(600).leader).as("the other near member").isEqualTo(1);
        assertThat(cluster.run(60).leader).isZero();
    }

    @Test
    void shouldKeepAnOperatorsChoiceUntilTheLeaderChangesAgain() {
        final Members cluster = new Members(3, TWO_NEAR, 0).elect(0).move(MoveCause.OPERATOR, 2);
        assertThat(cluster.run(4 * HOUR).leader).isEqualTo(2);

        assertThat(cluster.move(MoveCause.OPERATOR, 1).run(1).elect(2).run(21).leader).isZero();
    }

    @Test
    void shouldNotTakeALaterElectionForTheResultOfASwitchoverThatFailed() {
        assertThat(new Members(3, TWO_NEAR, 0).elect(0).move(MoveCause.OPERATOR, 0).run(11).elect(2).run(21).leader)
            .isZero();
    }

    @Test
    void shouldReadTheCauseFromTheId() {
        for (final MoveCause cause : MoveCause.values()) {
            assertThat(MoveCause.of(cause.id(Integer.MAX_VALUE))).isEqualTo(cause);
        }
        assertThat(MoveCause.of(1L << 50)).as("a sequence").isEqualTo(MoveCause.OPERATOR);
        assertThat(MoveCause.of(-1)).isEqualTo(MoveCause.OPERATOR);
    }

    @Test
    void shouldNeverFlap() {
        final long first = Suite.seed();
        int returns = 0;
        for (long seed = first; seed < first + Suite.size(4, 100); seed++) {
            final List<Long> seconds = disturbed(new Random(seed)).returns;
            for (int i = 5; i < seconds.size(); i++) {
                assertThat(seconds.get(i) - seconds.get(i - 5)).as("six returns, seed %d: %s", seed, seconds)
                    .isGreaterThan(2 * HOUR);
            }
            returns += seconds.size();
        }
        assertThat(returns).isPositive();
    }

    /** Three hours of elections, hand-overs, unfit members and changing routes. */
    private static Members disturbed(final Random random) {
        final int size = random.nextBoolean() ? 3 : 5;
        final Members cluster = new Members(size, TWO_NEAR, random.ints(random.nextInt(3), 0, size).boxed().distinct()
            .toArray(Integer[]::new)).elect(0);
        while (cluster.nowS < 3 * HOUR) {
            final int member = random.nextInt(size);
            switch (random.nextInt(8)) {
                case 0 -> cluster.move(MoveCause.FAULT, member);
                case 1 -> cluster.move(MoveCause.OPERATOR, member);
                case 2 -> cluster.unfit.add(member);
                case 3, 4 -> cluster.unfit.clear();
                case 5 -> cluster.roundTripMs = (one, other) -> one == member || other == member ? 70 : 2;
                default -> cluster.elect(member);
            }
            cluster.run(1 + random.nextInt(300));
        }
        return cluster;
    }

    /** Members that each decide for themselves, and whose switchovers succeed. A long run takes long steps. */
    private static final class Members {
        private final Set<Integer> down = new HashSet<>();
        private final Set<Integer> unfit = new HashSet<>();
        private final List<Long> returns = new ArrayList<>();
        private final List<Integer> ids;
        private final LeaderRanking ranking;
        private final List<LeaderReturn> decisions;
        private IntBinaryOperator roundTripMs;
        private int leader;
        private long nowS;

        Members(final int size, final IntBinaryOperator roundTripMs, final Integer... preferred) {
            this.roundTripMs = roundTripMs;
            ids = IntStream.range(0, size).boxed().toList();
            ranking = new LeaderRanking(ids, List.of(preferred), 0);
            decisions = ids.stream().map(id -> new LeaderReturn(id, ranking, 0)).toList();
        }

        Members elect(final int member) {
            leader = member;
            decisions.forEach(each -> each.onLeader(member, nowS * SECOND));
            return this;
        }

        Members move(final MoveCause cause, final int target) {
            decisions.forEach(each -> each.onMove(cause, nowS * SECOND));
            return elect(target);
        }

        List<Integer> successors(final int member) {
            return ranking.successors(member, ids);
        }

        Members run(final int seconds) {
            final long startS = nowS;
            while (nowS < startS + seconds) {
                nowS = Math.min(startS + seconds, nowS + (nowS - startS < 25 ? 1 : 30));
                final long nowNs = nowS * SECOND;
                ids.forEach(from -> ids.stream().filter(to -> !to.equals(from))
                    .forEach(to -> ranking.onRoundTrip(from, to, roundTripMs.applyAsInt(from, to) * MS, nowNs)));
                final int target = decisions.get(leader).target(ids.stream().filter(id -> !down.contains(id))
                    .map(id -> new LeaderReturn.Member(id, !unfit.contains(id))).toList(),
                    nowNs);
                if (target != LeaderReturn.NONE) {
                    returns.add(nowS);
                    move(MoveCause.RETURN, target);
                }
            }
            return this;
        }
    }
}
