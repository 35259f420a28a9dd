package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The decimals and outstanding amounts of assets (AST-1, AST-2), found by looking at every instrument and balance.
 */
final class ReferenceAssets {
    /** Every instrument that was ever defined, in that order. */
    final List<ReferenceInstrument> everListed = new ArrayList<>();
    private final Map<Integer, Integer> defined = new HashMap<>();
    private final ReferenceParts parts;

    ReferenceAssets(final ReferenceParts parts) {
        this.parts = parts;
    }

    Outcome define(final CommandBytes c) {
        final int asset = c.i32(48);
        final int decimals = c.i32(52);
        final Reason reason = ReferenceChecks.first(
            () -> ReferenceChecks.when(asset < 1 || decimals < 0 || decimals > 30, Reason.INVALID_FIELD),
            () -> ReferenceChecks.when(decimals(asset).orElse(decimals) != decimals, Reason.ASSET_UNITS_DIFFER),
            () -> ReferenceChecks.when(defined.containsKey(asset), Reason.ALREADY_DEFINED));
        return parts.state.carryOut(c, reason, () -> defined.put(asset, decimals));
    }

    boolean isKnown(final int asset) {
        return defined.containsKey(asset)
            || instruments(true).anyMatch(i -> i.rules.baseAsset() == asset || i.rules.quoteAsset() == asset);
    }

    void beforeRemoval(final ReferenceInstrument i) {
        Stream.of(true, false).map(i.rules::asset)
            .forEach(asset -> decimals(asset).ifPresent(decimals -> defined.put(asset, decimals)));
    }

    boolean areContradicted(final ReferenceRules rules, final ReferenceTerms terms) {
        return Stream.of(true, false).filter(base -> rules.asset(base) != 0).anyMatch(base ->
            isContradicted(rules.asset(base), terms.hasScale() ? terms.decimals(base) : -1)
                || rules.asset(base) == rules.asset(!base) && terms.decimals(base) != terms.decimals(!base)
                || parts.state.limits.spot() && !terms.hasScale() && instruments(false)
                    .anyMatch(gone -> !gone.terms.hasScale() && gone.rules.asset(!base) == rules.asset(base)));
    }

    private boolean isContradicted(final int asset, final int decimals) {
        return decimals(asset).orElse(decimals) != decimals && (defined.containsKey(asset)
            || parts.money.total(asset).signum() != 0 || declared(asset, false).findAny().isPresent());
    }

    private Optional<Integer> decimals(final int asset) {
        return Optional.ofNullable(defined.get(asset)).or(() -> declared(asset, true).min(Integer::compare))
            .or(() -> declared(asset, false).reduce((earlier, later) -> later));
    }

    private Stream<Integer> declared(final int asset, final boolean live) {
        return instruments(live).filter(i -> asset != 0 && i.terms.hasScale())
            .flatMap(i -> Stream.of(true, false).filter(base -> i.rules.asset(base) == asset).map(i.terms::decimals));
    }

    private Stream<ReferenceInstrument> instruments(final boolean live) {
        return everListed.stream().filter(i -> parts.state.instruments.containsKey(i.id) == live);
    }
}
