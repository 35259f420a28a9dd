package io.everbook.gateway.state;

import io.everbook.api.EverbookException;
import io.everbook.api.InstrumentDecimals;
import io.everbook.api.NameSyntax;
import io.everbook.engine.VenueView;
import io.everbook.protocol.NameKind;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Combines names with the engine's scales into {@link Symbol}s. Names come from the log. A setting takes precedence,
 * both for its instrument and for its name. It is used only by the gateway's thread.
 */
public final class Symbols {
    private final Int2ObjectHashMap<Symbol> known = new Int2ObjectHashMap<>();
    private final Map<String, Integer> ids = new HashMap<>();
    private final Map<Integer, SymbolName> names;
    private final VenueView engine;
    private final IntPredicate isPerpetual;
    private final SymbolStyle style;
    /** The symbols whose own name or pair has a spelling in capitals; null after a change of names. */
    private Map<String, Set<Symbol>> bySpelling;

    Symbols(
        final Map<Integer, SymbolName> names, final VenueView engine, final IntPredicate isPerpetual,
        final SymbolStyle style) {
        this.names = new TreeMap<>(names);
        this.engine = engine;
        this.isPerpetual = isPerpetual;
        this.style = style;
        names.forEach((id, name) -> {
            ids.put(name.base() + name.quote(), id);
            ids.put(name.base() + '/' + name.quote(), id);
        });
    }

    /** {@return the symbol with this name, given with or without its slash, or null if the engine does not have it} */
    public Symbol find(final String name) {
        final Integer configured = ids.get(name);
        final int id = configured == null ? engine.id(NameKind.INSTRUMENT, name) : configured;
        final Symbol symbol = id == 0 || engine.instrument(id) == null ? null : of(id);
        return symbol != null && (isSpelling(name, symbol.name()) || isSpelling(name, symbol.pair())) ? symbol : null;
    }

    /**
     * Returns the perpetual with this name, or else the only one on this pair; null if there is none. The result has
     * the name by which it was found.
     */
    public Symbol findPerpetual(final String name) {
        final Symbol own = find(name);
        if (own != null && isPerpetual.test(own.id())) {
            return own;
        }
        final List<Symbol> candidates = perpetualsCalled(name);
        final Symbol only = candidates.size() == 1 ? candidates.get(0).asPair() : null;
        return only != null && isSpelling(name, only.name()) ? only : null;
    }

    /** {@return the perpetuals that a name could mean, under their own names} */
    public List<Symbol> perpetualsCalled(final String name) {
        if (bySpelling == null) {
            bySpelling = new HashMap<>();
            all().forEach(symbol -> List.of(symbol, symbol.asPair()).forEach(form -> bySpelling
                .computeIfAbsent(form.pair().toUpperCase(Locale.ROOT), key -> new LinkedHashSet<>()).add(symbol)));
        }
        return bySpelling.getOrDefault(name.toUpperCase(Locale.ROOT), Set.of()).stream()
            .filter(symbol -> isPerpetual.test(symbol.id())).toList();
    }

    /** {@return a symbol as the JSON API lists it: the only perpetual on a pair can have the pair's name} */
    public Symbol listed(final Symbol symbol) {
        if (!symbol.isNamed() || !isPerpetual.test(symbol.id())) {
            return symbol;
        }
        final Symbol own = of(symbol.id());
        final Symbol asPair = own.asPair();
        return style.listsPairNames() && perpetualsCalled(asPair.name()).equals(List.of(own)) ? asPair : own;
    }

    /** {@return the name of the {@link #listed} symbol, which another instrument's listing or removal can change} */
    public String listedName(final Symbol symbol) {
        return listed(symbol).pair();
    }

    /** {@return how the JSON API lists symbols} */
    public SymbolStyle style() {
        return style;
    }

    /** Stream names have no case, and many clients send every symbol in capitals. */
    private static boolean isSpelling(final String given, final String name) {
        return name.equals(given) || name.toUpperCase(Locale.ROOT).equals(given);
    }

    /** {@return the symbols that customers can trade, by ascending id} */
    public List<Symbol> all() {
        return engine.instruments().stream().map(VenueView.Listing::id).sorted().map(this::of)
            .filter(Symbol::isNamed).toList();
    }

    /** {@return the symbol of an instrument, whether or not it has a name} */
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

    /** Returns the instruments whose symbols contain an asset's name. */
    List<Integer> using(final int asset) {
        return engine.instruments().stream().filter(each -> each.base().id() == asset || each.quote().id() == asset)
            .map(VenueView.Listing::id).toList();
    }

    /** Returns whether the symbol has changed. A removed instrument keeps its symbol for its remaining reports. */
    boolean refresh(final int id) {
        final VenueView.Listing listing = engine.instrument(id);
        final Symbol before = known.get(id);
        bySpelling = null;
        return listing != null && !make(id, listing).equals(before);
    }

    private Symbol make(final int id, final VenueView.Listing listing) {
        final SymbolName setting = names.get(id);
        final boolean hasScale = listing != null && listing.base().multiplier() != 0;
        final boolean hasDecimals = setting != null && setting.price() != null;
        final InstrumentDecimals scale = hasScale ? listing.decimals() : InstrumentDecimals.WHOLE;
        final Decimals quantity = hasDecimals ? setting.quantity() : new Decimals(scale.quantity());
        final Decimals price = hasDecimals ? setting.price() : new Decimals(scale.price());
        final Symbol unnamed = new Symbol(id, Integer.toString(id), "", "", price, quantity,
            hasScale ? new Decimals(listing.base().decimals()) : quantity,
            new Decimals(hasScale ? listing.quote().decimals() : price.places() + quantity.places()));
        final Symbol symbol = setting != null || listing == null ? named(unnamed, setting) : logged(unnamed, listing);
        if (listing != null) {
            known.put(id, symbol);
        }
        return symbol;
    }

    /** An asset without a name takes its part of the symbol, or else its id. */
    private Symbol logged(final Symbol unnamed, final VenueView.Listing listing) {
        final String name = engine.name(NameKind.INSTRUMENT, listing.id());
        if (name == null || ids.containsKey(NameSyntax.key(NameKind.INSTRUMENT, name))) {
            return unnamed;
        }
        final String[] parts = name.split("/");
        final int quote = listing.quote().id();
        return new Symbol(listing.id(), name, assetName(listing.base().id(), parts[0]),
            assetName(quote, parts.length > 1 ? parts[1] : quote == 0 ? "" : Integer.toString(quote)),
            unnamed.price(), unnamed.quantity(), unnamed.baseUnits(), unnamed.quoteUnits());
    }

    private String assetName(final int asset, final String otherwise) {
        return Objects.requireNonNullElse(engine.name(NameKind.ASSET, asset), otherwise);
    }
}
