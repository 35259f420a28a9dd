package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NotInlined;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.engine.trade.OrderLists;
import io.everbook.engine.trade.OrderRun;
import io.everbook.engine.trade.Reserves;
import io.everbook.engine.trade.TradeHandler;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;

/**
 * Amends orders by CME's priority rules (AMD-1, AMD-2). A price change or a quantity increase loses priority and may
 * trade; other changes keep priority. A rejected amendment leaves the order unchanged.
 */
public final class OrderAmend {
    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final OrderFinder finder;
    private final AmendCheck check;
    private final Reserves reserves;
    private final OrderCloser closer;
    private final OrderRun run;
    private final TradeHandler tradeHandler;
    private final Activations activations;
    private final EventPublisher publisher;
    private final SpecialPublisher specialEvents;
    private final AmendOrderDecoder plain = new AmendOrderDecoder();
    private final AmendSpecialOrderDecoder special = new AmendSpecialOrderDecoder();
    private final Amendment to;

    public OrderAmend(
        final EngineState state,
        final OrderFinder finder,
        final PreTradeRiskCheck riskCheck,
        final OrderCloser closer,
        final OrderRun run,
        final TradeHandler tradeHandler,
        final Activations activations,
        final EventPublisher publisher,
        final SpecialPublisher specialEvents) {
        this.state = state;
        final Orders orders = state.orders();
        this.slab = orders.slab();
        this.specials = orders.specials();
        this.finder = finder;
        this.check = new AmendCheck(state, run.matcher(), riskCheck);
        this.reserves = riskCheck.reserves();
        this.closer = closer;
        this.run = run;
        this.tradeHandler = tradeHandler;
        this.activations = activations;
        this.publisher = publisher;
        this.specialEvents = specialEvents;
        to = new Amendment(orders);
    }

    /** Amends an order. A quantity at or below the executed quantity cancels it. */
    @NotInlined
    public Reason amend(final IncomingCommand command) {
        final int order = finder.find(command);
        final Reason reason = finder.fault(command, order);
        if (reason != Reason.NONE) {
            return reason;
        }
        plain.wrap(command.buffer(), command.bodyOffset(), AmendOrderDecoder.BLOCK_LENGTH, command.version());
        to.decode(plain, order);
        return amend(command, order);
    }

    /** Changes stop, peak, expiry, type and time in force as well. */
    public Reason amendSpecial(final IncomingCommand command) {
        final int order = finder.find(command);
        final Reason reason = finder.fault(command, order);
        if (reason != Reason.NONE) {
            return reason;
        }
        special.wrap(command.buffer(), command.bodyOffset(), AmendSpecialOrderDecoder.BLOCK_LENGTH, command.version());
        to.decode(special, order);
        return amend(command, order);
    }

    private Reason amend(final IncomingCommand command, final int order) {
        final Instrument instrument = state.instruments().at(slab.instrument(order));
        final Reason reason = check.fault(command.session(), instrument, order, to);
        if (reason == Reason.NONE) {
            if (to.quantity <= slab.executed(order)) {
                closer.respond(order, EndReason.AMENDED_BELOW_EXECUTED);
            } else {
                check.confirm(instrument);
                change(command, instrument, order);
            }
            activations.finish(instrument);
        }
        return reason;
    }

    private void change(final IncomingCommand command, final Instrument instrument, final int order) {
        command.orderId(state.orderId(order));
        if (to.renames()) {
            closer.rename(order, to.clientIdHigh, to.clientIdLow);
        }
        slab.timeInForce(order, to.timeInForce);
        if (slab.isAnyOf(order, OrderSlab.PARKED)) {
            changeParked(instrument, order);
            publishAmended(command, order, !to.stopChanges, true);
            changePartner(command, instrument, order);
        } else if (to.priceChanges || to.grows) {
            reenter(command, instrument, order);
        } else {
            changeTerms(order);
            tradeHandler.lower(instrument, order, to.quantity);
            publishAmended(command, order, true, true);
            changePartner(command, instrument, order);
        }
    }

    private void changeParked(final Instrument instrument, final int order) {
        instrument.stops().remove(order);
        changeTerms(order);
        slab.clear(order, OrderSlab.MARKET);
        slab.set(order, to.price == OrderTerms.NONE ? OrderSlab.MARKET : 0);
        instrument.book().change(order, to.price, to.quantity);
        if (to.stopChanges) {
            specials.unflag(order, SpecialTerms.WAITS);
            specials.set(order, SpecialTerms.ENTRY, state.takeEntryNumber());
            instrument.book().unpark(order);
            instrument.book().park(order);
        }
        if (OrderTerms.isStop(to.type) && closer.lists().role(order) != OrderLists.PENDING) {
            instrument.stops().add(order);
        }
    }

    private void changeTerms(final int order) {
        if (slab.isAnyOf(order, OrderSlab.SPECIAL)) {
            specials.set(order, SpecialTerms.STOP_PRICE, to.stopPrice);
            specials.set(order, SpecialTerms.DISPLAY, to.displayQuantity);
            specials.set(order, SpecialTerms.PROTECTION, to.protection);
            specials.set(order, SpecialTerms.TYPE, to.type);
            if (to.protection == OrderTerms.NONE) {
                specials.set(order, SpecialTerms.RESTS, 0);
            }
            changeExpiry(order);
        }
    }

    private void changeExpiry(final int order) {
        if (to.expireTimeNs != specials.get(order, SpecialTerms.EXPIRE_TIME)) {
            specials.set(order, SpecialTerms.EXPIRE_TIME, to.expireTimeNs);
            state.expiries().remove(state.orderId(order));
            if (to.timeInForce == TimeInForce.GTD.value()) {
                state.expiries().set(state.orderId(order), to.expireTimeNs);
            }
        }
    }

    private void reenter(final IncomingCommand command, final Instrument instrument, final int order) {
        instrument.book().remove(order);
        changeTerms(order);
        slab.terms(order, to.price, to.quantity, to.quantity - slab.executed(order));
        if (specials.has(order, SpecialTerms.FOLLOWS | SpecialTerms.REDUCES)) {
            renewEntry(instrument, order);
        }
        publishAmended(command, order, false, true);
        changePartner(command, instrument, order);
        if (instrument.isMatching()) {
            run.run(instrument, order, OrderTerms.NONE);
        } else {
            run.rest(instrument, order);
        }
    }

    private void renewEntry(final Instrument instrument, final int order) {
        specials.set(order, SpecialTerms.ENTRY, state.takeEntryNumber());
        if (specials.has(order, SpecialTerms.FOLLOWS)) {
            instrument.followers().remove(order);
            instrument.followers().add(order);
        }
    }

    /** Both orders of a pair have the same quantity (OCO-1). */
    private void changePartner(final IncomingCommand command, final Instrument instrument, final int order) {
        final int partner =
            slab.isAnyOf(order, OrderSlab.SPECIAL) ? closer.lists().partner(order) : OrderSlab.NONE;
        if (partner == OrderSlab.NONE || !to.quantityChanges) {
            return;
        }
        if (slab.isAnyOf(partner, OrderSlab.PARKED)) {
            instrument.book().change(partner, slab.price(partner), to.quantity);
            publishAmended(command, partner, true, false);
        } else if (keepsItsPlace(partner)) {
            tradeHandler.lower(instrument, partner, to.quantity);
            publishAmended(command, partner, true, false);
        } else {
            instrument.book().remove(partner);
            slab.terms(partner, slab.price(partner), to.quantity, to.quantity - slab.executed(partner));
            publishAmended(command, partner, false, false);
            run.rest(instrument, partner);
        }
    }

    /** The other leg may already have the new quantity, because DECREMENT reduces only one leg of a pair. */
    private boolean keepsItsPlace(final int partner) {
        final long before = slab.quantity(partner);
        return to.quantity < before || to.quantity == before && state.has(Feature.UNCHANGED_LEGS_STAY);
    }

    private void publishAmended(
        final IncomingCommand command, final int order, final boolean priorityKept, final boolean terminal) {
        reserves.reprice(order);
        publisher.amended(command, order, priorityKept, terminal);
        if (slab.isAnyOf(order, OrderSlab.SPECIAL)) {
            specialEvents.instructions(order, Contingency.NULL_VAL);
        }
    }
}
