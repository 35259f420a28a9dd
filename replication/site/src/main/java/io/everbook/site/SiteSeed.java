package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.api.internal.Internal;
import io.everbook.files.PrivateDirectories;
import io.everbook.logging.Log;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.state.KnownSites;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteDirectory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Prepares a site that has lost its data to be rebuilt from a peer, as {@code --seed-from} does.
 *
 * <p>If the peer still has the whole log, the site starts as an empty member, waits for a leader, replays the log and
 * recomputes its journal and state. If the peer has purged the start of the log, or may have deleted the state from
 * which its generation began, the site first copies the newest snapshot with the remaining log, and then the journal
 * records up to that snapshot.
 *
 * <p>This class records where the peer's log starts, and the peer's sequence and chain, which the site verifies when it
 * reaches that sequence. Until it has caught up, the site starts only if a leader responds, because it has forgotten
 * its acknowledgements and votes. Data from a generation that has ended is first moved aside as evidence.
 */
public final class SiteSeed {
    private static final Log LOGGER = Log.of(SiteSeed.class);
    private static final String FILE = "seed";
    private static final String EVIDENCE = "evidence-";
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private SiteSeed() {
    }

    /**
     * The peer's state at the time of seeding, against which the site is verified.
     *
     * @param peer the peer's name.
     * @param sequence of a record.
     * @param chain that record's checksum.
     * @param logStart where the peer's log begins.
     * @param logEnd the peer's commit position.
     * @param generation to which that log belongs.
     * @hidden
     */
    @Internal
    public record Promise(String peer, long sequence, long chain, long logStart, long logEnd, int generation) {
        /**
         * For a site that was not seeded.
         *
         * @hidden
         */
        @Internal
        public static final Promise NONE = new Promise("", 0, 0, 0, 0, 0);

        /**
         * {@return this, or {@link #NONE} in another generation, whose records can differ}
         *
         * @param now the current generation.
         * @hidden
         */
        @Internal
        public Promise in(final Generation now) {
            return generation == now.number() ? this : NONE;
        }

        /**
         * Throws if the record at the promised sequence has another checksum.
         *
         * @param atSequence of a record.
         * @param atChain    its chained checksum.
         * @hidden
         */
        @Internal
        public void require(final long atSequence, final long atChain) {
            if (atSequence == sequence && atChain != chain) {
                throw new EverbookException(Category.FATAL,
                    "the site was seeded from " + peer + ", but at sequence " + sequence + " its chain is 0x"
                    + Long.toHexString(atChain) + " and the chain of " + peer + " was 0x" + Long.toHexString(chain)
                    + "; compare all sites with 'everbook status' and 'everbook journal diff'");
            }
        }
    }

    /**
     * Prepares a site's directory for seeding. Call it before the site starts.
     *
     * @param config the site's configuration.
     * @param peer the name of a running site that is ready.
     * @throws EverbookException if the directory is not empty or the peer is not ready.
     */
    public static void prepare(final SiteConfig config, final String peer) {
        config.engine().requirePolicies();
        final SiteMember from = Roster.of(config).others().stream().filter(each -> each.name().equals(peer))
            .findFirst()
            .orElseThrow(() -> new EverbookException("--seed-from " + peer + ": there is no other site of that name"));
        final PeerStatus status = SiteStatuses
            .ask(List.of(from), config.clusterSecret()::forRequest, config.host(), TIMEOUT_NS).get(from.id());
        if (!isOver(config.directory(), status == null ? 0 : status.generation())
            && (status != null || config.sites().size() == config.members().size())) {
            requireEmpty(config.directory());
        }
        if (status == null || !status.notReady().isEmpty()) {
            throw new EverbookException("cannot seed from " + peer + ": " + (status == null ? "it does not respond"
                : "it is not ready: " + status.notReady()));
        }
        final SiteList list = SiteList.toldBy(status);
        if (list.number() > 0 && !list.has(config.self())) {
            throw new EverbookException("cannot seed from " + peer + ": it does not list " + config.name()
                + ". Start a new site without --seed-from, and add it with 'everbook replace'");
        }
        if (status.members(config).contains(config.self()) && status.standby() != null) {
            throw new EverbookException("cannot seed a member from " + peer + ": a standby has no log; seed from"
                + " another member");
        }
        if (isOver(config.directory(), status.generation())) {
            keepAsEvidence(config.directory(), status.generation());
        }
        requireEmpty(config.directory());
        write(config.directory(), status);
    }

    private static boolean isOver(final Path directory, final int generation) {
        return Files.isDirectory(directory.resolve("journal")) && Generation.read(directory).number() < generation
            || !Generation.superseded(directory).isEmpty();
    }

    /** The marker is written first and moved last, so a crash never leaves a directory that looks usable. */
    private static void keepAsEvidence(final Path directory, final int generation) {
        try (SiteDirectory locked = SiteDirectory.open(directory)) {
            if (Generation.superseded(directory).isEmpty()) {
                Generation.supersede(directory, "superseded by generation " + generation + ": start with --seed-from");
            }
            final Path evidence = Stream.iterate(EVIDENCE + generation, name -> name + "+").map(directory::resolve)
                .filter(Files::notExists).findFirst().orElseThrow();
            final List<Path> files = new ArrayList<>(own(directory));
            files.sort(Comparator.comparing(file -> file.equals(locked.journal()) || file.endsWith("superseded")));
            Files.createDirectory(evidence);
            for (final Path file : files) {
                Files.move(file, evidence.resolve(file.getFileName()));
            }
            LOGGER.warn("this site's previous files are kept in " + evidence);
        } catch (final IOException ex) {
            throw new EverbookException("cannot move the contents of " + directory + " aside: " + ex, ex);
        }
    }

    /** In the order of their names. */
    private static List<Path> own(final Path directory) throws IOException {
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return files.filter(file -> !file.getFileName().toString().startsWith(EVIDENCE))
                .filter(file -> !file.endsWith(KnownSites.FILE)).sorted().toList();
        }
    }

    /**
     * {@return what the seed promised, or {@link Promise#NONE}}
     *
     * @param directory of the site.
     * @hidden
     */
    @Internal
    public static Promise read(final Path directory) {
        final Path file = directory.resolve(FILE);
        try {
            if (!Files.exists(file)) {
                return Promise.NONE;
            }
            final String[] words = Files.readString(file).trim().split(" ");
            return new Promise(words[0], Long.parseLong(words[1]), Long.parseUnsignedLong(words[2], 16),
                Long.parseLong(words[3]), Long.parseLong(words[4]), words.length > 5 ? Integer.parseInt(words[5]) : 0);
        } catch (final IOException | RuntimeException ex) {
            throw new EverbookException("cannot read " + file + ": " + ex + "; remove it", ex);
        }
    }

    static void requireEmpty(final Path directory) {
        try {
            final List<Path> found = own(directory);
            if (!found.isEmpty()) {
                throw new EverbookException("the site's directory " + directory + " is not empty (it contains "
                    + found.get(0).getFileName() + "); move it away and keep it as evidence, or start without"
                    + " --seed-from");
            }
        } catch (final IOException ex) {
            throw new EverbookException("cannot read " + directory + ": " + ex, ex);
        }
    }

    /**
     * Records the peer's state, against which the site is verified.
     *
     * @param directory the site's directory.
     * @param status the peer's status.
     * @hidden
     */
    @Internal
    public static void write(final Path directory, final PeerStatus status) {
        write(directory, new Promise(status.name(), status.sequence(), status.chain(), status.logStart(),
            status.commitPosition(), status.generation()));
    }

    /**
     * Sets the end of the log to copy to 0. Once the site has voted, the same copy would lack what it acknowledged.
     *
     * @param directory the site's directory.
     * @hidden
     */
    @Internal
    public static void markUsed(final Path directory) {
        final Promise seed = read(directory);
        if (seed.logEnd() > 0) {
            write(directory,
                new Promise(seed.peer(), seed.sequence(), seed.chain(), seed.logStart(), 0, seed.generation()));
        }
    }

    private static void write(final Path directory, final Promise seed) {
        try {
            PrivateDirectories.create(directory);
            SyncedFile.write(directory.resolve(FILE),
                seed.peer() + " " + seed.sequence() + " " + Long.toHexString(seed.chain()) + " "
                    + seed.logStart() + " " + seed.logEnd() + " " + seed.generation() + "\n");
        } catch (final IOException ex) {
            throw new EverbookException("cannot write to " + directory + ": " + ex, ex);
        }
    }
}
