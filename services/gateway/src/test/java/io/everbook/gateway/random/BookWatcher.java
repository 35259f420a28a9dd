package io.everbook.gateway.random;

import io.everbook.engine.VenueView;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.Side;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Builds the books from FIX market data, and compares them with the orders that the engine displays. */
final class BookWatcher implements AutoCloseable {
    private final Map<Level, Long> quantities = new HashMap<>();
    private final FixClient line;

    private record Level(String symbol, boolean isBid, long price) {
    }

    BookWatcher(final int port) {
        line = new FixClient(SocketClient.connect(port), "WATCHER", "EVERBOOK-MD").send("A", "98=0|108=300|141=Y")
            .send("V", "262=all|263=1|264=0|265=1|267=2|269=0|269=1|146=2|55=BTC/USDT|55=ETH/USDT");
    }

    void check(final Oracle.Moment now) {
        line.send("g", "335=sync|263=0");
        for (String message = line.receive(); !message.contains("|35=h|"); message = line.receive()) {
            final String[] entries = message.split(message.contains("|35=W|") ? "\\|(?=269=)" : "\\|(?=279=)");
            Stream.of(entries).skip(1).forEach(entry -> apply(Fields.parse(entries[0]).with(entry)));
        }
        assertThat(quantities).as("the books in market data").isEqualTo(now.live().values().stream()
            .map(Oracle.Live::order).filter(order -> order.shown() > 0).collect(Collectors.toMap(
                order ->
                    new Level(SandboxMarket.SYMBOLS.get(order.instrument()), order.side() == Side.BUY, order.price()),
                VenueView.LiveOrder::shown, Long::sum)));
    }

    private void apply(final Fields entry) {
        final Level level = new Level(entry.get(55), entry.is(269, 0), entry.units(270, Fields.PRICE_PLACES));
        entry.require(quantities.remove(level) == null == (entry.number(279) == 0), "279 should fit the book");
        if (!entry.is(279, 2)) {
            quantities.put(level, entry.units(271, Fields.QUANTITY_PLACES));
        }
    }

    @Override
    public void close() {
        line.close();
    }
}
