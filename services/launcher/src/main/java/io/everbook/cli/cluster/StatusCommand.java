package io.everbook.cli.cluster;

import io.everbook.api.Epoch;
import io.everbook.cli.admin.SiteOptions;
import io.everbook.cli.support.EngineTime;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.LogicVersions;
import io.everbook.cli.support.MoneySummary;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.Table;
import io.everbook.cli.support.Table.Tone;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.StandbyStatus;
import io.everbook.site.state.DiskState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code everbook status} prints the role, epoch, positions, lag and readiness of every site. */
@Command(
    name = "status",
    description = "Show the role, epoch, sequence, lag and readiness of every site. Exits with 1 if there is no"
        + " leader, or a site is unreachable or not ready.")
public final class StatusCommand implements Callable<Integer> {
    private static final String NO_RESPONSE = "no site responded: check that the sites run, that a firewall admits UDP"
        + " to their inquiry ports and from them to --host, and that the key is valid. Behind NAT, the sites must run"
        + " release 0.3.0 or later";
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Table table = new Table("site", "role", ">epoch", ">sequence", ">lag", ">chain", "ready");

    @Mixin
    private SiteOptions where;

    @Mixin
    private OwnCredentials credentials;

    @Option(names = "--timeout", paramLabel = "MS", defaultValue = "3000",
        description = "Time to wait for responses, in milliseconds (default: ${DEFAULT-VALUE}).")
    private long timeoutMs;

    @Option(names = "--wait", paramLabel = "SECONDS",
        description = "Wait this long until every site is ready and has caught up, so that one can be stopped. Exits"
            + " with 1 otherwise.")
    private Integer waitSeconds;

    @Mixin
    private Report report;

    private List<SiteMember> listed;

    public StatusCommand() {
    }

    @Override
    public Integer call() {
        final Map<Integer, PeerStatus> answers = await();
        final PeerStatus leader = answers.values().stream().filter(PeerStatus::leads)
            .max(Comparator.comparingLong(PeerStatus::epoch)).orElse(null);
        final List<Map<String, Object>> sites = new ArrayList<>();
        listed = SiteList.newest(where.list(), answers.values()).sites();
        for (final SiteMember member : listed) {
            sites.add(describe(member, answers.get(member.id()), leader));
            addRow(sites.get(sites.size() - 1));
        }
        table.print(report);
        if (answers.isEmpty()) {
            report.line("%s", NO_RESPONSE);
        }
        final boolean serving = leader != null && leader.serves();
        if (!answers.isEmpty() && !serving) {
            report.line("the exchange does not serve: %s", leader == null ? "there is no leader"
                : leader.name() + " is " + leader.notReady());
        }
        printOutdated(LogicVersions.of(answers.values()).filter(LogicVersions::isOutdated).orElse(null));
        answers.values().stream().filter(each -> each.standby() != null).forEach(this::printStandby);
        answers.values().stream().filter(each -> each.figures().getOrDefault(PeerStatus.BACKUP_MS, 0L) > 0)
            .max(Comparator.comparing(each -> each.figures().get(PeerStatus.BACKUP_MS))).ifPresent(this::printBackup);
        printDisks(answers, leader);
        putLists(leader == null ? null : where.voters(leader));
        printEngineTime(leader);
        if (leader != null && !leader.reopening().isEmpty()) {
            report.field("reopening", leader.reopening()).line("instruments reopening: %s", leader.reopening());
        }
        if (leader != null && MoneySummary.isIn(leader)) {
            MoneySummary.print(leader.money(), report);
        }
        final boolean ready = serving && sites.stream().allMatch(each -> Boolean.TRUE.equals(each.get("ready")));
        report.field("leader", leader == null ? null : leader.name()).field("serving", serving).field("ready", ready)
            .field("sites", sites).end();
        return ready && (waitSeconds == null || isSettled(answers)) ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private Map<Integer, PeerStatus> await() {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds == null ? 0 : waitSeconds);
        Map<Integer, PeerStatus> answers = where.statuses(credentials, timeoutMs);
        while (System.nanoTime() - deadlineNs < 0 && !isSettled(answers)) {
            LockSupport.parkNanos(RETRY_NS);
            answers = where.statuses(credentials, timeoutMs);
        }
        if (waitSeconds != null && !isSettled(answers)) {
            report.line("not every site was ready and had caught up within %d s", waitSeconds);
        }
        return answers;
    }

    private boolean isSettled(final Map<Integer, PeerStatus> answers) {
        return answers.values().stream().anyMatch(PeerStatus::serves)
            && SiteList.newest(where.list(), answers.values()).sites().stream().map(site -> answers.get(site.id()))
                .allMatch(status -> status != null && status.notReady().isEmpty() && status.keepsUp());
    }

    /** Reports the current entries of cluster.members and cluster.standbys, or null if the voters are unknown. */
    private void putLists(final List<SiteMember> voters) {
        report.field("members", voters == null ? null : entries(site -> isAmong(site, voters)))
            .field("standbys", voters == null ? null : entries(site -> !isAmong(site, voters)));
    }

    private List<String> entries(final Predicate<SiteMember> wanted) {
        return listed.stream().filter(wanted).map(site -> SiteMember.renderAll(List.of(site))).toList();
    }

    private static boolean isAmong(final SiteMember site, final List<SiteMember> sites) {
        return sites.stream().anyMatch(each -> each.id() == site.id());
    }

    private Map<String, Object> describe(final SiteMember member, final PeerStatus status, final PeerStatus leader) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", member.name());
        fields.put("member", member.id());
        fields.put("answered", status != null);
        fields.put("ready", status != null && status.notReady().isEmpty());
        fields.put("reason", status == null ? "no response" : status.notReady());
        if (status != null) {
            put(fields, status, leader);
        }
        return fields;
    }

    private void addRow(final Map<String, Object> site) {
        final boolean isReady = Boolean.TRUE.equals(site.get("ready"));
        final String ready = isReady ? "yes" : "no: " + site.get("reason");
        table.row(isReady ? Tone.GOOD : site.containsKey("role") ? Tone.DOUBTFUL : Tone.BAD, Stream.concat(
            Stream.of("name", "role", "epoch", "sequence", "lag", "chain")
                .map(key -> site.get(key) == null ? "-" : key.equals("epoch") ? epoch(site.get(key)) : site.get(key)),
            Stream.of(ready)).toArray());
    }

    /** Formats an epoch as generation.term, or as the term alone in generation 0. */
    private static String epoch(final Object value) {
        final long epoch = (Long) value;
        return (Epoch.generation(epoch) == 0 ? "" : Epoch.generation(epoch) + ".") + Epoch.term(epoch);
    }

    private void printDisks(final Map<Integer, PeerStatus> answers, final PeerStatus leader) {
        for (final PeerStatus status : answers.values()) {
            final long missing = status.figures().getOrDefault(DiskState.MISSING_BYTES, 0L);
            if (missing > 0) {
                report.line("%s is short of disk space: free at least %d MiB", status.name(), (missing >> 20) + 1);
            }
        }
        final boolean refuses = leader != null && leader.figures().getOrDefault(DiskState.ORDERS_REFUSED, 0L) > 0;
        report.field("ordersRefused", refuses);
        if (refuses) {
            report.line("new orders are rejected with NO_SPACE; cancels are accepted");
        }
    }

    private void printEngineTime(final PeerStatus leader) {
        report.field("engineAheadMs", leader == null ? null : leader.engineAheadMs());
        if (leader != null && new EngineTime(leader).isAhead()) {
            report.line("%s; %s", new EngineTime(leader).finding(), EngineTime.FIX);
        }
    }

    private void printStandby(final PeerStatus status) {
        final StandbyStatus standby = status.standby();
        report.line("%s replicates from %s, %d commands, %d bytes and %d ms behind; %s; %s", status.name(),
            Objects.requireNonNullElse(source(standby), "no site"), standby.lagCommands(), standby.lagBytes(),
            standby.lagMs(),
            standby.notPromotable().isEmpty() ? "can be promoted" : "cannot be promoted: " + standby.notPromotable(),
            standby.proven() == null ? "no successful drill yet" : "last successful drill " + standby.proven());
    }

    private void printBackup(final PeerStatus status) {
        final long ageMs = Math.max(0, status.clockNs() / 1_000_000 - status.figures().get(PeerStatus.BACKUP_MS));
        final Long sequence = status.figures().get(PeerStatus.BACKUP_SEQUENCE);
        report.field("backupAgeMs", ageMs).field("backupSequence", sequence)
            .line("newest backup: %d s old, up to sequence %d, from %s", ageMs / 1_000, sequence, status.name());
    }

    private void printOutdated(final LogicVersions outdated) {
        report.field("logicOutdated", outdated != null);
        if (outdated != null) {
            report.line("%s; %s", outdated.finding(), LogicVersions.FIX);
        }
    }

    private String source(final StandbyStatus standby) {
        return listed.stream().filter(each -> each.id() == standby.source()).map(SiteMember::name)
            .findFirst().orElse(null);
    }

    private void put(final Map<String, Object> fields, final StandbyStatus standby) {
        fields.put("source", source(standby));
        fields.put("lagCommands", standby.lagCommands());
        fields.put("lagBytes", standby.lagBytes());
        fields.put("lagMs", standby.lagMs());
        fields.put("promotable", standby.notPromotable().isEmpty());
        fields.put("notPromotable", standby.notPromotable());
        fields.put("promotionProven", Objects.toString(standby.proven(), null));
    }

    private void put(final Map<String, Object> fields, final PeerStatus status, final PeerStatus leader) {
        fields.put("role", status.roleName());
        fields.put("epoch", status.epoch());
        fields.put("sequence", status.sequence());
        fields.put("chain", Long.toHexString(status.chain()));
        fields.put("lag", leader == null ? null : Math.max(0, leader.sequence() - status.sequence()));
        fields.put("logPosition", status.logPosition());
        fields.put("commitPosition", status.commitPosition());
        fields.put("caughtUp", status.caughtUp());
        fields.put("logicVersion", status.logicVersion());
        fields.put("maxLogicVersion", status.maxLogicVersion());
        fields.put("generation", status.generation());
        if (status.standby() != null) {
            put(fields, status.standby());
        }
        fields.put("figures", status.figures());
    }
}
