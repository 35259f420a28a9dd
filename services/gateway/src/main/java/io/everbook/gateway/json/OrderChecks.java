package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.api.Remark;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.upstream.RequestCorrelator;
import io.everbook.protocol.Reason;

import java.util.List;
import java.util.Set;

/** The checks that depend on a session's orders. {@link Submission} decides when they run. */
final class OrderChecks {
    private final ExchangeView exchange;
    private final RequestCorrelator correlator;
    private final RecentNames names;
    private final OrderLists lists;
    private final OrderJsonEncoder encoder;

    OrderChecks(
        final GatewayContext gateway, final RecentNames names, final OrderLists lists, final OrderJsonEncoder encoder) {
        exchange = gateway.exchange();
        correlator = gateway.correlator();
        this.names = names;
        this.lists = lists;
        this.encoder = encoder;
    }

    /** Called before a request with a new name is submitted. One event shows how many the session has had before. */
    void prepare(final ApiRequest call) {
        if (names.hasGap() && exchange.orderCache(call.session()).lastEvent() < 0) {
            correlator.submit(call.session(), new Remark());
        }
    }

    /** Returns the order that a request names, or null. An unknown order may be among the commands in flight. */
    Order resolve(final Submission submission, final Target target, final Set<Integer> instruments) {
        final SessionOrderCache orderCache = exchange.orderCache(submission.session());
        final Order order = target.id == 0 ? orderCache.order(target.name) : orderCache.order(target.id);
        if (order == null || !order.isLive() || target.name != null && !order.terms().hasName(target.name)) {
            submission.awaitAll();
        }
        if (order != null) {
            // An amend of one leg changes the other too.
            submission.claim(order.terms().listId() == 0 ? order.id() : order.terms().listId());
        }
        return target.in(orderCache, instruments);
    }

    /** Refuses names that are in use, and any new order for whose name there is no room. */
    void requireNew(final Submission submission, final List<String> chosen, final ApiError fault) {
        final int session = submission.session();
        final SessionOrderCache orderCache = exchange.orderCache(session);
        for (final String name : chosen) {
            final long key = RecentNames.orderKey(name);
            submission.claim(key);
            final NameWindow.Entry entry = names.of(session).find(key);
            final Order order = entry == null ? orderCache.order(name) : orderCache.order(entry.orderId());
            if (entry != null || order != null && order.isLive() && order.terms().hasName(name)) {
                throw ApiException.rejected(fault, Reason.DUPLICATE_CLIENT_ORDER_ID,
                    order == null ? summary(entry, name) : encoder.status(order));
            }
        }
        if (!chosen.isEmpty() && mayHaveUnreadNames(submission)) {
            // With so few events, the engine's own window of ids still holds all the session's orders.
            requireKnown(orderCache.lastEvent() < SessionOrderCache.KEPT);
        }
        names.requireRoom(session);
    }

    void requireNewList(final Submission submission, final String name) {
        final int session = submission.session();
        submission.claim(RecentNames.listKey(name));
        final NameWindow.Entry entry = names.of(session).find(RecentNames.listKey(name));
        final OrderLists.OrderList list = lists.find(session, name);
        if (entry != null || list != null && list.isLive()) {
            final Order first = exchange.orderCache(session).order(list == null ? entry.orderId() : list.id());
            throw ApiException.rejected(ApiError.ORDER_REJECTED, Reason.DUPLICATE_CLIENT_ORDER_ID,
                first == null ? null : encoder.status(first)).with("orderList", list != null ? encoder.list(list)
                    : Json.object("orderListId", entry.orderId(), "listClientOrderId", name));
        }
        requireKnown(!mayHaveUnreadNames(submission));
    }

    /** Refuses a request that has been carried out. A signature expires before its key is forgotten. */
    void requireNewRequest(final Submission submission, final long key, final String identity) {
        ApiError.ORDER_REJECTED.unless(names.of(submission.session()).find(key) == null,
            "Duplicate request sent: one with the same " + identity + " has been carried out.");
        requireKnown(!mayHaveUnreadNames(submission));
        names.requireRoom(submission.session());
    }

    private boolean mayHaveUnreadNames(final Submission submission) {
        final boolean may = names.hasGap() && exchange.orderCache(submission.session()).hasForgotten();
        if (may) {
            submission.awaitAll();
        }
        return may;
    }

    private static void requireKnown(final boolean isKnown) {
        ApiError.UNAVAILABLE.unless(isKnown, "Not submitted: this gateway has read less than 5 minutes of the journal,"
            + " and could not recognise a retry. Use another gateway, or wait.");
    }

    /** Returns the error for an order that was not found. It denies the order's existence only if that is certain. */
    ApiException notFound(final int session, final Target target, final Set<Integer> instruments) {
        final NameWindow.Entry entry = target.id == 0 ? names.of(session).find(RecentNames.orderKey(target.name))
            : names.of(session).findOrder(target.id);
        return entry == null || !instruments.contains(entry.instrument()) ? unknown(session, "Order")
            : ApiError.ARCHIVED.of("Order was accepted, but its details are no longer kept.")
                .with("order", summary(entry, target.id == 0 ? target.name : null));
    }

    ApiException listNotFound(final int session, final Target target) {
        final NameWindow.Entry entry = target.id == 0 ? names.of(session).find(RecentNames.listKey(target.name))
            : names.of(session).findOrder(target.id);
        return entry == null || exchange.orderCache(session).order(entry.orderId()) != null
            ? unknown(session, "Order list")
            : ApiError.ARCHIVED.of("The details of this id are no longer kept.")
                .with("orderList", Json.object("orderListId", entry.orderId()));
    }

    private ApiException unknown(final int session, final String what) {
        final long sinceNs = names.completeSinceNs(session);
        return sinceNs == 0 || !exchange.orderCache(session).hasForgotten()
            ? ApiError.NO_SUCH_ORDER.of(what + " does not exist.")
            : ApiError.ARCHIVED.of(what + " was not found. None with this id was accepted after data.completeSince;"
                + " older ones are no longer all kept.").with("completeSince", Json.time(sinceNs));
    }

    private JsonObject summary(final NameWindow.Entry entry, final String name) {
        final Symbol symbol = exchange.symbols().of(entry.instrument());
        final JsonObject summary = Json.object("symbol", symbol.pair(), "orderId", entry.orderId());
        if (name != null) {
            summary.addProperty("clientOrderId", name);
        }
        return entry.status() == null ? summary : Json.with(summary,
            "executedQty", symbol.quantity().of(entry.executed()), "status", entry.status().name());
    }
}
