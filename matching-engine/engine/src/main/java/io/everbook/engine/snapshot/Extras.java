package io.everbook.engine.snapshot;

import io.everbook.api.ParticipantKey;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Book;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Ownership;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.book.Stops;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.session.ClientIdWindow;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.Sessions;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Reopening;
import io.everbook.engine.state.Timer;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.Words;
import io.everbook.protocol.Side;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Serialises the optional state of instruments, orders and sessions that exists from logic version 4 on. Each entry has
 * a kind, a slot and its words. Without entries, the hash and the snapshot equal those of older builds.
 */
final class Extras {
    private static final int END = 0;
    private static final int TERMS = 1;
    private static final int TOPS = 2;
    private static final int FLAGS = 3;
    private static final int CREDIT = 4;
    private static final int CLIENT_IDS = 5;
    private static final int REOPENING = 6;
    private static final int SUCCESSION = 7;
    private static final int WORK = 8;
    private static final int ASSET = 9;
    private static final int DIRECTORY = 11;
    private static final int OVERDUE_KEY = 15;
    private static final int TIED_SWITCH = 16;
    private static final int CUSTODY = 17;
    private static final int SAFE_MARK = 18;
    private static final int REVOKED_KEYS = 19;
    private static final int EXTENSIONS = 20;
    private static final int EXTENSION_POSITIONS = 21;
    private static final int AUCTION_BOUNDS = 27;
    private static final int DISK_SHORTAGE = 30;
    private static final int KEY_RECOVERY = 31;
    private static final int ORDER_TAG = 40;
    private static final int ORDER_REPORTS = 41;
    private static final int ORDER_NUMBERS = 42;
    private static final int PRICE_TESTS = 43;
    private static final int EXCESS_REQUESTS = 44;
    private static final int ANY_FLAG = -1;
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final OrderFunds funds;
    private final SettingExtras settings;

    Extras(final EngineState state) {
        this.state = state;
        slab = state.slab();
        specials = state.orders().specials();
        funds = state.ledger().funds();
        settings = new SettingExtras(state);
    }

    boolean areThere() {
        if (state.extensions().count() > 0 || slab.nextNumber() > 1) {
            return true;
        }
        final int[] words = {0};
        write(word -> words[0]++);
        return words[0] > 1;
    }

    void write(final LongConsumer out) {
        writeBooks(out);
        writeSessions(out);
        out.accept(END);
    }

    /** If the risk policy has positions, the ledger writes them all. */
    private void writeExtensions(final LongConsumer out) {
        out.accept(EXTENSIONS);
        state.extensions().write(out);
        if (state.ledger().positions() == null) {
            out.accept(EXTENSION_POSITIONS);
            state.ledger().allPositions().write(out);
        }
        for (int place = 0; place < state.extensions().count(); place++) {
            if (!state.extensions().at(place).reports().queue().isEmpty()) {
                state.extensions().at(place).reports().queue().write(begin(ORDER_REPORTS, place, out));
            }
        }
    }

    void writeBooks(final LongConsumer out) {
        if (state.has(Feature.ASSETS)) {
            state.ledger().assets().write(ASSET, out);
        }
        if (slab.nextNumber() > 1) {
            out.accept(ORDER_NUMBERS);
            out.accept(slab.firstNumber());
            out.accept(slab.nextNumber());
        }
        if (state.directory().isUsed()) {
            out.accept(DIRECTORY);
            state.directory().write(out);
        }
        if (state.ledger().custody().isUsed()) {
            out.accept(CUSTODY);
            state.ledger().custody().write(out);
        }
        if (state.ledger().custody().withdrawals().hasExcess()) {
            out.accept(EXCESS_REQUESTS);
            state.ledger().custody().withdrawals().writeExcess(out);
        }
        settings.writeAccounts(out);
        if (state.extensions().count() > 0) {
            writeExtensions(out);
        }
        for (int i = 0; i < state.instruments().count(); i++) {
            writeInstrument(state.instruments().at(i), out);
        }
        for (int order = 0; order < slab.used(); order++) {
            if (slab.isLive(order)) {
                writeOrder(order, out);
            }
        }
    }

    private void writeInstrument(final Instrument instrument, final LongConsumer out) {
        if (instrument.hasTerms()) {
            instrument.terms().write(begin(TERMS, instrument.slot(), out));
        }
        settings.write(instrument, out);
        if (instrument.ownership() != null && instrument.ownership().tests().isUsed()) {
            instrument.ownership().tests().write(begin(PRICE_TESTS, instrument.slot(), out));
        }
        if (instrument.auctionBounds().isUsed()) {
            instrument.auctionBounds().write(begin(AUCTION_BOUNDS, instrument.slot(), out));
        }
        if (state.reopening(instrument) != null) {
            state.reopening(instrument).write(begin(REOPENING, instrument.slot(), out));
        }
        final Book book = instrument.book();
        if ((book.side(BUY).top() | book.side(SELL).top()) != 0) {
            begin(TOPS, instrument.slot(), out).accept(book.side(BUY).top());
            out.accept(book.side(SELL).top());
        }
    }

    private void writeOrder(final int order, final LongConsumer out) {
        if (specials.has(order, ANY_FLAG)) {
            begin(FLAGS, order, out);
            for (int word = SpecialTerms.WORDS; word < SpecialTerms.ROW; word++) {
                out.accept(specials.get(order, word));
            }
        }
        if (state.extensions().tagOf(order) != 0) {
            begin(ORDER_TAG, order, out).accept(state.extensions().tagOf(order));
        }
        if (funds.get(order, OrderFunds.CREDIT) != 0) {
            begin(CREDIT, order, out).accept(funds.get(order, OrderFunds.CREDIT));
        }
    }

    void writeSessions(final LongConsumer out) {
        for (int i = 0; i < state.sessions().count(); i++) {
            if (state.sessions().at(i).clientIds() != null) {
                state.sessions().at(i).clientIds().write(begin(CLIENT_IDS, i, out));
            }
            if (state.sessions().leases().idOf(state.sessions().at(i)) != 0) {
                state.sessions().leases().write(state.sessions().at(i), begin(TIED_SWITCH, i, out));
            }
        }
        if (!state.siteVersions().disks().isEmpty()) {
            out.accept(DISK_SHORTAGE);
            state.siteVersions().disks().write(out);
        }
        if (!state.access().recovery().isEmpty()) {
            out.accept(KEY_RECOVERY);
            state.access().recovery().write(out);
        }
        if (state.access().revoked().count() > 0) {
            out.accept(REVOKED_KEYS);
            state.access().revoked().write(out);
        }
        if (!state.succession().isEmpty()) {
            out.accept(SUCCESSION);
            state.succession().write(out);
        }
        if (state.ledger().custody().safeMark().isUsed()) {
            out.accept(SAFE_MARK);
            state.ledger().custody().safeMark().write(state.sessions().count(), out);
        }
        if (state.work().isPending()) {
            out.accept(WORK);
            state.work().write(out);
        }
        if (state.timers().firstNs() <= state.timeNs()) {
            writeOverdueKeys(out);
        }
    }

    /** Keys that have expired, but whose connections a record had no budget left to end. */
    private void writeOverdueKeys(final LongConsumer out) {
        for (final ParticipantKey key : state.access().keys().all()) {
            if (key.isExpired(state.timeNs()) && state.timers().contains(Timer.KEY.of(key.id()))) {
                begin(OVERDUE_KEY, key.id(), out);
            }
        }
    }

    private void readOverdueKey(final int id) {
        final ParticipantKey key = state.access().keys().find(id);
        Invariant.that(key != null, "an overdue key is not defined", id);
        state.timers().set(Timer.KEY.of(id), key.expireTimeNs());
    }

    static LongConsumer begin(final int kind, final int slot, final LongConsumer out) {
        out.accept(kind);
        out.accept(slot);
        return out;
    }

    /** The rest of the state must already be restored. */
    void read(final LongSupplier in) {
        for (int kind = kind(in); kind != END; kind = kind(in)) {
            switch (kind) {
                case TERMS -> instrument(in).terms(InstrumentTerms.read(in));
                case TOPS -> readTops(instrument(in).book(), in);
                case FLAGS -> readFlags(order(in), in);
                case CREDIT -> funds.set(order(in), OrderFunds.CREDIT, in.getAsLong());
                case REOPENING -> state.reopening(instrument(in), Reopening.read(in));
                case AUCTION_BOUNDS -> readAuctionBounds(instrument(in), in);
                case SUCCESSION -> state.succession().read(in, state.sessions().count());
                case DISK_SHORTAGE -> state.siteVersions().disks().read(in);
                case KEY_RECOVERY -> state.access().recovery().read(in);
                case REVOKED_KEYS -> state.access().revoked().read(in);
                case WORK -> state.work().read(in, state.expiries());
                case ASSET -> state.ledger().assets().read(in);
                case SettingExtras.ORDER_LIMITS, SettingExtras.COUNT_LIMITS, SettingExtras.OF_INSTRUMENT ->
                    settings.read(kind, instrument(in), in);
                case SettingExtras.OF_ACCOUNT -> settings.readAccount(in);
                case PRICE_TESTS -> readPriceTests(instrument(in).ownership(), in);
                case EXCESS_REQUESTS -> state.ledger().custody().withdrawals().readExcess(in);
                case DIRECTORY -> state.directory().read(in);
                case OVERDUE_KEY -> readOverdueKey((int) in.getAsLong());
                case CLIENT_IDS -> readClientIds(in);
                case TIED_SWITCH -> state.sessions().leases().read(session(in), in);
                case EXTENSIONS -> state.extensions().read(in, state.instruments());
                case EXTENSION_POSITIONS -> state.ledger().allPositions().read(in);
                case ORDER_TAG -> state.extensions().tag(order(in), Words.within("a tag", in, 1, Integer.MAX_VALUE));
                case ORDER_REPORTS -> state.extensions()
                    .at(Words.within("an extension", in, 0, state.extensions().count() - 1)).reports().queue().read(in);
                case ORDER_NUMBERS -> slab.numberFrom(in.getAsLong(), in.getAsLong());
                case CUSTODY -> readCustody(in);
                case SAFE_MARK -> state.ledger().custody().safeMark().read(state.sessions().count(), in);
                default -> Invariant.that(false, "the kind of an extra", kind);
            }
        }
    }

    private void readCustody(final LongSupplier in) {
        state.ledger().custody().read(in);
        state.timers().set(Timer.WITHDRAWAL.of(0), state.ledger().custody().withdrawals().nextExpiryNs());
    }

    private static void readPriceTests(final Ownership ownership, final LongSupplier in) {
        Invariant.that(ownership != null, "an instrument without an owner has prices", 0);
        ownership.tests().read(in);
    }

    private static int kind(final LongSupplier in) {
        return Words.within("the kind of an extra", in, END, Integer.MAX_VALUE);
    }

    private Instrument instrument(final LongSupplier in) {
        return state.instruments().at(Words.within("an extra's instrument", in, 0, state.instruments().count() - 1));
    }

    private Session session(final LongSupplier in) {
        return state.sessions().at(Words.within("an extra's session", in, 0, state.sessions().count() - 1));
    }

    private int order(final LongSupplier in) {
        return Words.within("an extra's order", in, 0, slab.used() - 1);
    }

    private static void readTops(final Book book, final LongSupplier in) {
        book.side(BUY).top(in.getAsLong());
        book.side(SELL).top(in.getAsLong());
    }

    private void readAuctionBounds(final Instrument instrument, final LongSupplier in) {
        instrument.auctionBounds().read(in);
        state.unplannedAuctions().set(instrument, instrument.auctionBounds().isRunning());
    }

    private void readFlags(final int order, final LongSupplier in) {
        Invariant.that(slab.isAnyOf(order, OrderSlab.SPECIAL), "an order with flags is not a special order", order);
        final Stops stops = state.instrumentOf(order).stops();
        final boolean armed = slab.isAnyOf(order, OrderSlab.PARKED) && slab.isAnyOf(order, OrderSlab.ARMED);
        // The flags decide in which direction a trailing stop waits.
        if (armed) {
            stops.remove(order);
        }
        for (int word = SpecialTerms.WORDS; word < SpecialTerms.ROW; word++) {
            specials.set(order, word, in.getAsLong());
        }
        if (armed) {
            stops.add(order);
        }
        if (specials.has(order, SpecialTerms.FOLLOWS)) {
            state.instrumentOf(order).followers().add(order);
        }
    }

    private void readClientIds(final LongSupplier in) {
        final Sessions sessions = state.sessions();
        final Session session = sessions.at(Words.within("a window's session", in, 0, sessions.count() - 1));
        sessions.keepClientIds(session, Words.within("a window's size", in, 1, ClientIdWindow.MOST));
        session.clientIds().readRows(in);
    }
}
