package io.everbook.cli.init;

import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.access.NewKey;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;

/**
 * The configuration and key of a gateway on a site's host. They have their own directory, so that the pattern
 * {@code *.properties} matches only the site's file.
 *
 * @param owner the user that runs the gateway, or null for the current user.
 */
record GatewayFiles(Path directory, Path data, UserPrincipal owner) {
    /** The name of the systemd unit, of its user and of its directories. */
    static final String UNIT = "everbook-gateway";

    static GatewayFiles beside(final Path siteFile, final SiteConfig site, final UserPrincipal owner) {
        return new GatewayFiles(siteFile.resolveSibling("gateway"), Path.of(site.directory() + "-gateway"), owner);
    }

    static GatewayFiles ofUnit(final UserPrincipal owner) {
        return new GatewayFiles(Path.of("/etc", UNIT), Path.of("/var/lib", UNIT), owner);
    }

    Path config() {
        return directory.resolve("gateway.properties");
    }

    Path publicKey() {
        return directory.resolve("gateway.pub");
    }

    void write(final NewFiles files, final SiteConfig site, final String listen) throws IOException {
        final NewKey key = NewKey.pair();
        final Path privateKey = directory.resolve("gateway.key");
        files.directory(directory, owner);
        files.directory(data, owner);
        files.file(privateKey, "1:" + key.own() + "\n", owner);
        files.file(publicKey(), key.known() + "\n", owner);
        files.file(config(), "# Settings of a gateway. docs/reference/configuration.md describes every key.\n"
            + line("gateway.dir", data)
            + line("gateway.host", IpEndpoint.host(site.self().inquiry()))
            + line("gateway.credentialsFile", privateKey)
            + line(ConfigDraft.MEMBERS, SiteMember.renderAll(site.members()))
            + line(ConfigDraft.STANDBYS, SiteMember.renderAll(site.standbys().sites()))
            + "\n# Set tls.certificate and tls.key before you listen on an address other than loopback.\n"
            + line("json.listen", listen)
            + line("json.pairNames", true), owner);
    }

    private static String line(final String key, final Object value) {
        return key + "=" + ConfigDraft.escape(value.toString()) + "\n";
    }
}
