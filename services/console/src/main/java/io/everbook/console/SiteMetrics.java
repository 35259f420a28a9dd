package io.everbook.console;

import io.everbook.api.Epoch;
import io.everbook.protocol.SafetyLevel;
import io.everbook.site.CommandStage;
import io.everbook.site.MoneyStatus;
import io.everbook.site.PeerStatus;
import io.everbook.site.StandbyStatus;
import io.everbook.site.state.AuctionMetrics;
import io.everbook.site.state.ExtensionMetrics;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;

import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * The metrics of all sites, derived from their status responses. An unreachable site has only {@code everbook_site_up}.
 */
final class SiteMetrics {
    private static final double MS = 1e-3;
    private static final double US = 1e-6;

    private final PrometheusRegistry registry;
    private final Supplier<ClusterView> cluster;
    private final MetricFamily bySite;

    SiteMetrics(final PrometheusRegistry registry, final Supplier<ClusterView> cluster) {
        this.registry = registry;
        this.cluster = cluster;
        bySite = new MetricFamily(registry, "site");
    }

    void register() {
        ofExchange();
        ofRoles();
        ofLog();
        ofStandbys();
        ofBackups();
        ofMoney();
        ofExtensions();
        ofAuctions();
        ofNetwork();
        ofJvm();
        registry.register((Collector) this::stages);
    }

    private void ofExchange() {
        final MetricFamily one = new MetricFamily(registry);
        one.add("leader_present", "1 if the cluster has a leader.",
            to -> to.add(cluster.get().leader().isPresent() ? 1 : 0));
        one.add("serving", "1 if the cluster has a leader that serves its clients.",
            to -> to.add(cluster.get().leader().filter(PeerStatus::serves).isPresent() ? 1 : 0));
        one.add("members_spare", "Number of members that can fail without loss of the quorum.",
            to -> to.add(cluster.get().spare()));
        new MetricFamily(registry, "site", "kind").add("site_up", "1 if the site responds to status requests.", to -> {
            final ClusterView now = cluster.get();
            now.sites().forEach(site -> to.add(now.of(site).isPresent() ? 1 : 0, site.name(),
                now.members().contains(site) ? "member" : "standby"));
        });
    }

    private void ofRoles() {
        add("site_ready", "1 if the site is ready.", status -> status.notReady().isEmpty() ? 1 : 0);
        add("site_leader", "1 if the site is the leader.", status -> status.leads() ? 1 : 0);
        add("site_superseded", "1 if the site holds records that the exchange's history lacks.",
            status -> status.roleName().equals("SUPERSEDED") ? 1 : 0);
        add("generation", "The site's generation, which increases with each promotion or planned migration.",
            PeerStatus::generation);
        add("term", "Leadership term of the site's last record.", status -> Epoch.term(status.epoch()));
        add("logic_version", "Version of the matching rules in force.", PeerStatus::logicVersion);
        add("logic_version_supported", "Newest logic version that the site supports.", PeerStatus::maxLogicVersion);
        add("failover_gap_seconds", "Time without a record before the current term began, or 0 after a cold start.",
            status -> status.figures().containsKey("termGapUs"), status -> cluster.get().failoverUs(status) * US);
        figure("termsLostAlive", 1, "terms_lost_alive_total", "Unplanned elections while the site was the leader.");
        figure(PeerStatus.ASIDE_MS, MS, "member_aside_seconds", "Time for which the member still avoids leading.");
        figure("silenceLimitMs", MS, "silence_limit_seconds", "Current heartbeat timeout.");
        figure("clockAheadUs", US, "clock_ahead_seconds", "Offset of the site's clock from its peers' median.");
        add("engine_time_ahead_seconds", "Time by which engine time is ahead of the site's clock, or 0.",
            status -> status.engineAheadMs() * MS);
    }

    private void ofLog() {
        add("records_total", "Sequence of the last record in the site's journal.", PeerStatus::sequence);
        add("log_bytes_total", "Bytes of the Raft log that the site has applied.", PeerStatus::logPosition);
        add("lag_bytes", "Bytes that the site knows to be committed but has not applied.", ClusterView::lagBytes);
        figure(PeerStatus.LAG_MS, MS, "member_lag_seconds", "Time by which the member lags the leader.");
        figure(PeerStatus.LAGGING, 1, "member_lagging", "1 if the member is not ready because it lags the leader.");
        figure("sitesDiffering", 1, "sites_differing", "Number of sites whose records differ from this site's.");
        figure("egressDropped", 1, "egress_dropped_total", "Messages to clients that the leader could not send.");
        figure("diskShort", 1, "disk_short", "1 if the site is short of disk space.");
        figure("ordersRefused", 1, "orders_refused", "1 if new orders are rejected for lack of disk space.");
        figure("archiveLongestTurnUs", US, "archive_longest_turn_seconds", "Longest duty cycle of the Aeron archive.");
    }

    private void ofStandbys() {
        standby("standby_lag_seconds", "Time by which the standby lags its source.", standby -> standby.lagMs() * MS);
        standby("standby_lag_records", "Records by which the standby lags its source.", StandbyStatus::lagCommands);
        standby("standby_promotable", "1 if the standby can be promoted.",
            standby -> standby.notPromotable().isEmpty() ? 1 : 0);
        standby("standby_proven_timestamp_seconds", "Time of the last successful promotion drill, or 0 if there was"
            + " none.",
            standby -> standby.proven() == null ? 0 : standby.proven().getEpochSecond());
    }

    private void ofBackups() {
        figure(PeerStatus.BACKUP_MS, MS, "backup_timestamp_seconds", "Time at which a backup last held the site's"
            + " whole journal, or 0 if none did.");
        figure(PeerStatus.BACKUP_SEQUENCE, 1, "backup_sequence", "Last sequence of the site's newest backup.");
        add("backup_age_seconds", "Age of the site's newest backup.",
            status -> ClusterView.figure(status, PeerStatus.BACKUP_MS) > 0,
            status -> Math.max(0, status.clockNs() / 1e9 - ClusterView.figure(status, PeerStatus.BACKUP_MS) * MS));
    }

    private void ofMoney() {
        money("safe_sequence", "Sequence of the last safe record.", MoneyStatus::safeSequence);
        money("safety_level_standby", "1 if the safety level is STANDBY, 0 if it is DISK.",
            money -> money.level() == SafetyLevel.STANDBY ? 1 : 0);
        money("withdrawal_wait_seconds", "Time for which the oldest committed withdrawal has awaited the safe mark.",
            money -> money.waitingMs() * MS);
        money("channels_closed", "Channels that have not resumed since a promotion.", MoneyStatus::closedChannels);
        new MetricFamily(registry, "site", "state").add("withdrawals_open", "Open withdrawals by state.", to -> {
            for (final PeerStatus status : cluster.get().answers().values()) {
                final MoneyStatus money = status.money();
                if (money != null) {
                    to.add(money.held(), status.name(), "held");
                    to.add(money.committed(), status.name(), "committed");
                    to.add(money.released(), status.name(), "released");
                    to.add(money.claimed(), status.name(), "claimed");
                }
            }
        });
    }

    private void ofExtensions() {
        new MetricFamily(registry, "site", "extension").add("extension_failed", "1 if the extension has failed.",
            to -> cluster.get().answers().values().forEach(status -> ExtensionMetrics.decode(status.figures())
                .forEach((id, hasFailed) -> to.add(hasFailed ? 1 : 0, status.name(), id.toString()))));
    }

    private void ofAuctions() {
        new MetricFamily(registry, "site", "instrument_id").add("unplanned_auction",
            "1 during an auction that the engine has started or could not end, for up to 16 instruments.",
            to -> cluster.get().answers().values().forEach(status ->
                AuctionMetrics.decode(status.figures()).forEach(id -> to.add(1, status.name(), id))));
    }

    private void ofNetwork() {
        new MetricFamily(registry, "site", "peer").add("round_trip_seconds", "Round-trip time to a peer.", to -> {
            final ClusterView now = cluster.get();
            now.answers().values().forEach(status ->
                now.roundTripsUs(status).forEach((peer, us) -> to.add(us * US, status.name(), peer)));
        });
        figure("sendsRefused", 1, "sends_refused_total", "Packets that the operating system refused to send.");
        figure("shortSends", 1, "short_sends_total", "Sends that were delayed by a full socket buffer.");
        figure("naksSent", 1, "naks_sent_total", "Retransmission requests sent.");
        figure("naksReceived", 1, "naks_received_total", "Retransmission requests received.");
        figure("resentBytes", 1, "resent_bytes_total", "Bytes retransmitted.");
        figure("packetsRefused", 1, "packets_refused_total", "Packets dropped as malformed or as excessive requests.");
        figure("connectionsRefused", 1, "connections_refused_total", "Logons that failed.");
        figure("connectionsOverQuota", 1, "connections_over_quota_total", "Connections closed for exceeding a quota.");
    }

    private void ofJvm() {
        figure("startedMs", MS, "jvm_start_timestamp_seconds", "Start time of the site's process.");
        figure("heapBytes", 1, "jvm_heap_used_bytes", "Heap in use, garbage included.");
        figure("heapMaxBytes", 1, "jvm_heap_max_bytes", "Maximum heap size.");
        figure("collections", 1, "jvm_collections_total", "Garbage collections.");
        figure("collectionsMs", MS, "jvm_collection_seconds_total", "Time spent in garbage collection.");
    }

    private HistogramSnapshot stages() {
        final double[] bounds = DoubleStream.concat(CommandStage.BOUNDS_US.stream().mapToDouble(us -> us / 1e6),
            DoubleStream.of(Double.POSITIVE_INFINITY)).toArray();
        final HistogramSnapshot.Builder stages = HistogramSnapshot.builder().name("everbook_command_stage_seconds")
            .help("Latency of each processing stage at the leader, for a sample of the commands.");
        for (final PeerStatus status : cluster.get().answers().values()) {
            for (final CommandStage stage : CommandStage.values()) {
                stages.dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                    .labels(Labels.of("site", status.name(), "stage", stage.label())).sum(stage.sumNs(status) / 1e9)
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, stage.counts(status))).build());
            }
        }
        return stages.build();
    }

    private void add(final String name, final String help, final ToDoubleFunction<PeerStatus> value) {
        add(name, help, status -> true, value);
    }

    /** Registers a metric that is omitted for sites whose build does not report it. */
    private void figure(final String figure, final double unit, final String name, final String help) {
        add(name, help, status -> status.figures().containsKey(figure),
            status -> ClusterView.figure(status, figure) * unit);
    }

    private void money(final String name, final String help, final ToDoubleFunction<MoneyStatus> value) {
        add(name, help, status -> status.money() != null, status -> value.applyAsDouble(status.money()));
    }

    private void standby(final String name, final String help, final ToDoubleFunction<StandbyStatus> value) {
        add(name, help, status -> status.standby() != null, status -> value.applyAsDouble(status.standby()));
    }

    private void add(
        final String name, final String help, final Predicate<PeerStatus> has,
        final ToDoubleFunction<PeerStatus> value) {
        bySite.add(name, help, to -> cluster.get().answers().values().stream().filter(has)
            .forEach(status -> to.add(value.applyAsDouble(status), status.name())));
    }
}
