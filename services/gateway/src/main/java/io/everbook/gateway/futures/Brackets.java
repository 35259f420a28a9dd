package io.everbook.gateway.futures;

import com.google.gson.JsonArray;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Symbol;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Tier;

import java.math.BigDecimal;
import java.util.List;

/** Presents the margin tiers of a perpetual as Binance's leverage brackets. It is immutable. */
final class Brackets {
    private final List<Tier> tiers;
    private final Decimals money;
    private final BigDecimal largestValue;

    Brackets(final ExchangeView exchange, final Symbol symbol) {
        final PerpetualSettings settings = exchange.perpetuals().market(symbol.id()).settings();
        tiers = settings.tiers();
        money = symbol.quoteUnits();
        largestValue = symbol.notional(exchange.view().instrument(symbol.id()).maxPrice(), settings.maxPosition());
    }

    int maxLeverage() {
        return tiers.get(0).maxLeverage();
    }

    /** Returns the exposure up to which a leverage is allowed. */
    BigDecimal maxNotional(final int leverage) {
        return tiers.stream().filter(tier -> tier.maxLeverage() < leverage).findFirst()
            .map(tier -> money.of(tier.floor())).orElse(largestValue);
    }

    /** Within a bracket, the maintenance margin is the value times maintMarginRatio, less cum. */
    JsonArray json() {
        final JsonArray rows = new JsonArray();
        BigDecimal deduction = BigDecimal.ZERO;
        BigDecimal lowerRate = BigDecimal.ZERO;
        for (int i = 0; i < tiers.size(); i++) {
            final BigDecimal floor = money.of(tiers.get(i).floor());
            final BigDecimal rate = FuturesJson.fraction(tiers.get(i).maintenanceRate());
            deduction = deduction.add(floor.multiply(rate.subtract(lowerRate)));
            lowerRate = rate;
            rows.add(Json.object("bracket", i + 1, "initialLeverage", tiers.get(i).maxLeverage(),
                "notionalFloor", floor,
                "notionalCap", i + 1 < tiers.size() ? money.of(tiers.get(i + 1).floor()) : largestValue.max(floor),
                "maintMarginRatio", rate, "cum", deduction.stripTrailingZeros()));
        }
        return rows;
    }
}
