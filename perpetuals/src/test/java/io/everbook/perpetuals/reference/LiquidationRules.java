package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.big;
import static io.everbook.perpetuals.reference.Exact.ceil;
import static io.everbook.perpetuals.reference.Exact.floor;
import static io.everbook.perpetuals.reference.Exact.product;

import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualSettings;
import java.util.Comparator;
import java.util.List;

/** The prices, amounts and ranking of liquidation and deleveraging. */
final class LiquidationRules {
    private LiquidationRules() {
    }

    /** LIQ-3. */
    static long lots(final Position position) {
        final PerpetualSettings settings = position.market.settings;
        final boolean isSliced = settings.slice() > 0 && Math.abs(position.value()) > settings.sliceAbove()
            && position.unit.equity() >= 0;
        return ceil(product(Math.abs(position.size), isSliced ? settings.slice() : MILLION), MILLION);
    }

    /** LIQ-3, or 0 if no valid price is near enough to the mark. */
    static long limit(final Position position) {
        final Market market = position.market;
        final long tick = market.contract.tick();
        final Unit unit = position.unit;
        final long missing = unit.maintenance() - (market.hasSafeguards ? Math.max(0, unit.equity()) : 0);
        final long slippage = market.settings.slippage();
        final long firstRate = market.settings.tiers().get(0).maintenanceRate();
        final long rate = market.hasCrashRules ? Math.max(slippage, Math.min(4 * slippage, 4 * firstRate)) : slippage;
        final long own = market.hasCrashRules ? position.maintenance() / market.value(1, Math.abs(position.size)) : 0;
        final long most = floor(product(market.mark, rate), MILLION);
        final long distance = own + floor(product(most, missing), unit.maintenance());
        final long ticks =
            position.size > 0 ? ceil(big(market.mark - distance), tick) : (market.mark + distance) / tick;
        return Math.min(Math.max(ticks, Long.signum(position.size)) * tick, market.contract.maxPrice());
    }

    /** LIQ-4. */
    static long toFund(final Position position, final long lots, final long price) {
        final Market market = position.market;
        final long surplus =
            share(position, lots) + Long.signum(position.size) * market.value(price - market.mark, lots);
        return Math.min(surplus, ceil(product(market.value(price, lots), market.settings.penalty()), MILLION));
    }

    /** ADL-1: the part of the unit's deficit that belongs to a position. */
    static long deficit(final Position position) {
        return Math.max(0, -share(position, Math.abs(position.size)));
    }

    /** ADL-1, for the deficit that the fund has left. */
    static long bankruptcyPrice(final Position position, final long deficit) {
        final Market market = position.market;
        final long distance = ceil(big(deficit), market.value(1, Math.abs(position.size)));
        return Math.max(1, market.mark + Long.signum(position.size) * Math.min(distance, maxDistance(position)));
    }

    /** ADL-1. */
    static long maxDistance(final Position position) {
        final Market market = position.market;
        final PerpetualSettings settings = market.settings;
        final long rate = ceil(product(settings.cap(), settings.intervalMs()), settings.ratePeriodMs())
            + (settings.markMode() == MarkMode.INDEX ? 0 : 2 * settings.maxBasis());
        return !market.hasSafeguards ? Long.MAX_VALUE
            : market.history.against(position.size) + ceil(product(market.history.high(), rate), MILLION);
    }

    /** ADL-2. */
    static List<Position> counterparties(final Position bankrupt) {
        return bankrupt.market.positions.values().stream()
            .filter(other -> Long.signum(other.size) == -Long.signum(bankrupt.size) && other.unit.equity() > 0)
            .sorted(Comparator.comparingLong(LiquidationRules::score).thenComparingLong(other -> Math.abs(other.size))
                .reversed().thenComparingInt(other -> other.unit.account)).toList();
    }

    /** The lots that a counterparty can take (ADL-3). */
    static long capacity(final Position position, final long price) {
        final long loss = position.market.value(Math.abs(price - position.market.mark), 1);
        return Math.min(Math.abs(position.size), loss == 0 ? Long.MAX_VALUE : position.unit.equity() / loss);
    }

    private static long score(final Position position) {
        final long gain = Long.signum(position.unrealised())
            * floor(product(Math.abs(position.unrealised()), MILLION), Math.abs(position.cost));
        final long leverage = Math.max(1, floor(product(Math.abs(position.value()), MILLION), position.unit.equity()));
        return gain > 0 ? floor(product(gain, leverage), MILLION) : floor(product(gain, MILLION), leverage);
    }

    private static long share(final Position position, final long lots) {
        final long fall = position.maintenance() - position.market.maintenance(Math.abs(position.size) - lots);
        final Unit unit = position.unit;
        if (unit.equity() >= 0 || !position.market.hasSafeguards) {
            return floor(product(unit.equity(), fall), unit.maintenance());
        }
        final long losses = unit.sum(LiquidationRules::indexLoss);
        final long unexplained = -unit.equity() - losses;
        final long deficit = unexplained < 0 ? floor(product(-unit.equity(), indexLoss(position)), losses)
            : indexLoss(position) + floor(product(unexplained, position.maintenance()), unit.maintenance());
        return -ceil(product(deficit, fall), position.maintenance());
    }

    private static long indexLoss(final Position position) {
        return position.market.value(position.market.history.against(position.size), Math.abs(position.size));
    }
}
