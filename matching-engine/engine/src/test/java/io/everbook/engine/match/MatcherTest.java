package io.everbook.engine.match;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Stands in for the engine, which ends the taker after its first trade, as a quote's protection can. */
class MatcherTest implements Executions {
    private final TestBook book = new TestBook();
    private int trades;

    @ParameterizedTest
    @CsvSource({"FIFO", "PRO_RATA"})
    void shouldReportATakerThatATradeHasEnded(final Allocation allocation) {
        book.instrument.rules(
            new InstrumentRules(InstrumentRules.NO_PRICE, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, allocation));
        book.offer(1, 100, 10);
        book.offer(2, 100, 10);
        final int taker = book.slab.allocate();
        book.slab.terms(taker, 100, 30, 30);
        book.slab.traits(taker, Side.BUY.value(), TimeInForce.GTC.value(), OrderSlab.QUOTE);
        final long limitKey = book.instrument.book().side(Side.SELL.value()).key(100);

        assertThat(new Matcher(book.orders, this, null, null).match(book.instrument, taker, limitKey, false)).isFalse();
        assertThat(trades).isOne();
    }

    @Override
    public void executed(
        final Instrument instrument, final long tradeId, final int taker, final int maker, final long price,
        final long quantity) {
        trades++;
    }

    @Override
    public boolean followed(
        final Instrument instrument, final int taker, final int maker, final long quantity, final boolean showsNext) {
        return false;
    }

    @Override
    public void showNext(final Instrument instrument, final int maker) {
        throw new AssertionError("no price is shared");
    }

    @Override
    public void filled(final int order) {
        book.slab.free(order);
    }
}
