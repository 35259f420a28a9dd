package io.everbook.gateway.state;

import io.everbook.api.EverbookException;
import io.everbook.engine.VenueView;
import org.agrona.collections.Int2ObjectHashMap;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Combines the configured names with the engine's scales into {@link Symbol}s. It is used only by the gateway's thread.
 */
public final class Symbols {
    private static final Decimals WHOLE = new Decimals(0);

    private final Int2ObjectHashMap<Symbol> known = new Int2ObjectHashMap<>();
    private final Map<String, Integer> ids = new HashMap<>();
    private final Map<Integer, SymbolName> names;
    private final VenueView engine;

    Symbols(final Map<Integer, SymbolName> names, final VenueView engine) {
        this.names = new TreeMap<>(names);
        this.engine = engine;
        names.forEach((id, name) -> {
            ids.put(name.base() + name.quote(), id);
            ids.put(name.base() + '/' + name.quote(), id);
        });
    }

    /** {@return the symbol with this name, given with or without its slash, or null if the engine does not have it} */
    public Symbol find(final String name) {
        final Integer id = ids.get(name);
        return id == null || engine.instrument(id) == null ? null : of(id);
    }

    /** {@return all configured symbols whose instruments exist in the engine} */
    public List<Symbol> all() {
        return names.keySet().stream().filter(id -> engine.instrument(id) != null).map(this::of).toList();
    }

    /** {@return the symbol of an instrument, whether or not it has a configured name} */
    public Symbol of(final int id) {
        final Symbol symbol = known.get(id);
        return symbol == null ? make(id, engine.instrument(id)) : symbol;
    }

    /** Gives a saved symbol its configured name. Saved amounts cannot be converted to other decimals. */
    static Symbol named(final Symbol saved, final SymbolName name) {
        if (name == null) {
            return saved;
        }
        if (name.price() != null && !(name.price().equals(saved.price()) && name.quantity().equals(saved.quantity()))) {
            throw new EverbookException("the decimals of symbol." + saved.id() + " have changed");
        }
        return new Symbol(saved.id(), name.base() + '/' + name.quote(), name.base(), name.quote(), saved.price(),
            saved.quantity(), saved.baseUnits(), saved.quoteUnits());
    }

    void forget(final int id) {
        known.remove(id);
    }

    private Symbol make(final int id, final VenueView.Listing listing) {
        final SymbolName name = names.get(id);
        final boolean hasScale = listing != null && listing.base().multiplier() != 0;
        final boolean hasDecimals = name != null && name.price() != null;
        final Decimals quantity = hasDecimals ? name.quantity() : hasScale ? places(listing.base(), 0) : WHOLE;
        final Decimals price =
            hasDecimals ? name.price() : hasScale ? places(listing.quote(), quantity.places()) : WHOLE;
        final Symbol symbol = new Symbol(id, name == null ? Integer.toString(id) : name.base() + '/' + name.quote(),
            name == null ? "" : name.base(), name == null ? "" : name.quote(), price, quantity,
            hasScale ? new Decimals(listing.base().decimals()) : quantity,
            new Decimals(hasScale ? listing.quote().decimals() : price.places() + quantity.places()));
        if (listing != null) {
            known.put(id, symbol);
        }
        return symbol;
    }

    /** If a scale is not a power of ten, as for a futures contract, the engine's integers are used unchanged. */
    private static Decimals places(final VenueView.Asset asset, final int less) {
        final BigDecimal unit = BigDecimal.valueOf(asset.multiplier(), asset.decimals())
            .divide(BigDecimal.valueOf(asset.divisor()), MathContext.DECIMAL128).stripTrailingZeros();
        return unit.precision() == 1 && unit.unscaledValue().intValue() == 1
            ? new Decimals(unit.scale() - less) : WHOLE;
    }
}
