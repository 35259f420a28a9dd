package io.everbook.testkit.verify.gateway;

import io.everbook.api.ClientOrderId;
import io.everbook.api.Epoch;
import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.journal.Journals;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The history of every order according to a site's journal. It shares no code with the gateway, whose reports are
 * compared with it.
 */
final class JournalOrders implements EventListener {
    private static final long EXEC_IDS_PER_GENERATION = 100_000_000_000_000L;

    private final Map<Long, History> byId = new LinkedHashMap<>();
    private final Map<UUID, List<Long>> idsByName = new HashMap<>();
    private long execIdOffset;

    /** An order, with the digest of its first client order id. */
    record History(int session, UUID name, List<OrderEvent> events) {
    }

    static JournalOrders read(final Path directory) {
        final JournalOrders orders = new JournalOrders();
        final EventDispatcher dispatcher = new EventDispatcher();
        final EventCursor events = new EventCursor();
        try (JournalReader journal = Journals.open(directory)) {
            for (JournalRecord record = journal.next(); record != null; record = journal.next()) {
                orders.execIdOffset = Epoch.generation(record.epoch()) / Epoch.SITES * EXEC_IDS_PER_GENERATION;
                for (events.wrap(record); events.next();) {
                    dispatcher.dispatch(events.buffer(), events.offset(), orders);
                }
            }
        }
        return orders;
    }

    /** Returns the journal's form of a client order id that has more than 16 characters. */
    static UUID digest(final String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(US_ASCII));
    }

    /** Returns the ids of all orders that were accepted under a client order id. */
    List<Long> ordersNamed(final String name) {
        return idsByName.getOrDefault(digest(name), List.of());
    }

    /** Returns the orders of a trader, or all orders for the operator. */
    List<History> visibleTo(final int participant) {
        return byId.values().stream()
            .filter(order -> participant == SandboxMarket.OPERATOR || order.session() == participant).toList();
    }

    /** Returns the ExecID of the last event that is visible to a participant. */
    long lastExecId(final int participant) {
        return visibleTo(participant).stream().flatMap(order -> order.events().stream())
            .mapToLong(OrderEvent::execId).max().orElse(0);
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        final UUID name = ClientOrderId.uuid(event.clientOrderId());
        idsByName.computeIfAbsent(name, absent -> new ArrayList<>()).add(event.orderId());
        byId.put(event.orderId(), new History(event.header().session(), name, new ArrayList<>()));
        add(event.header(), '0', working(event.orderId(), 0, event.quantity()), 0, 0);
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        add(event.header(), 'F', working(event.orderId(), event.executedQuantity(), event.leavesQuantity()),
            event.quantity(), event.price());
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        add(event.header(), '5',
            working(event.orderId(), event.quantity() - event.leavesQuantity(), event.leavesQuantity()), 0, 0);
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        add(event.header(), '4', new OrderEvent.State(event.orderId(), '4', event.executedQuantity(), 0), 0, 0);
    }

    private static OrderEvent.State working(final long orderId, final long cumQty, final long leavesQty) {
        return new OrderEvent.State(orderId, cumQty == 0 ? '0' : leavesQty > 0 ? '1' : '2', cumQty, leavesQty);
    }

    private void add(
        final EventHeaderDecoder header, final char execType, final OrderEvent.State state, final long lastQty,
        final long lastPx) {
        byId.get(state.orderId()).events()
            .add(new OrderEvent(execIdOffset + header.executionId(), execType, state, lastQty, lastPx));
    }
}
