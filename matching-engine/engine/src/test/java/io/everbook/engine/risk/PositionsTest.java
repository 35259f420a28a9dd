package io.everbook.engine.risk;

import io.everbook.engine.book.OrderId;
import io.everbook.engine.book.OrderSlab;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class PositionsTest {
    private final Positions positions = new Positions();

    @Test
    void shouldTellAccountsAndInstrumentsApart() {
        positions.of(1, 2).quantity(5);
        positions.of(2, 1).quantity(-7);
        assertThat(List.of(positions.quantity(1, 2), positions.quantity(2, 1), positions.quantity(1, 1)))
            .containsExactly(5L, -7L, 0L);
    }

    @Test
    void shouldKeepTheOrdersThatAreLeft() {
        final Position position = positions.of(1, 1);
        IntStream.range(0, 9).forEach(order -> positions.enter(position, order, order % 2 == 0));
        IntStream.of(2, 8, 7, 0).forEach(order -> positions.leave(position, order, order % 2 == 0));
        assertThat(IntStream.range(0, position.count()).map(position::at)).containsExactlyInAnyOrder(1, 3, 4, 5, 6);
        assertThat(position.reducing()).isEqualTo(2);
    }

    @Test
    void shouldGiveEachChangedPositionThatCanBeReducedOnceByAccount() {
        IntStream.range(1, 5).forEach(account -> positions.enter(positions.of(account, 1), account, account < 4));
        IntStream.of(2, 4, 3, 1, 2).forEach(account -> positions.changed(positions.of(account, 1)));
        assertThat(Stream.generate(positions::takeChanged).limit(9).takeWhile(Objects::nonNull).map(Position::account))
            .containsExactly(1, 2, 3);
    }

    @Test
    void shouldGiveAnAccountsPositionsInReverseOrderOfTheirFirstChange() {
        IntStream.range(1, 4).forEach(instrument -> positions.enter(positions.of(1, instrument), instrument, true));
        IntStream.of(2, 3, 1, 2).forEach(instrument -> positions.changed(positions.of(1, instrument)));

        assertThat(Stream.generate(positions::takeChanged).limit(3).map(Position::instrument)).containsExactly(1, 3, 2);
    }

    @Test
    void shouldForgetTheChangesOfAClosedAccount() {
        positions.enter(positions.of(1, 1), 0, true);
        positions.changed(positions.of(1, 1));
        positions.removeAccount(1);

        assertThat(positions.takeChanged()).isNull();
    }

    @Test
    void shouldBeFullAtTenThousandOrders() {
        IntStream.range(1, 10_000).forEach(order -> positions.enter(positions.of(1, 1), order, false));
        assertThat(positions.isFull(1, 1)).isFalse();

        positions.enter(positions.of(1, 1), 0, false);
        assertThat(positions.isFull(1, 1)).isTrue();
    }

    @Test
    void shouldLeaveTheLedgerWithTheirAccount() {
        final Ledger ledger = new Ledger(new OrderSlab(1, OrderId.MAX_GENERATION), SpotRisk::new);
        ledger.allPositions().of(1, 1);

        ledger.removeAccount(1);

        assertThat(ledger.allPositions().find(1, 1)).isNull();
    }
}
