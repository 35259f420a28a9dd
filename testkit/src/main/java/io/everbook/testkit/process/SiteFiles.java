package io.everbook.testkit.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the configuration files of a cluster. */
final class SiteFiles {
    /** Ports of one site: ingress, consensus, log, catch-up, archive, inquiry. */
    static final int PORTS_EACH = 6;
    private final List<String> names;
    private final Hosts hosts;
    private final int firstPort;
    private final Workspace workspace;
    private final Map<Integer, String> secrets;
    private final Map<String, String> settings;

    /**
     * Prepares the files of some sites.
     *
     * @param names the names of the sites, in the order of their members.
     * @param firstPort the first port; each site uses {@link #PORTS_EACH} ports.
     * @param secrets the secrets of the participants.
     * @param settings the settings of every site besides those written here; an empty one leaves its key out.
     */
    SiteFiles(
        final List<String> names, final Hosts hosts, final int firstPort, final Workspace workspace,
        final Map<Integer, String> secrets, final Map<String, String> settings) {
        this.names = names;
        this.hosts = hosts;
        this.firstPort = firstPort;
        this.workspace = workspace;
        this.secrets = secrets;
        this.settings = settings;
    }

    /** The {@code cluster.members} setting. */
    String members() {
        return sites(Rig::isMember);
    }

    /** The {@code cluster.standbys} setting; empty where there are none. */
    String standbys() {
        return sites(Rig::isStandby);
    }

    private String sites(final Predicate<String> named) {
        return IntStream.range(0, names.size()).filter(id -> named.test(names.get(id)))
            .mapToObj(id ->
                id + "," + names.get(id) + endpoints(hosts.address(names.get(id)), firstPort + id * PORTS_EACH))
            .collect(Collectors.joining(";"));
    }

    Path write(final int member) {
        final Path file = workspace.configuration(names.get(member));
        try (Writer writer = Files.newBufferedWriter(file, StandardCharsets.UTF_8)) {
            properties(member).store(writer, null);
            return file;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    private Properties properties(final int member) {
        final Properties properties = new Properties();
        final String name = names.get(member);
        properties.setProperty("site.name", name);
        properties.setProperty("site.member", Integer.toString(member));
        properties.setProperty("site.dir", workspace.site(name).toString());
        properties.setProperty("site.aeronDir", workspace.shm().resolve(name).toString());
        properties.setProperty("cluster.members", members());
        properties.setProperty("cluster.secret", "trial-" + firstPort);
        properties.setProperty("site.warmUp", "0"); // A warm-up would take CPU time from the running sites.
        secrets.forEach((participant, secret) -> properties.setProperty("auth." + participant, digest(secret)));
        if (!standbys().isEmpty()) {
            properties.setProperty("cluster.standbys", standbys());
            properties.setProperty("site.role", Rig.isStandby(name) ? "STANDBY" : "MEMBER");
        }
        if (Rig.isSpare(name)) {
            properties.putAll(Map.of("cluster.standbys", sites(name::equals), "site.role", "STANDBY"));
        }
        if (settings.containsKey("readers") && hosts != Hosts.LOOPBACK) {
            properties.setProperty("readers.live", hosts.address(name) + ":" + Rig.LIVE_PORT);
            properties.setProperty("readers.requests", hosts.address(name) + ":" + Rig.REQUESTS_PORT);
        }
        settings.forEach(properties::setProperty);
        properties.values().removeIf(""::equals);
        return properties;
    }

    private static String endpoints(final String address, final int port) {
        final StringBuilder endpoints = new StringBuilder();
        for (int i = 0; i < PORTS_EACH; i++) {
            endpoints.append(',').append(address).append(':').append(port + i);
        }
        return endpoints.toString();
    }

    private static String digest(final String secret) {
        try {
            final MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(sha256.digest(secret.getBytes(StandardCharsets.US_ASCII)));
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
