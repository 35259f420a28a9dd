package io.everbook.engine.admin;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.risk.Assets;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.IdIndex;
import io.everbook.protocol.Reason;

import java.util.ArrayList;
import java.util.List;

/**
 * Ensures that an asset has one unit in all instruments, and that an instrument's numbers keep their meaning from its
 * first order on (SCL-1, SCL-2, AST-1). Every change of an instrument's assets or scale goes through this class.
 */
final class AssetUnits {
    private static final AssetUses UNUSED = new AssetUses();

    private final EngineState state;
    private final Assets assets;
    private final IdIndex index = new IdIndex();
    private final List<AssetUses> uses = new ArrayList<>();

    AssetUnits(final EngineState state) {
        this.state = state;
        assets = state.ledger().assets();
        for (int slot = 0; slot < state.instruments().count(); slot++) {
            final Instrument instrument = state.instruments().at(slot);
            if (instrument.isRemoved()) {
                countRemoved(instrument);
            } else {
                count(instrument, 1);
            }
        }
    }

    Reason define(final int asset, final int decimals) {
        if (asset <= 0 || decimals < 0 || decimals > Assets.MAX_DECIMALS) {
            return Reason.INVALID_FIELD;
        }
        if (contradicts(asset, decimals)) {
            return Reason.ASSET_UNITS_DIFFER;
        }
        if (assets.decimals(asset) != Assets.UNDEFINED) {
            return Reason.ALREADY_DEFINED;
        }
        assets.define(asset, decimals);
        return Reason.NONE;
    }

    boolean isKnown(final int asset) {
        return assets.decimals(asset) != Assets.UNDEFINED || find(asset).isListed();
    }

    void change(final Instrument instrument, final InstrumentRules next) {
        count(instrument, -1);
        instrument.rules(next);
        count(instrument, 1);
    }

    void change(final Instrument instrument, final InstrumentTerms next) {
        count(instrument, -1);
        instrument.terms(next);
        count(instrument, 1);
    }

    /** Removes an instrument. Its assets keep their decimals. */
    void remove(final Instrument instrument) {
        keepDecimals(instrument.rules().baseAsset());
        keepDecimals(instrument.rules().quoteAsset());
        count(instrument, -1);
        countRemoved(instrument);
        state.settings().beforeRemoval(instrument);
        instrument.remove();
    }

    private void keepDecimals(final int asset) {
        if (state.has(Feature.ASSETS) && asset != 0) {
            assets.define(asset, decimals(asset));
        }
    }

    /** Checks rules that name an asset for the first time. */
    Reason fault(final Instrument instrument, final InstrumentRules next) {
        return state.has(Feature.VENUE_RULES) && !next.allow(instrument.rules())
            ? fault(instrument, next, instrument.terms()) : Reason.NONE;
    }

    /** Checks a new scale. A scale that leaves all amounts unchanged only declares the decimals. */
    Reason fault(final Instrument instrument, final InstrumentTerms next) {
        if (next.hasScaleOf(instrument.terms())) {
            return Reason.NONE;
        }
        final boolean onlyNames = !instrument.terms().hasScale() && next.base().isOne() && next.quote().isOne();
        return onlyNames || instrument.lastTradeId() == 0 && instrument.book().isEmpty()
            ? fault(instrument, instrument.rules(), next) : Reason.SCALE_IN_USE;
    }

    private Reason fault(final Instrument instrument, final InstrumentRules rules, final InstrumentTerms terms) {
        final int base = rules.baseAsset();
        final int quote = rules.quoteAsset();
        if (state.has(Feature.ASSETS)
            && (breaksDefinition(base, baseUnit(terms)) || breaksDefinition(quote, quoteUnit(terms))
            || base != 0 && base == quote && terms.base().decimals() != terms.quote().decimals())) {
            return Reason.ASSET_UNITS_DIFFER;
        }
        count(instrument, -1);
        final boolean differs = differsFromOthers(base, baseUnit(terms)) || differsFromOthers(quote, quoteUnit(terms));
        count(instrument, 1);
        return differs ? Reason.ASSET_UNITS_DIFFER : Reason.NONE;
    }

    /** The only instrument of an undefined asset may correct its decimals as long as nothing is outstanding. */
    private boolean breaksDefinition(final int asset, final int unit) {
        final boolean isFixed = assets.decimals(asset) != Assets.UNDEFINED || assets.outstanding(asset) != 0
            || find(asset).hasOutlivedAScale();
        return isFixed && contradicts(asset, unit);
    }

    private boolean contradicts(final int asset, final int unit) {
        return decimals(asset) != Assets.UNDEFINED && decimals(asset) != unit;
    }

    private int decimals(final int asset) {
        return assets.decimals(asset) == Assets.UNDEFINED ? find(asset).decimals() : assets.decimals(asset);
    }

    private boolean differsFromOthers(final int asset, final int unit) {
        final AssetUses known = find(asset);
        final int opposite = unit == AssetUses.QUANTITIES ? AssetUses.NOTIONALS : AssetUses.QUANTITIES;
        return known.hasOtherDecimalsThan(unit) || unit >= AssetUses.QUANTITIES
            && (known.isListedIn(opposite) || state.has(Feature.ASSETS) && known.wasListedIn(opposite))
            && state.policies().isSpot();
    }

    private void count(final Instrument instrument, final int change) {
        of(instrument.rules().baseAsset()).count(baseUnit(instrument.terms()), change);
        of(instrument.rules().quoteAsset()).count(quoteUnit(instrument.terms()), change);
    }

    private void countRemoved(final Instrument instrument) {
        of(instrument.rules().baseAsset()).removed(baseUnit(instrument.terms()), instrument.slot());
        of(instrument.rules().quoteAsset()).removed(quoteUnit(instrument.terms()), instrument.slot());
    }

    /** Asset 0 means that an instrument names none, so its counts are ignored. */
    private AssetUses find(final int asset) {
        return asset == 0 || index.find(asset) == IdIndex.MISSING ? UNUSED : of(asset);
    }

    private AssetUses of(final int asset) {
        if (index.find(asset) == IdIndex.MISSING) {
            index.put(asset, uses.size());
            uses.add(new AssetUses());
        }
        return uses.get(index.find(asset));
    }

    private static int baseUnit(final InstrumentTerms terms) {
        return terms.hasScale() ? terms.base().decimals() : AssetUses.QUANTITIES;
    }

    private static int quoteUnit(final InstrumentTerms terms) {
        return terms.hasScale() ? terms.quote().decimals() : AssetUses.NOTIONALS;
    }
}
