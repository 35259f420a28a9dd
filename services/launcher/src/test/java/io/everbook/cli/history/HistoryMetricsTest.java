package io.everbook.cli.history;

import io.everbook.cli.support.ListenAddress;
import io.everbook.console.MetricsServer;
import io.everbook.history.HistoryStatus;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class HistoryMetricsTest {
    @Test
    void shouldServeTheLagInSeconds() throws IOException {
        final HistoryStatus status = new HistoryStatus("no database", 7, 1_500_000_000, 20, 1);
        try (MetricsServer server = HistoryMetrics.serve(new ListenAddress().convert("0"), () -> status);
            InputStream in = URI.create("http://127.0.0.1:" + server.port() + "/metrics").toURL().openStream()) {
            assertThat(new String(in.readAllBytes(), UTF_8)).contains("everbook_history_lag_seconds 1.5",
                "everbook_history_ready 0.0", "everbook_history_sequence 7.0", "everbook_history_rows_total 20.0");
        }
    }
}
