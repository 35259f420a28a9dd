package io.everbook.gateway.futures;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.gateway.json.ApiError;
import io.everbook.gateway.json.ApiRequest;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Symbol;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.perpetuals.UnitStatus;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Handles the queries about the wallets and positions of a session's account. It is used only by the gateway's thread.
 * Wallets are shown after the funding that is due, so that they do not depend on the progress of a sweep.
 */
final class PositionApi {
    private static final int ENTRY_EXTRA_PLACES = 6;

    private final ExchangeView exchange;

    PositionApi(final ExchangeView exchange) {
        this.exchange = exchange;
    }

    static int accountOf(final ExchangeView exchange, final ApiRequest call) {
        final int account = exchange.view().session(call.session()).account();
        ApiError.KEY_REJECTED.unless(account != 0, "This session has no default account, which perpetuals need.");
        return account;
    }

    JsonElement account(final ApiRequest call, final boolean showsEmpty) {
        return Json.object("canTrade", exchange.view().tradingTerms(call.session(), 0).isEnabled(),
            "canDeposit", false, "canWithdraw", false, "feeTier", 0,
            "updateTime", Json.time(exchange.engine().timeNs()), "multiAssetsMargin", false, "assets", balances(call),
            "positions", positions(accountOf(exchange, call), ContractApi.symbols(exchange), showsEmpty));
    }

    JsonElement configuration(final ApiRequest call) {
        return Json.object("feeTier", 0, "canTrade", exchange.view().tradingTerms(call.session(), 0).isEnabled(),
            "canDeposit", false, "canWithdraw", false, "dualSidePosition", false, "multiAssetsMargin", false,
            "tradeGroupId", -1, "updateTime", Json.time(exchange.engine().timeNs()));
    }

    JsonElement balances(final ApiRequest call) {
        final int account = accountOf(exchange, call);
        return Json.array(assets().entrySet().stream().map(each -> balance(account, each.getKey(), each.getValue())));
    }

    /** Returns one perpetual of each settlement asset, by the asset's id. */
    Map<Integer, Symbol> assets() {
        final Map<Integer, Symbol> byAsset = new TreeMap<>();
        ContractApi.symbols(exchange)
            .forEach(symbol -> byAsset.putIfAbsent(exchange.view().instrument(symbol.id()).quote().id(), symbol));
        return byAsset;
    }

    /** Returns a wallet in the format of the user stream. */
    JsonObject streamed(final int account, final int asset, final Symbol symbol, final long change) {
        final JsonObject rest = balance(account, asset, symbol);
        return Json.object("a", rest.get("asset"), "wb", rest.get("walletBalance"),
            "cw", rest.get("crossWalletBalance"), "bc", symbol.quoteUnits().of(change));
    }

    /** Returns a position in the format of the user stream. The engine keeps no total of realised profit. */
    JsonObject streamed(final PositionStatus status) {
        final JsonObject rest = position(exchange.symbols().listed(exchange.symbols().of(status.instrument())), status);
        return Json.object("s", rest.get("symbol"), "pa", rest.get("positionAmt"), "ep", rest.get("entryPrice"),
            "up", rest.get("unrealizedProfit"), "mt", rest.get("marginType"), "iw", rest.get("isolatedWallet"),
            "ps", rest.get("positionSide"), "mp", rest.get("markPrice"), "mm", rest.get("maintMargin"), "cr", "0");
    }

    private JsonObject balance(final int account, final int asset, final Symbol symbol) {
        final Decimals money = symbol.quoteUnits();
        final UnitStatus cross = exchange.perpetuals().crossUnit(account, asset);
        final List<UnitStatus> units =
            exchange.perpetuals().units(account).stream().filter(unit -> unit.asset() == asset).toList();
        final Function<ToLongFunction<UnitStatus>, BigDecimal> total =
            field -> money.of(units.stream().mapToLong(field).sum());
        final BigDecimal wallet = total.apply(unit -> unit.wallet() - unit.fundingOwed());
        return Json.object("asset", symbol.quote(), "balance", wallet, "walletBalance", wallet,
            "unrealizedProfit", total.apply(UnitStatus::unrealised), "marginBalance", total.apply(UnitStatus::equity),
            "maintMargin", total.apply(UnitStatus::maintenanceMargin),
            "initialMargin", total.apply(UnitStatus::initialMargin),
            "positionInitialMargin", total.apply(UnitStatus::positionMargin),
            "openOrderInitialMargin", total.apply(unit -> unit.initialMargin() - unit.positionMargin()),
            "crossWalletBalance", money.of(cross.wallet() - cross.fundingOwed()),
            "crossUnPnl", money.of(cross.unrealised()),
            "availableBalance", money.of(Math.max(0, cross.equity() - cross.initialMargin())),
            "maxWithdrawAmount", money.of(cross.withdrawable()), "updateTime", Json.time(exchange.engine().timeNs()));
    }

    JsonElement positions(final ApiRequest call, final boolean showsEmpty) {
        return positions(accountOf(exchange, call), call.params.symbolOrAll(exchange).stream(), showsEmpty);
    }

    private JsonElement positions(final int account, final Stream<Symbol> symbols, final boolean showsEmpty) {
        return Json.array(symbols.flatMap(symbol -> Stream.of(exchange.perpetuals().position(account, symbol.id()))
            .filter(each -> showsEmpty || each.size() != 0 || each.initialMargin() != 0)
            .map(each -> position(symbol, each))));
    }

    /** Binance's routes for accounts and for positions spell unrealised profit differently. */
    private JsonObject position(final Symbol symbol, final PositionStatus position) {
        final Decimals money = symbol.quoteUnits();
        final boolean isIsolated = position.mode() == MarginMode.ISOLATED;
        final long wallet = isIsolated ? position.isolatedWallet() - position.fundingOwed() : 0;
        final BigDecimal size = symbol.quantity().of(position.size());
        final BigDecimal entry = position.size() == 0 ? BigDecimal.ZERO : money.of(position.cost())
            .divide(size, symbol.price().places() + ENTRY_EXTRA_PLACES, RoundingMode.HALF_EVEN).stripTrailingZeros();
        return Json.object("symbol", symbol.pair(), "positionSide", "BOTH", "positionAmt", size, "entryPrice", entry,
            "markPrice", symbol.price().of(position.mark()), "notional", money.of(position.value()),
            "unRealizedProfit", money.of(position.unrealised()), "unrealizedProfit", money.of(position.unrealised()),
            "liquidationPrice", symbol.price().of(position.liquidationPrice()),
            "leverage", Integer.toString(position.leverage()), "marginAsset", symbol.quote(),
            "marginType", isIsolated ? "isolated" : "cross", "isolated", isIsolated, "isolatedWallet", money.of(wallet),
            "isolatedMargin", money.of(isIsolated ? wallet + position.unrealised() : 0),
            "initialMargin", money.of(position.initialMargin()),
            // ccxt recognises an empty position by the text "0".
            "maintMargin", money.of(position.maintenanceMargin()).stripTrailingZeros(),
            "positionInitialMargin", money.of(position.positionMargin()),
            "openOrderInitialMargin", money.of(position.initialMargin() - position.positionMargin()),
            "updateTime", Json.time(exchange.engine().timeNs()));
    }

    JsonElement settings(final ApiRequest call) {
        final int account = accountOf(exchange, call);
        return Json.array(call.params.symbolOrAll(exchange).stream().map(symbol -> {
            final PositionStatus position = exchange.perpetuals().position(account, symbol.id());
            return Json.object("symbol", symbol.pair(),
                "marginType", position.mode() == MarginMode.ISOLATED ? "ISOLATED" : "CROSSED", "isAutoAddMargin", false,
                "leverage", position.leverage(),
                "maxNotionalValue", new Brackets(exchange, symbol).maxNotional(position.leverage()));
        }));
    }

    /** LONG and SHORT belong to hedge mode, and are always 0. */
    JsonElement adlQuantiles(final ApiRequest call) {
        final int account = accountOf(exchange, call);
        return Json.array(call.params.symbolOrAll(exchange).stream()
            .flatMap(symbol -> Stream.ofNullable(exchange.perpetuals().queuePlace(account, symbol.id()))
                .map(place -> Json.object("symbol", symbol.pair(), "ahead", place.ahead(), "behind", place.behind(),
                    "adlQuantile", Json.object("LONG", 0, "SHORT", 0, "BOTH", place.quantile())))));
    }
}
