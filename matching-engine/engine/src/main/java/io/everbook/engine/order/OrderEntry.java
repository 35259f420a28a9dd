package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NotInlined;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderRun;
import io.everbook.engine.trade.Reserves;
import io.everbook.engine.trade.TiedOrders;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.Reason;

/**
 * Enters new orders. An order is validated (SEQ-2) and accepted, and then matches, rests or is parked, according to its
 * terms and the instrument's state.
 */
public final class OrderEntry {
    private final EngineState state;
    private final Orders orders;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final EntryCheck check;
    private final AmountQuantity amounts;
    private final OrderRun run;
    private final Activations activations;
    private final TiedOrders ties;
    private final Reserves reserves;
    private final EventPublisher publisher;
    private final SpecialPublisher specialEvents;
    private final NewSpecialOrderDecoder special = new NewSpecialOrderDecoder();
    private final OrderTerms plain = OrderTerms.plain();
    private final OrderTerms terms = new OrderTerms();

    public OrderEntry(
        final EngineState state,
        final EntryCheck check,
        final AmountQuantity amounts,
        final OrderRun run,
        final Activations activations,
        final TiedOrders ties,
        final Reserves reserves,
        final EventPublisher publisher,
        final SpecialPublisher specialEvents) {
        this.state = state;
        this.orders = state.orders();
        this.slab = orders.slab();
        this.specials = orders.specials();
        this.check = check;
        this.amounts = amounts;
        this.run = run;
        this.activations = activations;
        this.ties = ties;
        this.reserves = reserves;
        this.publisher = publisher;
        this.specialEvents = specialEvents;
    }

    /** Enters a NewOrder. This is the engine's hot path. */
    public Reason enter(final IncomingCommand command) {
        plain.decode(command);
        return enterTerms(command, plain);
    }

    /** Enters a NewSpecialOrder, on the same code path with additional terms. */
    public Reason enterSpecial(final IncomingCommand command) {
        special.wrap(command.buffer(), command.bodyOffset(), NewSpecialOrderDecoder.BLOCK_LENGTH, command.version());
        terms.decode(special, state.has(Feature.POSITION_ORDERS));
        return enterTerms(command, terms);
    }

    @NotInlined
    private Reason enterTerms(final IncomingCommand command, final OrderTerms terms) {
        if (check.publishIfRepeat(command, terms)) {
            return Reason.DUPLICATE_CLIENT_ORDER_ID;
        }
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        final Reason reason = check.fault(command.session(), instrument, terms);
        if (reason == Reason.NONE) {
            check.confirm(instrument);
            accept(command, instrument, terms);
        }
        return reason;
    }

    /** Acknowledges an order that has passed its checks, and runs or parks it. */
    @NotInlined
    void accept(final IncomingCommand command, final Instrument instrument, final OrderTerms terms) {
        if (terms.isByAmount()) {
            terms.quantity = amounts.quantity(command.session(), instrument, terms);
        } else if (terms.isWhole()) {
            ties.cancelPredecessor(instrument, terms);
        }
        final int order = allocate(command.session(), instrument, terms);
        check.reserve(instrument, order, terms);
        command.orderId(state.orderId(order));
        publisher.accepted(command, instrument, order, terms, true);
        if (terms.isSpecial()) {
            specialEvents.instructions(order, Contingency.NULL_VAL);
        }
        begin(instrument, order);
        activations.finish(instrument);
    }

    /** Gives an order its slot and its terms, and starts tracking its reserve. */
    int create(final Session owner, final Instrument instrument, final OrderTerms entered) {
        final int order = allocate(owner, instrument, entered);
        reserves.enter(order);
        return order;
    }

    private int allocate(final Session owner, final Instrument instrument, final OrderTerms entered) {
        final int order = slab.allocate();
        final long row = slab.editRow(order);
        OrderRow.traits(row, entered.side, entered.timeInForce,
            (entered.isPostOnly() ? OrderSlab.POST_ONLY : 0)
                | (entered.isQuote() ? OrderSlab.QUOTE : 0)
                | (entered.price == OrderTerms.NONE ? OrderSlab.MARKET : 0));
        OrderRow.owner(row, owner.slot(), instrument.slot(), entered.accountKey);
        OrderRow.clientId(row, entered.clientIdHigh, entered.clientIdLow);
        OrderRow.terms(row, entered.price, entered.quantity, entered.quantity);
        orders.enter(order, owner.slot(), entered.nameHash);
        if (entered.isSpecial()) {
            createSpecial(order, entered);
            bindToMarket(instrument, order, entered);
        }
        return order;
    }

    private void createSpecial(final int order, final OrderTerms entered) {
        specials.attach(order);
        specials.set(order, SpecialTerms.TYPE, entered.type);
        specials.set(order, SpecialTerms.STOP_PRICE, entered.stopPrice);
        specials.set(order, SpecialTerms.DISPLAY, entered.displayQuantity);
        specials.set(order, SpecialTerms.MIN_QUANTITY, entered.minQuantity);
        specials.set(order, SpecialTerms.EXPIRE_TIME, entered.expireTimeNs);
        specials.set(order, SpecialTerms.QUOTE_AMOUNT, entered.quoteAmount);
        specials.set(order, SpecialTerms.PROTECTION, entered.protection);
        specials.set(order, SpecialTerms.TRAILING, entered.trailing);
        specials.set(order, SpecialTerms.SELF_TRADE, entered.selfTrade);
        specials.set(order, SpecialTerms.RESTS, entered.restsAtProtection() ? 1 : 0);
        if (entered.expireTimeNs != 0) {
            state.expiries().set(state.orderId(order), entered.expireTimeNs);
        }
    }

    /** Prepares an order that depends on a position, the book or the last trade. */
    private void bindToMarket(final Instrument instrument, final int order, final OrderTerms entered) {
        specials.flag(order, entered.trigger());
        if (entered.isReduceOnly() || entered.follows()) {
            specials.set(order, SpecialTerms.ENTRY, state.takeEntryNumber());
        }
        if (entered.isReduceOnly()) {
            specials.flag(order, SpecialTerms.REDUCES | TiedOrders.flags(entered));
        }
        if (entered.follows()) {
            specials.flag(order, SpecialTerms.FOLLOWS);
            specials.set(order, SpecialTerms.PEG_PRICE, entered.pegPrice);
            specials.set(order, SpecialTerms.PEG_OFFSET, entered.pegOffset);
            specials.set(order, SpecialTerms.PEG_LIMIT, entered.pegLimit);
            instrument.followers().add(order);
        }
        if (entered.isTrailing() && state.has(Feature.VENUE_RULES)) {
            final long price = instrument.triggerPrice(entered.trigger());
            instrument.stops().beginTrail(order, entered.trigger() == 0 ? instrument.lastPrice() : price, price);
        }
    }

    /** An accepted order waits for a trade, joins an auction, or runs. */
    void begin(final Instrument instrument, final int order) {
        if (isStop(order)) {
            arm(instrument, order);
        } else if (instrument.isCollecting()) {
            run.rest(instrument, order);
        } else {
            run.run(instrument, order, OrderTerms.NONE);
        }
    }

    private void arm(final Instrument instrument, final int order) {
        park(instrument, order);
        instrument.stops().add(order);
    }

    /** Keeps an order off the book. */
    void park(final Instrument instrument, final int order) {
        specials.set(order, SpecialTerms.ENTRY, state.takeEntryNumber());
        instrument.book().park(order);
    }

    private boolean isStop(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL)
            && OrderTerms.isStop((int) specials.get(order, SpecialTerms.TYPE));
    }
}
