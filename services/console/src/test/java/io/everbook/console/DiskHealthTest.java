package io.everbook.console;

import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.site.protocol.Beacon;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class DiskHealthTest {
    @Test
    void shouldReportAShortageAndRejectedOrders() {
        final PeerStatus leader = new PeerStatus(1, 0, "alpha", Beacon.LEADER, 0, 9, 0, 0, 0, 0, 0, 0, 7, 7, true,
            false, 0, "", "", Map.of("diskShort", 1L, "ordersRefused", 1L));
        try (TestCluster sites = new TestCluster("disk-health")) {
            final ClusterView cluster = new ClusterView(SiteConfig.load(sites.writeConfig(0)), Map.of(0, leader));
            final PrometheusRegistry registry = new PrometheusRegistry();
            new SiteMetrics(registry, () -> cluster).register();

            assertThat(HealthWarnings.of(cluster, List.of()).toString())
                .contains("alpha is short of disk space", "New orders are rejected");
            assertThat(registry.scrape().stream().filter(metric -> !metric.getDataPoints().isEmpty())
                .map(metric -> metric.getMetadata().getName()))
                .contains("everbook_disk_short", "everbook_orders_refused");
            sites.succeeded();
        }
    }
}
