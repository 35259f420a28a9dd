package io.everbook.engine.order;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Stops;
import io.everbook.engine.command.FieldCheck;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderLists;
import io.everbook.engine.trade.Reserves;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.OrderLegDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;

/** Enters order lists (OCO-1, OTO-1, TPS-5). Either all legs are accepted or none is. */
public final class ListEntry {
    private static final int MOST = 3;
    private static final int GTC = TimeInForce.GTC.value();
    private static final int DAY = TimeInForce.DAY.value();

    private final EngineState state;
    private final EntryCheck check;
    private final OrderEntry entry;
    private final OrderLists lists;
    private final Activations activations;
    private final Reserves reserves;
    private final EventPublisher publisher;
    private final SpecialPublisher specialEvents;
    private final NewOrderListDecoder decoder = new NewOrderListDecoder();
    private final OrderTerms[] legs = {new OrderTerms(), new OrderTerms(), new OrderTerms()};
    private final int[] orders = new int[MOST];
    private int count;

    /** Creates and begins each leg through the entry of single orders. */
    public ListEntry(
        final EngineState state,
        final EntryCheck check,
        final OrderEntry entry,
        final OrderLists lists,
        final Activations activations,
        final Reserves reserves,
        final EventPublisher publisher,
        final SpecialPublisher specialEvents) {
        this.state = state;
        this.check = check;
        this.entry = entry;
        this.lists = lists;
        this.activations = activations;
        this.reserves = reserves;
        this.publisher = publisher;
        this.specialEvents = specialEvents;
    }

    /** Enters two or three orders, or none of them. */
    public Reason enter(final IncomingCommand command) {
        decoder.wrap(command.buffer(), command.bodyOffset(), NewOrderListDecoder.BLOCK_LENGTH, command.version());
        final Contingency contingency = decoder.contingency();
        count = FieldCheck.hasThirdLeg(decoder) ? MOST : MOST - 1;
        legs[0].decode(decoder.leg1(), decoder.account());
        legs[1].decode(decoder.leg2(), decoder.account());
        legs[2].decode(decoder.leg3(), decoder.account());
        for (int i = 0; i < count; i++) {
            if (check.publishIfRepeat(command, legs[i])) {
                return Reason.DUPLICATE_CLIENT_ORDER_ID;
            }
        }
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        final Reason reason = fault(command.session(), instrument, contingency);
        if (reason == Reason.NONE) {
            check.confirm(instrument);
            accept(command, instrument, contingency);
            begin(instrument, contingency);
            activations.finish(instrument);
        }
        return reason;
    }

    private Reason fault(final Session session, final Instrument instrument, final Contingency contingency) {
        if (!isBuiltRight(contingency)) {
            return Reason.INVALID_COMBINATION;
        }
        for (int i = 0; i < count; i++) {
            legs[i].ahead = i;
            if (i > 0 && contingency == Contingency.BRACKET) {
                legs[i].exitOf(legs[0]);
            }
            final boolean waits = i > 0 && contingency != Contingency.OCO;
            final Reason reason = waits
                ? check.pendingFault(session, instrument, legs[i])
                : check.fault(session, instrument, legs[i]);
            if (reason != Reason.NONE) {
                return reason;
            }
        }
        if (hasTwins()) {
            return Reason.DUPLICATE_CLIENT_ORDER_ID;
        }
        return check.hasRoomFor(count) ? Reason.NONE : Reason.TOO_MANY;
    }

    private boolean isBuiltRight(final Contingency contingency) {
        for (int i = 0; i < count; i++) {
            if (legs[i].timeInForce != GTC && legs[i].timeInForce != DAY) {
                return false;
            }
        }
        return switch (contingency) {
            case OCO -> isPair(legs[0], legs[1]) && isBlank(decoder.leg3());
            case OTO -> works(legs[0]) && !legs[1].isTrailing() && legs[1].type != OrderTerms.PEGGED
                && isBlank(decoder.leg3());
            case BRACKET -> works(legs[0]) && isExit(legs[1]) && (count < MOST ? isBlank(decoder.leg3())
                : isExit(legs[2]) && Stops.takesProfit(legs[1].type) && !Stops.takesProfit(legs[2].type));
            default -> works(legs[0]) && isPair(legs[1], legs[2]);
        };
    }

    private static boolean works(final OrderTerms leg) {
        return leg.type == OrderTerms.LIMIT || leg.type == OrderTerms.MARKET;
    }

    private boolean isExit(final OrderTerms leg) {
        return leg.isStop() && !leg.isTrailing() && leg.side != legs[0].side
            && (leg.quantity == 0 || leg.quantity == legs[0].quantity);
    }

    private static boolean isPair(final OrderTerms limit, final OrderTerms stop) {
        return limit.type == OrderTerms.LIMIT && stop.isStop() && !stop.isTrailing()
            && limit.side == stop.side && limit.quantity == stop.quantity;
    }

    private static boolean isBlank(final OrderLegDecoder leg) {
        for (int at = 0; at < OrderLegDecoder.ENCODED_LENGTH; at += Long.BYTES) {
            if (leg.buffer().getLong(leg.offset() + at) != 0) {
                return false;
            }
        }
        return true;
    }

    private boolean hasTwins() {
        return isTwin(legs[0], legs[1]) || count == MOST && (isTwin(legs[0], legs[2]) || isTwin(legs[1], legs[2]));
    }

    private static boolean isTwin(final OrderTerms one, final OrderTerms other) {
        return one.clientIdHigh == other.clientIdHigh && one.clientIdLow == other.clientIdLow;
    }

    private void accept(final IncomingCommand command, final Instrument instrument, final Contingency contingency) {
        for (int i = 0; i < count; i++) {
            orders[i] = entry.create(command.session(), instrument, legs[i]);
        }
        for (int i = 0; i < count; i++) {
            lists.link(orders[i], orders[(i + 1) % count]);
            final int role = i == 0 ? OrderLists.WORKING : OrderLists.PENDING;
            lists.role(orders[i], contingency == Contingency.OCO ? OrderLists.OCO : role);
        }
        for (int i = 0; i < count; i++) {
            reserves.update(orders[i]);
            publisher.accepted(command, instrument, orders[i], legs[i], i == 0);
            specialEvents.instructions(orders[i], contingency);
        }
        command.orderId(state.orderId(orders[0]));
    }

    private void begin(final Instrument instrument, final Contingency contingency) {
        for (int i = 1; i < count; i++) {
            if (contingency == Contingency.OCO) {
                entry.begin(instrument, orders[i]);
            } else {
                entry.park(instrument, orders[i]);
            }
        }
        entry.begin(instrument, orders[0]);
    }
}
