package io.everbook.cli.money;

import io.everbook.engine.MatchingEngine;
import io.everbook.engine.MoneyView;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes amounts with their asset's decimals, or in whole units if neither a definition nor a scale gives any. */
final class Amounts {
    private final Map<Integer, Integer> decimals = new HashMap<>();

    Amounts(final MatchingEngine engine) {
        engine.venue().instruments().stream().flatMap(listing -> Stream.of(listing.base(), listing.quote()))
            .filter(asset -> asset.multiplier() != 0).forEach(asset -> decimals.put(asset.id(), asset.decimals()));
        final MoneyView money = engine.money();
        IntStream.of(money.assets()).filter(asset -> money.decimals(asset) >= 0)
            .forEach(asset -> decimals.put(asset, money.decimals(asset)));
    }

    int decimals(final int asset) {
        return decimals.getOrDefault(asset, 0);
    }

    String text(final int asset, final long units) {
        return text(asset, BigInteger.valueOf(units));
    }

    String text(final int asset, final BigInteger units) {
        return new BigDecimal(units, decimals(asset)).toPlainString();
    }
}
