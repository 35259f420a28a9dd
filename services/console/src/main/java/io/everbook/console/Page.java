package io.everbook.console;

import com.google.gson.Gson;
import io.everbook.api.EverbookException;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.state.BuildVersion;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Serves the status page and the JSON state that the page polls. Called on the HTTP server's threads. */
final class Page {
    private static final Pattern QUERY =
        Pattern.compile("(?:instrument=([\\w./-]{1,40}))?(?:(?:^|&)account=([ -~]{1,40}))?");
    private static final Gson JSON = new Gson();

    private final Reply file = read();
    private final StatusPoller poller;
    private final ServicePoller gateways;
    private final ServicePoller writers;
    private final Books books;
    private final PerpetualsFollower perpetuals;
    private final List<SiteConfig> local;

    Page(
        final StatusPoller poller, final ServicePoller gateways, final ServicePoller writers, final Books books,
        final PerpetualsFollower perpetuals, final List<SiteConfig> local) {
        this.poller = poller;
        this.gateways = gateways;
        this.writers = writers;
        this.books = books;
        this.perpetuals = perpetuals;
        this.local = local;
    }

    Reply file(final String query) {
        return file;
    }

    Reply state(final String query) {
        final Matcher asked = QUERY.matcher(query);
        if (!asked.matches()) {
            return Reply.text(400, "invalid query; the parameters are instrument=NUMBER or instrument=SYMBOL, and then"
                + " account=NUMBER or account=NAME");
        }
        final ClusterView cluster = poller.cluster();
        final PerpetualsPanel panel = perpetuals.panel();
        return new Reply(200, "application/json", Reply.NOTHING, JSON.toJson(Map.ofEntries(
            Map.entry("leader", cluster.leader().map(PeerStatus::name).orElse("")), Map.entry("spare", cluster.spare()),
            Map.entry("concerns", Stream.of(HealthWarnings.of(cluster, local).stream(), gateways.concerns(),
                writers.concerns(), panel.concerns()).flatMap(concerns -> concerns).toList()),
            Map.entry("perpetuals",
                new PerpetualsState(panel, perpetuals.positions(Objects.toString(asked.group(2), "")))),
            Map.entry("gateways", gateways.statuses()), Map.entry("historyWriters", writers.statuses()),
            Map.entry("recovery", RecoveryView.of(cluster)),
            Map.entry("sites", cluster.sites().stream().map(site -> describe(cluster, site)).toList()),
            Map.entry("samples", poller.history().samples()), Map.entry("failovers", poller.history().failovers()),
            Map.entry("market", books.describe(Objects.toString(asked.group(1), ""))))));
    }

    private static Map<String, Object> describe(final ClusterView cluster, final SiteMember site) {
        return cluster.of(site).map(status -> Map.<String, Object>of("name", site.name(), "role", status.roleName(),
                "notReady", status.notReady(), "sequence", status.sequence(), "lagBytes", ClusterView.lagBytes(status),
                "roundTripsUs", cluster.roundTripsUs(status), "host", host(status)))
            .orElse(Map.of("name", site.name(), "role", "SILENT", "notReady", "no response", "roundTripsUs", Map.of()));
    }

    private static Host host(final PeerStatus status) {
        return new Host(status.figures().get("diskFreeBytes"), RecoveryView.ageMs(status, "snapshotMs"),
            status.figures().get("snapshotSequence"),
            BuildVersion.text(ClusterView.figure(status, BuildVersion.METRIC)), status.logicVersion(),
            status.maxLogicVersion());
    }

    /** A site's storage and versions. A value is null if the site's build does not report it. */
    private record Host(
        Long diskFreeBytes, Long snapshotAgeMs, Long snapshotSequence, String build, int logicVersion,
        int maxLogicVersion) {
    }

    private record PerpetualsState(PerpetualsPanel panel, List<PerpetualsReplica.Position> positions) {
    }

    /** Loads the page, with a content security policy that allows only its own script and style. */
    private static Reply read() {
        try (InputStream in = Page.class.getResourceAsStream("page.html")) {
            final String html = new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
            return new Reply(200, "text/html", Reply.NOTHING + "; connect-src 'self'; img-src data:; script-src "
                + hash(html, "script") + "; style-src " + hash(html, "style"), html);
        } catch (final IOException | GeneralSecurityException ex) {
            throw new EverbookException("cannot read the console's page: " + ex, ex);
        }
    }

    private static String hash(final String html, final String tag) throws GeneralSecurityException {
        final String inside =
            html.substring(html.indexOf('<' + tag + '>') + tag.length() + 2, html.indexOf("</" + tag));
        return "'sha256-" + Base64.getEncoder().encodeToString(
            MessageDigest.getInstance("SHA-256").digest(inside.getBytes(StandardCharsets.UTF_8))) + "'";
    }
}
