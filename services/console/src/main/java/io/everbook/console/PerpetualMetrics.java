package io.everbook.console;

import io.everbook.console.PerpetualsReplica.Market;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The metrics of each perpetual whose final settlement has not begun. */
final class PerpetualMetrics {
    private final PrometheusRegistry registry;
    private final Supplier<PerpetualsPanel> panel;

    PerpetualMetrics(final PrometheusRegistry registry, final Supplier<PerpetualsPanel> panel) {
        this.registry = registry;
        this.panel = panel;
    }

    void register() {
        new MetricFamily(registry).add("perpetuals_sequence", "Record that the metrics of perpetuals describe, or 0.",
            to -> to.add(panel.get().sequence()));
        add("priced", "1 if enough price sources are fresh.", market -> market.priced() ? 1 : 0);
        add("paused", "1 if liquidations are paused.", market -> market.paused() ? 1 : 0);
        add("withdrawals_suspended", "1 if a shortfall in the asset restricts withdrawals.",
            market -> market.withdrawalsSuspended() ? 1 : 0);
        add("next_funding_timestamp_seconds", "Next funding time.", market -> market.nextFundingMs() / 1e3);
        decimal("index_price", "Last index price.", Market::index);
        decimal("mark_price", "Last mark price.", Market::mark);
        decimal("running_funding_rate", "Funding rate of the current interval so far.", Market::runningRate);
        decimal("last_funding_rate", "Funding rate of the last interval.", Market::lastRate);
        decimal("open_interest", "Sum of all long positions.", Market::openInterest);
        decimal("insurance_fund", "Balance of the asset's insurance fund.", Market::fund);
        decimal("fund_paid_total", "Losses that the fund has paid. It restarts each clock hour.", Market::fundPaid);
        decimal("fund_limit", "Most that the fund pays in a clock hour.",
            market -> Objects.requireNonNullElse(market.fundLimit(), "Infinity"));
        decimal("negative_equity", "Sum of the known deficits in the asset.", Market::negativeEquity);
    }

    private void decimal(final String name, final String help, final Function<Market, String> value) {
        add(name, help, market -> Double.parseDouble(value.apply(market)));
    }

    private void add(final String name, final String help, final ToDoubleFunction<Market> value) {
        new MetricFamily(registry, "instrument", "asset").add("perpetual_" + name, help,
            to -> panel.get().markets().stream().filter(market -> !market.settling())
                .forEach(market -> to.add(value.applyAsDouble(market), market.instrument(), market.asset())));
    }
}
