package io.everbook.perpetuals.rules;

import com.sun.management.ThreadMXBean;
import io.everbook.api.Command;
import io.everbook.api.DefineSession;
import io.everbook.engine.EventBuffer;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.fixture.EngineFixture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;

import static io.everbook.perpetuals.math.Exact.MILLION;
import static org.assertj.core.api.Assertions.assertThat;

class PerpetualsAllocationTest extends Venue {
    private static final int TRADER = 8;
    private static final int FEED = 9;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final EventBuffer output = new EventBuffer();
    private final long[] numbers = new long[FEED + 1];

    /** Tables grow and classes load in the first rounds, so one round without allocation proves the steady state. */
    @Test
    void shouldTradeFundLiquidateAndDeleverageWithoutAllocating() {
        exchange.session(TRADER, EngineFixture.CUSTOMER, new DefineSession().trader(true));
        exchange.session(FEED, 1, new DefineSession().trader(false).prices(true));
        change(settings().markMode(MarkMode.BASIS).cap(7_500).slippage(500_000));
        account(ALICE, 1_000_000);
        isolate(ALICE);
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 100 && least > 0; round++) {
            final long trading = apply(TRADER, order(MAKER, -10, 1_000)) + apply(TRADER, order(ALICE, 10, 1_000))
                + apply(TRADER, order(MAKER, 5, 920));
            assertThat(position(ALICE).size()).isEqualTo(10);
            least = Math.min(least, trading + priceInAnHour(700) + priceInAnHour(1_000));
            assertThat(position(ALICE).size()).isZero();
        }
        assertThat(least).isZero();
    }

    private long priceInAnHour(final long price) {
        exchange.skipNs(HOUR_MS * 1_000_000);
        return apply(FEED, PerpetualCommands.setPrices(0, new PriceEntry(BTC, price, 0, exchange.timeMs() * MILLION)));
    }

    private long apply(final int session, final Command<?> command) {
        final int length = command.encode(buffer, 0, 1, session, ++numbers[session], 0);
        final long before = threads.getCurrentThreadAllocatedBytes();
        exchange.engine()
            .apply(exchange.engine().sequence() + 1, exchange.timeMs() * MILLION, session, buffer, 0, length, output);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
