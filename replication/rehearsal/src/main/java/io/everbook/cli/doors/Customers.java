package io.everbook.cli.doors;

import io.everbook.api.ClientOrderId;
import io.everbook.api.EventCursor;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.gateway.sandbox.Practice;
import io.everbook.journal.Journals;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Traders at one kind of door, who send orders that trade with each other at a steady rate, whatever fails.
 */
interface Customers extends AutoCloseable {
    int COUNT = 20;
    int RATE = 1_000;

    /** Sends no new orders for a while, or goes on. */
    void pause(boolean isPaused);

    /** Sends no more new orders. */
    void stop();

    /** Whether every trader has had an answer since a time, and knows what became of all it had sent before. */
    boolean areServedSince(long timeNs);

    /** Holds what they were told against the journal's orders and events; adds figures, and what is wrong. */
    void check(Ledger journal, Map<String, Object> figures, List<String> failures);

    @Override
    void close();

    /** Sides take turns at prices that cross, so that books stay small and an order that is repeated would trade. */
    static int side(final int trader, final long count) {
        return 1 + (int) ((trader + count) % 2);
    }

    static String price(final long count) {
        return "50000.0" + count % 3;
    }

    /** Longer than the engine's ids, so that memos are needed to give it back. */
    static String name(final int trader, final long count) {
        return "order-of-trader-" + trader + "-no-" + count;
    }

    /**
     * What a journal says of traders' orders.
     *
     * @param orderIds   of each client order id, once for each time that it was accepted.
     * @param executions the ids of each session's events that are reported.
     */
    record Ledger(Map<UUID, List<Long>> orderIds, Map<Integer, Set<Long>> executions) {
        static Ledger read(final Path directory) {
            final Ledger ledger = new Ledger(new HashMap<>(), new HashMap<>());
            final EventCursor events = new EventCursor();
            try (JournalReader journal = Journals.open(directory)) {
                for (JournalRecord record = journal.next(); record != null; record = journal.next()) {
                    for (events.wrap(record); events.next();) {
                        ledger.add(events);
                    }
                }
            }
            return ledger;
        }

        private void add(final EventCursor event) {
            final int template = event.templateId();
            if (template == OrderAcceptedDecoder.TEMPLATE_ID) {
                final OrderAcceptedDecoder order = new OrderAcceptedDecoder()
                    .wrapAndApplyHeader(event.buffer(), event.offset(), new MessageHeaderDecoder());
                orderIds.computeIfAbsent(ClientOrderId.uuid(order.clientOrderId()), id -> new ArrayList<>())
                    .add(order.orderId());
            }
            if (template >= CommandRejectedDecoder.TEMPLATE_ID && template <= OrderAmendedDecoder.TEMPLATE_ID
                && event.header().session() != Practice.OPERATOR) {
                executions.computeIfAbsent(event.header().session(), id -> new HashSet<>())
                    .add(event.header().executionId());
            }
        }

        List<Long> ordersNamed(final String name) {
            return orderIds.getOrDefault(UUID.nameUUIDFromBytes(name.getBytes(US_ASCII)), List.of());
        }
    }
}
