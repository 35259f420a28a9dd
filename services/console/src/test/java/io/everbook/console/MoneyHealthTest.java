package io.everbook.console;

import io.everbook.protocol.SafetyLevel;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.site.protocol.Beacon;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class MoneyHealthTest {
    private static final long NOW_MS = 100_000;

    @Test
    void shouldReportAWaitingWithdrawalAndAClosedChannel() {
        final PeerStatus leader = new PeerStatus(1, 0, "alpha", Beacon.LEADER, 0, 9, 0, 0, 0, 0,
            TimeUnit.MILLISECONDS.toNanos(NOW_MS), 0, 7, 7, true, false, 0, "", "", Map.of(
                "moneySafetyLevel", (long) SafetyLevel.STANDBY.value(), "moneyOldestCommitMs", NOW_MS - 8_000,
                "moneyCommitted", 3L, "moneyClosedChannels", 1L));
        try (TestCluster sites = new TestCluster("money-health")) {
            final ClusterView cluster = new ClusterView(SiteConfig.load(sites.writeConfig(0)), Map.of(0, leader));
            final PrometheusRegistry registry = new PrometheusRegistry();
            new SiteMetrics(registry, () -> cluster).register();

            assertThat(HealthWarnings.of(cluster, List.of()).toString())
                .contains("has waited 8 s for the safe mark", "A channel has not resumed");
            assertThat(values(registry, "everbook_withdrawal_wait_seconds")).containsExactly(8.0);
            assertThat(values(registry, "everbook_channels_closed")).containsExactly(1.0);
            assertThat(values(registry, "everbook_withdrawals_open")).containsExactly(0.0, 3.0, 0.0, 0.0);
            sites.succeeded();
        }
    }

    static List<Double> values(final PrometheusRegistry registry, final String name) {
        return registry.scrape().stream().filter(metric -> metric.getMetadata().getName().equals(name))
            .flatMap(metric -> metric.getDataPoints().stream())
            .map(point -> point instanceof CounterSnapshot.CounterDataPointSnapshot counter
                ? counter.getValue() : ((GaugeSnapshot.GaugeDataPointSnapshot) point).getValue()).toList();
    }
}
