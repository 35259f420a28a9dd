package io.everbook.console;

import io.everbook.site.PeerStatus;
import io.everbook.site.protocol.Beacon;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class RecoveryViewTest {
    @Test
    void shouldShowTheNewestBackupAndDrillOfAnySite() {
        final PeerStatus silent = status("alpha", Map.of("backupMs", 0L));
        assertThat(RecoveryView.of(new ClusterView(null, Map.of(0, silent))))
            .isEqualTo(new RecoveryView(null, null, null, null, null));
        assertThat(RecoveryView.of(new ClusterView(null, Map.of(0, silent,
            1, status("beta", Map.of("backupMs", 9_000L, "backupSequence", 90L)),
            2, status("gamma", Map.of("backupMs", 5_000L, "backupSequence", 50L, PeerStatus.PROVEN, 3_000L))))))
            .isEqualTo(new RecoveryView(1_000L, 90L, 7_000L, "gamma", null));
    }

    private static PeerStatus status(final String name, final Map<String, Long> figures) {
        return new PeerStatus(1, 0, name, Beacon.STANDBY, 0, 9, 0, 0, 0, 0, 0, TimeUnit.SECONDS.toNanos(10), 7, 7, true,
            false, 0, "", "", figures);
    }
}
