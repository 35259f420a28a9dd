package io.everbook.site.protocol;

import io.everbook.protocol.DecreeKind;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.ControlCommand;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The inputs of one step of the state machine, read once so that all its rules decide on the same facts. */
final class SiteView {
    final ProtocolSettings settings;
    final Ports ports;
    final GenerationState shared;
    final Peers peers;
    final int self;
    final KnownSafeMark safe = new KnownSafeMark(this);
    final MemberPositions positions = new MemberPositions(this);
    /** The sites that are not silent, have the same list and the same generation, and are not superseded. */
    final List<Beacon> current = new ArrayList<>();
    /** The latest beacons of all sites, however old. */
    Peers.Received[] heard = {};
    List<Integer> members = List.of();
    JournalEnd end = JournalEnd.EMPTY;
    long nowNs;
    /** The leader that this site is or follows. */
    int ownLeader = Beacon.NONE;
    /** The same, or else a leader whose beacons arrive. */
    int heardLeader = Beacon.NONE;
    /** The same, or else the leader of any current site. */
    int anyLeader = Beacon.NONE;

    SiteView(final ProtocolSettings settings, final Ports ports, final GenerationState shared, final Peers peers) {
        this.settings = settings;
        this.ports = ports;
        this.shared = shared;
        this.peers = peers;
        self = settings.self();
    }

    void read(final long timeNs) {
        nowNs = timeNs;
        heard = peers.all();
        refresh();
    }

    /** After the site itself has changed. */
    void refresh() {
        end = ports.journal().end();
        ownLeader = shared.state().votes() ? ports.log().leader() : Beacon.NONE;
        heardLeader = ownLeader;
        anyLeader = Beacon.NONE;
        current.clear();
        for (final Peers.Received each : heard) {
            final Beacon peer = each.beacon();
            if (each.isListed() && each.isRecent(nowNs) && peer.isOf(history())) {
                current.add(peer);
                heardLeader = heardLeader == Beacon.NONE && peer.leads() ? peer.site() : heardLeader;
                anyLeader = Math.max(anyLeader, peer.leader());
            }
        }
        anyLeader = heardLeader == Beacon.NONE ? anyLeader : heardLeader;
        safe.update();
    }

    History history() {
        return shared.history();
    }

    /** The time by the log's clock, in nanoseconds since the epoch. */
    long timeNs() {
        return nowNs + ports.clock().logOffsetNs();
    }

    /** Names one of this site's records. */
    RecordId record(final long sequence) {
        return new RecordId(sequence,
            sequence == end.sequence() ? end.checksum() : sequence == 0 ? 0 : ports.journal().checksum(sequence));
    }

    /** Whether this site's journal has another record at that sequence. */
    boolean differsFrom(final RecordId other) {
        if (other.checksum() == 0 || other.sequence() > end.sequence()) {
            return false;
        }
        final long own = record(other.sequence()).checksum();
        return own != 0 && own != other.checksum();
    }

    /** Whether this site's journal includes a record, and therefore all before it. */
    boolean holds(final RecordId other) {
        return other.sequence() <= end.sequence() && !differsFrom(other);
    }

    /** How many of this site's records a site is known to have synced. */
    long syncedBy(final int site) {
        return site == self ? ports.journal().synced() : current.stream()
            .filter(peer -> peer.site() == site && peer.sequence() <= end.sequence() && !hasOtherRecords(peer))
            .mapToLong(peer -> peer.position().synced()).findAny().orElse(0);
    }

    /** A record that this site has deleted proves no agreement. Only an older build announces no checksum. */
    private boolean hasOtherRecords(final Beacon peer) {
        final long checksum = peer.position().last().checksum();
        return checksum != 0 && checksum != record(peer.sequence()).checksum();
    }

    List<Integer> membersOf(final History history) {
        return history.number() == 0 ? settings.firstMembers() : SiteIds.of(history.generation().members());
    }

    boolean isMember(final int site) {
        return members.contains(site);
    }

    boolean isMajority(final int count) {
        return count > members.size() / 2;
    }

    /** How many of the other members are current and satisfy a condition. */
    int countMembers(final Predicate<Beacon> condition) {
        int count = 0;
        for (final Beacon peer : current) {
            count += isMember(peer.site()) && condition.test(peer) ? 1 : 0;
        }
        return count;
    }

    /** Whether that site is current and satisfies a condition. */
    boolean shows(final int site, final Predicate<Beacon> condition) {
        for (final Beacon peer : current) {
            if (peer.site() == site) {
                return condition.test(peer);
            }
        }
        return false;
    }

    /** The highest sequence of any current site. */
    long highestSequence() {
        long highest = 0;
        for (final Beacon peer : current) {
            highest = Math.max(highest, peer.sequence());
        }
        return highest;
    }

    /** The site of this generation that announced the most records, however long ago; or null. */
    Beacon furthest() {
        Beacon furthest = null;
        for (final Peers.Received each : heard) {
            final Beacon peer = each.beacon();
            if (peer.isOf(history()) && (furthest == null || peer.sequence() > furthest.sequence())) {
                furthest = peer;
            }
        }
        return furthest;
    }

    /** The listed sites without a vote. Those that were first members come last. */
    List<Integer> standbys() {
        final List<Integer> standbys = new ArrayList<>(ports.lists().current().ids());
        standbys.removeAll(members);
        standbys.sort(Comparator.comparing(settings.firstMembers()::contains));
        return standbys;
    }

    /** Queues a decree, which is sent until the site sees it in the log. */
    ControlCommand decree(
        final DecreeKind kind, final int target, final int sites, final Attribution mandate, final boolean comesFirst) {
        final ControlCommand decree = new ControlCommand(timeNs(), kind, target, sites,
            kind == DecreeKind.NAME_HEIR || kind == DecreeKind.FORCE_HEIR ? shared.rightHolder().namedAt() : 0,
            mandate, comesFirst);
        shared.decrees().add(decree);
        return decree;
    }

    String name(final int site) {
        return ports.lists().name(site);
    }

    String names(final List<Integer> sites) {
        return sites.stream().map(this::name).collect(Collectors.joining(","));
    }
}
