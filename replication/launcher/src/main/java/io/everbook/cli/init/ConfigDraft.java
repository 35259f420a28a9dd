package io.everbook.cli.init;

import io.everbook.api.EverbookException;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.access.SavedText;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A site's configuration before it is written. */
final class ConfigDraft {
    static final String MEMBERS = "cluster.members";
    static final String STANDBYS = "cluster.standbys";
    private static final String SOURCES = "standby.sources";
    private static final Set<String> PLACED =
        Set.of("site.name", "site.member", "site.role", "site.dir", "site.aeronDir");

    private final Map<String, String> keys = new TreeMap<>();
    private final List<String> leftOut = new ArrayList<>();
    private final String site;

    ConfigDraft(final String site) {
        this.site = site;
    }

    /** Takes all but what is the other site's own. */
    void takeFrom(final Path file) {
        SavedText.properties("the configuration", file).forEach((key, value) -> take((String) key, (String) value));
        // No site copies from itself.
        set(SOURCES, Stream.of(keys.getOrDefault(SOURCES, "").split("[,;]")).map(String::strip)
            .filter(source -> !source.equals(site)).collect(Collectors.joining(",")));
    }

    /** Null leaves the key as it is; a blank value takes it away. */
    void set(final String key, final String value) {
        if (value != null) {
            keys.compute(key, (same, old) -> value.isBlank() ? null : value.strip());
        }
    }

    /** Finds the site among the others, and gives it its directories. */
    void place(final Path data, final Path driver) {
        final List<SiteMember> standbys = sites(STANDBYS);
        final List<SiteMember> all = Stream.concat(sites(MEMBERS).stream(), standbys.stream()).toList();
        requireDistinct(all);
        final SiteMember self = all.stream().filter(each -> each.name().equals(site)).findFirst().orElseThrow(
            () -> new EverbookException("--site " + site + " is neither a member nor a standby; expected one of: "
                + all.stream().map(SiteMember::name).collect(Collectors.joining(", "))));
        set("site.name", site);
        set("site.member", Integer.toString(self.id()));
        set("site.role", standbys.contains(self) ? "STANDBY" : null);
        set("site.dir", data.toString());
        set("site.aeronDir", driver.toString());
    }

    /** The keys of the other site that this one may want to set for itself. */
    List<String> leftOut() {
        return leftOut.stream().filter(key -> !keys.containsKey(key)).sorted().toList();
    }

    /** Reads it as the site will. */
    SiteConfig check() throws IOException {
        final Path trial = Files.createTempFile("everbook", ".properties");
        try {
            final SiteConfig config = SiteConfig.load(Files.writeString(trial, text()));
            config.engine().requirePolicies();
            return config;
        } catch (final EverbookException ex) {
            throw new EverbookException(ex.getMessage().replace(trial.toString(), "of " + site), ex);
        } finally {
            Files.delete(trial);
        }
    }

    String text() {
        return "# Settings of this site. docs/reference/configuration.md describes every key.\n" + lines(true)
            + "\n# Settings shared by all sites. Keep this file private: the secret authenticates a site.\n"
            + lines(false);
    }

    private void take(final String key, final String value) {
        if (!isOwn(key)) {
            keys.put(key, value);
        } else if (!PLACED.contains(key)) {
            leftOut.add(key);
        }
    }

    private List<SiteMember> sites(final String key) {
        try {
            return SiteMember.parseAll(keys.getOrDefault(key, ""));
        } catch (final EverbookException ex) {
            throw new EverbookException(ex.getMessage().replace(MEMBERS, key), ex);
        }
    }

    private static void requireDistinct(final List<SiteMember> sites) {
        final Set<String> taken = new HashSet<>();
        for (final SiteMember each : sites) {
            Stream.of(each.name(), each.ingress(), each.consensus(), each.log(), each.catchup(), each.archive(),
                each.inquiry()).filter(claim -> !taken.add(claim)).findFirst().ifPresent(claim -> {
                    throw new EverbookException(claim + " is used twice; each site needs its own name and six ports");
                });
        }
    }

    private String lines(final boolean own) {
        return keys.entrySet().stream().filter(entry -> isOwn(entry.getKey()) == own)
            .map(entry -> entry.getKey().replaceAll("[^\\w.]", "\\\\$0") + "=" + escape(entry.getValue()) + "\n")
            .collect(Collectors.joining());
    }

    /** Less than {@code Properties.store} does, which would leave no address as it was typed. */
    private static String escape(final String value) {
        return value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
    }

    private static boolean isOwn(final String key) {
        return key.startsWith("site.") || key.equals("readers") || key.startsWith("readers.");
    }
}
