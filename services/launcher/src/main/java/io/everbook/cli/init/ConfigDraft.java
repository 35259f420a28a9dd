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

/** Builds and validates a site's configuration before it is written. */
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

    /** Copies another site's settings, except the site-specific ones. */
    void takeFrom(final Path file) {
        SavedText.properties("the configuration", file).forEach((key, value) -> take((String) key, (String) value));
        // A site cannot replicate from itself.
        set(SOURCES, Stream.of(keys.getOrDefault(SOURCES, "").split("[,;]")).map(String::strip)
            .filter(source -> !source.equals(site)).collect(Collectors.joining(",")));
    }

    /** Sets a key. Null leaves it unchanged, and a blank value removes it. */
    void set(final String key, final String value) {
        if (value != null) {
            keys.compute(key, (same, old) -> value.isBlank() ? null : value.strip());
        }
    }

    /** Sets the site's id and role from the site lists, and sets its directories. */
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

    /** Returns the site-specific keys that were not copied. */
    List<String> leftOut() {
        return leftOut.stream().filter(key -> !keys.containsKey(key)).sorted().toList();
    }

    /** Validates the draft by loading it as the site will. */
    SiteConfig check() throws IOException {
        final Path draft = Files.createTempFile("everbook", ".properties");
        try {
            final SiteConfig config = SiteConfig.load(Files.writeString(draft, text()));
            config.engine().requirePolicies();
            return config;
        } catch (final EverbookException ex) {
            throw new EverbookException(ex.getMessage().replace(draft.toString(), "of " + site), ex);
        } finally {
            Files.delete(draft);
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

    /** Escapes less than {@code Properties.store}, so that the colons in addresses stay readable. */
    static String escape(final String value) {
        return value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
    }

    private static boolean isOwn(final String key) {
        return key.startsWith("site.") || key.equals("readers") || key.startsWith("readers.");
    }
}
