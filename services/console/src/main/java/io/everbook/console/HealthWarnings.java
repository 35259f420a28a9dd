package io.everbook.console;

import io.everbook.site.MoneyStatus;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.state.AuctionMetrics;
import io.everbook.site.state.ExtensionMetrics;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives the page's warnings from the current state of the cluster. Conditions that show only over time are left to
 * the Prometheus alerts.
 */
final class HealthWarnings {
    private static final long STANDBY_LAG_MS = 5_000;
    private static final long WITHDRAWAL_WAIT_MS = 5_000;
    private static final int FULL_PERCENT = 90;

    private final List<Concern> found = new ArrayList<>();

    record Concern(String what, String todo) {
    }

    private HealthWarnings() {
    }

    static List<Concern> of(final ClusterView cluster, final List<SiteConfig> local) {
        final HealthWarnings concerns = new HealthWarnings();
        concerns.ofQuorum(cluster);
        cluster.sites().forEach(site -> cluster.of(site).ifPresentOrElse(concerns::ofSite,
            () -> concerns.add(site.name() + " does not respond.", "Start it on its host: everbook site --config"
                + " FILE")));
        cluster.leader().map(PeerStatus::money).ifPresent(concerns::ofMoney);
        cluster.leader().ifPresent(leader -> ExtensionMetrics.decode(leader.figures()).forEach(concerns::ofExtension));
        cluster.leader().ifPresent(leader -> AuctionMetrics.decode(leader.figures()).forEach(concerns::ofAuction));
        local.forEach(concerns::ofDisk);
        return concerns.found;
    }

    private void ofQuorum(final ClusterView cluster) {
        if (cluster.leader().isEmpty()) {
            add("There is no leader, so no orders are accepted.",
                cluster.spare() >= 0 ? "A quorum is available and is electing a"
                + " leader."
                : "Start the members. If they cannot be recovered: everbook promote --config FILE --reason TEXT");
        } else if (cluster.members().size() == 1) {
            // After a promotion or a restore, a sole member is not the operator's choice.
            if (cluster.config().members().size() > 1) {
                add("The exchange has only one member, whose failure would stop it.",
                    "Add members: everbook replace --config FILE --with NAME,NAME");
            }
        } else if (cluster.spare() == 0) {
            add("One more member failure will stop the exchange.", "Restore the other members first.");
        }
    }

    private void ofSite(final PeerStatus status) {
        if (!status.notReady().isEmpty()) {
            add(status.name() + " is not ready: " + status.notReady() + ".", "everbook doctor --config FILE");
        }
        if (ClusterView.figure(status, "diskShort") > 0) {
            add(status.name() + " is short of disk space.", "Enlarge its disk, or remove unrelated files.");
        }
        if (status.leads() && ClusterView.figure(status, "ordersRefused") > 0) {
            add("New orders are rejected for lack of disk space.", "Free space on a majority of the members.");
        }
        if (ClusterView.figure(status, "sitesDiffering") > 0) {
            add(status.name() + " has diverged from another site.", "everbook journal diff DIR DIR");
        }
        if (status.standby() != null && status.standby().lagMs() > STANDBY_LAG_MS) {
            add(status.name() + " is " + status.standby().lagMs() / 1_000 + " s behind.",
                "everbook doctor --config FILE");
        }
    }

    private void ofMoney(final MoneyStatus money) {
        if (money.waitingMs() > WITHDRAWAL_WAIT_MS) {
            add("A withdrawal has waited " + money.waitingMs() / 1_000 + " s for the safe mark.",
                "Check the standby with the promotion right, and the disks: everbook status --config FILE");
        }
        if (money.closedChannels() > 0) {
            add("A channel has not resumed since the promotion, so no withdrawal can be committed.",
                "Start its wallet service, or suspend the channel.");
        }
    }

    private void ofExtension(final int id, final boolean hasFailed) {
        if (hasFailed) {
            add("Extension " + id + " has failed, and its instruments are halted.",
                "Find the exception in a site's output, then activate a repaired version.");
        }
    }

    private void ofAuction(final String instrument) {
        add("Instrument " + instrument + " is in an auction that the engine has started or could not end.",
            "It normally ends by itself. Otherwise, check the price feeds and the instrument's entry band.");
    }

    private void ofDisk(final SiteConfig site) {
        final File disk = site.directory().toFile();
        final long size = disk.getTotalSpace();
        if (size > 0 && 100 * (size - disk.getUsableSpace()) / size >= FULL_PERCENT) {
            add("The disk of " + site.name() + " has " + (disk.getUsableSpace() >> 20) + " MiB left.",
                "Run everbook journal archive DIR --to DIR, then configure journal retention.");
        }
    }

    private void add(final String what, final String todo) {
        found.add(new Concern(what, todo));
    }
}
