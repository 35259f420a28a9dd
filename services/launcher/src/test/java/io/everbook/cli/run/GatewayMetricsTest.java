package io.everbook.cli.run;

import io.everbook.cli.support.ListenAddress;
import io.everbook.console.MetricsServer;
import io.everbook.gateway.GatewayStatus;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.protocol.Reason;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class GatewayMetricsTest {
    private volatile GatewayStatus status = new GatewayStatus("reading the journal", 5, 2, 0, 1, 3);

    @Test
    void shouldServeWhatTheGatewaySaysNow() throws IOException, InterruptedException {
        final RequestMetrics requests = new RequestMetrics();
        final RequestMetrics.Series orders = requests.of(RequestMetrics.Protocol.FIX, RequestMetrics.Kind.ORDER);
        orders.record(1_000_000, null);
        orders.record(499_000_000, Reason.THROTTLED);
        try (MetricsServer server = GatewayMetrics.serve(new ListenAddress().convert("0"), () -> status,
            () -> Map.of("engine.maxSessions", 0.5), requests, Instant.ofEpochSecond(900))) {
            assertThat(ask(server, "GET", "/health/ready")).isEqualTo("503 reading the journal\n");
            status = new GatewayStatus("", 9, 2, 0, 0, 4);

            assertThat(ask(server, "GET", "/health/ready")).isEqualTo("200 ready\n");
            assertThat(ask(server, "GET", "/metrics"))
                .contains("everbook_gateway_connections 2.0", "everbook_gateway_commands_total 4.0",
                    "everbook_gateway_certificate_expiry_timestamp_seconds 900.0",
                    "everbook_gateway_start_timestamp_seconds 1",
                    "everbook_gateway_limit_used_ratio{limit=\"engine.maxSessions\"} 0.5");
            assertThat(ask(server, "GET", "/metrics").replace('"', '\'')).contains(
                "everbook_gateway_requests_total{kind='order',protocol='fix'} 2.0",
                "everbook_gateway_rejections_total{kind='order',protocol='fix',reason='THROTTLED'} 1.0",
                "everbook_gateway_rejections_total{kind='order',protocol='http',reason='IN_DOUBT'} 0.0",
                "everbook_gateway_request_seconds_bucket{kind='order',protocol='fix',le='0.001'} 1",
                "everbook_gateway_request_seconds_bucket{kind='order',protocol='fix',le='0.5'} 2",
                "everbook_gateway_request_seconds_sum{kind='order',protocol='fix'} 0.5");
            assertThat(ask(server, "POST", "/health/ready")).startsWith("405 ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "65536", "localhost:80", "127.0.0.1", "127.0.0.1:", "-1"})
    void shouldRefuseWhatIsNoAddress(final String text) {
        assertThatThrownBy(() -> new ListenAddress().convert(text)).hasMessageContaining("neither a port nor IP:PORT");
    }

    private static String ask(final MetricsServer server, final String method, final String path)
        throws IOException, InterruptedException {
        final HttpResponse<String> response = HttpClient.newHttpClient().send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
