package io.everbook.gateway.state;

import io.everbook.api.Epoch;
import io.everbook.api.JournalRecord;
import io.everbook.api.internal.Feature;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Follows the generations in the journal. It gives each generation its own execution ids, and works out what an
 * unplanned promotion has made void.
 */
final class Promotions {
    private static final long IDS_PER_GENERATION = 100_000_000_000_000L;
    private static final int LOSSES_KEPT = 8;
    private static final int STARTED_LENGTH =
        MessageHeaderDecoder.ENCODED_LENGTH + GenerationStartedDecoder.BLOCK_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GenerationStartedDecoder started = new GenerationStartedDecoder();
    private List<LostRecords> losses = List.of();
    private State salvaged = new State(0, 0, 0, 0, List.of());
    private int generation;
    private long sequence;
    private long timeNs;
    private long idOffset;

    record State(int generation, long sequence, long timeNs, long idOffset, List<LostRecords> losses) {
    }

    /** Returns the loss if the record begins an unplanned generation, and otherwise null. */
    LostRecords onRecord(
        final JournalRecord record, final int logicVersion, final Collection<SessionOrderCache> salvagedCaches,
        final StateTable<SessionOrderCache, ?> keptCaches) {
        final boolean begins = record.connection() == 0 && record.commandLength() >= STARTED_LENGTH
            && header.wrap(record.buffer(), record.commandOffset()).templateId() == GenerationStartedDecoder.TEMPLATE_ID
            && started.wrapAndApplyHeader(record.buffer(), record.commandOffset(), header).generation() > generation;
        final State kept = begins ? save() : null;
        generation = begins ? started.generation() : Epoch.generation(record.epoch());
        sequence = record.sequence();
        timeNs = record.timeNs();
        idOffset = Feature.UNIQUE_IDS.isIn(logicVersion) ? generation / Epoch.SITES * IDS_PER_GENERATION : 0;
        if (!begins || started.planned() == 1) {
            dateLastLoss();
            return null;
        }
        final LostRecords loss = salvaged.losses().stream().filter(each -> each.generation() == generation).findAny()
            .map(known -> known.at(timeNs))
            .orElseGet(() -> loss(kept, kept.idOffset() + record.firstExecutionId(), salvagedCaches, keptCaches));
        losses = Stream.concat(losses.stream().skip(losses.size() / LOSSES_KEPT), Stream.of(loss)).toList();
        return loss;
    }

    /** A generation's first record repeats the time of the last kept one, so the next record dates the promotion. */
    private void dateLastLoss() {
        final LostRecords last = losses.isEmpty() ? null : losses.get(losses.size() - 1);
        if (last != null && last.timeNs() == last.keptNs() && timeNs > last.timeNs()) {
            losses = Stream.concat(losses.stream().limit(losses.size() - 1), Stream.of(last.at(timeNs))).toList();
        }
    }

    /** The upper half of the old generation's ids is left for the reports that correct the void ones. */
    private LostRecords loss(
        final State kept, final long firstVoidId, final Collection<SessionOrderCache> salvagedCaches,
        final StateTable<SessionOrderCache, ?> keptCaches) {
        final boolean hasReadLostRecords = salvaged.generation() < generation && salvaged.sequence() >= sequence;
        final Collection<SessionOrderCache> orderCaches = hasReadLostRecords ? salvagedCaches : List.of();
        return new LostRecords(generation, kept.timeNs(), timeNs, firstVoidId,
            Math.max(firstVoidId, idOffset - IDS_PER_GENERATION / 2) - 1,
            orderCaches.stream().flatMap(cache -> cache.trades().stream()).filter(trade -> trade.id() >= firstVoidId)
                .toList(),
            orderCaches.stream()
                .flatMap(cache -> Stream.concat(cache.liveOrders().stream(), cache.endedOrders().stream()))
                .filter(order -> isVoid(order, kept.timeNs(), keptCaches.find(order.session()))).toList());
    }

    /** Kept and lost records have the same time if engine time stood still, so the order itself is compared then. */
    private static boolean isVoid(final Order reported, final long keptNs, final SessionOrderCache keptCache) {
        if (reported.changedNs() != keptNs) {
            return reported.changedNs() > keptNs;
        }
        final Order kept = keptCache == null ? null : keptCache.order(reported.id());
        return kept == null || kept.leaves() != reported.leaves() || kept.executed() != reported.executed()
            || kept.stage() != reported.stage() || !kept.terms().equals(reported.terms());
    }

    static long generationsOf(final long ids) {
        return ids / IDS_PER_GENERATION;
    }

    int generation() {
        return generation;
    }

    long timeNs() {
        return timeNs;
    }

    long idOffset() {
        return idOffset;
    }

    List<LostRecords> losses() {
        return losses;
    }

    State save() {
        return new State(generation, sequence, timeNs, idOffset, losses);
    }

    void restore(final State state) {
        generation = state.generation();
        sequence = state.sequence();
        timeNs = state.timeNs();
        idOffset = state.idOffset();
        losses = state.losses();
    }

    void salvage(final State state) {
        salvaged = state;
    }
}
