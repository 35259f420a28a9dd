package io.everbook.engine.snapshot;

import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NamedFields;
import io.everbook.engine.book.Breaker;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderId;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.FieldCheck;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Timer;
import io.everbook.engine.state.WithdrawnOrders;
import io.everbook.engine.table.DueTimes;
import io.everbook.protocol.BreakerStateDecoder;
import io.everbook.protocol.FreeSlotDecoder;
import io.everbook.protocol.InstrumentRecordDecoder;
import io.everbook.protocol.InstrumentRulesStateDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderStateDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.SpecialOrderStateDecoder;
import io.everbook.protocol.WithdrawnStateDecoder;
import java.util.Arrays;

/** Reads the instruments, orders and free slots of a snapshot. The sessions must have been read first. */
final class SnapshotBooks {
    private static final int NONE = OrderSlab.NONE;
    private static final int SCHEMA_VERSION = MessageHeaderDecoder.SCHEMA_VERSION;

    private final EngineState state;
    private final OrderSlab slab;
    private final SnapshotCursor cursor;
    private final int liveOrders;
    private final int freeSlots;
    private final int slotsUsed;
    private final InstrumentRecordDecoder instrument = new InstrumentRecordDecoder();
    private final InstrumentRulesStateDecoder rules = new InstrumentRulesStateDecoder();
    private final OrderStateDecoder order = new OrderStateDecoder();
    private final int[] nextOfSession;
    private final int[] firstOfSession;

    SnapshotBooks(
        final EngineState state,
        final SnapshotCursor cursor,
        final int liveOrders,
        final int freeSlots,
        final int slotsUsed) {
        cursor.check(slotsUsed >= 0 && slotsUsed <= state.limits().orders(), "more slots than maxOrders");
        cursor.check(
            liveOrders >= 0 && freeSlots >= 0 && (long) liveOrders + freeSlots <= slotsUsed,
            "live and free slots are more than those used");
        this.state = state;
        this.slab = state.slab();
        this.cursor = cursor;
        this.liveOrders = liveOrders;
        this.freeSlots = freeSlots;
        this.slotsUsed = slotsUsed;
        nextOfSession = filled(slotsUsed);
        firstOfSession = filled(state.limits().sessions());
    }

    void read(final int instruments, final int withdrawn) {
        slab.restoreUsed(slotsUsed);
        for (int i = 0; i < instruments; i++) {
            readInstrument();
        }
        for (int i = 0; i < withdrawn; i++) {
            readWithdrawn();
        }
        cursor.check(slab.live() == liveOrders, "live orders are " + slab.live() + " and not " + liveOrders);
        linkSessions();
        for (int i = 0; i < freeSlots; i++) {
            readFreeSlot();
        }
    }

    private void readInstrument() {
        cursor.next("InstrumentRecord", InstrumentRecordDecoder.TEMPLATE_ID, InstrumentRecordDecoder.BLOCK_LENGTH);
        instrument.wrap(
            cursor.buffer(), cursor.blockOffset(), InstrumentRecordDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        final Instrument.Filters filters = new Instrument.Filters(
            instrument.tickSize(), instrument.lotSize(),
            instrument.minPrice(), instrument.maxPrice(),
            instrument.minQuantity(), instrument.maxQuantity());
        cursor.check(!state.instruments().isFull(), "more instruments than maxInstruments");
        cursor.check(instrument.instrument() > 0, "the instrument is out of range");
        cursor.check(!state.instruments().isTaken(instrument.instrument()), "the instrument is a duplicate");
        cursor.check(filters.isValid(), "its filters are out of range");
        cursor.check(FieldCheck.isState(instrument.stateRaw()), "its state is unknown");
        final Instrument added = state.instruments().add(instrument.instrument(), filters, instrument.state());
        state.settings().initialise(added, state.logicVersion());
        restore(added);
        final int bids = instrument.bids();
        final int asks = instrument.asks();
        final int marketOrders = instrument.marketBuys() + instrument.marketSells();
        final int parked = instrument.parked();
        final boolean removed = instrument.removed() != 0;
        readRules(added);
        readOrders(added, bids, OrderSlab.RESTING, Side.BUY.value());
        readOrders(added, asks, OrderSlab.RESTING, Side.SELL.value());
        readOrders(added, marketOrders, OrderSlab.RESTING | OrderSlab.MARKET, 0);
        readOrders(added, parked, OrderSlab.PARKED, 0);
        if (removed) {
            state.settings().beforeRemoval(added);
            added.remove();
        }
    }

    private void restore(final Instrument added) {
        final boolean planned = instrument.scheduledNs() != 0;
        cursor.check(planned ? FieldCheck.isState(instrument.scheduledRaw())
            : instrument.scheduledRaw() == FieldCheck.NO_ENUM, "its scheduled state is unknown");
        added.lastTradeId(instrument.lastTradeId());
        added.lastPreventedId(instrument.lastPreventedId());
        added.lastPrice(instrument.lastPrice());
        added.schedule(instrument.scheduledNs(), instrument.scheduled());
        added.indicativeNs(instrument.indicativeNs());
        state.timers().set(Timer.SCHEDULE.of(added.id()), planned ? added.scheduledNs() : DueTimes.NEVER);
        state.indicatives().set(
            Timer.INDICATIVE.of(added.id()), added.indicativeNs() == 0 ? DueTimes.NEVER : added.indicativeNs());
    }

    private void readRules(final Instrument added) {
        cursor.next("InstrumentRulesState",
            InstrumentRulesStateDecoder.TEMPLATE_ID, InstrumentRulesStateDecoder.BLOCK_LENGTH);
        rules.wrap(
            cursor.buffer(), cursor.blockOffset(), InstrumentRulesStateDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        cursor.check(FieldCheck.isAllocation(rules.allocationRaw()), "its allocation is unknown");
        final InstrumentRules read = InstrumentRules.decode(cursor.buffer(), cursor.blockOffset());
        cursor.check(read.isValid(), "its rules are out of range");
        added.rules(read);
        for (int i = 0; i < (read.breakerBand() > 0 ? Breaker.MAX_BUCKETS : 0); i++) {
            cursor.next("BreakerState", BreakerStateDecoder.TEMPLATE_ID, BreakerStateDecoder.BLOCK_LENGTH);
            final BreakerStateDecoder bucket = new BreakerStateDecoder();
            bucket.wrap(cursor.buffer(), cursor.blockOffset(), BreakerStateDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
            added.breaker().restore(i, bucket.bucket(), bucket.lowest(), bucket.highest());
        }
    }

    /** Reads orders whose traits must match the given place and side. A side of 0 allows both. */
    private void readOrders(final Instrument owner, final int count, final long place, final int side) {
        for (int i = 0; i < count; i++) {
            final int slot = readOrder(owner);
            cursor.check(side == 0 || slab.side(slot) == side, "it is on the wrong side");
            cursor.check(slab.isAnyOf(slot, place & ~OrderSlab.MARKET)
                && (place == OrderSlab.PARKED || slab.isMarket(slot) == (place != OrderSlab.RESTING))
                && !slab.isAnyOf(slot, OrderSlab.WITHDRAWN), "it is in the wrong list");
            if (place == OrderSlab.PARKED) {
                final boolean mayBeTaker = state.has(Feature.BOUNDED_WORK) && i == count - 1
                    && !slab.isAnyOf(slot, OrderSlab.ARMED);
                cursor.check(mayBeTaker || slab.isAnyOf(slot, OrderSlab.SPECIAL), "a plain order is parked");
                owner.book().park(slot);
                if (slab.isAnyOf(slot, OrderSlab.ARMED)) {
                    owner.stops().add(slot);
                }
            } else {
                owner.book().rest(slot);
            }
        }
    }

    private void readWithdrawn() {
        cursor.next("WithdrawnState", WithdrawnStateDecoder.TEMPLATE_ID, WithdrawnStateDecoder.BLOCK_LENGTH);
        final WithdrawnStateDecoder decoder = new WithdrawnStateDecoder();
        decoder.wrap(cursor.buffer(), cursor.blockOffset(), WithdrawnStateDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        final long orderId = decoder.orderId();
        final boolean live = decoder.live() != 0;
        cursor.check(WithdrawnOrders.isReason(decoder.reasonRaw()), "its reason is unknown");
        state.withdrawn().add(orderId, decoder.reasonRaw());
        if (live) {
            final int slot = readOrder(null);
            cursor.check(state.orderId(slot) == orderId, "it is another order");
            cursor.check(slab.isAnyOf(slot, OrderSlab.WITHDRAWN)
                && !slab.isAnyOf(slot, OrderSlab.RESTING | OrderSlab.PARKED | OrderSlab.ARMED), "it is not withdrawn");
        }
    }

    private int readOrder(final Instrument owner) {
        cursor.next("OrderState", OrderStateDecoder.TEMPLATE_ID, OrderStateDecoder.BLOCK_LENGTH);
        order.wrap(cursor.buffer(), cursor.blockOffset(), OrderStateDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        cursor.check(
            order.leavesQuantity() >= 1 && order.leavesQuantity() <= order.quantity(), "its quantities are wrong");
        cursor.check((order.clientOrderId().high() | order.clientOrderId().low()) != 0, "it has no client order id");
        cursor.check(order.account() >= 0 && order.account() <= state.accounts().count(), "its account is not defined");
        cursor.check(order.traits() >>> Short.SIZE == 0, "its traits are unknown");
        final long number = order.orderId() - OrderId.of(state.bounds().partition(), 0, 0);
        final int slot = checkedSlot(number);
        final Session session = state.sessions().find(order.session());
        final Instrument traded = owner == null ? state.instruments().ofId(order.instrument()) : owner;
        cursor.check(session != null, "its session is not defined");
        cursor.check(traded != null && traded.id() == order.instrument(), "its instrument does not match");
        slab.occupy(slot, number);
        slab.owner(slot, session.slot(), traded.slot(), order.account());
        slab.clientId(slot, order.clientOrderId().high(), order.clientOrderId().low());
        slab.terms(slot, order.price(), order.quantity(), order.leavesQuantity());
        slab.restoreTraits(slot, order.traits());
        cursor.check(FieldCheck.isSide(slab.side(slot)), "its side is unknown");
        cursor.check(slab.isMarket(slot) == (order.price() == OrderTerms.NONE), "its price is wrong");
        noteSession(session, slot);
        if (slab.isAnyOf(slot, OrderSlab.SPECIAL)) {
            readSpecial(slot);
        }
        return slot;
    }

    private void readSpecial(final int slot) {
        cursor.next("SpecialOrderState", SpecialOrderStateDecoder.TEMPLATE_ID, SpecialOrderStateDecoder.BLOCK_LENGTH);
        final SpecialTerms specials = state.orders().specials();
        specials.attach(slot);
        for (int word = 0; word < SpecialTerms.WORDS; word++) {
            specials.set(slot, word, cursor.buffer().getLong(
                cursor.blockOffset() + word * Long.BYTES, SpecialOrderStateDecoder.BYTE_ORDER));
        }
        final long expiry = specials.get(slot, SpecialTerms.EXPIRE_TIME);
        if (expiry != 0 && !slab.isAnyOf(slot, OrderSlab.WITHDRAWN)) {
            state.expiries().set(state.orderId(slot), expiry);
        }
    }

    private int checkedSlot(final long number) {
        final int slot = state.has(Feature.RISING_ORDER_IDS) ? NamedFields.slot(order) : slotInId();
        cursor.check(slot >= 0 && slot < slotsUsed && !slab.isLive(slot), "its id's slot is out of range or taken");
        cursor.check(number > 0 && slab.find(number) == NONE, "its id is out of range or taken");
        return slot;
    }

    private int slotInId() {
        final int generation = OrderId.generation(order.orderId());
        cursor.check(OrderId.partition(order.orderId()) == state.bounds().partition(), "its id's partition is wrong");
        cursor.check(generation >= 1 && generation <= slab.maxGeneration(), "its id's generation is out of range");
        return OrderId.slot(order.orderId());
    }

    private void noteSession(final Session session, final int slot) {
        final int previous = order.previousOfSession();
        cursor.check(previous >= NONE && previous < slotsUsed, "the order before it is out of range");
        final int[] links = previous == NONE ? firstOfSession : nextOfSession;
        final int at = previous == NONE ? session.slot() : previous;
        cursor.check(links[at] == NONE, "another order has the same order before it");
        links[at] = slot;
    }

    private void linkSessions() {
        int linked = 0;
        for (int i = 0; i < state.sessions().count(); i++) {
            for (int slot = firstOfSession[i]; slot != NONE; slot = nextOfSession[slot]) {
                cursor.check(slab.session(slot) == i, "orders of two sessions are linked");
                cursor.check(
                    state.orders().find(i, slab.clientIdHigh(slot), slab.clientIdLow(slot)) == NONE,
                    "a client order id is a duplicate");
                state.orders().enter(slot);
                linked++;
            }
        }
        cursor.check(linked == liveOrders, "of " + liveOrders + " live orders " + linked + " are linked to sessions");
    }

    private void readFreeSlot() {
        cursor.next("FreeSlot", FreeSlotDecoder.TEMPLATE_ID, FreeSlotDecoder.BLOCK_LENGTH);
        final FreeSlotDecoder decoder = new FreeSlotDecoder();
        decoder.wrap(cursor.buffer(), cursor.blockOffset(), FreeSlotDecoder.BLOCK_LENGTH, SCHEMA_VERSION);
        final int slot = decoder.slot();
        final int generation = decoder.generation();
        cursor.check(slot >= 0 && slot < slotsUsed, "the slot is out of range");
        cursor.check(generation >= 1 && generation < slab.maxGeneration(), "the generation is out of range");
        cursor.check(!slab.isLive(slot) && slab.generation(slot) == slab.maxGeneration(), "the slot is taken");
        slab.restoreFree(slot, generation);
    }

    private static int[] filled(final int length) {
        final int[] links = new int[length];
        Arrays.fill(links, NONE);
        return links;
    }
}
