package io.everbook.cli.init;

import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.access.NewKey;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;

/**
 * The configuration and key of a gateway on a site's host. They have their own directory, so that the pattern
 * {@code *.properties} matches only the site's file.
 */
record GatewayFiles(Path directory) {
    static GatewayFiles beside(final Path siteFile) {
        return new GatewayFiles(siteFile.resolveSibling("gateway"));
    }

    static Path data(final SiteConfig site) {
        return Path.of(site.directory() + "-gateway");
    }

    Path config() {
        return directory.resolve("gateway.properties");
    }

    Path publicKey() {
        return directory.resolve("gateway.pub");
    }

    void write(final NewFiles files, final SiteConfig site, final String listen, final UserPrincipal owner)
        throws IOException {
        final NewKey key = NewKey.pair();
        final Path privateKey = directory.resolve("gateway.key");
        files.directory(directory, owner);
        files.directory(data(site), owner);
        files.file(privateKey, "1:" + key.own() + "\n", owner);
        files.file(publicKey(), key.known() + "\n", owner);
        files.file(config(), "# Settings of a gateway. docs/operate/gateways.md describes every key.\n"
            + line("gateway.dir", data(site))
            + line("gateway.host", site.host())
            + line("gateway.credentialsFile", privateKey)
            + line(ConfigDraft.MEMBERS, SiteMember.renderAll(site.members()))
            + line(ConfigDraft.STANDBYS, SiteMember.renderAll(site.standbys().sites()))
            + "\n# Set tls.certificate and tls.key before you listen on an address other than loopback.\n"
            + line("json.listen", listen), owner);
    }

    private static String line(final String key, final Object value) {
        return key + "=" + ConfigDraft.escape(value.toString()) + "\n";
    }
}
