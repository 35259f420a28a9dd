package io.everbook.engine.extension.host;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.extension.host.Request.Kind;
import io.everbook.engine.extension.store.ExtensionState;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.Arrays;

/**
 * Validates the requests of a call and holds them until it has committed (EXT-7). An extension therefore never runs
 * inside its own order, and never sees a book change.
 */
public final class Requests {
    private final EngineState state;
    private final Request[] all = new Request[ExtensionHost.MAX_REQUESTS];
    private final Request candidate = new Request();
    private Checks checks;
    private int sender;
    private int senderAccount;
    private int count;

    Requests(final EngineState state) {
        this.state = state;
        Arrays.setAll(all, place -> new Request());
    }

    /** The checks of the order path, which change nothing. */
    public interface Checks {
        /** {@return NONE, or why the account cannot have such an order; an ordinary one needs fees and disk space} */
        Reason fundsFault(Instrument instrument, int account, int side, long price, long quantity, boolean isOrdinary);

        /** {@return NONE, or why a customer could not enter the order, as far as that is known during a call} */
        Reason entryFault(Request order);
    }

    public void checkWith(final Checks given) {
        checks = given;
    }

    void sentBy(final int session, final int account) {
        sender = session;
        senderAccount = account;
    }

    /** Empties the queue and returns its former length. The requests stay readable until the next one is made. */
    public int drain() {
        final int drained = count;
        count = 0;
        return drained;
    }

    /** {@return a drained request} */
    public Request at(final int place) {
        return all[place];
    }

    /** Whether this call has asked to own an instrument that has no owner. */
    boolean claims(final Instrument instrument) {
        return isChanging(instrument);
    }

    Reason own(final ExtensionState extension, final Instrument instrument, final boolean clears) {
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (instrument.ownership() != null || claims(instrument)) {
            return Reason.ALREADY_DEFINED;
        }
        if (instrument.isFrozen() || state.withdrawn().count() > 0) {
            return Reason.BUSY;
        }
        if (instrument.rules().quoteAsset() == 0 || clears && !canBeCleared(instrument)) {
            return Reason.INVALID_COMBINATION;
        }
        if (extension.instruments().size() + count(Kind.OWN) >= ExtensionHost.MAX_INSTRUMENTS) {
            return Reason.TOO_MANY;
        }
        add(Kind.OWN, instrument).clears = clears;
        return Reason.NONE;
    }

    private static boolean canBeCleared(final Instrument instrument) {
        return instrument.lastTradeId() == 0 && instrument.book().isEmpty() && instrument.filters().minPrice() > 0
            && instrument.rules().allocation() == Allocation.FIFO && ListingView.lotValue(instrument) > 0;
    }

    void setPrices(final Instrument instrument, final long mark, final long index) {
        if (mark < 1 || index < 1) {
            throw new IllegalArgumentException("the mark and index must be above 0, but are " + mark + " and " + index);
        }
        final Request request = add(Kind.PRICES, instrument);
        request.price = mark;
        request.index = index;
    }

    void cancelOrders(final Instrument instrument, final int account, final EndReason reason) {
        if (reason != EndReason.LIQUIDATION && reason != EndReason.INSUFFICIENT_BALANCE
            && reason != EndReason.EXTENSION) {
            throw new IllegalArgumentException("an extension cannot cancel orders with the reason " + reason);
        }
        if (count(Kind.CANCEL) > 0) {
            throw new IllegalStateException("a call can cancel orders only once");
        }
        final Request request = add(Kind.CANCEL, instrument);
        request.account = account;
        request.reason = reason;
    }

    Reason enterOrder(
        final Instrument instrument,
        final int account,
        final Side side,
        final long price,
        final long quantity,
        final TimeInForce timeInForce,
        final int tag) {
        if (!state.has(Feature.ORDINARY_EXTENSION_ORDERS)) {
            return forceOrder(instrument, account, side, price, quantity, timeInForce, tag);
        }
        Reason reason =
            isOrder(side, timeInForce) ? termsFault(instrument, price, quantity, tag) : Reason.INVALID_FIELD;
        if (reason == Reason.NONE) {
            candidate.instrument = instrument;
            reason = checks.entryFault(order(terms(candidate, account, price, quantity, tag, true), side, timeInForce));
        }
        if (reason == Reason.NONE) {
            order(terms(add(Kind.ORDER, instrument), account, price, quantity, tag, true), side, timeInForce);
        }
        return reason;
    }

    private static boolean isOrder(final Side side, final TimeInForce timeInForce) {
        return (side == Side.BUY || side == Side.SELL)
            && (timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.GTC);
    }

    Reason forceOrder(
        final Instrument instrument,
        final int account,
        final Side side,
        final long price,
        final long quantity,
        final TimeInForce timeInForce,
        final int tag) {
        if (!isOrder(side, timeInForce)) {
            return Reason.INVALID_FIELD;
        }
        Reason reason = termsFault(instrument, price, quantity, tag);
        if (reason == Reason.NONE) {
            reason = bookFault(instrument, price);
        }
        if (reason == Reason.NONE) {
            reason = accountFault(instrument, account, side, price, quantity, false);
        }
        if (reason == Reason.NONE && timeInForce == TimeInForce.GTC) {
            reason = restingFault(instrument, account);
        }
        if (reason == Reason.NONE) {
            order(terms(add(Kind.ORDER, instrument), account, price, quantity, tag, false), side, timeInForce);
        }
        return reason;
    }

    private static Reason bookFault(final Instrument instrument, final long price) {
        if (instrument.state() != InstrumentState.CONTINUOUS && instrument.state() != InstrumentState.LIMIT_ONLY) {
            return Reason.WRONG_STATE;
        }
        return instrument.tickFault(price) == Reason.NONE ? instrument.priceFault(price) : Reason.PRICE_OFF_TICK;
    }

    private Reason restingFault(final Instrument instrument, final int account) {
        if (state.ledger().allPositions().isFull(account, instrument.id())) {
            return Reason.TOO_MANY_OPEN_ORDERS;
        }
        return hasRoomFor(1) ? Reason.NONE : Reason.TOO_MANY;
    }

    /** Earlier orders of the call may rest or be paused. The orders of a trade end at once. */
    private boolean hasRoomFor(final int resting) {
        return state.slab().hasRoomFor(count(Kind.ORDER) + resting + state.extensions().spareOrders());
    }

    Reason bookTrade(
        final Instrument instrument, final int buyer, final int seller, final long price, final long quantity,
        final int tag) {
        final boolean isOrdinary = state.has(Feature.ORDINARY_EXTENSION_ORDERS) && !instrument.isCleared();
        Reason reason = price < 1 ? Reason.INVALID_FIELD : termsFault(instrument, price, quantity, tag);
        if (reason == Reason.NONE) {
            reason = accountFault(instrument, buyer, Side.BUY, price, quantity, isOrdinary);
        }
        if (reason == Reason.NONE) {
            reason = accountFault(instrument, seller, Side.SELL, price, quantity, isOrdinary);
        }
        if (reason == Reason.NONE && !instrument.isCleared() && !(isEnabled(buyer) && isEnabled(seller))) {
            reason = Reason.ACCOUNT_DISABLED;
        }
        if (reason == Reason.NONE) {
            terms(add(Kind.TRADE, instrument), buyer, price, quantity, tag, isOrdinary).seller = seller;
        }
        return reason;
    }

    private boolean isEnabled(final int account) {
        return state.accounts().isEnabled(state.accounts().keyOf(account));
    }

    private Reason termsFault(final Instrument instrument, final long price, final long quantity, final int tag) {
        if (instrument.isRemoved()) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (instrument.isFrozen() || isChanging(instrument)) {
            return Reason.BUSY;
        }
        if (quantity < 1 || tag < 1 || price == InstrumentRules.NO_PRICE) {
            return Reason.INVALID_FIELD;
        }
        if (!hasRoomFor(0)) {
            return Reason.TOO_MANY;
        }
        if (instrument.lotFault(quantity) != Reason.NONE) {
            return Reason.QUANTITY_OFF_LOT;
        }
        // A cleared position moves no base asset, so it can grow beyond any balance in it and must still be closed.
        return instrument.isCleared() && Math.abs(instrument.terms().quote().units(price, quantity)) < Long.MAX_VALUE
            ? Reason.NONE : instrument.notionalFault(price, quantity);
    }

    private Reason accountFault(
        final Instrument instrument, final int account, final Side side, final long price, final long quantity,
        final boolean isOrdinary) {
        if (state.accounts().keyOf(account) == Accounts.NONE) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        if (instrument.isCleared()) {
            return Reason.NONE;
        }
        final Reason reason = checks.fundsFault(instrument, account, side.value(), price, quantity, isOrdinary);
        final boolean fits = fits(account, instrument.rules().baseAsset(), instrument.terms().base().units(1, quantity))
            && fits(account, instrument.rules().quoteAsset(), instrument.terms().quote().units(price, quantity));
        return reason != Reason.NONE || fits ? reason : Reason.AMOUNT_OVERFLOW;
    }

    /** No range limits a request, and a balance near 63 bits would make trades in other instruments overflow. */
    private boolean fits(final int account, final int asset, final long amount) {
        return asset == 0 || Math.abs(state.ledger().balances().balance(account, asset))
            <= ExtensionPostings.MAX_BALANCE - Math.abs(amount);
    }

    /** Whether an earlier request may leave the instrument frozen, in another state or with another owner. */
    private boolean isChanging(final Instrument instrument) {
        for (int place = 0; place < count; place++) {
            if (all[place].instrument == instrument && all[place].kind != Kind.CANCEL) {
                return true;
            }
        }
        return false;
    }

    private int count(final Kind kind) {
        int found = 0;
        for (int place = 0; place < count; place++) {
            found += all[place].kind == kind ? 1 : 0;
        }
        return found;
    }

    private static Request order(final Request request, final Side side, final TimeInForce timeInForce) {
        request.side = side;
        request.timeInForce = timeInForce;
        return request;
    }

    private Request terms(
        final Request request, final int account, final long price, final long quantity, final int tag,
        final boolean isOrdinary) {
        request.isOrdinary = isOrdinary;
        request.sender = sender;
        request.senderAccount = senderAccount;
        request.account = account;
        request.price = price;
        request.quantity = quantity;
        request.tag = tag;
        return request;
    }

    private Request add(final Kind kind, final Instrument instrument) {
        if (count == all.length) {
            throw new IllegalStateException("a call can make at most " + count + " requests");
        }
        all[count].kind = kind;
        all[count].instrument = instrument;
        return all[count++];
    }
}
