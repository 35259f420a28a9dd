package io.everbook.cli.money;

import io.everbook.cli.support.VenueNames;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.MoneyView;
import io.everbook.gateway.state.InternalAccounts;
import io.everbook.protocol.NameKind;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes amounts with their asset's decimals, or in whole units if neither a definition nor a scale gives any. */
final class Amounts {
    private final Map<Integer, Integer> decimals = new HashMap<>();
    private final VenueNames names;

    Amounts(final MatchingEngine engine) {
        names = new VenueNames().addAll(engine.venue());
        engine.venue().instruments().stream().flatMap(listing -> Stream.of(listing.base(), listing.quote()))
            .filter(asset -> asset.multiplier() != 0).forEach(asset -> decimals.put(asset.id(), asset.decimals()));
        final MoneyView money = engine.money();
        if (!engine.extensions().list().isEmpty()) {
            money.forEachBalance((account, asset, balance, reserved) -> {
                final String name = InternalAccounts.name(account);
                if (name != null) {
                    names.put(NameKind.ACCOUNT, account, name);
                }
            });
        }
        IntStream.of(money.assets()).filter(asset -> money.decimals(asset) >= 0)
            .forEach(asset -> decimals.put(asset, money.decimals(asset)));
    }

    VenueNames names() {
        return names;
    }

    VenueNames.Named asset(final int id) {
        return names.of(NameKind.ASSET, id);
    }

    VenueNames.Named account(final int id) {
        return names.of(NameKind.ACCOUNT, id);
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
