package io.everbook.console;

import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.site.protocol.Beacon;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class LagHealthTest {
    @Test
    void shouldNotCountALaggingMemberAsASpare() {
        try (TestCluster sites = new TestCluster("lag-health")) {
            final SiteConfig config = SiteConfig.load(sites.writeConfig(0));
            final ClusterView lagging = new ClusterView(config, statuses(1));

            assertThat(new ClusterView(config, statuses(0)).spare()).isOne();
            assertThat(lagging.spare()).isZero();
            assertThat(HealthWarnings.of(lagging, List.of()).toString()).contains("One more member failure");
            sites.succeeded();
        }
    }

    @Test
    void shouldNotAdviseRestoringMembersThatDoNotExist() {
        try (TestCluster sites = new TestCluster("sole-health")) {
            sites.set("cluster.members", "alpha=0@" + sites.ingressEndpoint(0));
            final ClusterView sole =
                new ClusterView(SiteConfig.load(sites.writeConfig(0)), Map.of(0, status(0, Beacon.LEADER, 0)));

            assertThat(sole.spare()).isZero();
            assertThat(HealthWarnings.of(sole, List.of()).toString()).doesNotContain("member");
            sites.succeeded();
        }
    }

    private static Map<Integer, PeerStatus> statuses(final long lagging) {
        return Map.of(
            0, status(0, Beacon.LEADER, 0), 1, status(1, Beacon.FOLLOWER, 0), 2, status(2, Beacon.FOLLOWER, lagging));
    }

    private static PeerStatus status(final int member, final int role, final long lagging) {
        return new PeerStatus(1, member, TestCluster.NAMES.get(member), role, 0, 9, 0, 0, 0, 0, 0, 0, 7, 7, true,
            false, 0, "", "", Map.of(PeerStatus.LAGGING, lagging));
    }
}
