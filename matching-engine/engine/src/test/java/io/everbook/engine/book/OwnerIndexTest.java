package io.everbook.engine.book;

import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares every query by owner with a scan of all orders. */
class OwnerIndexTest {
    private static final int ANY = OrderSelection.ANY;
    private static final int SESSIONS = 5;
    private static final int ACCOUNTS = 4;
    private static final int INSTRUMENTS = 3;
    private static final int RING = 1 << 15;

    private final long seed = Suite.seed();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final Orders orders = new Orders(RING, OrderId.MAX_GENERATION);
    private final OrderSlab slab = orders.slab();
    /** Oldest first. */
    private final List<Integer> live = new ArrayList<>();
    private long names;

    @Test
    void shouldAnswerLikeAScanWhileGroupsComeAndGo() {
        for (int round = 0; round < Suite.size(5_000, 200_000); round++) {
            change(random.nextInt(12), round % 200 < 100 ? 6 : 3 * ACCOUNTS * AccountIndex.FEW);
            query();
        }
    }

    @Test
    void shouldAnswerLikeAScanAfterTheBacklogHasOverflowed() {
        for (int round = 0; round < 6; round++) {
            change(random.nextInt(3 * RING), 5_000);
            for (int i = round % 2 * random.nextInt(RING / 8); i > 0; i--) {
                orders.useIdleTime();
            }
            query();
            query();
        }
        for (int i = 0; i < 40; i++) {
            query();
        }
    }

    @Test
    void shouldKeepTheOrderOfEntryAcrossEveryDistanceThatTheBacklogCanHold() {
        for (int distance = RING - 2; distance <= RING + 1; distance++) {
            final int first = enter(0, 1);
            for (int i = 1; i < distance; i++) {
                orders.end(enter(1, 0));
            }
            final int second = enter(0, 1);
            live.addAll(List.of(first, second));

            assertThat(walk(orders.firstOfSession(0), orders::nextOfSession)).isEqualTo(live);
            assertThat(walk(orders.firstOfAccount(1), orders::nextOfAccount)).isEqualTo(live);
        }
    }

    @Test
    void shouldIndexOnlyTheWaitingOrdersOfTheOwnerThatAQueryNames() {
        final List<Integer> indexed = new ArrayList<>();
        final IndexBacklog backlog = new IndexBacklog(RING, indexed::add);
        final long[] entries =
            IntStream.range(0, 3_000).mapToLong(order -> backlog.add(order, order % 1_000, order % 2)).toArray();
        backlog.remove(entries[1_007]);

        backlog.catchUp(IndexBacklog.OF_SESSION, 7, indexed::add);
        backlog.catchUp(IndexBacklog.OF_SESSION, 7, indexed::add);

        assertThat(indexed).containsExactly(7, 2_007);
    }

    @Test
    void shouldUseIdleTimeUntilOnlyTheNewestOrdersAreLeft() {
        for (int i = 0; i < OwnerIndex.LEFT_WHEN_IDLE; i++) {
            enter(0, 1);
        }
        assertThat(orders.useIdleTime()).isFalse();

        enter(0, 1);

        assertThat(orders.useIdleTime()).isTrue();
        assertThat(orders.useIdleTime()).isFalse();
    }

    @Test
    void shouldAnswerLikeAScanWhenAccountsBecomeLargeBetweenQueries() {
        change(AccountIndex.FEW, AccountIndex.MANY);
        assertThat(orders.countOpen(0, 1, 0)).as("seed %d", seed).isEqualTo(scan(ANY, 1, 0, ANY).size());
        change(4 * ACCOUNTS * AccountIndex.MANY, 4 * ACCOUNTS * AccountIndex.MANY);
        for (int i = 0; i < 100; i++) {
            query();
        }
    }

    @Test
    void shouldGroupAnAccountFromMoreThanAFewOrdersUntilItHasNone() {
        final SlotRows rows = new SlotRows(AccountIndex.FIELDS);
        assertThat(rows.reserve(AccountIndex.FEW)).isGreaterThan(AccountIndex.FEW);
        final AccountIndex index = new AccountIndex(slab, rows, 0);
        final int[] entered = IntStream.rangeClosed(0, AccountIndex.FEW).map(i -> enter(0, 1)).toArray();

        IntStream.of(entered).forEach(index::add);
        assertThat(index.groups(1, false)).isInstanceOf(LinkedGroups.class);

        IntStream.of(entered).forEach(index::removeFromGroups);
        IntStream.of(entered).forEach(index::remove);
        assertThat(index.groups(1, false)).isInstanceOf(ScannedGroups.class);
    }

    @Test
    void shouldLinkTheHighestSlot() {
        final SlotRows rows = new SlotRows(1);
        rows.reserve(0);
        rows.set(0, 0, OrderId.MAX_SLOTS - 1);

        assertThat(rows.get(0, 0)).isEqualTo(OrderId.MAX_SLOTS - 1);
    }

    @Test
    void shouldNotFollowAChainIntoAPlaceThatAnotherOwnerHasTaken() {
        final List<Integer> indexed = new ArrayList<>();
        final IndexBacklog backlog = new IndexBacklog(RING, indexed::add);
        for (int order = 1; order <= RING + 1; order++) {
            final boolean isOwn = order == 1 || order == 5;
            final long entry = backlog.add(order, 0, isOwn ? 1 : 2);
            if (!isOwn && order <= RING) {
                backlog.remove(entry);
            }
        }
        assertThat(indexed).containsExactly(1);

        backlog.catchUp(IndexBacklog.OF_ACCOUNT, 1, indexed::add);
        assertThat(indexed).containsExactly(1, 5);
        backlog.catchUp(IndexBacklog.OF_ACCOUNT, 2, indexed::add);
        assertThat(indexed).containsExactly(1, 5, RING + 1);
    }

    @Test
    void shouldKeepAtMostAQuarterOfTheRingWaiting() {
        final List<Integer> indexed = new ArrayList<>();
        final IndexBacklog backlog = new IndexBacklog(RING, indexed::add);

        IntStream.range(0, RING / 4 + 2).forEach(order -> backlog.add(order, 0, 0));

        assertThat(indexed).containsExactly(0, 1);
        assertThat(backlog.count()).isEqualTo(RING / 4);
    }

    private void change(final int steps, final int targetSize) {
        for (int i = 0; i < steps; i++) {
            if (random.nextInt(2 * targetSize) >= live.size()) {
                live.add(enter(random.nextInt(SESSIONS), random.nextInt(ACCOUNTS)));
            } else {
                endOrWithdraw(random.nextInt(live.size()));
            }
        }
    }

    private int enter(final int session, final int account) {
        final int order = slab.allocate();
        slab.owner(order, session, random.nextInt(INSTRUMENTS), account);
        slab.clientId(order, 0, ++names);
        slab.traits(order, side(), 0, 0);
        orders.enter(order);
        return order;
    }

    private void endOrWithdraw(final int position) {
        if (random.nextInt(5) == 0) {
            orders.withdraw(live.get(position));
        } else {
            orders.end(live.remove(position));
        }
    }

    private void query() {
        final int session = random.nextInt(SESSIONS);
        final int account = random.nextInt(1, ACCOUNTS);
        final int instrument = random.nextInt(INSTRUMENTS);
        switch (random.nextInt(5)) {
            case 0 -> assertThat(walk(orders.firstOfAccount(account), orders::nextOfAccount)).as("seed %d", seed)
                .isEqualTo(live.stream().filter(order -> slab.account(order) == account)
                    .sorted(Comparator.comparing(slab::session)).toList());
            case 1 -> assertThat(walk(orders.firstOfSession(session), orders::nextOfSession)).as("seed %d", seed)
                .isEqualTo(live.stream().filter(order -> slab.session(order) == session).toList());
            case 2 -> {
                assertThat(orders.countOpen(session, account, instrument)).as("seed %d", seed)
                    .isEqualTo(scan(ANY, account, instrument, ANY).size());
                assertThat(orders.countOpen(session, 0, instrument)).as("seed %d", seed)
                    .isEqualTo(scan(session, 0, instrument, ANY).size());
            }
            default -> select(session, orAny(account), orAny(instrument), orAny(side()));
        }
    }

    /** Now and then the current order or one just ahead ends during the pass. */
    private void select(final int session, final int account, final int instrument, final int side) {
        final List<Integer> expected = new ArrayList<>(scan(session, account, instrument, side));
        final OrderSelection selection = orders.select(session, account, instrument, side);
        while (!expected.isEmpty()) {
            final int order = expected.remove(0);
            assertThat(selection.next()).as("seed %d", seed).isEqualTo(order);
            if (random.nextInt(20) == 0) {
                final int ahead = random.nextInt(3);
                endOrWithdraw(live.indexOf(ahead < Math.min(2, expected.size()) ? expected.remove(ahead) : order));
            }
        }
        assertThat(selection.next()).as("seed %d", seed).isEqualTo(OrderSlab.NONE);
        assertThat(selection.count()).as("seed %d", seed).isEqualTo(scan(session, account, instrument, side).size());
    }

    private List<Integer> scan(final int session, final int account, final int instrument, final int side) {
        return live.stream().filter(order -> !slab.isAnyOf(order, OrderSlab.WITHDRAWN)
            && matches(session, slab.session(order)) && matches(account, slab.account(order))
            && matches(instrument, slab.instrument(order)) && matches(side, slab.side(order))).toList();
    }

    private List<Integer> walk(final int first, final IntUnaryOperator next) {
        return IntStream.iterate(first, order -> order != OrderSlab.NONE, next).limit(live.size() + 1).boxed().toList();
    }

    private static boolean matches(final int filter, final int value) {
        return filter == ANY || filter == value;
    }

    private int orAny(final int value) {
        return random.nextBoolean() ? ANY : value;
    }

    private int side() {
        return (random.nextBoolean() ? Side.BUY : Side.SELL).value();
    }
}
