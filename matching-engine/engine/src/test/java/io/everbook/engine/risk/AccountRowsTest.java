package io.everbook.engine.risk;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import static org.assertj.core.api.Assertions.assertThat;

class AccountRowsTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldWriteRowsInCreationOrderAndReuseThoseOfRemovedAccounts(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final AccountRows rows = new AccountRows(1);
        final Map<Long, Long> model = new LinkedHashMap<>();
        for (long step = 0; step < 3_000; step++) {
            final int account = random.nextInt(10);
            if (random.nextInt(5) == 0) {
                rows.removeAccount(account);
                model.keySet().removeIf(key -> key >> Integer.SIZE == account);
            } else {
                final long key = AccountRows.key(account, random.nextInt(6));
                final int row = rows.findOrAdd(key);
                assertThat(row).isLessThan(60);
                rows.set(row, 0, rows.get(row, 0) + step);
                model.merge(key, step, Long::sum);
            }
            final List<Long> expected = new ArrayList<>(List.of((long) model.size()));
            model.forEach((key, value) -> expected.addAll(List.of(key, value)));
            final List<Long> written = new ArrayList<>();
            rows.write(written::add);
            assertThat(written).isEqualTo(expected);
        }
    }
}
