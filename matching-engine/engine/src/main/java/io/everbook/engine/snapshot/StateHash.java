package io.everbook.engine.snapshot;

import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderQueue;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.session.Connections;
import io.everbook.engine.session.Sessions;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.QuoteAndLedgerCodec;
import io.everbook.engine.table.Hasher;
import io.everbook.protocol.Side;

import java.util.function.LongConsumer;

/**
 * Hashes the whole state in a fixed field order on each call. The result does not depend on table layouts, level slots
 * or capacities. It does not allocate.
 */
public final class StateHash {
    private static final long BUSINESS = 1;
    private static final long FULL = 2;

    private final EngineState state;
    private final OrderSlab slab;
    private final Extras extras;
    private final Hasher hasher = new Hasher();
    private final LongConsumer words = hasher::add;

    /** Reads the state as it is whenever a hash is asked for. */
    public StateHash(final EngineState state) {
        this.state = state;
        this.slab = state.slab();
        extras = new Extras(state);
    }

    /** Hashes the accounts, instruments, books and slots, which a rejected command leaves unchanged. */
    public long business() {
        hasher.begin(BUSINESS);
        state.accounts().write(words);
        QuoteAndLedgerCodec.write(state, words);
        addInstruments();
        addSlots();
        extras.writeBooks(words);
        return hasher.value();
    }

    /** The business hash, and with it participants, sessions, connections, sites, counters and time. */
    public long full() {
        final long business = business();
        hasher.begin(FULL).add(business);
        hasher.add(state.sequence()).add(state.timeNs()).add(state.epoch()).add(state.nextExecutionId());
        hasher.add(state.countedLogicVersion()).add(state.termSequence());
        state.siteVersions().addTo(hasher);
        addParticipants();
        addSessions();
        addConnections();
        extras.writeSessions(words);
        state.ledger().trades().write(words);
        if (state.policies().areNamed()) {
            state.policies().writeNames(words);
        }
        if (!state.sitePolicies().isEmpty()) {
            state.sitePolicies().write(words);
        }
        if (state.access().isUsed()) {
            state.access().write(words, state.connections());
        }
        if (state.areLimitsRaised()) {
            state.limits().addTo(hasher);
        }
        return hasher.value();
    }

    private void addInstruments() {
        hasher.add(state.instruments().count());
        for (int i = 0; i < state.instruments().count(); i++) {
            final Instrument instrument = state.instruments().at(i);
            addTerms(instrument);
            addSide(instrument.book().side(Side.BUY.value()));
            addSide(instrument.book().side(Side.SELL.value()));
            addQueue(instrument.book().market(Side.BUY.value()));
            addQueue(instrument.book().market(Side.SELL.value()));
            addQueue(instrument.book().parked());
        }
    }

    private void addTerms(final Instrument instrument) {
        final Instrument.Filters filters = instrument.filters();
        hasher.add(instrument.id())
            .add(filters.tickSize()).add(filters.lotSize())
            .add(filters.minPrice()).add(filters.maxPrice())
            .add(filters.minQuantity()).add(filters.maxQuantity())
            .add(instrument.state().value())
            .add(instrument.lastTradeId()).add(instrument.lastPreventedId()).add(instrument.lastPrice())
            .add(instrument.scheduledNs()).add(instrument.scheduled().value()).add(instrument.indicativeNs())
            .add(instrument.isRemoved() ? 1 : 0);
        InstrumentRules.SETTINGS.addTo(instrument.rules(), hasher);
        instrument.breaker().addTo(hasher);
    }

    private void addSide(final BookSide side) {
        hasher.add(side.depth());
        for (int level = side.best(); level != BookSide.NONE; level = side.worseThan(level)) {
            hasher.add(side.count(level));
            for (int order = side.firstOrder(level); order != OrderSlab.NONE; order = side.orderAfter(order)) {
                addOrder(order);
            }
        }
    }

    private void addQueue(final OrderQueue queue) {
        hasher.add(queue.count());
        for (int order = queue.first(); order != OrderSlab.NONE; order = queue.after(order)) {
            addOrder(order);
        }
    }

    private void addOrder(final int order) {
        hasher.add(state.orderId(order))
            .add(slab.clientIdHigh(order)).add(slab.clientIdLow(order))
            .add(slab.price(order)).add(slab.quantity(order)).add(slab.leaves(order))
            .add(state.sessions().idAt(slab.session(order)))
            .add(slab.account(order))
            .add(slab.traits(order));
        if (slab.isAnyOf(order, OrderSlab.SPECIAL)) {
            state.orders().specials().addTo(order, hasher);
        }
    }

    private void addSlots() {
        hasher.add(state.lastEntryNumber()).add(state.lastDisplayNumber());
        state.withdrawn().addTo(hasher);
        hasher.add(slab.used()).add(slab.free());
        for (int slot = slab.firstFree(); slot != OrderSlab.NONE; slot = slab.freeAfter(slot)) {
            hasher.add((long) slot << 32 | slab.generation(slot));
        }
    }

    private void addParticipants() {
        hasher.add(state.participants().count());
        for (int i = 0; i < state.participants().count(); i++) {
            hasher.add(state.participants().at(i));
        }
    }

    private void addSessions() {
        final Sessions sessions = state.sessions();
        hasher.add(sessions.count());
        for (int i = 0; i < sessions.count(); i++) {
            sessions.at(i).addTo(hasher);
            sessions.at(i).writePolicies(words);
            final Orders all = state.orders();
            for (int order = all.firstOf(i); order != OrderSlab.NONE; order = all.nextOfPass()) {
                hasher.add(order);
            }
            hasher.add(OrderSlab.NONE);
        }
    }

    private void addConnections() {
        final Connections connections = state.connections();
        hasher.add(connections.count());
        for (int i = 0; i < connections.count(); i++) {
            hasher.add(connections.idAt(i)).add(connections.participantAt(i));
        }
    }
}
