package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.protocol.Ports;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.replication.SiteListSource;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The sites that one site knows: those of its configuration until it adopts a {@link SiteList}, which it keeps in its
 * directory. A list that arrives has no effect by itself, so a replayed one is harmless. Thread safe.
 *
 * @hidden
 */
@Internal
public final class KnownSites implements SiteListSource, Ports.Lists {
    /** The name of the file in the site's directory. */
    public static final String FILE = "sites";

    private static final int MAX_OFFERED = 16;

    private final Map<SiteIds, SiteList> offered = new LinkedHashMap<>();
    private final SiteMember self;
    private final ClusterSecret secret;
    private final SiteList configured;
    private final Path file;
    private volatile SiteList list;
    private volatile SiteIds ids;
    private volatile List<SiteMember> ever;
    private volatile Map<Integer, String> endpoints;

    /** Reads the stored list, if there is one. */
    KnownSites(final SiteTopology topology, final Path directory, final ClusterSecret secret) {
        self = topology.self();
        this.secret = secret;
        configured = new SiteList(0, topology.sites());
        file = directory.resolve(FILE);
        final List<String> lines = SyncedFile.read(file).lines().toList();
        try {
            use(lines.isEmpty() ? configured : SiteList.parse(lines.get(0)),
                SiteMember.parseAll(lines.size() > 1 ? lines.get(1) : ""));
        } catch (final EverbookException ex) {
            throw new EverbookException(file + " is not a valid list of sites; copy the file from a healthy site", ex);
        }
    }

    /**
     * {@return the sites that have a bit, in the order of their ids}
     *
     * @param sites the sites to choose from.
     * @param bits a bit mask of ids, each of which must be among the sites.
     */
    public static List<SiteMember> among(final List<SiteMember> sites, final int bits) {
        final List<SiteMember> members = sites.stream().filter(site -> (bits & SiteIds.bit(site.id())) != 0)
            .sorted(Comparator.comparingInt(SiteMember::id)).toList();
        if (members.size() != Integer.bitCount(bits)) {
            throw new EverbookException("the sites " + BitSet.valueOf(new long[] {Integer.toUnsignedLong(bits)})
                + " are voting members, but cluster.members and cluster.standbys do not list all of them");
        }
        return members;
    }

    /**
     * {@return the sites of both lists}
     *
     * @param newer the list that counts where both have an id.
     * @param older the other list.
     */
    public static List<SiteMember> union(final List<SiteMember> newer, final List<SiteMember> older) {
        return Stream.concat(newer.stream(),
            older.stream().filter(site -> newer.stream().noneMatch(each -> each.id() == site.id()))).toList();
    }

    /**
     * {@return a hash of a list's content}
     *
     * @param list any list; configured lists may differ between sites, and all have the hash 0.
     */
    public static int hash(final SiteList list) {
        final CRC32C crc = new CRC32C();
        crc.update(list.render().getBytes(UTF_8));
        return list.number() == 0 ? 0 : (int) crc.getValue() | 1;
    }

    /** {@return the list in force} */
    public SiteList list() {
        return list;
    }

    /** {@return the listed and the removed sites} A site that was away may be in a generation where those vote. */
    public List<SiteMember> ever() {
        return ever;
    }

    @Override
    public SiteIds current() {
        return ids;
    }

    @Override
    public synchronized List<SiteIds> offered() {
        return Stream.concat(offered.keySet().stream(), Stream.of(idsOf(configured))).toList();
    }

    @Override
    public synchronized void adopt(final SiteIds chosen) {
        final SiteList next = chosen.version().number() == 0 ? configured : offered.get(chosen);
        if (next != null) {
            SyncedFile.write(file, next.render() + '\n' + SiteMember.renderAll(ever) + '\n');
            use(next, ever);
        }
    }

    @Override
    public synchronized void relist(final List<Integer> sites) {
        final SiteList next = new SiteList(list.number() + 1,
            union(list.sites(), ever.stream().filter(site -> sites.contains(site.id())).toList()));
        offer(next);
        adopt(idsOf(next));
    }

    @Override
    public boolean knows(final int site) {
        return ever.stream().anyMatch(each -> each.id() == site);
    }

    @Override
    public String name(final int site) {
        return ever.stream().filter(each -> each.id() == site).map(SiteMember::name).findFirst().orElse("site " + site);
    }

    @Override
    public Map<Integer, String> endpoints() {
        return endpoints;
    }

    @Override
    public int encode(final MutableDirectBuffer buffer) {
        return list.encode(buffer);
    }

    @Override
    public boolean onList(final DirectBuffer buffer, final int offset, final int length) {
        final boolean isList = secret.stamp().isOn(SiteList.SHAPE, buffer, offset, length);
        if (isList) {
            offer(SiteList.decode(buffer, offset));
        }
        return isList;
    }

    private synchronized void offer(final SiteList next) {
        offered.put(idsOf(next), next);
        if (offered.size() > MAX_OFFERED) {
            offered.remove(offered.keySet().iterator().next());
        }
        findEndpoints();
    }

    private void use(final SiteList next, final List<SiteMember> former) {
        ever = union(next.sites(), former);
        findEndpoints();
        list = next;
        ids = idsOf(next);
    }

    private void findEndpoints() {
        final Set<String> taken = new HashSet<>();
        endpoints = offered.values().stream().map(SiteList::sites).reduce(ever, KnownSites::union).stream()
            .filter(site -> taken.add(site.consensus()) && site.id() != self.id())
            .collect(Collectors.toUnmodifiableMap(SiteMember::id, SiteMember::consensus));
    }

    private SiteIds idsOf(final SiteList of) {
        return new SiteIds(new SiteIds.Version(of.number(), hash(of)),
            of.sites().stream().map(SiteMember::id).toList(), of.has(self));
    }
}
