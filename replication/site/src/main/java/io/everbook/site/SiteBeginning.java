package io.everbook.site;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.client.connection.HostNames;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.Recovery;
import io.everbook.embedded.SnapshotFile;
import io.everbook.engine.EngineConfig;
import io.everbook.files.AtomicFiles;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordView;
import io.everbook.logging.Log;
import io.everbook.protocol.PolicyKind;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.Origin;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteDirectory;

import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes the data of an embedded exchange, of any release, the beginning of a replicated one. The journal continues with
 * its sequence numbers and checksums. The sites need the exchange's {@code engine.*} settings and policies, and take
 * its initial logic version from the data.
 *
 * <p>A site that is the only member does this in place, when it starts on the directory of an embedded exchange.
 * {@link #prepare} copies the data instead, so that several members can start together. Stateless.
 */
public final class SiteBeginning {
    private static final Log LOGGER = Log.of(SiteBeginning.class);
    private static final String JOURNAL = "journal";
    private static final String SNAPSHOTS = "snapshots";
    private static final String RECORDS = ".cq4";
    private static final String MOVED_HISTORY = "history-embedded";

    private SiteBeginning() {
    }

    /**
     * Fills a site's directory so that the cluster's log starts after the exchange's last record. Initialise every
     * member from a copy of the same directory.
     *
     * @param config the configuration of a site whose directory is empty.
     * @param exchange the directory of an embedded exchange that is closed, and must never be opened again.
     * @throws EverbookException if the directory is not empty, the exchange is open, or the engine settings differ.
     */
    public static void prepare(final SiteConfig config, final Path exchange) {
        config.engine().requirePolicies();
        final Origin origin = requireSameEngine(config.engine(), exchange);
        SiteSeed.requireEmpty(config.directory());
        try (JournalWriter journal = openJournal(exchange);
            SiteDirectory site = SiteDirectory.open(config.directory())) {
            if (journal.lastSequence() > 0) {
                copy(exchange.resolve(JOURNAL), site.journal(), RECORDS);
                // Without it, the records that retention has deleted would count as lost.
                copy(exchange.resolve(JOURNAL), site.journal(), "begin.position");
                copy(exchange.resolve(SNAPSHOTS), site.snapshots(), ".everbook");
                begin(config, origin, exchange, journal);
            }
        } catch (final IOException ex) {
            throw new EverbookException("cannot initialise " + config.directory() + " from " + exchange + ": " + ex,
                ex);
        }
    }

    /** Throws if the site's directory holds an embedded exchange that this site cannot continue. */
    static void checkInPlace(final SiteConfig config) {
        if (holdsExchange(config.directory())) {
            requireSameEngine(config.engine(), config.directory());
            try (JournalWriter journal = openJournal(config.directory())) {
                if (endsEmbedded(journal)) {
                    requireOnlyMember(config);
                    requireUnused(config.directory().resolve("archive"));
                    requireUnused(config.directory().resolve("cluster"));
                    config.self().endpoints().forEach(SiteBeginning::requireUsable);
                }
            }
        }
    }

    /** Converts the embedded exchange in the site's directory, if there is one. The caller has locked the directory. */
    static void convertInPlace(final SiteConfig config) {
        final Path directory = config.directory();
        final Path history = directory.resolve("history");
        try {
            if (holdsExchange(directory)) {
                convert(config, directory);
            }
            // 'everbook serve' keeps its database under the name of a site's file, and needs it there until now.
            if (Files.isDirectory(history)) {
                AtomicFiles.rename(history, directory.resolve(MOVED_HISTORY));
                LOGGER.warn(history + " was renamed to " + MOVED_HISTORY + ", because a site needs that name");
            }
        } catch (final IOException ex) {
            throw new EverbookException("cannot convert the embedded exchange in " + directory + ": " + ex, ex);
        }
    }

    private static void convert(final SiteConfig config, final Path directory) throws IOException {
        final Origin origin = requireSameEngine(config.engine(), directory);
        try (JournalWriter journal = openJournal(directory)) {
            if (endsEmbedded(journal)) {
                requireOnlyMember(config);
                begin(config, origin, directory, journal);
                LOGGER.info("the embedded exchange in " + directory + " is a site from sequence "
                    + (journal.lastSequence() + 1));
            } else if (journal.lastSequence() == 0) {
                EngineFile.record(directory, config.engine());
            }
        }
    }

    /** The file {@code generation} comes last. Until it exists, the directory still opens as an embedded exchange. */
    private static void begin(
        final SiteConfig config, final Origin origin, final Path exchange, final JournalWriter journal)
        throws IOException {
        final Path site = config.directory();
        final EngineConfig engine = origin.applyTo(config.engine());
        Recovery.handOver(EmbeddedConfig.builder().directory(exchange).engine(engine).messages(LOGGER::warn).conclude(),
            journal, site.resolve(SNAPSHOTS));
        for (final Path file : SnapshotFile.list(site.resolve(SNAPSHOTS))) {
            // It belongs to lost records, and the site would use it once its own records reach that sequence.
            if (SnapshotFile.sequenceOf(file) > journal.lastSequence()) {
                AtomicFiles.rename(file, file.resolveSibling(file.getFileName() + ".lost"));
            }
        }
        // A release that was started as a site here has taken the missing log for a loss.
        Files.deleteIfExists(site.resolve("incomplete"));
        // Releases look only at these settings to refuse the directory.
        EngineFile.record(site, engine);
        Generation.planned(Epoch.generationAfter(Epoch.generation(End.of(journal).epoch), 0),
            Roster.bits(config.members()), journal.lastSequence(), journal.chain()).with(origin).write(site);
    }

    /** A site whose first start was refused has left its settings, but no records. */
    private static boolean holdsExchange(final Path directory) {
        final Path settings = directory.resolve(EngineFile.NAME);
        final String[] records = directory.resolve(JOURNAL).toFile().list((parent, name) -> name.endsWith(RECORDS));
        return records != null && Files.exists(settings) && !EngineFile.isOfSite(directory)
            && (records.length > 0 || !EngineFile.read(settings).isAmongSites());
    }

    /** A site's journal that was copied without the site's other files must not begin a generation. */
    private static boolean endsEmbedded(final JournalWriter journal) {
        return journal.lastSequence() > 0 && End.of(journal).logPosition == 0;
    }

    private static JournalWriter openJournal(final Path exchange) {
        try {
            return JournalWriter.open(JournalConfig.builder().directory(exchange.resolve(JOURNAL)).conclude());
        } catch (final EverbookException ex) {
            throw new EverbookException("the embedded exchange in " + exchange + " must be closed and intact to become"
                + " a site: " + ex.getMessage(), ex);
        }
    }

    private static Origin requireSameEngine(final EngineConfig configured, final Path exchange) {
        final Path file = exchange.resolve(EngineFile.NAME);
        final EngineConfig kept = EngineFile.read(file);
        final Origin origin = Origin.of(kept, configured);
        if (!kept.canonical().equals(origin.applyTo(configured).canonical())) {
            throw new EverbookException("the site's engine.* settings must match those in " + file + ":\n"
                + kept.beginningWith(1).canonical() + "The site's are:\n" + configured.beginningWith(1).canonical());
        }
        // A standalone engine decided a change of policy from its configuration, and so does a replay of its records.
        for (final PolicyKind kind : origin.isStandalone()
            ? List.of(PolicyKind.RISK, PolicyKind.FEES, PolicyKind.ALLOCATION, PolicyKind.EXTENSION)
            : List.of(PolicyKind.EXTENSION)) {
            final EngineConfig own = origin.isStandalone() ? configured.standalone() : configured;
            kept.laterPolicies(kind).forEach(name -> own.requirePolicy(kind, name));
        }
        return origin;
    }

    /** Empty members cannot vote before they have the records, and get them only from a leader. */
    private static void requireOnlyMember(final SiteConfig config) {
        if (!config.members().contains(config.self())) {
            throw new EverbookException(config.directory() + " holds an embedded exchange, but this site is a standby."
                + " Start the member on that exchange, and give the standby an empty site.dir");
        }
        if (!config.members().equals(List.of(config.self()))) {
            throw new EverbookException(config.directory() + " holds an embedded exchange, which can only become the"
                + " single member, but cluster.members names " + Roster.names(config.members()) + ". On all sites, list"
                + " only " + config.name() + " in cluster.members and the others in cluster.standbys. When they have"
                + " caught up, make them members with 'everbook replace'");
        }
    }

    /** A site would take the application's files for an old log, and later delete them. */
    private static void requireUnused(final Path directory) {
        final String[] files = directory.toFile().list();
        if (files != null && files.length > 0) {
            throw new EverbookException(directory + " is not empty, but a site needs it for its log; move it away");
        }
    }

    /** The site binds its ports only after the conversion, which cannot be undone. */
    private static void requireUsable(final String endpoint) {
        HostNames.SYSTEM.require(IpEndpoint.host(endpoint));
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.bind(IpEndpoint.address(endpoint));
        } catch (final IOException ex) {
            throw new EverbookException("cannot listen on " + endpoint + ": " + ex.getMessage() + ". In"
                + " cluster.members, give this site an address of this machine and free ports", ex);
        }
    }

    private static void copy(final Path from, final Path to, final String kind) throws IOException {
        try (Stream<Path> files = Files.isDirectory(from) ? Files.list(from) : Stream.empty()) {
            for (final Path file : files.filter(each -> each.getFileName().toString().contains(kind)).toList()) {
                AtomicFiles.force(Files.copy(file, to.resolve(file.getFileName())));
            }
        }
        AtomicFiles.force(to);
    }

    /** The header of a journal's last record. */
    private record End(long epoch, long logPosition) {
        static End of(final JournalWriter journal) {
            try (JournalReader reader = JournalReader.open(journal.directory())) {
                final RecordView record = new RecordView();
                reader.seek(journal.lastSequence());
                return reader.next(record) ? new End(record.epoch(), record.logPosition()) : new End(0, 0);
            }
        }
    }
}
