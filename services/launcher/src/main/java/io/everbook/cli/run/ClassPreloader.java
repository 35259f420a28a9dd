package io.everbook.cli.run;

import io.everbook.cli.Everbook;
import io.everbook.publish.Readers;
import io.everbook.site.Participants;
import io.everbook.site.ReaderKind;
import io.everbook.site.Site;
import io.everbook.site.SiteConfig;
import io.everbook.site.generation.Loopback;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;

/**
 * Loads the classes that sites and operator commands use, for the CDS archive. It runs a one-member cluster on loopback
 * in a temporary directory and sends it requests.
 */
final class ClassPreloader {
    private ClassPreloader() {
    }

    public static void main(final String[] args) throws IOException {
        final Path file = configure(Path.of(args[0]));
        final SiteConfig config = SiteConfig.load(file);
        final Readers readers = ReadersCommand.launch(config, EnumSet.of(ReaderKind.MARKET_DATA, ReaderKind.DROP_COPY));
        final Site site = Site.launch(config);
        try {
            Everbook.commandLine().execute("status", "--config", file.toString());
            Everbook.commandLine().execute("switchover", "--json", "--to", "tour", "--config", file.toString());
        } finally {
            CloseHelper.closeAll(readers, site);
        }
        System.exit(0);
    }

    private static Path configure(final Path directory) throws IOException {
        final List<String> member = new ArrayList<>(List.of("0", "tour"));
        Loopback.endpoints(1).forEachRemaining(member::add);
        final Properties keys = new Properties();
        keys.putAll(Map.of("site.name", "tour", "site.member", "0", "cluster.members", String.join(",", member),
            "site.dir", directory.resolve("site").toString(), "site.aeronDir", directory.resolve("aeron").toString(),
            "site.warmUp", "200", "timers.profile", "WAN", "engine.maxOrders", "16384",
            "cluster.secret", UUID.randomUUID().toString(),
            "auth.1", Participants.digest(UUID.randomUUID().toString())));
        final Path file = directory.resolve("tour.properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            keys.store(out, null);
        }
        return file;
    }
}
