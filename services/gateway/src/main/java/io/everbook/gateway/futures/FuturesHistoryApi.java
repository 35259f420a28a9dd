package io.everbook.gateway.futures;

import com.google.gson.JsonElement;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory;
import io.everbook.gateway.history.PerpetualHistory.Holder;
import io.everbook.gateway.history.PerpetualHistory.IncomeKind;
import io.everbook.gateway.json.ApiRequest;
import io.everbook.gateway.json.HistoryReplies;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.json.SharedHandlers;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.FundingRates;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Origin;
import io.everbook.gateway.state.Symbol;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Handles the requests for past trades, income, liquidations and funding rates: from the database if there is one, and
 * otherwise from memory. It is used only by the gateway's thread.
 */
final class FuturesHistoryApi {
    /** In the order of {@link IncomeKind}. */
    private static final String[] INCOME_TYPES = {"REALIZED_PNL", "COMMISSION", "FUNDING_FEE", "INSURANCE_CLEAR"};

    private final ExchangeView exchange;
    private final SharedHandlers shared;
    private final HistoryReplies replies;
    private final RecentPayments payments;

    FuturesHistoryApi(
        final ExchangeView exchange, final SharedHandlers shared, final HistoryReplies replies,
        final RecentPayments payments) {
        this.exchange = exchange;
        this.shared = shared;
        this.replies = replies;
        this.payments = payments;
    }

    void trades(final ApiRequest call) {
        final Holder holder = holder(call);
        final Symbol symbol = call.params.symbol(exchange);
        final long orderId = call.params.whole("orderId", 0);
        final Page page = replies.page(call.params, "fromId", true);
        final Function<Execution, JsonElement> shape = fill -> FuturesJson.trade(fill, symbol.pair());
        if (replies.hasDatabase()) {
            replies.fromDatabase(call, reader ->
                Json.array(reader.fills(holder, symbol, orderId, page).stream().map(shape)));
        } else {
            shared.remembered(call, recent -> replies.fromMemory(call, () ->
                Json.array(recent.fills(symbol, orderId, page).stream().map(shape))));
        }
    }

    void forcedOrders(final ApiRequest call) {
        final Holder holder = holder(call);
        final List<Symbol> selected = call.params.symbolOrAll(exchange);
        final Map<Integer, Symbol> symbols = Symbol.byId(selected);
        final Origin origin = !call.params.has("autoCloseType") ? null
            : "ADL".equals(call.params.word("autoCloseType", "LIQUIDATION", "ADL")) ? Origin.DELEVERAGING
            : Origin.LIQUIDATION;
        final Page page = replies.numberedPage(call.params);
        if (replies.hasDatabase()) {
            replies.fromDatabase(call, reader ->
                Json.array(reader.perpetuals().forcedOrders(holder, symbols, origin, page).stream()
                    .map(row -> FuturesJson.order(row.order(), row.status()))));
        } else {
            final Predicate<Order> isSelected = order -> symbols.containsKey(order.symbol().id())
                && (origin == null ? order.origin() != Origin.CUSTOMER : order.origin() == origin);
            shared.recentOrders(
                call, recent -> recent.select(isSelected, page), OrderKind.PLAIN.format.naming(selected));
        }
    }

    void income(final ApiRequest call) {
        final Holder holder = holder(call);
        final boolean isOfAll = !call.params.has("symbol");
        final Map<Integer, Symbol> symbols = Symbol.byId(call.params.symbolOrAll(exchange));
        final int instrument = isOfAll ? 0 : symbols.keySet().iterator().next();
        final IncomeKind kind = !call.params.has("incomeType") ? null
            : IncomeKind.values()[List.of(INCOME_TYPES).indexOf(call.params.word("incomeType", INCOME_TYPES))];
        final Page page = replies.numberedPage(call.params);
        reply(call, stored -> stored.income(holder, instrument, kind, page),
            payments.income(holder, instrument, kind, page),
            row -> Json.object("symbol", pair(symbols, row.instrument()),
                "incomeType", INCOME_TYPES[row.kind().ordinal()], "income", row.amount(),
                "asset", symbols.containsKey(row.instrument()) ? symbols.get(row.instrument()).quote() : "",
                "time", Json.time(row.timeNs()), "tranId", row.id(),
                "tradeId", row.tradeId() == 0 ? "" : Long.toString(row.tradeId())));
    }

    void fundingRates(final ApiRequest call) {
        final boolean isOfAll = !call.params.has("symbol");
        final Map<Integer, Symbol> symbols = Symbol.byId(call.params.symbolOrAll(exchange));
        final int instrument = isOfAll ? 0 : symbols.keySet().iterator().next();
        final Page page = replies.numberedPage(call.params);
        reply(call, stored -> stored.fundingRates(instrument, page), payments.fundingRates(instrument, page),
            row -> Json.object("symbol", pair(symbols, row.instrument()), "fundingTime", Json.time(row.timeNs()),
                "fundingRate", FundingRates.perInterval(row.rate(), row.intervalMs(), row.ratePeriodMs()),
                "markPrice", row.markPrice()));
    }

    private <T> void reply(
        final ApiRequest call, final Function<PerpetualHistory, List<T>> stored, final Supplier<List<T>> recent,
        final Function<T, JsonElement> shape) {
        if (replies.hasDatabase()) {
            replies.fromDatabase(call, reader -> Json.array(stored.apply(reader.perpetuals()).stream().map(shape)));
        } else {
            replies.fromMemory(call, () -> Json.array(recent.get().stream().map(shape)));
        }
    }

    private Holder holder(final ApiRequest call) {
        return new Holder(exchange.view().session(call.session()).participant(), PositionApi.accountOf(exchange, call));
    }

    /** The rows of a perpetual that has been removed show its id. */
    private static String pair(final Map<Integer, Symbol> symbols, final int instrument) {
        return symbols.containsKey(instrument) ? symbols.get(instrument).pair() : Integer.toString(instrument);
    }
}
