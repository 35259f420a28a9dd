package io.everbook.cli.history;

import io.everbook.cli.support.MetricsOptions;
import io.everbook.console.MetricsServer;
import io.everbook.history.HistoryStatus;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class HistoryMetricsTest {
    @Test
    void shouldServeTheStatusAtBothAddresses() throws IOException {
        final HistoryStatus status = new HistoryStatus("no database", 7, 1_500_000_000, 20, 1);
        final MetricsOptions options =
            CommandLine.populateCommand(new MetricsOptions(), "--metrics", "0", "--metrics-also", "127.0.0.2");
        try (MetricsServer server = options.serve(address -> HistoryMetrics.serve(address, () -> status, () -> true))) {
            for (final String host : List.of("127.0.0.1", "127.0.0.2")) {
                try (InputStream in = URI.create("http://" + host + ':' + server.port() + "/metrics").toURL()
                    .openStream()) {
                    assertThat(new String(in.readAllBytes(), UTF_8)).contains("everbook_history_lag_seconds 1.5",
                        "everbook_history_ready 0.0", "everbook_history_sequence 7.0",
                        "everbook_history_rows_total 20.0", "everbook_history_retention_failing 1.0",
                        "everbook_history_start_timestamp_seconds 1");
                }
            }
        }
    }
}
