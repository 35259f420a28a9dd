package io.everbook.examples;

import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.CommandBatch;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.protocol.Side;

import java.nio.file.Path;

/** Enters a ladder of bids in one batch. */
public final class BatchOrders {
    private BatchOrders() {
    }

    /** The argument is the directory of the exchange. */
    public static void main(String[] args) {
        EmbeddedConfig config = EmbeddedConfig.builder().directory(Path.of(args[0])).conclude();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config)) {
            TradingSession operator = exchange.logon(1, new EventListener() { });
            operator.submit(new DefineParticipant().participant(2));
            operator.submit(new DefineSession().newSession(2).participant(2));
            operator.submit(new DefineInstrument().instrument(7).tickSize(5).lotSize(10));
            TradingSession trader = exchange.logon(2, new EventListener() { });

            CommandBatch batch = exchange.newBatch(64);
            NewOrder order = new NewOrder().instrument(7).side(Side.BUY).quantity(10);
            for (int level = 1; level <= 20; level++) {
                batch.add(trader, order.clientOrderId(0, level).limit(10_000 - 5 * level));
            }
            int refused = batch.submit();

            System.out.println("refused: " + refused + ", bid levels: " + exchange.book(7).levels(Side.BUY));
        }
    }
}
