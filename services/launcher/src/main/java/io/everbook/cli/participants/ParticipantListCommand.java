package io.everbook.cli.participants;

import io.everbook.api.EverbookException;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.cli.journal.AdminCommands;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.Table;
import io.everbook.cli.support.Table.Tone;
import io.everbook.client.Credentials;
import io.everbook.engine.AccessView;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.site.SiteConfig;
import io.everbook.site.access.KeyFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code everbook participants list} prints the participants, sessions and keys in a site's key file. */
@Command(name = "list",
    description = "List the participants with their sessions, keys and quotas. Run this on a site's host.")
final class ParticipantListCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE", required = true, description = "Configuration file of the site.")
    private Path config;

    @Mixin
    private Report report;

    private final Table table = new Table(">participant", "session or key", "rights", "limits");
    private SiteConfig site;
    private AccessView view;
    private Map<Integer, String> names;

    @Override
    public Integer call() {
        site = SiteConfig.load(config);
        final KeyFile file = new KeyFile(site.directory());
        view = file.read().view();
        names = file.names();
        if (view == AccessView.NONE) {
            throw new EverbookException(site.directory() + " has no list of keys; a running site writes one from logic"
                + " version 3 onwards, so run 'everbook upgrade commit'");
        }
        report.field("participants", view.firms().stream().map(this::add).toList());
        table.print(report);
        final List<String> approvals = view.approvals().stream().map(AdminCommands::name).toList();
        if (!approvals.isEmpty()) {
            report.line("dual control is required for: %s", String.join(", ", approvals));
        }
        report.field("approvals", approvals).end();
        return ExitCode.DONE;
    }

    private Map<String, Object> add(final AccessView.Firm firm) {
        final int id = firm.participant();
        final Quota quota = firm.quota();
        final Object label = names.containsKey(id) ? id + " (" + names.get(id) + ")" : id;
        table.row(Tone.STRONG, label, "", "", limits(limit(quota.connections(), "connections"),
            limit(quota.messages(), "messages/s"), limit(quota.questions(), "queries/s")));
        final boolean isConfigured = !firm.isConfiguredRevoked() && site.participants().ids().contains(id);
        final Map<String, Object> fields = new LinkedHashMap<>(Map.of("participant", id));
        fields.put("name", names.get(id));
        fields.put("quota", quota);
        fields.put("sessions",
            view.seats().stream().filter(entry -> entry.participant() == id).map(this::add).toList());
        fields.put("keys", Stream.concat(Stream.ofNullable(isConfigured ? ParticipantKey.configured(id) : null),
            view.keys().stream().filter(key -> key.participant() == id)).map(this::add).toList());
        return fields;
    }

    private Map<String, Object> add(final AccessView.Seat entry) {
        final List<KeyRight> roles = rights(KeyRight.ofRoles(entry.roles()));
        table.row(Tone.PLAIN, "", "session " + entry.session(), words(roles), "");
        return new TreeMap<>(Map.of("session", entry.session(), "roles", roles));
    }

    private Map<String, Object> add(final ParticipantKey key) {
        final boolean isExpired = key.isExpired(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        final String expires = key.expireTimeNs() == 0 ? null : Instant.ofEpochSecond(0, key.expireTimeNs()).toString();
        table.row(isExpired ? Tone.BAD : Tone.PLAIN, "", "key " + key.name(), words(rights(key.rights())), limits(
            key.sessions().isEmpty() ? "" : "sessions " + key.sessions(),
            key.networks().isEmpty() ? "" : "from " + key.networks(),
            expires == null ? "" : (isExpired ? "EXPIRED " : "expires ") + expires));
        final Map<String, Object> fields = new TreeMap<>(Map.of("name", key.name(), "rights", rights(key.rights()),
            "sessions", key.sessions(), "networks", key.networks(), "expired", isExpired));
        fields.put("expires", expires);
        fields.put("masterKey", MasterKey.idOf(key));
        fields.put("publicKey", key.proof().startsWith(Credentials.KEY) ? key.proof() : null);
        return fields;
    }

    private static String limit(final int value, final String unit) {
        return value == 0 ? "" : value + " " + unit;
    }

    private static String limits(final String... each) {
        return Stream.of(each).filter(limit -> !limit.isEmpty()).collect(Collectors.joining(", "));
    }

    private static String words(final List<KeyRight> rights) {
        return rights.stream().map(KeyRight::name).collect(Collectors.joining(" "));
    }

    private static List<KeyRight> rights(final int bits) {
        return Stream.of(KeyRight.values()).filter(right -> (bits & right.bit()) != 0).toList();
    }
}
