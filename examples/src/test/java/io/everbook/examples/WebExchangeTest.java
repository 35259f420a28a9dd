package io.everbook.examples;

import com.sun.net.httpserver.HttpServer;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sends valid, invalid and concurrent orders to the web server.
 */
@Timeout(120)
class WebExchangeTest {
    private static final int ORDERS = 200;

    @TempDir
    private Path directory;
    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void shouldAnswerEveryOrderInDecimalsHoweverManyComeAtOnce() throws Exception {
        final EmbeddedConfig config = EmbeddedConfig.builder().directory(directory.resolve("exchange")).conclude();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config)) {
            final HttpServer server = WebExchange.start(exchange, 0);
            try {
                trade(server.getAddress().getPort());
            } finally {
                server.stop(0);
                ((ExecutorService) server.getExecutor()).shutdownNow();
            }
        }
    }

    private void trade(final int port) throws IOException, InterruptedException {
        assertThat(post(port, "sell", "0.015 100.05").body())
            .isEqualTo("accepted auto-1 executed 0.000 at 0.00 leaves 0.015");
        assertThat(post(port, "sell", "0.010 100.10").statusCode()).isEqualTo(200);
        assertThat(post(port, "buy", "0.020 100.10").body())
            .startsWith("accepted ").endsWith(" executed 0.020 at 100.0625 leaves 0.000");
        assertThat(post(port, "buy", "0.020 100.03").statusCode()).isEqualTo(400);
        assertThat(post(port, "buy", "0.020 100.03").body()).contains("100.03", "0.05");
        assertThat(post(port, "buy", "").statusCode()).isEqualTo(400);
        assertThat(post(port, "buy", "0 100").body()).startsWith("INVALID_FIELD");

        final List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
        for (int i = 0; i < ORDERS; i++) {
            answers.add(client.sendAsync(request(port, "buy", "0.001 50"), HttpResponse.BodyHandlers.ofString()));
        }
        assertThat(answers.stream().map(answer -> answer.join().body()).distinct())
            .hasSize(ORDERS).allMatch(body -> body.startsWith("accepted ") && body.endsWith("leaves 0.001"));
    }

    private HttpResponse<String> post(final int port, final String side, final String order)
        throws IOException, InterruptedException {
        return client.send(request(port, side, order), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest request(final int port, final String side, final String order) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + side))
            .POST(HttpRequest.BodyPublishers.ofString(order)).build();
    }
}
