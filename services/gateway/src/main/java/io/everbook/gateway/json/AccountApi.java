package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.engine.VenueView;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.transport.GatewayContext;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Handles the JSON queries about a customer's current orders and balances. It is used only by the gateway's thread. */
final class AccountApi {
    private final GatewayContext gateway;
    private final ExchangeView exchange;
    private final OrderChecks checks;
    private final OrderLists lists;
    private final OrderJsonEncoder encoder;
    private final HistoryApi history;

    AccountApi(
        final GatewayContext gateway, final OrderChecks checks, final OrderLists lists,
        final OrderJsonEncoder encoder, final HistoryApi history) {
        this.gateway = gateway;
        exchange = gateway.exchange();
        this.checks = checks;
        this.lists = lists;
        this.encoder = encoder;
        this.history = history;
    }

    void order(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        order(call, Map.of(symbol.id(), symbol), new Target(call.params, "orderId", "origClientOrderId"),
            OrderJsonEncoder::status);
    }

    void order(final ApiRequest call, final Map<Integer, Symbol> among, final Target target, final OrderFormat format) {
        lookUp(call, () -> {
            final Order forced = orderCache(call).order(target.forcedId());
            if (target.isForced(forced) && among.containsKey(forced.symbol().id())) {
                return encoder.encode(forced, format);
            }
            final Order order = Optional.ofNullable(target.in(orderCache(call), among.keySet()))
                .orElseThrow(() -> checks.notFound(call.session(), target, among.keySet()));
            final JsonObject result = encoder.encode(order, format);
            // For an order known only from a snapshot, the gateway has a digest, and the request supplies the name.
            return target.name == null || !order.terms().hasName(target.name) ? result
                : Json.with(result, result.has("clientAlgoId") ? "clientAlgoId" : "clientOrderId", target.name);
        }, error -> history.oldOrder(call, among, target, format, error));
    }

    void list(final ApiRequest call) {
        final Target target = new Target(call.params, "orderListId", "origClientOrderId");
        lookUp(call, () -> {
            final OrderLists.OrderList list = Optional.ofNullable(target.in(lists, call.session()))
                .orElseThrow(() -> checks.listNotFound(call.session(), target));
            ApiError.NO_SUCH_ORDER.unless(!exchange.isPerpetual(list.instrument()), "Order list does not exist.");
            return encoder.list(list);
        }, error -> history.oldList(call, target, error));
    }

    /** A failed lookup is repeated after a fence, because the order may be in flight here or at another gateway. */
    private void lookUp(
        final ApiRequest call, final Supplier<JsonElement> result, final Consumer<ApiException> otherwise) {
        call.params.requireAllRead();
        try {
            call.reply(result.get());
        } catch (final ApiException notYet) {
            Submission.afterFence(gateway.correlator(), call, () -> {
                try {
                    call.reply(result.get());
                } catch (final ApiException notInMemory) {
                    otherwise.accept(notInMemory);
                }
            });
        }
    }

    void openLists(final ApiRequest call) {
        reply(call, Json.array(lists.live(call.session()).stream()
            .filter(list -> MarketParams.isSpot(exchange, exchange.symbols().of(list.instrument())))
            .map(encoder::list)));
    }

    void voidedReports(final ApiRequest call) {
        reply(call, Json.array(
            exchange.losses().stream().map(loss -> OrderJsonEncoder.loss(new JsonObject(), loss, call.session()))));
    }

    /** The wallet API's view of the balances. Deposits and withdrawals do not go through the gateway. */
    void coins(final ApiRequest call) {
        final int account = exchange.view().session(call.session()).account();
        reply(call, Json.array(balances(exchange, account, exchange.symbols().all()).stream().map(each -> Json.object(
            "coin", each.asset(), "name", each.asset(), "free", each.free(), "locked", each.locked(), "freeze", "0",
            "withdrawing", "0", "trading", true, "depositAllEnable", false, "withdrawAllEnable", false,
            "networkList", Json.array()))));
    }

    void openOrders(final ApiRequest call) {
        final int only = call.params.has("symbol") ? call.params.symbol(exchange).id() : 0;
        reply(call, Json.array(orderCache(call).liveOrders().stream()
            .filter(order -> only == 0 ? MarketParams.isSpot(exchange, order.symbol()) : order.symbol().id() == only)
            .map(encoder::status)));
    }

    void balances(final ApiRequest call) {
        final boolean omitsZero = call.params.flag("omitZeroBalances", false);
        final int account = exchange.view().session(call.customer.session()).account();
        reply(call, Json.with(TermsApi.ofAccount(exchange.view().tradingTerms(call.session(), 0)),
            "canWithdraw", false, "canDeposit", false, "accountType", "SPOT",
            "updateTime", Json.time(exchange.engine().timeNs()), "permissions", Json.array("SPOT"), "uid", account,
            "balances", Json.array(balances(exchange, account, exchange.symbols().all()).stream()
                .filter(each -> !omitsZero || each.free().signum() != 0 || each.locked().signum() != 0)
                .map(each -> Json.object("asset", each.asset(), "free", each.free(), "locked", each.locked())))));
    }

    /** An account's balance in one asset. */
    record Balance(int id, String asset, Decimals units, BigDecimal free, BigDecimal locked) {
    }

    /** Returns the balances in the assets of some instruments. Account 0 means that the session has no account. */
    static Collection<Balance> balances(
        final ExchangeView exchange, final int account, final Collection<Symbol> symbols) {
        final Map<Integer, Balance> balances = new TreeMap<>();
        for (final Symbol symbol : symbols) {
            final VenueView.Listing listing = exchange.view().instrument(symbol.id());
            if (account != 0 && listing != null) {
                if (!exchange.isPerpetual(symbol.id())) {
                    balances.put(listing.base().id(),
                        balance(exchange, account, listing.base().id(), symbol.base(), symbol.baseUnits()));
                }
                balances.put(listing.quote().id(),
                    balance(exchange, account, listing.quote().id(), symbol.quote(), symbol.quoteUnits()));
            }
        }
        balances.remove(0);
        return balances.values();
    }

    private static Balance balance(
        final ExchangeView exchange, final int account, final int asset, final String name, final Decimals units) {
        final BigDecimal locked = units.of(exchange.engine().reserved(account, asset));
        return new Balance(
            asset, name, units, units.of(exchange.engine().balance(account, asset)).subtract(locked), locked);
    }

    private SessionOrderCache orderCache(final ApiRequest call) {
        return exchange.orderCache(call.customer.session());
    }

    private static void reply(final ApiRequest call, final JsonElement result) {
        call.params.requireAllRead();
        call.reply(result);
    }
}
