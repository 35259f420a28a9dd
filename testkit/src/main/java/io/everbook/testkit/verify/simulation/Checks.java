package io.everbook.testkit.verify.simulation;

import io.everbook.api.Epoch;
import io.everbook.client.Loss;
import io.everbook.client.history.Lineage;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.JournalEnd;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.Trust;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Watches a whole run and throws a {@link Violation} when an invariant does not hold. */
final class Checks {
    /** How many ends of generations the engine keeps for clients that return. */
    private static final int GENERATIONS_RESTATED = 8;

    private final World world;
    private final Map<Place, Long> checksums = new HashMap<>();
    private final List<Long> exchanges = new ArrayList<>();
    private final Set<Lineage.Link> generations = new HashSet<>();
    /** The generations that have a successor with records. A second successor is a fork. */
    private final Set<Long> parents = new HashSet<>();
    private final Set<Long> cuts = new HashSet<>();
    private final Set<Place> starts = new HashSet<>();
    private boolean hasForked;

    private record Place(long origin, long promotedNs, long sequence) {
    }

    Checks(final World world) {
        this.world = world;
    }

    void require(final Violation.Check check, final boolean holds, final Supplier<String> otherwise) {
        world.coverage.onCheck(check);
        if (!holds) {
            throw new Violation(check, otherwise.get());
        }
    }

    /** The place of an exchange in the order in which the run created them. */
    int ageOf(final long exchange) {
        return exchanges.indexOf(exchange);
    }

    void onDecided(final SimulatedProcess site, final StoredRecord record) {
        final JournalEnd end = record.end();
        final Lineage.Link generation = site.shared.history().lineage().head();
        final Place place = new Place(record.origin(), generation.promotedNs(), end.sequence());
        require(Violation.Check.ONLY_COMMITTED,
            checksums.computeIfAbsent(place, key -> end.checksum()) == end.checksum(),
            () -> site + " decides a second record " + end.sequence() + " in generation " + end.generation());
        if (end.sequence() == 1 && !exchanges.contains(record.exchange())) {
            exchanges.add(record.exchange());
            onNewExchange(site);
        } else if (end.sequence() > 1 && end.checksum() == record.origin() && starts.add(place)) {
            hasForked |= !parents.add(site.disk.journal.prefix(end.sequence() - 1).last.origin());
            if (!generation.isPlanned()) {
                cuts.add(generation.sequence());
            }
        }
    }

    void onGeneration(final SimulatedProcess site, final History before) {
        final Lineage lineage = site.shared.history().lineage();
        final Lineage.Link head = lineage.head();
        require(Violation.Check.ONE_HISTORY,
            lineage.hasForgotten(before.number()) || lineage.links().stream().anyMatch(before.lineage().head()::isSame),
            () -> site + " gives up generation " + before.number() + " for " + head.generation()
                + ", which began without knowing of it");
        if (generations.add(head) && site.id == site.shared.generation().founder() && !head.isPlanned()) {
            onPromotion(site, before);
        }
    }

    int highestGeneration() {
        return generations.stream().mapToInt(Lineage.Link::generation).max().orElse(0);
    }

    void onRestore(final History next) {
        require(Violation.Check.ONE_HISTORY, next.number() / Epoch.SITES > highestGeneration() / Epoch.SITES,
            () -> "a restore begins generation " + next.number() + " after " + highestGeneration());
        generations.add(next.lineage().head());
    }

    /** Only a promotion or a recovery may cut the history, and only at the sequence that it has reported. */
    void onLoss(final SimulatedClient client, final Loss loss) {
        world.coverage.onOutcome("loss-reported");
        require(Violation.Check.NO_AVOIDABLE_LOSS,
            !world.schedule.isCovered() && (hasForked || cuts.contains(loss.lastSequence())),
            () -> client + " lost commands without a promotion: " + loss);
    }

    /** A client may give up instead of reporting a loss only in the cases that the manual names. */
    void onClientEnded(final SimulatedClient client, final String reason) {
        final boolean isDeleted = reason.contains("deleted");
        world.coverage.onOutcome(isDeleted ? "client-diverged-by-retention" : "client-diverged-by-history");
        require(Violation.Check.NO_SILENT_LOSS, isDeleted || reason.contains("forked") && hasForked
            || reason.contains("belong to exchange") && exchanges.size() > 1
            || reason.contains("descend") && starts.size() > GENERATIONS_RESTATED,
            () -> client + " ended without a Loss: " + reason);
    }

    /** Compares what a client believes with the surviving history. */
    void compare(final SimulatedClient client, final Chain<StoredRecord> history) {
        final NavigableMap<Long, Long> decided = new TreeMap<>();
        final Map<Long, ByteBuffer> fills = new TreeMap<>();
        for (final StoredRecord record : history.after(0)) {
            for (final StoredRecord.Event event : record.events()) {
                if (event.session() != client.session || event.number() == 0
                    || event.number() >= client.client.nextEventNumber()) {
                    continue;
                }
                if (new MessageHeaderDecoder().wrap(new UnsafeBuffer(event.bytes()), 0).templateId()
                    == OrderExecutedDecoder.TEMPLATE_ID) {
                    fills.put(event.number(), ByteBuffer.wrap(event.bytes()));
                }
                if (event.answers() != 0) {
                    require(Violation.Check.EXACTLY_ONCE, decided.put(event.answers(), record.end().sequence()) == null,
                        () -> "command " + event.answers() + " of " + client + " was executed twice");
                    require(Violation.Check.NO_SILENT_LOSS,
                        Customer.isSenderOf(record) != client.lost.contains(event.answers()),
                        () -> client + " is wrong about whether its command " + event.answers() + " was lost");
                }
            }
        }
        require(Violation.Check.NO_SILENT_LOSS, decided.equals(client.acknowledged),
            () -> client + " received the acknowledgements " + client.acknowledged + ", but the history has "
                + decided);
        require(Violation.Check.NO_SILENT_LOSS, fills.equals(client.fills),
            () -> "the fills of " + client + " differ from those in the history");
    }

    private void onPromotion(final SimulatedProcess site, final History before) {
        final boolean isForced = site.disk.read("promotion-" + site.shared.history().number() + ".txt")
            .contains("forced=true");
        final boolean isRecovery = !site.shared.generation().mandate().equals(Operator.MANDATE);
        world.coverage.onOutcome(isRecovery ? "recovery" : "promotion");
        require(Violation.Check.NO_AVOIDABLE_LOSS, !isRecovery || isAccepted(site, before),
            () -> site + " begins a recovery that no operator has accepted");
        for (int id = 0; id < World.SITES; id++) {
            final Peers.Received peer = site.peers.of(id);
            require(Violation.Check.NO_AVOIDABLE_LOSS, isForced || peer == null || !peer.isRecent(world.nowNs())
                || !peer.beacon().isOf(before) || peer.beacon().sequence() <= site.disk.journal.length,
                () -> site + " was promoted with fewer records than site" + peer.beacon().site() + " offered");
        }
    }

    /** A lost tail needs an operator's setting, unless all members respond and have at worst a copied directory. */
    private boolean isAccepted(final SimulatedProcess founder, final History before) {
        final List<Beacon> responding = founder.members().stream().filter(id -> id != founder.id)
            .map(founder.peers::of).filter(peer -> peer != null && peer.beacon().isOf(before))
            .map(Peers.Received::beacon).toList();
        return founder.machine.acceptsLostTail
            || responding.stream().anyMatch(peer -> peer.recovery().acceptsLostTail())
            || responding.size() == founder.members().size() - 1 && responding.stream().map(peer -> peer.recovery())
                .allMatch(state -> state.trust() == Trust.INTACT || state.trust() == Trust.COPIED)
                && (founder.trustBefore == Trust.INTACT || founder.trustBefore == Trust.COPIED);
    }

    /** Empty members can detect an existing exchange only if a site with records responds to them. */
    private void onNewExchange(final SimulatedProcess site) {
        for (int id = world.schedule.members(); id < world.schedule.members() + world.schedule.standbys(); id++) {
            final SimulatedMachine standby = world.machines.get(id);
            require(Violation.Check.ONE_HISTORY,
                standby.disk.journal.length == 0 || standby.damagedAt >= 0 || world.operator.hasOverridden(),
                () -> site + " begins a new exchange although site" + standby.id + " holds the history");
        }
    }
}
