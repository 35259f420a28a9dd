package io.everbook.engine.risk;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

/** RSK-1 */
class BalanceTableTest {
    private static final int ACCOUNTS = 50;

    @Test
    void shouldKeepEachAccountsAssetsApart() {
        final BalanceTable balances = new BalanceTable();
        fill(balances);
        assertFilled(balances);
        final List<Long> words = new ArrayList<>();
        balances.write(words::add);
        final BalanceTable copy = new BalanceTable();
        copy.read(words.iterator()::next);
        assertFilled(copy);
        assertThat(copy.count()).isEqualTo(3 * ACCOUNTS);
    }

    @Test
    void shouldTakeBackHoweverMuchChangedWhileItWatched() {
        final BalanceTable balances = new BalanceTable();
        fill(balances);
        balances.watch();
        fill(balances);
        balances.takeBack();
        assertFilled(balances);
    }

    @Test
    void shouldNotWrapTheAvailableAmountOfADeepDebt() {
        final BalanceTable balances = new BalanceTable();
        balances.add(1, 1, -Long.MAX_VALUE + 10);
        assertThat(balances.available(1, 1)).isEqualTo(-Long.MAX_VALUE + 10);
        balances.reserve(1, 1, 20);

        assertThat(balances.available(1, 1)).isEqualTo(-Long.MAX_VALUE);
        assertThat(balances.available(1, 2)).isZero();
    }

    @Test
    void shouldAllowUncheckedSumsOnlyOfExistingBalancesWithin61Bits() {
        final long limit = 1L << 60;
        final BalanceTable balances = new BalanceTable();
        final long[] amounts = {-limit - 1, -limit, 0, limit - 1, limit};
        IntStream.range(0, amounts.length).forEach(asset -> balances.add(1, asset, amounts[asset]));

        assertThat(IntStream.range(0, amounts.length).filter(asset -> balances.isSmallIn(balances.row(1, asset))))
            .containsExactly(1, 3);
    }

    @Test
    void shouldChangeNothingIfAReserveDoesNotFit() {
        final BalanceTable balances = new BalanceTable();
        balances.check(true);
        balances.reserve(1, 7, Long.MAX_VALUE);

        assertThat(balances.tryReserveIn(balances.row(1, 7), 1)).isFalse();
        assertThat(balances.tryReserve(1, 8, Long.MIN_VALUE)).isFalse();
        assertThat(balances.reserved(1, 7)).isEqualTo(Long.MAX_VALUE);
        assertThat(balances.assetsOf(1)).containsExactly(7);
    }

    @Test
    void shouldListAndWriteOnlyTheAssetsWithStateInOrderOfId() {
        final Assets assets = new Assets();
        assets.define(9, 2);
        assets.add(5, 0);
        assets.add(0, 70);
        final LongStream.Builder words = LongStream.builder();
        assets.write(1, words);

        assertThat(assets.list()).containsExactly(0, 9);
        assertThat(words.build().toArray()).containsExactly(1, 0, Assets.UNDEFINED, 70, 0, 1, 9, 2, 0, 0);
    }

    private static void fill(final BalanceTable balances) {
        for (int account = 0; account < ACCOUNTS; account++) {
            for (int asset = 1; asset <= 3; asset++) {
                balances.add(account, asset, 1_000 * account);
                balances.add(account, asset, asset);
                balances.reserve(account, asset, account + asset);
            }
        }
    }

    private static void assertFilled(final BalanceTable balances) {
        for (int account = 0; account < ACCOUNTS; account++) {
            for (int asset = 1; asset <= 3; asset++) {
                assertThat(balances.balance(account, asset)).isEqualTo(1_000 * account + asset);
                assertThat(balances.reserved(account, asset)).isEqualTo(account + asset);
            }
        }
        assertThat(balances.balance(ACCOUNTS, 1)).isZero();
        assertThat(balances.reserved(1, 4)).isZero();
    }
}
