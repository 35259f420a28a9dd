package io.everbook.examples;

import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.BookView;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Calls an embedded exchange directly, on one thread: defines a market and makes one trade. */
public final class DirectTrade {
    private DirectTrade() {
    }

    /** The optional argument is the directory of the exchange. The default is a new temporary directory. */
    public static void main(String[] args) throws IOException {
        Path directory = args.length > 0 ? Path.of(args[0]) : Files.createTempDirectory("exchange");
        EmbeddedConfig config = EmbeddedConfig.builder().directory(directory).conclude();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config)) {
            TradingSession operator = exchange.logon(1, new EventListener() { });
            operator.submit(new DefineParticipant().participant(2));
            operator.submit(new DefineSession().newSession(2).participant(2));
            operator.submit(new DefineInstrument().instrument(7).tickSize(5).lotSize(10));

            TradingSession trader = exchange.logon(2, new EventListener() {
                @Override
                public void onOrderExecuted(OrderExecutedDecoder e) {
                    System.out.println(e.side() + " " + e.quantity() + " at " + e.price());
                }
            });
            trader.submit(new NewOrder().instrument(7).clientOrderId(0, 1).side(Side.SELL).limit(10_005).quantity(30));
            trader.submit(new NewOrder().instrument(7).clientOrderId(0, 2).side(Side.BUY).market().quantity(20));

            BookView book = exchange.book(7);
            long left = book.levels(Side.SELL) > 0 ? book.quantity(Side.SELL, 0) : 0;
            System.out.println("left at the best offer: " + left);
        }
    }
}
