package io.everbook.gateway.futures;

import io.everbook.gateway.history.CandlePage;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Candles.Candle;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.ExtensionReport;
import io.everbook.gateway.state.StatePart;
import io.everbook.gateway.state.Symbol;
import io.everbook.perpetuals.PerpetualEvent;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Keeps the candles of each perpetual's mark price. The history database has no marks, so a page begins with the first
 * whole candle that this gateway has. It is used only by the gateway's thread.
 */
final class MarkCandles implements ExchangeViewListener {
    /** The longest page. */
    private static final int KEPT = 1_500;
    private static final int SECONDS_KEPT = 60;

    private final Map<Integer, Candles> candles = new HashMap<>();
    private final ExchangeView exchange;
    /** Marks before this time may be missing. It is negative before the first record. */
    private long sinceMs = -1;

    /** What a checkpoint holds. */
    record State(Map<Integer, List<List<Candle>>> candles, long sinceMs) {
    }

    MarkCandles(final ExchangeView exchange) {
        this.exchange = exchange;
        exchange.checkpointed(new StatePart<>(
            "futures.marks", State.class, StatePart.atOnce(this::save), this::restore, state -> { }, true));
    }

    private State save() {
        return new State(
            candles.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().save())),
            sinceMs);
    }

    private void restore(final State state) {
        state.candles().forEach((instrument, saved) -> of(instrument).restore(saved));
        sinceMs = state.sinceMs();
    }

    private Candles of(final int instrument) {
        return candles.computeIfAbsent(instrument, first -> new Candles(SECONDS_KEPT, KEPT, KEPT, KEPT));
    }

    @Override
    public void onDecision(final Decision decision) {
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(decision.timeNs());
        if (sinceMs < 0) {
            sinceMs = decision.sequence() > 1 ? timeMs : 0;
        }
        for (final ExtensionReport report : decision.events()) {
            if (report.event() instanceof PerpetualEvent.MarketUpdated update && update.mark() != 0) {
                add(exchange.symbols().of(update.instrument()), timeMs, update.mark());
            } else if (report.event() instanceof PerpetualEvent.FinallySettled settled) {
                // Another instrument can get its id.
                candles.remove(settled.instrument());
            }
        }
    }

    /** A mark holds until the next one, so each candle opens at the previous close. */
    private void add(final Symbol symbol, final long timeMs, final long mark) {
        final Candles series = of(symbol.id());
        final Candle last = series.minuteBefore(Long.MAX_VALUE);
        series.append(Candle.flat(timeMs, last == null ? mark : last.close(), symbol)
            .and(Candle.flat(timeMs, mark, symbol), timeMs));
    }

    List<Candle> read(final CandlePage page) {
        final Candles series = of(page.symbol().id());
        return page.read(part -> series.page(
            page.interval(), Math.max(sinceMs, part.firstMs()), part.lastMs(), part.limit(), part.isForward()), true);
    }
}
