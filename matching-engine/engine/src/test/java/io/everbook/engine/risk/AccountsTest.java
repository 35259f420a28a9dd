package io.everbook.engine.risk;

import io.everbook.engine.session.Participants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

class AccountsTest {
    private static final int LIMIT = 20;

    @Test
    void shouldStayOffByTheExchangeWhenItsFirmSwitchesItOffToo() {
        final Accounts accounts = new Accounts(1);
        accounts.add(1, 1, 0);

        accounts.switchOff(1, false);
        assertThat(accounts.isOffByExchange(1)).isFalse();
        accounts.switchOff(1, true);
        assertThat(accounts.isOffByExchange(1)).isTrue();
        accounts.switchOff(1, false);
        assertThat(accounts.isOffByExchange(1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldReuseTheLowestKeyAndRecogniseEarlierTradesAcrossSnapshots(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Integer> ids = new ArrayList<>(Collections.nCopies(LIMIT, 0));
        final long[] closedAt = new long[LIMIT + 1];
        Accounts accounts = new Accounts(LIMIT);
        for (long trades = 1; trades < 3_000; trades++) {
            final int id = 1 + 5_000 * random.nextInt(2 * LIMIT);
            final int key = ids.indexOf(id) + 1;
            assertThat(accounts.keyOf(id)).isEqualTo(key);
            assertThat(accounts.isFull()).isEqualTo(!ids.contains(0));
            assertThat(accounts.isClosedSince(key, closedAt[key] - 1)).isTrue();
            assertThat(accounts.isClosedSince(key, closedAt[key])).isFalse();
            if (key != Accounts.NONE) {
                accounts.close(key, trades);
                ids.set(key - 1, 0);
                closedAt[key] = trades;
            } else if (!accounts.isFull()) {
                accounts.add(id, 1, 0);
                ids.set(ids.indexOf(0), id);
            }
            accounts = random.nextInt(10) == 0 ? restored(accounts) : accounts;
        }
    }

    private static Accounts restored(final Accounts accounts) {
        final Participants participants = new Participants(1);
        participants.add(1);
        final LongStream.Builder words = LongStream.builder();
        accounts.write(words);
        final Accounts copy = new Accounts(LIMIT);
        copy.read(words.build().iterator()::next, participants);
        return copy;
    }
}
