package io.everbook.console;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Consumer;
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
        return markets.stream().<HealthWarnings.Concern>mapMulti(PerpetualsPanel::addConcerns).distinct();
    }

    private static void addConcerns(final PerpetualsReplica.Market market, final Consumer<HealthWarnings.Concern> to) {
        if (!market.priced() && !market.settling()) {
            to.accept(new HealthWarnings.Concern(
                market.instrument() + " has no index price.", "Check the price feeds."));
        }
        if (new BigDecimal(market.negativeEquity()).signum() > 0) {
            to.accept(new HealthWarnings.Concern(
                "Accounts have a negative equity of " + market.negativeEquity() + " " + market.asset() + ".",
                "Check that their perpetuals are priced and trading, and that the insurance fund can pay."));
        }
        if (market.withdrawalsSuspended()) {
            to.accept(new HealthWarnings.Concern("Withdrawals of new gains in " + market.asset() + " are suspended.",
                "This is normal until the pause after an outage has ended. Check the negative equity and the"
                    + " insurance fund."));
        }
    }
}
