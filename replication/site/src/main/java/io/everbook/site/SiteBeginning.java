package io.everbook.site;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.embedded.EngineFile;
import io.everbook.engine.EngineConfig;
import io.everbook.files.AtomicFiles;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.protocol.PolicyKind;
import io.everbook.site.generation.Generation;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteDirectory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Initialises a site from the data of an embedded exchange. The exchange must have run with the same engine settings as
 * the sites, including {@link EngineConfig#amongSites}. Initialise every member from a copy of the same directory.
 * Stateless.
 */
public final class SiteBeginning {
    private SiteBeginning() {
    }

    /**
     * Fills a site's directory so that the cluster's log starts after the exchange's last record.
     *
     * @param config the configuration of a site whose directory is empty.
     * @param exchange the directory of an embedded exchange that is closed, and must never be opened again.
     * @throws EverbookException if the directory is not empty, the exchange is open, or the engine settings differ.
     */
    public static void prepare(final SiteConfig config, final Path exchange) {
        config.engine().requirePolicies();
        try {
            requireSameEngine(config.engine(), exchange.resolve("engine.config"));
            SiteSeed.requireEmpty(config.directory());
            try (JournalWriter journal =
                JournalWriter.open(JournalConfig.builder().directory(exchange.resolve("journal")).conclude());
                SiteDirectory site = SiteDirectory.open(config.directory())) {
                copy(exchange.resolve("journal"), site.journal(), ".cq4");
                // Without it, the records that retention has deleted would count as lost.
                copy(exchange.resolve("journal"), site.journal(), "begin.position");
                copy(exchange.resolve("snapshots"), site.snapshots(), ".everbook");
                Generation.planned(Epoch.generationAfter(0, 0), Roster.bits(config.members()), journal.lastSequence(),
                    journal.chain()).write(config.directory());
            }
        } catch (final IOException ex) {
            throw new EverbookException("cannot initialise " + config.directory() + " from " + exchange + ": " + ex,
                ex);
        }
    }

    private static void requireSameEngine(final EngineConfig own, final Path file) {
        final EngineConfig kept = EngineFile.read(file);
        if (!kept.isAmongSites()) {
            throw new EverbookException(file.getParent() + " was not written in the mode that sites require; use an"
                + " exchange that 'everbook serve' created");
        }
        if (!kept.canonical().equals(own.canonical())) {
            throw new EverbookException("the site's engine.* settings must match those in " + file + ":\n"
                + kept.canonical());
        }
        kept.laterPolicies(PolicyKind.EXTENSION).forEach(name -> own.requirePolicy(PolicyKind.EXTENSION, name));
    }

    private static void copy(final Path from, final Path to, final String kind) throws IOException {
        try (Stream<Path> files = Files.isDirectory(from) ? Files.list(from) : Stream.empty()) {
            for (final Path file : files.filter(each -> each.getFileName().toString().contains(kind)).toList()) {
                AtomicFiles.force(Files.copy(file, to.resolve(file.getFileName())));
            }
        }
        AtomicFiles.force(to);
    }
}
