package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.Settings;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.ClosingOnly;
import io.everbook.protocol.Reason;

/**
 * Checks a new or amended order against the limits on counts: the parts of an iceberg (ICE-3), an account's open and
 * parked orders (STP-5), its other shares (SHR-1), and the room that the order table keeps (SHR-2). It changes nothing.
 */
final class CountCheck {
    /** The part of the table that is kept for closing orders and for accounts with few orders. */
    private static final int RESERVE_DIVISOR = 32;
    /** The part that only orders can use that do not stay. */
    private static final int LAST_ROWS_DIVISOR = 1_024;
    private static final int FEW = 8;

    private final EngineState state;
    private final Orders orders;
    private final OrderSlab slab;
    private final Settings settings;
    private final ClosingOnly closing;

    CountCheck(final EngineState state) {
        this.state = state;
        orders = state.orders();
        slab = state.slab();
        settings = state.settings();
        closing = new ClosingOnly(state);
    }

    /** Before ICE-3, an iceberg with more than 1,000 parts had an invalid field. */
    boolean isPeakInvalid(final long quantity, final long displayQuantity) {
        return !state.has(Feature.ORDER_COUNT_LIMITS)
            && hasMoreParts(quantity, displayQuantity, KeyedSetting.MAX_ICEBERG_PARTS.max());
    }

    private static boolean hasMoreParts(final long quantity, final long displayQuantity, final long most) {
        return displayQuantity > 0 && quantity > 0 && (quantity - 1) / displayQuantity >= most;
    }

    /** The command adds some live orders up to this one, after those that it replaces. */
    Reason entryFault(final Session session, final Instrument instrument, final OrderTerms terms, final int added) {
        final int most = instrument.rules().maxOpenOrders();
        if (most > 0 && exceedsOpen(session, instrument, terms.accountKey, (long) most - added)) {
            return Reason.TOO_MANY_OPEN_ORDERS;
        }
        if (terms.displayQuantity > 0 && hasMoreParts(
            terms.quantity, terms.displayQuantity, instrument.setting(KeyedSetting.MAX_ICEBERG_PARTS))) {
            return Reason.TOO_MANY_ICEBERG_PARTS;
        }
        if ((terms.isStop() || terms.waits) && exceedsParked(session, instrument, terms)) {
            return Reason.TOO_MANY_PARKED_ORDERS;
        }
        if (!state.has(Feature.ACCOUNT_SHARES) || state.accounts().count() == 0 || terms.endsAtOnce(instrument)) {
            return Reason.NONE;
        }
        if (terms.accountKey != Accounts.NONE && (exceedsPegs(instrument, terms) || exceedsIcebergs(terms))) {
            return Reason.TOO_MANY_OPEN_ORDERS;
        }
        return added > 0 ? rowFault(instrument, terms, added) : Reason.NONE;
    }

    /** Counting indexes an account's orders, so it is skipped while those of all instruments are within the limit. */
    private boolean exceedsOpen(
        final Session session, final Instrument instrument, final int account, final long most) {
        return (account == Accounts.NONE || orders.heldBy(account) > most)
            && orders.countOpen(session.slot(), account, instrument.slot()) > most;
    }

    private boolean exceedsParked(final Session session, final Instrument instrument, final OrderTerms terms) {
        // The first order of a list is never parked.
        final int parked = Math.max(0, terms.ahead - 1)
            + state.instruments().parkedCounts().of(session.slot(), terms.accountKey, instrument.slot());
        return !(replacesOwn(terms) && slab.isAnyOf(terms.replaced, OrderSlab.PARKED))
            && parked >= settings.of(KeyedSetting.MAX_PARKED_ORDERS, terms.accountKey, instrument);
    }

    private boolean exceedsPegs(final Instrument instrument, final OrderTerms terms) {
        if (!terms.follows() || replacesOwn(terms) && orders.specials().has(terms.replaced, SpecialTerms.FOLLOWS)) {
            return false;
        }
        int pegs = 0;
        for (int place = 0; place < instrument.followers().count(); place++) {
            pegs += slab.account(instrument.followers().at(place)) == terms.accountKey ? 1 : 0;
        }
        return pegs >= settings.of(KeyedSetting.MAX_PEGGED_ORDERS, terms.accountKey, instrument);
    }

    private boolean exceedsIcebergs(final OrderTerms terms) {
        final KeyedSetting limit = KeyedSetting.MAX_ICEBERG_ORDERS;
        return terms.displayQuantity > 0 && !(replacesOwn(terms) && isIceberg(terms.replaced))
            && orders.specials().icebergsOf(terms.accountKey) >= settings.of(limit, terms.accountKey, limit.usual());
    }

    private boolean isIceberg(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL) && orders.specials().get(order, SpecialTerms.DISPLAY) > 0;
    }

    boolean replacesOwn(final OrderTerms terms) {
        return terms.replaced != OrderSlab.NONE && slab.account(terms.replaced) == terms.accountKey;
    }

    private Reason rowFault(final Instrument instrument, final OrderTerms terms, final int added) {
        final int size = state.limits().orders();
        final boolean hasAccount = terms.accountKey != Accounts.NONE;
        final int held = orders.heldBy(terms.accountKey) + added;
        final boolean closes = terms.isReduceOnly() && closing.closable(instrument, terms.accountKey, terms.side) > 0
            && closing.position(instrument, terms.accountKey).reducing() < FEW;
        if (hasAccount && !closes && held > settings.liveOrders(terms.accountKey, size)) {
            return Reason.TOO_MANY_OPEN_ORDERS;
        }
        final int kept = closes || hasAccount && held <= FEW ? size / LAST_ROWS_DIVISOR : size / RESERVE_DIVISOR;
        return slab.hasRoomFor(added + kept) ? Reason.NONE : Reason.TOO_MANY;
    }

    /** An iceberg that is older than the limit may still be repriced and reduced. */
    Reason amendFault(final Instrument instrument, final int order, final Amendment to) {
        final boolean mayAddParts = to.displayQuantity > 0
            && (to.grows || to.displayQuantity < orders.specials().get(order, SpecialTerms.DISPLAY));
        return mayAddParts
            && hasMoreParts(to.quantity, to.displayQuantity, instrument.setting(KeyedSetting.MAX_ICEBERG_PARTS))
            ? Reason.TOO_MANY_ICEBERG_PARTS : Reason.NONE;
    }
}
