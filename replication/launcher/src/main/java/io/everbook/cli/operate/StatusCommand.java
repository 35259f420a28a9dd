package io.everbook.cli.operate;

import io.everbook.cli.ExitCode;
import io.everbook.cli.OwnCredentials;
import io.everbook.cli.Report;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteMember;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * {@code everbook status}: role, epoch, positions and lag of every site, and whether it is ready, or why not.
 */
@Command(
    name = "status",
    description = "Shows every site's role, epoch, positions, lag and readiness. Exit 1: one is silent or not ready.")
public final class StatusCommand implements Callable<Integer> {
    private static final String ROW = "%-12s %-9s %5s %12s %8s %16s  %s";

    @Mixin
    private Sites where;

    @Mixin
    private OwnCredentials credentials;

    @Option(names = "--timeout", paramLabel = "MS", defaultValue = "3000",
        description = "How long to wait for an answer; default ${DEFAULT-VALUE}.")
    private long timeoutMs;

    @Mixin
    private Report report;

    /**
     * Creates the command.
     */
    public StatusCommand() {
    }

    @Override
    public Integer call() {
        final Map<Integer, PeerStatus> answers = where.statuses(credentials, timeoutMs);
        final PeerStatus leader = answers.values().stream().filter(PeerStatus::leads).findFirst().orElse(null);
        final List<Map<String, Object>> sites = new ArrayList<>();
        report.line(ROW, "site", "role", "epoch", "sequence", "lag", "chain", "ready");
        for (final SiteMember member : where.members()) {
            sites.add(describe(member, answers.get(member.id()), leader));
            tell(sites.get(sites.size() - 1));
        }
        final boolean ready = leader != null && sites.stream().allMatch(each -> Boolean.TRUE.equals(each.get("ready")));
        report.field("leader", leader == null ? null : leader.name()).field("ready", ready).field("sites", sites).end();
        return ready ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private Map<String, Object> describe(final SiteMember member, final PeerStatus status, final PeerStatus leader) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", member.name());
        fields.put("member", member.id());
        fields.put("answered", status != null);
        fields.put("ready", status != null && status.notReady().isEmpty());
        fields.put("reason", status == null ? "no answer" : status.notReady());
        if (status != null) {
            put(fields, status, leader);
        }
        return fields;
    }

    private void tell(final Map<String, Object> site) {
        final String ready = Boolean.TRUE.equals(site.get("ready")) ? "yes" : "no: " + site.get("reason");
        report.line(ROW, Stream.concat(
            Stream.of("name", "role", "epoch", "sequence", "lag", "chain")
                .map(key -> Objects.requireNonNullElse(site.get(key), "-")),
            Stream.of(ready)).toArray());
    }

    private static void put(final Map<String, Object> fields, final PeerStatus status, final PeerStatus leader) {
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
        fields.put("figures", status.figures());
    }
}
