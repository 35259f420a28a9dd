package io.everbook.cli.cluster;

import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.site.protocol.Beacon;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class RestartPreviewTest {
    @Test
    void shouldRefuseARestartThatLeavesALaggingMemberInTheMajority() {
        try (TestCluster sites = new TestCluster("restart-preview")) {
            final SiteConfig config = SiteConfig.load(sites.writeConfig(0));

            assertThat(obstacles(config, 0)).isEmpty();
            assertThat(obstacles(config, 1)).singleElement().asString().contains("without alpha no majority is ready");
            sites.succeeded();
        }
    }

    private static List<String> obstacles(final SiteConfig config, final long lagging) {
        return new RestartPreview(config, Map.of(0, status(config, 0, Beacon.FOLLOWER, 0),
            1, status(config, 1, Beacon.LEADER, 0), 2, status(config, 2, Beacon.FOLLOWER, lagging))).obstacles();
    }

    private static PeerStatus status(final SiteConfig config, final int member, final int role, final long lagging) {
        return new PeerStatus(1, member, TestCluster.NAMES.get(member), role, 1, 9, 0, 0, 0, 0, 0, 0, 7, 7, true,
            false, 0, "", config.agreement(), Map.of(PeerStatus.LAGGING, lagging));
    }
}
