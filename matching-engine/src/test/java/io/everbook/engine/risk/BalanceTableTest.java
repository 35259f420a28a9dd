package io.everbook.engine.risk;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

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
