package io.everbook.site.replication;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.everbook.client.connection.Mtu;
import io.everbook.logging.Log;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SiteBeaconDecoder;
import io.everbook.protocol.SiteBeaconEncoder;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.generation.MessageAuthenticator;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.SiteProtocol;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.Agent;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Exchanges beacons with the other sites and serves journal feeds. It runs on its own thread and reads records from the
 * journal, so a slow standby cannot delay trading.
 */
public final class ReplicationAgent implements Agent {
    /** The stream of beacons, to a site's consensus port. */
    public static final int BEACONS = 26;
    /** The stream of feeds, to the same. */
    public static final int RECORDS = 27;
    /** The maximum bytes of a feed in flight, which allows 25 MB/s at a round trip of 80 ms. */
    public static final int WINDOW = 1 << 21;
    /** Bounds each reader of the journal, so that a series of large records does not delay the beacons. */
    static final int JOURNAL_BYTES_A_TURN = 8 << 20;

    private static final Log LOGGER = Log.of(ReplicationAgent.class);
    private static final MessageShape SHAPE = MessageShape.of(SiteBeaconDecoder.class);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long GONE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int FRAGMENT_LIMIT = 16;

    private final Refusals refusals = new Refusals("beacons and feeds", LOGGER::warn);
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final List<Link> links = new ArrayList<>();
    private final FragmentHandler onFragment = this::onFragment;
    private final Aeron aeron;
    private final SiteListSource listing;
    private final Path journal;
    private final int catchUp;
    private final MessageAuthenticator authenticator;
    private final Peers peers;
    private final SiteProtocol protocol;
    private final LongSupplier applied;
    private final SessionMarks marks;
    private final Subscription subscription;
    private Beacon now;
    private Beacon lastSent;
    private long polledNs = System.nanoTime();
    private long lastSentNs = polledNs;
    private long fedNs = polledNs - GONE_NS;
    private long round;
    private long sequence;
    private int feeds;
    private boolean hasStandbys;

    /** The link to one other site. */
    private final class Link {
        private final int site;
        private final String endpoint;
        private final ExclusivePublication beacons;
        private StandbyFeedSender feed;

        Link(final int site, final String endpoint) {
            this.site = site;
            this.endpoint = endpoint;
            beacons = aeron.addExclusivePublication(
                "aeron:udp?term-length=64k|mtu=" + Mtu.MAX_FRAME + "|endpoint=" + endpoint, BEACONS);
        }
    }

    /** Takes ownership of an Aeron client that has its own thread, and receives beacons at the endpoint. */
    public ReplicationAgent(
        final Aeron aeron,
        final String endpoint,
        final SiteListSource listing,
        final Path journal,
        final int catchUp,
        final MessageAuthenticator authenticator,
        final Peers peers,
        final SiteProtocol protocol, final LongSupplier applied) {
        this.aeron = aeron;
        this.listing = listing;
        this.journal = journal;
        this.catchUp = catchUp;
        this.authenticator = authenticator;
        this.peers = peers;
        this.protocol = protocol;
        this.applied = applied;
        marks = new SessionMarks(journal);
        now = protocol.beacon();
        subscription = aeron.addSubscription("aeron:udp?reliable=false|endpoint=" + endpoint, BEACONS);
    }

    /** Whether records have left lately and are still wanted, so that the next are worth looking for often. */
    public boolean isFeeding() {
        return polledNs - fedNs < GONE_NS && feeds > 0;
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        int workCount = 0;
        try {
            workCount += subscription.poll(onFragment, FRAGMENT_LIMIT);
            workCount += nowNs - polledNs >= POLL_INTERVAL_NS || protocol.beacon().isNewsAfter(lastSent)
                ? poll(nowNs) : 0;
            feeds = 0;
            for (int i = 0; i < links.size(); i++) {
                workCount += feed(links.get(i), nowNs);
                feeds += links.get(i).feed == null ? 0 : 1;
            }
        } catch (final RuntimeException | InternalError ex) {
            marks.close();
            refusals.add(ex);
        }
        return workCount;
    }

    private int poll(final long nowNs) {
        polledNs = nowNs;
        now = protocol.beacon();
        sequence = Math.max(now.sequence(), applied.getAsLong());
        final boolean isDue = now.isNewsAfter(lastSent) || nowNs - lastSentNs >= INTERVAL_NS;
        if (isDue) {
            if (lastSent != null && lastSent.history().number() != now.history().number()) {
                peers.commands().clear();
                marks.close();
            }
            lastSent = now;
            lastSentNs = nowNs;
            round++;
            relist(nowNs);
            links.forEach(link -> sendBeacon(link, nowNs));
        }
        // Before the first record the writer may still be making the journal.
        if (now.hops() == 0 && sequence > 0 && hasStandbys) {
            marks.follow(sequence);
        }
        return isDue ? 1 : 0;
    }

    private void relist(final long nowNs) {
        final List<Integer> listed = listing.current().ids();
        final Map<Integer, String> endpoints = new HashMap<>(listing.endpoints());
        endpoints.keySet().removeIf(site -> !protocol.contacts(site, listed.contains(site), nowNs));
        for (final Link link : List.copyOf(links)) {
            if (!endpoints.remove(link.site, link.endpoint)) {
                CloseHelper.quietCloseAll(link.feed, link.beacons);
                links.remove(link);
            }
        }
        endpoints.forEach((site, endpoint) -> links.add(new Link(site, endpoint)));
    }

    private void sendBeacon(final Link link, final long nowNs) {
        final Peers.Received received = peers.of(link.site);
        if (now.list().number() > 0 && (received == null || nowNs - received.atNs() > 2 * INTERVAL_NS)) {
            send(link, listing.encode(buffer));
        }
        final SiteBeaconEncoder beacon = BeaconCodec.encode(now, link.site, buffer)
            .sentNs(nowNs).echoNs(received == null ? 0 : received.sentNs() + nowNs - received.atNs());
        marks.encode(beacon, received == null ? Long.MAX_VALUE : received.beacon().sequence(), round);
        send(link, beacon.limit());
    }

    private void send(final Link link, final int unstamped) {
        final int length = authenticator.put(buffer, unstamped);
        if (link.beacons.offer(buffer, 0, length) == Publication.ADMIN_ACTION) {
            link.beacons.offer(buffer, 0, length);
        }
    }

    private int feed(final Link link, final long nowNs) {
        final Peers.Received received = peers.of(link.site);
        final boolean isWanted = received != null && nowNs - received.atNs() < GONE_NS && now.feeds(received.beacon());
        if (link.feed != null && (!isWanted || link.feed.id() != received.beacon().want().id())) {
            link.feed.close();
            link.feed = null;
        }
        if (isWanted && link.feed == null) {
            link.feed = new StandbyFeedSender(aeron, link.endpoint, journal, received.beacon().want(), catchUp);
            fedNs = nowNs;
            return 1;
        }
        final int sent = isWanted ? link.feed.doWork(sequence) : 0;
        fedNs = sent > 0 ? nowNs : fedNs;
        return sent;
    }

    private void onFragment(final DirectBuffer message, final int offset, final int length, final Header header) {
        if (!authenticator.isOn(SHAPE, message, offset, length)) {
            if (!listing.onList(message, offset, length)) {
                refusals.add("the message is not signed with the cluster secret",
                    ((Image) header.context()).sourceIdentity());
            }
            return;
        }
        final SiteBeaconDecoder from =
            new SiteBeaconDecoder().wrapAndApplyHeader(message, offset, new MessageHeaderDecoder());
        final Beacon beacon = BeaconCodec.decode(from, now.site());
        final boolean isListed =
            beacon.list().matches(listing.current().version()) && listing.endpoints().containsKey(beacon.site());
        peers.put(beacon, isListed, from.sentNs(), from.echoNs(), System.nanoTime());
        hasStandbys |= beacon.role() == Beacon.STANDBY;
        if (beacon.isOf(now.history())) {
            SessionMarks.decode(from, peers.commands());
        }
    }

    @Override
    public String roleName() {
        return "courier";
    }

    @Override
    public void onClose() {
        links.forEach(link -> CloseHelper.quietClose(link.feed));
        CloseHelper.quietCloseAll(marks, aeron);
    }
}
