package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import io.everbook.site.aeron.driver.DriverSpace;
import io.everbook.site.generation.Generation;
import io.everbook.site.state.Roster;
import io.everbook.site.state.Seed;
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
    private static final String EVIDENCE = "evidence-";
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private SiteSeed() {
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
        DriverSpace.require(config);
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
        Seed.of(status).write(config.directory());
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
        return SiteDirectory.entries(directory).stream()
            .filter(file -> !file.getFileName().toString().startsWith(EVIDENCE) && !file.endsWith(KnownSites.FILE))
            .toList();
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
}
