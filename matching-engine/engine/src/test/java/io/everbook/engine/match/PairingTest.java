package io.everbook.engine.match;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PairingTest {
    private final TestBook book = new TestBook();

    @Test
    void shouldNotGoByASellerWhoFindsNoBuyerLeft() {
        book.offer(1, 105, 5);
        assertThat(nearestOfOnePair(90)).isEqualTo(100);
    }

    @Test
    void shouldNotGoByABuyerWhoFindsNoSellerLeft() {
        book.bid(105, 5);
        assertThat(nearestOfOnePair(120)).isEqualTo(110);
    }

    private long nearestOfOnePair(final long price) {
        book.bid(110, 5);
        book.offer(1, 100, 5);
        final Pairing pairing = new Pairing(book.slab);
        pairing.begin(book.instrument.book());
        long nearest = price;
        while (pairing.hasNext()) {
            nearest = pairing.next(book.instrument.book(), nearest);
        }
        return nearest;
    }
}
