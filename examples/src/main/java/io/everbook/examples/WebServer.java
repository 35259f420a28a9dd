package io.everbook.examples;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.everbook.api.InDoubtException;
import io.everbook.api.NotTakenException;
import io.everbook.api.TradingSession;
import io.everbook.protocol.Side;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

import static java.lang.Integer.parseInt;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The HTTP layer of {@link WebExchange}. It authenticates no customer, so it listens on loopback only. The body of a
 * request holds the arguments: {@code curl -d "70 order-1 BTC/USDT BUY 0.015 50000.25" 127.0.0.1:8080/place}.
 */
public final class WebServer implements AutoCloseable {
    private final ExecutorService threads = Executors.newFixedThreadPool(16);
    private final HttpServer server;

    /** Starts serving an exchange. The port 0 selects a free one. */
    public WebServer(WebExchange exchange, int port) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        server.setExecutor(threads);
        route("/active", words -> exchange.isActive());
        route("/deposit", words -> exchange.deposit(parseInt(words[0]), parseInt(words[1]), Long.parseLong(words[2])));
        route("/place", words ->
            exchange.place(parseInt(words[0]), words[1], words[2], Side.valueOf(words[3]), words[4], words[5]));
        route("/cancel", words -> exchange.cancel(parseInt(words[0]), words[1], words[2]));
        route("/orders", words -> exchange.orders(parseInt(words[0]), words[1]));
        route("/balances", words -> exchange.balances(parseInt(words[0])));
        route("/depth", words -> exchange.depth(words[0], Side.valueOf(words[1])));
        server.start();
    }

    /** The arguments are the properties file, the venue file, the SQLite file and the port. */
    public static void main(String[] args) throws IOException, SQLException {
        WebExchange exchange = new WebExchange(Path.of(args[0]), Path.of(args[1]), Path.of(args[2]));
        WebServer server = new WebServer(exchange, parseInt(args[3]));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try (exchange) {
                server.close();
            } catch (SQLException e) {
                System.err.println("cannot close the database: " + e);
            }
        }));
        System.out.println("listening on port " + server.port());
    }

    /** Returns the port on which the server listens. */
    public int port() {
        return server.getAddress().getPort();
    }

    private void route(String path, Function<String[], Object> handler) {
        server.createContext(path, http -> {
            String[] words = new String(http.getRequestBody().readAllBytes(), UTF_8).strip().split("\\s+");
            try {
                respond(http, 200, handler.apply(words));
            } catch (CompletionException e) {
                respond(http, isTemporary(e.getCause()) ? 503 : 400, e.getCause().getMessage());
            } catch (IllegalArgumentException e) {
                respond(http, 400, e.getMessage());
            } catch (IndexOutOfBoundsException e) {
                respond(http, 400, path + " needs more arguments");
            }
        });
    }

    /** The customer can send the same request again, here or to the instance that is now active. */
    private static boolean isTemporary(Throwable failure) {
        return failure instanceof InDoubtException
            || failure instanceof NotTakenException refusal && refusal.code() != TradingSession.CLOSED;
    }

    private static void respond(HttpExchange http, int status, Object text) throws IOException {
        byte[] body = (text + "\n").getBytes(UTF_8);
        http.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        http.sendResponseHeaders(status, body.length);
        http.getResponseBody().write(body);
        http.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
