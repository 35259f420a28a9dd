package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import io.everbook.api.Remark;
import io.everbook.engine.VenueView;
import io.everbook.gateway.door.Lobby;
import io.everbook.gateway.venue.Decimals;
import io.everbook.gateway.venue.Execution;
import io.everbook.gateway.venue.Memo;
import io.everbook.gateway.venue.Order;
import io.everbook.gateway.venue.Seat;
import io.everbook.gateway.venue.Symbol;
import io.everbook.gateway.venue.Venue;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a customer may ask of its session and account.
 */
final class AccountApi {
    private final Lobby lobby;
    private final Venue venue;

    AccountApi(final Lobby lobby) {
        this.lobby = lobby;
        venue = lobby.venue();
    }

    /** That there is no such order is said only behind a remark, which fences a gateway that died with it. */
    void order(final Call call) {
        final Symbol symbol = call.params.symbol(venue);
        final Target target = new Target(call.params, "orderId", "origClientOrderId");
        final Supplier<JsonElement> status = () -> {
            final Order order = target.in(seat(call));
            Fault.NO_SUCH_ORDER.unless(order != null && order.symbol().id() == symbol.id(), "Order does not exist.");
            return OrderShapes.status(order);
        };
        if (target.in(seat(call)) == null) {
            TradingApi.submit(lobby, call, new Remark(), new Memo(), decision -> status.get());
        } else {
            reply(call, status.get());
        }
    }

    void openOrders(final Call call) {
        final int only = call.params.has("symbol") ? call.params.symbol(venue).id() : 0;
        reply(call, Json.array(seat(call).liveOrders().stream()
            .filter(order -> only == 0 ? order.symbol().isNamed() : order.symbol().id() == only)
            .map(OrderShapes::status)));
    }

    /** Ids of orders don't rise with time, so there is no paging by them. */
    void allOrders(final Call call) {
        final int only = call.params.symbol(venue).id();
        final Stream<Order> orders = Stream.concat(seat(call).endedOrders().stream(), seat(call).liveOrders().stream())
            .filter(order -> order.symbol().id() == only).sorted(Comparator.comparingLong(Order::enteredNs));
        reply(call, Json.array(MarketApi.page(call.params, "startTime", orders, order -> Json.ms(order.enteredNs()),
            order -> Json.ms(order.enteredNs())).map(OrderShapes::status)));
    }

    void trades(final Call call) {
        final int only = call.params.symbol(venue).id();
        final long orderId = call.params.whole("orderId", 0);
        final Stream<Execution> trades = seat(call).trades().stream()
            .filter(trade -> trade.order().symbol().id() == only && (orderId == 0 || trade.order().id() == orderId));
        reply(call, Json.array(MarketApi.page(call.params, "fromId", trades, trade -> trade.fill().tradeId(),
            trade -> Json.ms(trade.order().changedNs())).map(OrderShapes::trade)));
    }

    void balances(final Call call) {
        final boolean omitsZero = "true".equals(call.params.word("omitZeroBalances", "false", "true"));
        final int account = venue.view().session(call.customer.session()).account();
        reply(call, Json.object("canTrade", true, "canWithdraw", false, "canDeposit", false, "accountType", "SPOT",
            "updateTime", Json.ms(venue.engine().timeNs()), "permissions", Json.array("SPOT"), "uid", account,
            "balances", Json.array(balances(venue, account, venue.symbols().all()).stream()
                .filter(each -> !omitsZero || each.free().signum() != 0 || each.locked().signum() != 0)
                .map(each -> Json.object("asset", each.asset(), "free", each.free(), "locked", each.locked())))));
    }

    /** What an account has of one asset. */
    record Balance(String asset, BigDecimal free, BigDecimal locked) {
    }

    /** Of the assets of some instruments; none for account 0, which is nobody's. */
    static Collection<Balance> balances(final Venue venue, final int account, final Collection<Symbol> symbols) {
        final Map<Integer, Balance> balances = new TreeMap<>();
        for (final Symbol symbol : symbols) {
            final VenueView.Listing listing = venue.view().instrument(symbol.id());
            if (account != 0 && listing != null) {
                balances.put(listing.base().id(),
                    balance(venue, account, listing.base().id(), symbol.base(), symbol.baseUnits()));
                balances.put(listing.quote().id(),
                    balance(venue, account, listing.quote().id(), symbol.quote(), symbol.quoteUnits()));
            }
        }
        balances.remove(0);
        return balances.values();
    }

    private static Balance balance(
        final Venue venue, final int account, final int asset, final String name, final Decimals units) {
        final BigDecimal locked = units.of(venue.engine().reserved(account, asset));
        return new Balance(name, units.of(venue.engine().balance(account, asset)).subtract(locked), locked);
    }

    private Seat seat(final Call call) {
        return venue.seat(call.customer.session());
    }

    private static void reply(final Call call, final JsonElement result) {
        call.params.requireAllRead();
        call.reply(result);
    }
}
