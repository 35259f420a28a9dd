package io.everbook.engine.risk;

import io.everbook.engine.session.Participants;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import java.util.function.LongSupplier;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A snapshot's words that can't be are refused by name, and those at the edge are taken. */
class DamagedWordsTest {
    private static final int SESSIONS = 3;
    private static final int INSTRUMENTS = 2;
    private static final int ACCOUNTS = 4;

    private static LongSupplier words(final long... words) {
        return LongStream.of(words).iterator()::next;
    }

    private static void assertRefused(final String what, final ThrowingCallable reading) {
        assertThatThrownBy(reading).isInstanceOf(IllegalStateException.class).hasMessageContaining(what);
    }

    @Test
    void shouldRefuseAccountsThatAreThereTwiceOrNobodys() {
        final Participants participants = new Participants(9);
        participants.add(2);
        final Accounts accounts = new Accounts(2);
        accounts.read(words(1, 5, 2, 0, 1), participants);
        assertThat(accounts.participant(accounts.keyOf(5))).isEqualTo(2);
        assertRefused("or a duplicate account", () -> accounts.read(words(1, 5, 2, 0, 1), participants));
        assertRefused("participant is not defined", () -> accounts.read(words(1, 6, 3, 0, 1), participants));
        assertRefused("kill switch", () -> accounts.read(words(1, 6, 2, 0, 3), participants));
        accounts.read(words(1, 6, 2, 9, 1), participants);
        assertThat(accounts.tradeGroup(accounts.keyOf(6))).isEqualTo(9);
        assertRefused("or a duplicate account", () -> accounts.read(words(1, 7, 2, 0, 1), participants));
    }

    @Test
    void shouldRefuseBalancesThatAreThereTwice() {
        assertRefused("duplicate balance", () -> new BalanceTable().read(words(2, 7, 1, 1, 7, 1, 1)));
    }

    @Test
    void shouldRefuseFeeRatesThatAreThereTwiceOrOutOfRange() {
        assertRefused("duplicate fee rates", () -> new FeeRates().read(words(2, 7, 1, 7, 1)));
        assertRefused("fee rates are out of range", () -> new FeeRates().read(words(1, 7, 1_000_001)));
    }

    @Test
    void shouldRefuseQuotesOfNobodyOfNothingOrThereTwice() {
        final Quotes quotes = new Quotes();
        quotes.read(words(1, SESSIONS - 1, INSTRUMENTS - 1, 8, 9, 0, 0), SESSIONS, INSTRUMENTS);
        assertThat(quotes.find(SESSIONS - 1, INSTRUMENTS - 1).offer()).isEqualTo(9);
        assertRefused("duplicate quote", () -> quotes.read(
            words(1, SESSIONS - 1, INSTRUMENTS - 1, 8, 9, 0, 0), SESSIONS, INSTRUMENTS));
        assertRefused("a quote's session", () -> quotes.read(
            words(1, SESSIONS, 0, 8, 9, 0, 0), SESSIONS, INSTRUMENTS));
        assertRefused("a quote's instrument", () -> quotes.read(
            words(1, 0, INSTRUMENTS, 8, 9, 0, 0), SESSIONS, INSTRUMENTS));
    }

    @Test
    void shouldRefuseTradesOfNobodyOfNothingOrWithTooManyFees() {
        final long last = SESSIONS - 1L << 32 | ACCOUNTS;
        final RecentTrades trades = read(INSTRUMENTS - 1, last, last, 4_096);
        assertThat(trades.get(0, RecentTrades.BUYER + 1)).isEqualTo(last);
        assertRefused("a trade's instrument", () -> read(INSTRUMENTS, 0, 0, 0));
        assertRefused("a trade's session", () -> read(0, (long) SESSIONS << 32, 0, 0));
        assertRefused("a trade's account", () -> read(0, 0, ACCOUNTS + 1, 0));
        assertRefused("a trade's account", () -> read(0, 0xFFFF_FFFFL, 0, 0));
        assertRefused("the count of fees", () -> read(0, 0, 0, 4_097));
        assertRefused("the count of fees", () -> read(0, 0, 0, 3));
        assertRefused("a trade's id", () -> new RecentTrades().read(words(1, -1, 0, 1, 1, 0, 0, 0, 0, 0), 1, 1, 0));
    }

    private static RecentTrades read(final long instrument, final long buyer, final long seller, final int fees) {
        final RecentTrades trades = new RecentTrades();
        final long[] words = new long[10 + fees];
        System.arraycopy(new long[] {1, 1, instrument, 100, 10, 21, 22, buyer, seller, fees}, 0, words, 0, 10);
        trades.read(words(words), INSTRUMENTS, SESSIONS, ACCOUNTS);
        return trades;
    }
}
