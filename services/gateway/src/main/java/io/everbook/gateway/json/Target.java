package io.everbook.gateway.json;

import io.everbook.api.CancelOrder;
import io.everbook.gateway.state.ClientIds;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.SessionOrderCache;

import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The order or list that a request names by the exchange's id, the client's id, or both. */
public final class Target {
    private static final Pattern FORCED = Pattern.compile("(?:adl_|settlement_)?autoclose-(\\d{1,18})");

    final long id;
    final String name;

    /** Reads the two parameters, of which at least one must be sent. */
    public Target(final Params params, final String idParameter, final String nameParameter) {
        id = params.whole(idParameter, 0);
        name = params.name(nameParameter, () -> null);
        if (id == 0 && name == null) {
            throw ApiError.MISSING.of("Either '" + idParameter + "' or '" + nameParameter + "' must be sent.");
        }
    }

    /** Returns the id of a forced order that the request may mean, or 0. Its client id contains that id. */
    long forcedId() {
        final Matcher forced = FORCED.matcher(Objects.toString(name, ""));
        return id != 0 || !forced.matches() ? id : Long.parseLong(forced.group(1));
    }

    /** Whether an order is a forced one, and the request names it. */
    boolean isForced(final Order order) {
        return order != null && order.isRequested() && (name == null || name.equals(order.futuresName()));
    }

    /** Returns the order, or null if it is not known. Throws if the request has its id and another name. */
    Order in(final SessionOrderCache orderCache, final Set<Integer> instruments) {
        final Order order = id == 0 ? orderCache.order(name) : orderCache.order(id);
        if (order == null || !instruments.contains(order.symbol().id())) {
            return null;
        }
        requireName(order.terms()::hasName);
        return order;
    }

    OrderLists.OrderList in(final OrderLists lists, final int session) {
        final OrderLists.OrderList list = id == 0 ? lists.find(session, name) : lists.find(session, id);
        if (list != null) {
            requireName(list.name()::equals);
        }
        return list;
    }

    boolean hasBoth() {
        return id != 0 && name != null;
    }

    void requireName(final Predicate<String> isCurrent) {
        ApiError.WRONG_CLIENT_ID.unless(!hasBoth() || isCurrent.test(name),
            "Client order ID is not correct for this order ID.");
    }

    CancelOrder cancel() {
        return id == 0 ? new CancelOrder().clientOrderId(ClientIds.of(name)) : new CancelOrder().orderId(id);
    }

    Memo memo() {
        return new Memo().add(Memo.ORIG_CL_ORD_ID, name);
    }
}
