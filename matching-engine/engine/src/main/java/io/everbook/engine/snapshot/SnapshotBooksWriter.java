package io.everbook.engine.snapshot;

import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NamedFields;
import io.everbook.engine.book.Book;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Breaker;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderQueue;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.LongIndex;
import io.everbook.protocol.BreakerStateEncoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentRecordEncoder;
import io.everbook.protocol.InstrumentRulesStateEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderStateEncoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.SpecialOrderStateEncoder;
import io.everbook.protocol.WithdrawnStateEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/** Writes the instruments and orders of a snapshot, including cancelled orders whose events are still pending. */
final class SnapshotBooksWriter {
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final RecordSink sink;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final int[] previousOfSession;
    private final OrderStateEncoder orderState = new OrderStateEncoder();
    private final SpecialOrderStateEncoder specialState = new SpecialOrderStateEncoder();

    SnapshotBooksWriter(final EngineState state, final RecordSink sink) {
        this.state = state;
        this.slab = state.slab();
        this.specials = state.orders().specials();
        this.sink = sink;
        this.previousOfSession = new int[slab.used()];
    }

    void write() {
        for (int i = 0; i < state.sessions().count(); i++) {
            linkOrdersOf(i);
        }
        for (int i = 0; i < state.instruments().count(); i++) {
            writeInstrument(state.instruments().at(i));
        }
        if (state.withdrawn().count() > 0) {
            writeWithdrawn();
        }
    }

    /** A frozen state has no index by order id. */
    private void writeWithdrawn() {
        final LongIndex live = new LongIndex();
        for (int order = 0; order < slab.used(); order++) {
            if (slab.isLive(order) && slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
                live.put(state.orderId(order), order);
            }
        }
        for (int i = 0; i < state.withdrawn().count(); i++) {
            final long orderId = state.withdrawn().orderAt(i);
            writeWithdrawn(orderId, live.find(orderId), state.withdrawn().reasonAt(i));
        }
    }

    private void linkOrdersOf(final int session) {
        final Orders all = state.orders();
        int previous = OrderSlab.NONE;
        for (int order = all.firstOf(session); order != OrderSlab.NONE; order = all.nextOfPass()) {
            previousOfSession[order] = previous;
            previous = order;
        }
    }

    private void writeInstrument(final Instrument instrument) {
        final Book book = instrument.book();
        final Instrument.Filters filters = instrument.filters();
        new InstrumentRecordEncoder().wrapAndApplyHeader(blank(), 0, messageHeader)
            .tickSize(filters.tickSize())
            .lotSize(filters.lotSize())
            .minPrice(filters.minPrice())
            .maxPrice(filters.maxPrice())
            .minQuantity(filters.minQuantity())
            .maxQuantity(filters.maxQuantity())
            .lastTradeId(instrument.lastTradeId())
            .lastPreventedId(instrument.lastPreventedId())
            .lastPrice(instrument.lastPrice())
            .scheduledNs(instrument.scheduledNs())
            .indicativeNs(instrument.indicativeNs())
            .instrument(instrument.id())
            .bids(ordersOf(book.side(BUY)))
            .asks(ordersOf(book.side(SELL)))
            .marketBuys(book.market(BUY).count())
            .marketSells(book.market(SELL).count())
            .parked(book.parked().count())
            .state(instrument.state())
            .scheduled(instrument.scheduled())
            .removed((short) (instrument.isRemoved() ? 1 : 0));
        emit(InstrumentRecordEncoder.BLOCK_LENGTH);
        writeRules(instrument.rules());
        if (instrument.rules().breakerBand() > 0) {
            writeBreaker(instrument.breaker());
        }
        writeSide(book.side(BUY));
        writeSide(book.side(SELL));
        writeQueue(book.market(BUY));
        writeQueue(book.market(SELL));
        writeQueue(book.parked());
    }

    private void writeRules(final InstrumentRules rules) {
        new InstrumentRulesStateEncoder().wrapAndApplyHeader(blank(), 0, messageHeader);
        InstrumentRules.SETTINGS.encode(rules, buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        emit(InstrumentRulesStateEncoder.BLOCK_LENGTH);
    }

    private void writeBreaker(final Breaker breaker) {
        final BreakerStateEncoder encoder = new BreakerStateEncoder();
        for (int i = 0; i < Breaker.MAX_BUCKETS; i++) {
            encoder.wrapAndApplyHeader(blank(), 0, messageHeader)
                .bucket(breaker.value(i, 0))
                .lowest(breaker.value(i, 1))
                .highest(breaker.value(i, 2));
            emit(BreakerStateEncoder.BLOCK_LENGTH);
        }
    }

    private void writeSide(final BookSide side) {
        for (int level = side.best(); level != BookSide.NONE; level = side.worseThan(level)) {
            for (int order = side.firstOrder(level); order != OrderSlab.NONE; order = side.orderAfter(order)) {
                writeOrder(order);
            }
        }
    }

    private void writeQueue(final OrderQueue queue) {
        for (int order = queue.first(); order != OrderSlab.NONE; order = queue.after(order)) {
            writeOrder(order);
        }
    }

    private void writeWithdrawn(final long orderId, final int order, final int reason) {
        new WithdrawnStateEncoder().wrapAndApplyHeader(blank(), 0, messageHeader)
            .orderId(orderId)
            .live(order == OrderSlab.NONE ? 0 : 1)
            .reason(EndReason.get((short) reason));
        emit(WithdrawnStateEncoder.BLOCK_LENGTH);
        if (order != OrderSlab.NONE) {
            writeOrder(order);
        }
    }

    private void writeOrder(final int order) {
        orderState.wrapAndApplyHeader(blank(), 0, messageHeader)
            .orderId(state.orderId(order))
            .price(slab.price(order))
            .quantity(slab.quantity(order))
            .leavesQuantity(slab.leaves(order))
            .session(state.sessions().idAt(slab.session(order)))
            .previousOfSession(previousOfSession[order])
            .instrument(state.instrumentOf(order).id())
            .account(slab.account(order))
            .traits(slab.traits(order));
        NamedFields.slot(orderState, state.has(Feature.RISING_ORDER_IDS) ? order : 0);
        orderState.clientOrderId().high(slab.clientIdHigh(order)).low(slab.clientIdLow(order));
        emit(OrderStateEncoder.BLOCK_LENGTH);
        if (slab.isAnyOf(order, OrderSlab.SPECIAL)) {
            writeSpecial(order);
        }
    }

    private void writeSpecial(final int order) {
        specialState.wrapAndApplyHeader(blank(), 0, messageHeader);
        final int block = MessageHeaderEncoder.ENCODED_LENGTH;
        for (int word = 0; word < SpecialTerms.WORDS; word++) {
            buffer.putLong(block + word * Long.BYTES, specials.get(order, word), SpecialOrderStateEncoder.BYTE_ORDER);
        }
        emit(SpecialOrderStateEncoder.BLOCK_LENGTH);
    }

    private static int ordersOf(final BookSide side) {
        int count = 0;
        for (int level = side.best(); level != BookSide.NONE; level = side.worseThan(level)) {
            count += side.count(level);
        }
        return count;
    }

    private UnsafeBuffer blank() {
        Arrays.fill(buffer.byteArray(), (byte) 0);
        return buffer;
    }

    private void emit(final int blockLength) {
        sink.record(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength);
    }
}
