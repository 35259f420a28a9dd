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
 * Puts the configuration's names and the engine's scales together.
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

    /** {@return the one of a name, with or without its slash; null unless the engine has it} */
    public Symbol find(final String name) {
        final Integer id = ids.get(name);
        return id == null || engine.instrument(id) == null ? null : of(id);
    }

    /** {@return all that have names and that the engine has} */
    public List<Symbol> all() {
        return names.keySet().stream().filter(id -> engine.instrument(id) != null).map(this::of).toList();
    }

    /** {@return that of any id} */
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
        final boolean isTold = name != null && name.price() != null;
        final Decimals quantity = isTold ? name.quantity() : hasScale ? places(listing.base(), 0) : WHOLE;
        final Decimals price = isTold ? name.price() : hasScale ? places(listing.quote(), quantity.places()) : WHOLE;
        final Symbol symbol = new Symbol(id, name == null ? Integer.toString(id) : name.base() + '/' + name.quote(),
            name == null ? "" : name.base(), name == null ? "" : name.quote(), price, quantity,
            hasScale ? new Decimals(listing.base().decimals()) : quantity,
            new Decimals(hasScale ? listing.quote().decimals() : price.places() + quantity.places()));
        if (listing != null) {
            known.put(id, symbol);
        }
        return symbol;
    }

    /** A scale that is no power of ten, as a future's, leaves the engine's numbers as they are. */
    private static Decimals places(final VenueView.Asset asset, final int less) {
        final BigDecimal unit = BigDecimal.valueOf(asset.multiplier(), asset.decimals())
            .divide(BigDecimal.valueOf(asset.divisor()), MathContext.DECIMAL128).stripTrailingZeros();
        return unit.precision() == 1 && unit.unscaledValue().intValue() == 1
            ? new Decimals(unit.scale() - less) : WHOLE;
    }
}
