package io.everbook.gateway.fix;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Order;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Reports an unplanned promotion to FIX sessions.
 *
 * <p>No gateway knows how many void messages a client has received, so every session skips a fixed count of numbers.
 * The client's ResendRequest then reveals the count. The end of the gap holds corrections in reverse order, as far as
 * this gateway had read the lost records. After the gap all gateways send the same: a News with the void ExecIDs, and a
 * restatement of each live order.
 */
final class LossReports {
    static final char NEWS = 'B';

    private static final int HEADLINE = 148;
    private static final int LINES_OF_TEXT = 33;
    private static final long SALVAGED_BYTES = 64 << 20;
    /** The ExecIDs of restatements follow those of the corrections. */
    private static final long CORRECTION_IDS = 25_000_000_000_000L;

    /** The last messages of a checkpoint that could not be resumed, by outbox and MsgSeqNum. */
    private final Map<Integer, NavigableMap<Long, StoredMessage>> salvaged = new HashMap<>();
    private final ExchangeView exchange;
    private final ResendStore store;

    LossReports(final ExchangeView exchange, final ResendStore store) {
        this.exchange = exchange;
        this.store = store;
    }

    /** Reads the messages that may turn out to be void, before the resend store is overwritten. */
    void salvage(final Outboxes.State state) {
        store.restore(state.spool());
        state.outboxes().forEach((key, outbox) -> {
            long position = outbox.isNumbered() ? outbox.last() : -1;
            for (long number = outbox.count() - outbox.first();
                number > 0 && position >= store.end() - SALVAGED_BYTES && store.holds(position); number--) {
                final StoredMessage stored = store.read(position);
                salvaged.computeIfAbsent(key, same -> new TreeMap<>()).put(number, stored);
                position = stored.type() == NEWS ? -1 : stored.previous();
            }
        });
        store.clear();
    }

    void discardSalvaged() {
        salvaged.clear();
    }

    void report(final LostRecords loss, final Outboxes outboxes, final ExecutionReportEncoder reports) {
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(loss.timeNs());
        final String news = new Body().add(HEADLINE, "REPORTS_VOID").add(LINES_OF_TEXT, 1)
            .add(Tags.TEXT, "ExecIDs from " + loss.firstVoidId() + " to " + loss.lastVoidId() + " are void").toString();
        outboxes.all().forEach((key, outbox) -> {
            outbox.hold(0);
            outbox.lostBelow(Long.MAX_VALUE);
            final List<String> corrections = corrections(loss, key, outbox);
            outbox.skip(loss.generations() * Outbox.GAP, corrections.size());
            corrections.forEach(body -> outbox.add(new StoredMessage(outbox.last(), loss.lastVoidId() + 1, timeMs, 0, 0,
                body == null ? '0' : '8', false, Objects.toString(body, ""))));
            outbox.add(new StoredMessage(outbox.last(), loss.lastVoidId() + 1, timeMs, 0, 0, NEWS, false, news));
            if (!exchange.isComplete()) {
                outbox.forgetNumbers();
            }
        });
        // Drop copies without persistent numbers read the resend store directly.
        store.append(new StoredMessage(-1, loss.lastVoidId() + 1, timeMs, 0, 0, NEWS, true, news));
        long id = loss.lastVoidId() + CORRECTION_IDS;
        for (final int session : exchange.sessions()) {
            for (final Order order
                : exchange.orderCache(session).liveOrders().stream().sorted(Comparator.comparingLong(Order::id))
                    .toList()) {
                outboxes.add(session, ++id, timeMs, new ExecutionReportEncoder.Report(
                    '8', true, reports.restatement(order, Long.toString(id), "RESTATED", loss.timeNs())));
            }
        }
    }

    /** Returns one entry for each void number, the newest first. An entry is null if there is nothing to send. */
    private List<String> corrections(final LostRecords loss, final int key, final Outbox outbox) {
        final long firstVoid = outbox.numberOf(outbox.count());
        final ReportCorrections builder = new ReportCorrections(exchange, loss);
        final List<String> corrections = new ArrayList<>();
        salvaged.getOrDefault(key, new TreeMap<>()).subMap(firstVoid, firstVoid + Outbox.GAP / 2)
            .forEach((number, stored) -> {
                if (loss.isVoid(stored.executionId())) {
                    corrections.addAll(Collections.nCopies((int) (number - firstVoid) - corrections.size(), null));
                    corrections.add(builder.of(stored));
                }
            });
        Collections.reverse(corrections);
        return corrections;
    }
}
