package io.everbook.engine.book;

import io.everbook.engine.table.Hasher;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class OrdersTest {
    private static final int SESSIONS = 3;
    private static final int IDS = 1_500;

    private final Orders orders = new Orders(10_000, OrderId.MAX_GENERATION);
    private final int[][] expected = new int[SESSIONS][IDS];
    private final List<List<Integer>> entered = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());

    @Test
    void shouldFindEveryOrderByClientIdAndListThemInEntryOrder() {
        final Random random = new Random(5);
        for (int i = 0; i < 60_000; i++) {
            final int session = random.nextInt(SESSIONS);
            final int id = 1 + random.nextInt(IDS - 1);
            if (expected[session][id] == 0) {
                enter(session, id);
            } else if (random.nextBoolean()) {
                end(session, id);
            } else {
                rename(session, id, 1 + random.nextInt(IDS - 1));
            }
        }
        for (int session = 0; session < SESSIONS; session++) {
            for (int id = 1; id < IDS; id++) {
                assertThat(orders.find(session, 0, id)).isEqualTo(expected[session][id] - 1);
            }
            assertThat(listed(session)).isEqualTo(entered.get(session));
        }
    }

    @Test
    void shouldGiveSpecialTermsNoFlagThatWouldChangeASnapshot() {
        final int order = orders.slab().allocate();
        orders.specials().attach(order);
        assertThat(orders.specials().get(order, SpecialTerms.FLAGS)).isZero();
    }

    @Test
    void shouldHashOnlyTheSpecialTermsThatEveryLogicVersionHas() {
        final int order = orders.slab().allocate();
        orders.specials().attach(order);
        final long before = hashOfTerms(order);
        orders.specials().flag(order, SpecialTerms.REDUCES);
        assertThat(hashOfTerms(order)).isEqualTo(before);
    }

    private long hashOfTerms(final int order) {
        final Hasher hasher = new Hasher().begin(0);
        orders.specials().addTo(order, hasher);
        return hasher.value();
    }

    private void enter(final int session, final int id) {
        final int order = orders.slab().allocate();
        orders.slab().owner(order, session, 0, 0);
        orders.slab().clientId(order, 0, id);
        orders.enter(order);
        expected[session][id] = order + 1;
        entered.get(session).add(order);
    }

    private void end(final int session, final int id) {
        final int order = orders.find(session, 0, id);
        assertThat(order).isEqualTo(expected[session][id] - 1);
        orders.end(order);
        expected[session][id] = 0;
        entered.get(session).remove((Integer) order);
    }

    private void rename(final int session, final int id, final int other) {
        if (expected[session][other] == 0) {
            orders.rename(orders.find(session, 0, id), 0, other);
            expected[session][other] = expected[session][id];
            expected[session][id] = 0;
        }
    }

    private List<Integer> listed(final int session) {
        final List<Integer> listed = new ArrayList<>();
        for (int order = orders.firstOf(session); order != OrderSlab.NONE; order = orders.nextOfPass()) {
            listed.add(order);
        }
        return listed;
    }

    @Test
    void shouldForgetEndedOrdersOfASession() {
        for (int i = 1; i < 5_000; i++) {
            enter(0, i % (IDS - 1) + 1);
            if (i > 3) {
                end(0, (i - 3) % (IDS - 1) + 1);
            }
            assertThat(listed(0)).hasSize(Math.min(i, 3));
        }
        assertThat(listed(0)).isEqualTo(entered.get(0));
    }

    @Test
    void shouldTellNamesApartWhoseHashesAreEqual() {
        final Map<Integer, Long> names = new HashMap<>();
        long name = 1;
        while (names.putIfAbsent(Orders.nameHash(0, 0, name), name) == null) {
            name++;
        }
        final long earlier = names.get(Orders.nameHash(0, 0, name));
        final int order = named(earlier);
        assertThat(orders.find(0, 0, name)).isEqualTo(OrderSlab.NONE);
        final int other = named(name);
        assertThat(orders.find(0, 0, name)).isEqualTo(other);
        assertThat(orders.find(0, 0, earlier)).isEqualTo(order);
    }

    /** Of five orders, any that a set of bits names end when the pass is at any of them. */
    @Test
    void shouldPassOverWhatEndsAmidAPass() {
        for (int trial = 0; trial < 5 << 5; trial++) {
            final int at = trial >> 5;
            final int ending = trial & 31;
            IntStream.range(0, 5).forEach(id -> enter(0, id));
            final List<Integer> met = new ArrayList<>();
            for (int order = orders.firstOf(0); order != OrderSlab.NONE; order = orders.nextOfPass()) {
                met.add((int) orders.slab().clientIdLow(order));
                IntStream.range(0, met.size() == at + 1 ? 5 : 0).filter(id -> (ending >> id & 1) == 1)
                    .forEach(id -> end(0, id));
            }
            assertThat(met).as("trial %d", trial).isEqualTo(
                IntStream.range(0, 5).filter(id -> id <= at || (ending >> id & 1) == 0).boxed().toList());
            listed(0).forEach(orders::end);
        }
    }

    /** More than a bucket can count of those that passed it, and around the table's end. */
    @Test
    void shouldFindNamesThatAllBelongInTheLastBucket() {
        final long[] names =
            LongStream.iterate(1, name -> name + 1).filter(name -> (byte) Orders.nameHash(0, 0, name) == -1)
                .limit(300).toArray();
        final int[] slots = LongStream.of(names).mapToInt(this::named).toArray();
        for (int i = 0; i < names.length; i++) {
            assertThat(orders.find(0, 0, names[i])).isEqualTo(slots[i]);
            orders.end(slots[i]);
            assertThat(orders.find(0, 0, names[i])).isEqualTo(OrderSlab.NONE);
        }
    }

    private int named(final long name) {
        final int order = orders.slab().allocate();
        orders.slab().owner(order, 0, 0, 0);
        orders.slab().clientId(order, 0, name);
        orders.enter(order);
        return order;
    }

    @Test
    void shouldRefuseToEndWhatWasNeverEntered() {
        final int order = orders.slab().allocate();
        orders.slab().clientId(order, 0, 7);
        assertThatThrownBy(() -> orders.end(order))
            .isInstanceOf(IllegalStateException.class).hasMessageContaining("is not in the index");
    }

    @Test
    void shouldHaveNoMoreSlotsThanItsBoundAndFreeNoneTwice() {
        final OrderSlab slab = new OrderSlab(1, OrderId.MAX_GENERATION);
        final int order = slab.allocate();
        assertThat(slab.find(OrderId.of(0, order + 1, 1))).isEqualTo(OrderSlab.NONE);
        assertThatThrownBy(slab::allocate)
            .isInstanceOf(IllegalStateException.class).hasMessageContaining("no fresh slot");
        slab.free(order);
        assertThatThrownBy(() -> slab.free(order))
            .isInstanceOf(IllegalStateException.class).hasMessageContaining("live");
    }

    @Test
    void shouldForgetTheNameBefore() {
        final int order = named(5);
        orders.rename(order, 0, 6);
        orders.end(order);
        assertThat(named(5)).isEqualTo(order);
        orders.end(order);
        assertThat(orders.find(0, 0, 5)).isEqualTo(OrderSlab.NONE);
        assertThat(orders.find(0, 0, 6)).isEqualTo(OrderSlab.NONE);
    }

    @Test
    void shouldHashEveryTermOfASpecialOrder() {
        final int order = orders.slab().allocate();
        orders.specials().attach(order);
        final Set<Long> hashes = new HashSet<>();
        for (int word = 0; word < SpecialTerms.WORDS; word++) {
            orders.specials().set(order, word, 7 + word);
            final Hasher hasher = new Hasher().begin(1);
            orders.specials().addTo(order, hasher);
            assertThat(hashes.add(hasher.value())).as("word %d", word).isTrue();
        }
    }

    @Test
    void shouldGuessTheSlotOfALiveOrderOrElseSlotZero() {
        final int[] slots = LongStream.rangeClosed(1, 20).mapToInt(this::named).toArray();
        orders.end(slots[9]);

        assertThat(orders.guess(Orders.nameHash(0, 0, 5))).isEqualTo(slots[4]);
        assertThat(orders.guess(Orders.nameHash(0, 0, 10))).isZero();
    }

    @Test
    void shouldKeepItsOrdersWhenItAllocatesAhead() {
        final int[] slots = LongStream.rangeClosed(1, 100).mapToInt(this::named).toArray();
        orders.slab().bound(100_000);

        orders.expect(1_000_000);

        assertThat(LongStream.rangeClosed(1, 100).mapToInt(name -> orders.find(0, 0, name)).toArray()).isEqualTo(slots);
        assertThat(orders.slab().find(orders.slab().number(slots[9]))).isEqualTo(slots[9]);
    }

    @Test
    void shouldEndASelectionWhenAnOrderEnters() {
        orders.slab().traits(named(1), Side.BUY.value(), 0, 0);
        final OrderSelection selection = orders.select(0, OrderSelection.ANY, OrderSelection.ANY, OrderSelection.ANY);
        assertThat(selection.count()).isOne();

        enter(0, 2);
        assertThat(selection.next()).isEqualTo(OrderSlab.NONE);
    }

    @Test
    void shouldClearOnlyTheGivenFlag() {
        final int order = orders.slab().allocate();
        orders.specials().attach(order);
        orders.specials().flag(order, SpecialTerms.EXIT | SpecialTerms.TIED);
        orders.specials().unflag(order, SpecialTerms.EXIT);

        assertThat(orders.specials().get(order, SpecialTerms.FLAGS)).isEqualTo(SpecialTerms.TIED);
    }

    @Test
    void shouldChangeNothingWhenItFetchesAhead() {
        final int[] slots = LongStream.rangeClosed(1, 3_000).mapToInt(this::named).toArray();
        final long[] words = new long[OrderRow.LENGTH / Long.BYTES];
        for (int name = 1; name <= slots.length; name++) {
            orders.touch(Orders.nameHash(0, 0, name));
        }
        assertThat(LongStream.rangeClosed(1, 3_000).mapToInt(name -> orders.find(0, 0, name)).toArray())
            .isEqualTo(slots);

        // Only the order's number and its entry number leave their highest byte free.
        Arrays.fill(words, -1);
        words[OrderRow.NUMBER / Long.BYTES] = -1L >>> Byte.SIZE;
        words[OrderRow.ENTRY / Long.BYTES] = -1L >>> Byte.SIZE;
        IntStream.range(0, 3 * words.length).forEach(i -> orders.slab()
            .put(i / words.length, i % words.length * Long.BYTES, words[i % words.length]));
        orders.slab().touch(1);
        IntStream.range(0, 3 * words.length).forEach(i -> assertThat(
            orders.slab().get(i / words.length, i % words.length * Long.BYTES)).isEqualTo(words[i % words.length]));
    }

    @Test
    void shouldCountAnIcebergUntilItEndsOrHasNoDisplayQuantity() {
        final SpecialTerms specials = orders.specials();
        final int order = named(1);
        specials.attach(order);
        final long[] displays = {0, 5, 7, 0, SpecialTerms.NONE, 3};
        for (final long display : displays) {
            specials.set(order, SpecialTerms.DISPLAY, display);
            assertThat(specials.icebergsOf(0)).as("display quantity %d", display).isEqualTo(display > 0 ? 1 : 0);
        }

        orders.end(order);
        assertThat(specials.icebergsOf(0)).isZero();
    }

    @Test
    void shouldListTheOrdersOfAFrozenStateByEveryDigitOfTheirEntryNumbers() {
        final long[] entries = {1L << 36, 4_095, 1L << 24, 4_096, 7};
        for (final long entry : entries) {
            final int order = orders.slab().allocate();
            orders.slab().owner(order, 0, 0, 0);
            orders.slab().entry(order, entry);
        }

        final SessionOrders all = SessionOrders.ofAll(orders.slab());

        assertThat(IntStream.iterate(all.first(0), order -> order != OrderSlab.NONE, order -> all.next()))
            .containsExactly(4, 1, 3, 2, 0);
    }

    @Test
    void shouldKeepTheSideAndTheTimeInForce() {
        final int order = named(1);
        orders.slab().traits(order, Side.SELL.value(), TimeInForce.IOC.value(), 0);

        assertThat(OrderRow.side(orders.slab().row(order))).isEqualTo(Side.SELL.value());
        assertThat(OrderRow.timeInForce(orders.slab().row(order))).isEqualTo(TimeInForce.IOC.value());
    }

    /** The tables double, so the last of these slots is the first that needs a larger one. */
    @Test
    void shouldFindTheOrderInTheNewestSlotAfterItHasLeftTheRing() {
        for (int last = 1; last <= 1 << 13; last *= 2) {
            final OrderSlab slab = new OrderSlab(10_000, OrderId.MAX_GENERATION);
            slab.numberFrom(1, 1);
            IntStream.rangeClosed(0, last).forEach(slot -> slab.allocate());
            for (int i = 0; i < slab.ringSize(); i++) {
                slab.free(0);
                slab.allocate();
            }
            assertThat(slab.find(slab.number(last))).isEqualTo(last);
        }
    }
}
