package io.everbook.examples;

import io.everbook.api.CommandOutcome;
import io.everbook.api.NewOrder;
import io.everbook.api.Queries;
import io.everbook.exchange.Exchange;
import io.everbook.protocol.Side;
import io.everbook.venue.VenueFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Embeds an exchange, defines a market and makes one trade. */
public final class FirstTrade {
    private FirstTrade() {
    }

    /** The optional argument is the exchange's properties file. By default it runs in a new temporary directory. */
    public static void main(String[] args) throws IOException {
        Path properties = args.length > 0 ? Path.of(args[0]) : temporaryProperties();
        try (Exchange exchange = Exchange.open(properties)) {
            exchange.whenActive().join();
            exchange.venue().apply(VenueFile.parse("""
                assets: {BTC: {decimals: 8}, USDT: {decimals: 6}}
                instruments: {BTC/USDT: {tick: 0.01, lot: 0.001, quantity-decimals: 3}}
                firms: {7: {accounts: [70], sessions: [70]}}
                """));

            Queries.Instrument pair = exchange.instrument("BTC/USDT").join();
            NewOrder order = new NewOrder().instrument(pair.id()).limit(pair.priceStep().parse("50000.25"));
            exchange.submit(70, order.side(Side.SELL).quantity(pair.quantityStep().parse("0.030")));
            CommandOutcome buy =
                exchange.submit(70, order.side(Side.BUY).quantity(pair.quantityStep().parse("0.020"))).join();
            System.out.println("bought " + pair.quantityStep().format(buy.executedQuantity())
                + " at " + pair.priceStep().format(buy.averagePrice()));

            Queries.Level best = exchange.depth(pair.id(), 1).join().asks().get(0);
            System.out.println("left at the best offer: " + pair.quantityStep().format(best.quantity()));
        }
    }

    private static Path temporaryProperties() throws IOException {
        Path directory = Files.createTempDirectory("exchange");
        return Files.writeString(directory.resolve("exchange.properties"), "site.dir=" + directory.resolve("data"));
    }
}
