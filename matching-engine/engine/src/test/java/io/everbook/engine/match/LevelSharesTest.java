package io.everbook.engine.match;

import io.everbook.engine.book.BookSide;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LevelSharesTest {
    private static final int MANY = 50;

    private final TestBook book = new TestBook();
    private final LevelShares shares = new LevelShares(book.orders, new ProRata(false, () -> true), Budget.unlimited());
    private final BookSide offers = book.instrument.book().side(Side.SELL.value());

    @Test
    void shouldShareAmongAllThatShowAtTheBestPrice() {
        final int[] makers = new int[MANY];
        for (int i = 0; i < MANY; i++) {
            makers[i] = book.offer(i, 100, 10);
        }
        book.offer(1, 100, 1_000, true);
        book.offer(1, 101, 1_000);

        shares.collect(offers);

        assertThat(shares.count()).isEqualTo(MANY);
        assertThat(shares.isMoreThan(10 * MANY - 1)).isTrue();
        assertThat(shares.isMoreThan(10 * MANY)).isFalse();
        for (int i = 0; i < MANY; i++) {
            assertThat(shares.maker(i)).isEqualTo(makers[i]);
        }
    }

    @Test
    void shouldKnowWhoHasLeftSince() {
        final int filled = book.offer(1, 100, 10);
        final int moved = book.offer(2, 100, 10);
        final int stays = book.offer(3, 100, 10);
        shares.collect(offers);

        book.instrument.book().remove(filled);
        book.slab.free(filled);
        book.instrument.book().remove(moved);
        assertThat(book.offer(4, 100, 10)).as("the slot that was freed").isEqualTo(filled);

        assertThat(shares.isThere(0)).isFalse();
        assertThat(shares.isThere(1)).isFalse();
        assertThat(shares.isThere(2)).isTrue();
        assertThat(shares.maker(2)).isEqualTo(stays);
    }

    @Test
    void shouldTakeASumBeyondTheLargestForMoreThanAny() {
        book.offer(1, 100, Long.MAX_VALUE - 1);
        book.offer(2, 100, 5);
        shares.collect(offers);
        assertThat(shares.isMoreThan(Long.MAX_VALUE - 1)).isTrue();
    }
}
