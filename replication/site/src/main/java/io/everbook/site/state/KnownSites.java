package io.everbook.site.state;

import io.everbook.api.EverbookException;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.replication.Listing;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sites that one site knows of: those of its configuration until it is told a {@link SiteList}, which it keeps in
 * its directory. Safe for several threads.
 */
public final class KnownSites implements Listing {
    public static final String FILE = "sites";

    private final SiteConfig config;
    private final Path file;
    private volatile SiteList list;
    private volatile List<SiteMember> former;
    private volatile boolean isRetired;
    private volatile boolean isListAwaited;

    /** Loads the saved list of sites, or uses the configured one. */
    public KnownSites(final SiteConfig config) {
        this.config = config;
        file = config.directory().resolve(FILE);
        final List<String> lines = SyncedFile.read(file).lines().toList();
        try {
            list = lines.isEmpty() ? new SiteList(0, configured(config)) : SiteList.parse(lines.get(0));
            former = SiteMember.parseAll(lines.size() > 1 ? lines.get(1) : "");
        } catch (final EverbookException ex) {
            throw new EverbookException(file + " is no list of sites; copy that of a site that is well", ex);
        }
        isRetired = !list.has(config.self());
    }

    /** As the properties name them: the members, then the standbys. */
    public static List<SiteMember> configured(final SiteConfig config) {
        return Stream.concat(config.members().stream(), config.standbys().sites().stream()).toList();
    }

    /** The list of sites in force. */
    public SiteList list() {
        return list;
    }

    /** Those that were taken off the list too: a site that was away may still be in a generation where they vote. */
    public List<SiteMember> ever() {
        return union(list.sites(), former);
    }

    /** Where both have an id, it is the newer's. */
    public static List<SiteMember> union(final List<SiteMember> newer, final List<SiteMember> older) {
        return Stream.concat(newer.stream(),
            older.stream().filter(site -> newer.stream().noneMatch(each -> each.id() == site.id()))).toList();
    }

    /** Whether the exchange has more than its first members, or had: then sites send beacons, and take orders. */
    public boolean hasGenerations() {
        return !config.standbys().sites().isEmpty() || list.number() > 0 || isListAwaited;
    }

    /** Another site says that there is a list. Only one by the sites' secret is believed: beacons will bring it. */
    public void awaitList() {
        isListAwaited = true;
    }

    /** Asked in every duty cycle of a standby. */
    public boolean isRetired() {
        return isRetired;
    }

    @Override
    public int number() {
        return list.number();
    }

    @Override
    public Map<Integer, String> endpoints() {
        return isRetired() ? Map.of() : list.sites().stream().filter(site -> site.id() != config.member())
            .collect(Collectors.toMap(SiteMember::id, SiteMember::consensus));
    }

    @Override
    public int encode(final MutableDirectBuffer buffer) {
        return list.encode(buffer);
    }

    @Override
    public boolean hear(final DirectBuffer buffer, final int offset, final int length) {
        final boolean isList = config.clusterSecret().stamp().isOn(SiteList.SHAPE, buffer, offset, length);
        if (isList) {
            adopt(SiteList.decode(buffer, offset));
        }
        return isList;
    }

    /** It is on the disk before anything goes by it. */
    private synchronized void adopt(final SiteList next) {
        if (next.number() > list.number()) {
            final List<SiteMember> before = ever();
            SyncedFile.write(file, next.render() + '\n' + SiteMember.renderAll(before) + '\n');
            former = before;
            isRetired = !next.has(config.self());
            list = next;
        }
    }
}
