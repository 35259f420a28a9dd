package io.everbook.perpetuals.reference;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** A wallet and the positions that it backs (MGN-1). */
final class Unit {
    final int account;
    final Asset asset;
    final List<Position> positions = new ArrayList<>();
    long wallet;
    /** Money of the account that a spot order or a withdrawal keeps out of the wallet. */
    long held;
    /** ADL-5: the gains that may be held back, and the part of them that must be. */
    long possibleGain;
    long certainGain;

    Unit(final int account, final Asset asset) {
        this.account = account;
        this.asset = asset;
    }

    long sum(final ToLongFunction<Position> term) {
        long sum = 0;
        for (final Position position : positions) {
            sum = Math.addExact(sum, term.applyAsLong(position));
        }
        return sum;
    }

    /** Whether the unit has a position in such a market. */
    boolean holds(final Predicate<Market> condition) {
        return sum(position -> position.size != 0 && condition.test(position.market) ? 1 : 0) > 0;
    }

    boolean isFlat() {
        return !holds(market -> true);
    }

    /** MGN-2. */
    long equity() {
        return wallet + sum(position -> position.unrealised() - position.owed());
    }

    /** PRC-7. */
    long usableEquity() {
        return equity() + sum(any -> any.market.heldMark == 0 ? 0
            : Math.min(0, any.market.value(any.market.heldMark - any.market.mark, any.size)));
    }

    /** ADL-5: the wallet less the net unrealised loss. */
    long cash() {
        return wallet + Math.min(0, sum(Position::unrealised));
    }

    long maintenance() {
        return sum(Position::maintenance);
    }

    long initialMargin() {
        return sum(Position::initialMargin);
    }

    /** LIQ-1. */
    boolean isUnsafe() {
        return equity() < maintenance();
    }

    /** LIQ-3. */
    boolean isLeftAlone() {
        return holds(market -> !market.allowsLiquidation())
            && !holds(market -> market.hasSafeguards && market.allowsLiquidation());
    }

    /** MGN-6. */
    long withdrawable() {
        return holds(market -> !market.isPriced()) ? 0
            : Math.max(0, Math.min(wallet - sum(Position::owed), equity() - Math.max(initialMargin(), maintenance())));
    }

    /** The positions that can be closed, in the order of LIQ-3. */
    List<Position> largestFirst() {
        return positions.stream().filter(position -> position.size != 0 && position.market.allowsLiquidation())
            .sorted(Comparator.comparingLong(Position::maintenance).reversed()
                .thenComparingInt(position -> position.market.id)).toList();
    }

    @Override
    public String toString() {
        return "wallet " + wallet + ", equity " + equity() + ", maintenance margin " + maintenance() + ", " + positions;
    }
}
