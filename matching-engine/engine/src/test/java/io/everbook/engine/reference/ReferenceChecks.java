package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;

import java.util.List;
import java.util.function.Supplier;

import static io.everbook.engine.reference.CommandBytes.NULL;
import static io.everbook.engine.reference.ReferenceOrder.POST_ONLY;
import static io.everbook.engine.reference.ReferenceOrder.REST_AT_PROTECTION;
import static io.everbook.engine.reference.ReferenceOrder.SLIDE;

/**
 * What a new order has to pass, in order (SEQ-2).
 */
final class ReferenceChecks {
    private final ReferenceState state;
    private final ReferenceMoney money;
    private final ReferenceSizes sizes;

    ReferenceChecks(final ReferenceState state, final ReferenceMoney money, final ReferenceSizes sizes) {
        this.sizes = sizes;
        this.state = state;
        this.money = money;
    }

    /** The first of several reasons that isn't NONE. */
    @SafeVarargs
    static Reason first(final Supplier<Reason>... checks) {
        for (final Supplier<Reason> check : checks) {
            final Reason reason = check.get();
            if (reason != Reason.NONE) {
                return reason;
            }
        }
        return Reason.NONE;
    }

    static Reason when(final boolean wrong, final Reason reason) {
        return wrong ? reason : Reason.NONE;
    }

    /** Judges the orders of a command, each whole, then what concerns them together. */
    Reason entryReason(final List<ReferenceOrder> orders) {
        final long names = orders.stream().map(order -> order.clientId).distinct().count();
        return first(
            () -> eachReason(orders),
            () -> when(names < orders.size(), Reason.DUPLICATE_CLIENT_ORDER_ID),
            () -> when(state.slots.free() < orders.size(), Reason.TOO_MANY));
    }

    Reason eachReason(final List<ReferenceOrder> orders) {
        for (int i = 0; i < orders.size(); i++) {
            final Reason reason = entryReason(orders, i);
            if (reason != Reason.NONE) {
                return reason;
            }
        }
        return Reason.NONE;
    }

    /** Judges one order, whose price is fixed here where it is pegged or slides. */
    private Reason entryReason(final List<ReferenceOrder> orders, final int before) {
        final ReferenceOrder order = orders.get(before);
        return first(
            () -> when(isRefusedByState(order), Reason.WRONG_STATE),
            () -> when(state.refusesOrders, Reason.NO_SPACE),
            () -> accountReason(order.session, order.account),
            () -> when(order.clientId.isNone(), Reason.MISSING_CLIENT_ORDER_ID),
            () -> when(isNameTaken(order), Reason.DUPLICATE_CLIENT_ORDER_ID),
            () -> when(ReferenceProtection.rejects(order), Reason.MARKET_MAKER_PROTECTION),
            () -> when(hasInvalidField(order, state.timeNs) || ReferenceCounts.isPeakInvalid(state, order),
                Reason.INVALID_FIELD),
            () -> when(hasInvalidCombination(order), Reason.INVALID_COMBINATION),
            () -> when(!state.hasVenueRules() && (order.type == OrderType.PEGGED && order.price != NULL
                || order.has(REST_AT_PROTECTION) && order.type != OrderType.MARKET), Reason.INVALID_COMBINATION),
            () -> order.has(ReferenceOrder.REDUCE_ONLY) ? ReferencePositions.reason(state, order) : Reason.NONE,
            () -> order.tie == 0 ? Reason.NONE : ReferenceTies.reason(order, before),
            () -> order.type == OrderType.PEGGED ? ReferencePegs.price(order) : Reason.NONE,
            () -> slide(order),
            () -> ReferenceFilters.ofNew(order),
            () -> sizes.ofNew(order),
            () -> ReferenceSettings.closingReason(state, order),
            () -> when(before + openOrders(order) >= maxOpenOrders(order), Reason.TOO_MANY_OPEN_ORDERS),
            () -> ReferenceCounts.ofNew(state, orders.subList(0, before + 1)),
            () -> ReferenceSettings.shareReason(
                state, order, before, other -> isReplaced(other, order) || other == order.replaced),
            () -> when(!order.isMarket() && ReferenceBands.refuses(order.instrument, order.price),
                Reason.PRICE_OUTSIDE_BAND),
            () -> when(before == 0 && !order.quote && ReferenceAccounts.isThrottled(order.session, state.timeNs),
                Reason.THROTTLED),
            () -> money.entryReason(order),
            () -> when(state.slots.free() == 0, Reason.TOO_MANY),
            () -> order.pending ? Reason.NONE : marketReason(order));
    }

    Reason accountReason(final ReferenceSession session, final int id) {
        if (id == 0) {
            return when(state.limits.hasRisk(), Reason.UNKNOWN_ACCOUNT);
        }
        final ReferenceAccount account = state.accounts.get(id);
        if (account == null || account.participant != session.participant) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        return when(!account.enabled, Reason.ACCOUNT_DISABLED);
    }

    private static boolean isNameTaken(final ReferenceOrder order) {
        final ReferenceOrder holder = order.session.byClientId(order.clientId);
        return holder == null ? order.session.uses(order.clientId) : !isReplaced(holder, order);
    }

    /** Whether a live quote makes room for a new one. */
    private static boolean isReplaced(final ReferenceOrder old, final ReferenceOrder order) {
        return order.quote && old.quote && old.session == order.session && old.instrument == order.instrument;
    }

    static boolean isRefusedByState(final ReferenceOrder o) {
        final InstrumentState now = o.instrument.state;
        if (o.instrument.collects()) {
            final boolean timely = Kinds.RESTING.contains(o.timeInForce) || o.timeInForce
                == (now == InstrumentState.CLOSING_AUCTION ? TimeInForce.AT_CLOSE : TimeInForce.AT_OPEN);
            return !o.pending && (!timely || o.type == OrderType.PEGGED || o.has(POST_ONLY) || o.minQuantity != 0
                || o.quoteAmount != NULL || o.protection != NULL);
        }
        if (!o.instrument.matches()) {
            return true;
        }
        if (o.pending) {
            return false;
        }
        if (now == InstrumentState.POST_ONLY) {
            return o.type != OrderType.LIMIT && o.type != OrderType.PEGGED
                || !Kinds.RESTING.contains(o.timeInForce) || o.minQuantity != 0;
        }
        return Kinds.OF_AUCTIONS.contains(o.timeInForce)
            || now == InstrumentState.LIMIT_ONLY && Kinds.PROTECTABLE.contains(o.type);
    }

    static boolean hasInvalidField(final ReferenceOrder o, final long timeNs) {
        final boolean byAmount = o.quoteAmount != NULL;
        final boolean hasQuantity = !byAmount && o.tie != ReferenceOrder.WHOLE;
        return hasQuantity && o.quantity < 1
            || byAmount && o.quoteAmount < 1
            || Kinds.WITH_LIMIT.contains(o.type) && o.price == NULL
            || Kinds.STOPS.contains(o.type) && o.stopPrice == NULL
            || Kinds.TRAILING.contains(o.type) && (o.trailing < 1 || o.trailing > 9_999)
            || o.displayQuantity != NULL && o.displayQuantity < 0
            || o.minQuantity < 0 || hasQuantity && o.minQuantity > o.quantity
            || o.protection != NULL && o.protection < 0
            || o.type == OrderType.PEGGED && o.pegPrice == PegPrice.NULL_VAL
            || o.timeInForce == TimeInForce.GTD && o.expireTimeNs < timeNs;
    }

    static boolean hasInvalidCombination(final ReferenceOrder o) {
        final boolean market = o.type == OrderType.MARKET;
        final boolean plain = market || o.type == OrderType.LIMIT;
        final boolean pegged = o.type == OrderType.PEGGED;
        final boolean resting = Kinds.RESTING.contains(o.timeInForce);
        final boolean atOnce = o.timeInForce == TimeInForce.IOC || o.timeInForce == TimeInForce.FOK;
        final boolean ofAuction = Kinds.OF_AUCTIONS.contains(o.timeInForce);
        return o.price != NULL && !Kinds.WITH_LIMIT.contains(o.type) && !pegged
            || o.stopPrice != NULL && (plain || pegged)
            || o.trailing != 0 && !Kinds.TRAILING.contains(o.type)
            || (o.pegPrice != PegPrice.NULL_VAL || o.pegOffset != 0) && !pegged
            || o.quoteAmount != NULL && (o.quantity != NULL || !market || o.minQuantity != 0
                || o.timeInForce == TimeInForce.FOK || o.protection != NULL)
            || o.protection != NULL && !Kinds.PROTECTABLE.contains(o.type)
            || o.expireTimeNs != 0 && o.timeInForce != TimeInForce.GTD
            || market && o.timeInForce == TimeInForce.GTD
            || Kinds.isParked(o.type) && !resting
            || ofAuction && !plain
            || o.displayQuantity != NULL && !(resting && (pegged || Kinds.WITH_LIMIT.contains(o.type)))
            || o.minQuantity != 0 && (!plain && !pegged || o.timeInForce == TimeInForce.FOK || ofAuction)
            || o.has(POST_ONLY) && !(resting && (pegged || o.type == OrderType.LIMIT) && o.minQuantity == 0)
            || o.has(SLIDE) && !o.has(POST_ONLY)
            || o.has(REST_AT_PROTECTION) && (o.protection == NULL || atOnce)
            || o.has(ReferenceOrder.REDUCE_ONLY) && o.quoteAmount != NULL
            || o.tie != 0 && !Kinds.isParked(o.type)
            || o.tie == ReferenceOrder.WHOLE
                && (o.quantity != NULL || o.displayQuantity != NULL || o.protection != NULL)
            || o.has(ReferenceOrder.ON_MARK_OR_INDEX)
            || o.has(ReferenceOrder.FOLLOWS) && !(pegged && resting);
    }

    /** Fixes the price of an order that slides in front of the opposite side. */
    private static Reason slide(final ReferenceOrder order) {
        if (order.has(SLIDE) && !order.pending && wouldTrade(order)) {
            order.price = ReferencePegs.inside(order);
        }
        return Reason.NONE;
    }

    private static long maxOpenOrders(final ReferenceOrder order) {
        final int most = order.instrument.rules.maxOpenOrders();
        return most == 0 ? Long.MAX_VALUE : most;
    }

    private long openOrders(final ReferenceOrder order) {
        return state.sessions.values().stream().flatMap(session -> session.orders.stream())
            .filter(other -> !isReplaced(other, order) && other != order.replaced)
            .filter(other -> other.instrument == order.instrument && other.account == order.account
                && (order.account != 0 || other.session == order.session)).count();
    }

    private static Reason marketReason(final ReferenceOrder order) {
        final ReferenceInstrument instrument = order.instrument;
        final boolean mustNotTrade = order.has(POST_ONLY) || instrument.state == InstrumentState.POST_ONLY;
        return first(
            () -> when(order.type == OrderType.MARKET && instrument.matches()
                && instrument.opposite(order.side).isEmpty(), Reason.NO_LIQUIDITY),
            () -> when(wouldTrigger(order), Reason.WOULD_TRIGGER),
            () -> when(instrument.matches() && mustNotTrade && wouldTrade(order), Reason.POST_ONLY_WOULD_TRADE));
    }

    static boolean wouldTrigger(final ReferenceOrder order) {
        final long reference = order.instrument.reference();
        return Kinds.STOPS.contains(order.type) && reference != NULL && Trigger.fires(order, reference);
    }

    static boolean wouldTrade(final ReferenceOrder order) {
        final List<ReferenceOrder> makers = order.instrument.opposite(order.side);
        return !makers.isEmpty() && order.crosses(makers.get(0));
    }
}
