package io.everbook.console;

import java.util.List;
import java.util.stream.Stream;

/** What the console knows of perpetuals after one record. The problem is empty unless the replay has failed. */
record PerpetualsPanel(
    long sequence, List<PerpetualsReplica.Market> markets, List<PerpetualsReplica.Liquidation> liquidations,
    String problem) {
    static final PerpetualsPanel EMPTY = missing("");

    static PerpetualsPanel missing(final String problem) {
        return new PerpetualsPanel(0, List.of(), List.of(), problem);
    }

    Stream<HealthWarnings.Concern> concerns() {
        if (!problem.isEmpty()) {
            return Stream.of(new HealthWarnings.Concern("The console cannot read perpetuals: " + problem,
                "Give it the site's plug-ins and enough memory for an engine, or start it with --perpetuals OFF."));
        }
        return Stream.concat(
            markets.stream().filter(market -> !market.priced() && !market.settling()).map(market ->
                new HealthWarnings.Concern(market.instrument() + " has no index price.", "Check the price feeds.")),
            markets.stream().filter(PerpetualsReplica.Market::withdrawalsSuspended).map(market ->
                new HealthWarnings.Concern("Withdrawals of " + market.asset() + " are suspended.",
                    "This is normal until the pause after an outage has ended. Check the negative equity and the"
                        + " insurance fund.")).distinct());
    }
}
