package io.everbook.examples;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.everbook.api.CommandOutcome;
import io.everbook.api.DecimalStep;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.ExchangeListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.protocol.Side;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;

import static java.nio.charset.StandardCharsets.UTF_8;

/** An embedded exchange behind a multi-threaded HTTP server. Try {@code curl -d "0.015 100.05" 127.0.0.1:8080/buy}. */
public final class WebExchange {
    private static final DecimalStep PRICE = DecimalStep.of("0.05");
    private static final DecimalStep QUANTITY = DecimalStep.of("0.001");

    private WebExchange() {
    }

    /** The argument is the directory of the exchange. The server runs until the process is stopped. */
    public static void main(String[] args) throws IOException {
        EmbeddedConfig config = EmbeddedConfig.builder().directory(Path.of(args[0])).conclude();
        start(EmbeddedExchange.open(config), 8080);
    }

    /** Defines the market if the exchange is new, and starts the server on a loopback port. */
    public static HttpServer start(EmbeddedExchange exchange, int port) throws IOException {
        if (exchange.book(7) == null) {
            TradingSession operator = exchange.logon(1, new ExchangeListener() { });
            operator.submit(new DefineParticipant().participant(2));
            operator.submit(new DefineSession().newSession(2).participant(2));
            operator.submit(new DefineInstrument().instrument(7).tickSize(PRICE.units()).lotSize(QUANTITY.units()));
        }
        Submitter trader = exchange.submitter(2);
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        server.setExecutor(Executors.newFixedThreadPool(8));
        server.createContext("/buy", http -> respond(http, trader, Side.BUY));
        server.createContext("/sell", http -> respond(http, trader, Side.SELL));
        server.start();
        return server;
    }

    private static void respond(HttpExchange http, Submitter trader, Side side) throws IOException {
        int status = 200;
        String text;
        try {
            String[] words = (new String(http.getRequestBody().readAllBytes(), UTF_8) + " ?").split(" ");
            NewOrder order = new NewOrder().side(side).quantity(QUANTITY.parse(words[0])).limit(PRICE.parse(words[1]));
            CommandOutcome outcome = trader.submit(order.instrument(7)).join();
            text = (outcome.isAccepted() ? "accepted " : outcome.reason() + " ") + outcome.clientOrderIdText()
                + " executed " + QUANTITY.format(outcome.executedQuantity())
                + " at " + PRICE.format(outcome.averagePrice())
                + " leaves " + QUANTITY.format(outcome.leavesQuantity());
        } catch (IllegalArgumentException | CompletionException e) {
            // Either a number is invalid, or the exchange did not take the order.
            status = e instanceof CompletionException ? 503 : 400;
            text = e.getMessage();
        }
        http.sendResponseHeaders(status, text.getBytes(UTF_8).length);
        http.getResponseBody().write(text.getBytes(UTF_8));
        http.close();
    }
}
