package io.everbook.venue;

import io.everbook.api.InstrumentDecimals;
import io.everbook.api.NameSyntax;
import io.everbook.engine.book.Breaker;
import io.everbook.engine.book.Instrument.Filters;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.book.Ratio;
import io.everbook.engine.book.SettingTable.Row;
import io.everbook.engine.book.TickTable;
import io.everbook.engine.risk.Assets;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.NameKind;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Asset;
import io.everbook.venue.VenueState.Listing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the section {@code instruments}, and converts decimal prices and quantities to each instrument's units. */
final class InstrumentReader {
    static final List<String> SETTINGS = settings();
    private static final int USUAL_QUANTITY_DECIMALS = 8;

    private final Target target;
    private final FeeReader fees;
    /** What an interrupted apply has defined but not named. */
    private final Set<Integer> drafts = new TreeSet<>();
    private final Set<String> symbols = new HashSet<>();

    InstrumentReader(final Target target, final FeeReader fees) {
        this.target = target;
        this.fees = fees;
        target.live.instruments.forEach((id, listing) -> {
            if (listing.isDraft() && listing.rules().equals(InstrumentRules.NONE)) {
                drafts.add(id);
            }
        });
    }

    /** Lists the names in the order in which an error message shows them. */
    private static List<String> settings() {
        final List<String> names = new ArrayList<>(List.of(
            "id", "base", "quote", "tick", "lot", "min-price", "max-price", "min-quantity", "max-quantity",
            "min-notional", "price-decimals", "quantity-decimals", "scale", "tick-table", "calendar", "initial-state",
            "fees"));
        InstrumentRules.SETTINGS.rows().forEach(row -> names.add(row.name()));
        InstrumentTerms.SETTINGS.rows().forEach(row -> names.add(names.indexOf("allocation"), row.name()));
        names.addAll(List.of(KeyedSettings.names(Kind.INSTRUMENT)));
        return names.stream().distinct().toList();
    }

    void read(final Value key, final Value value) {
        value.require(symbols.add(NameSyntax.key(NameKind.INSTRUMENT, key.spelling())),
            "the symbol is already declared; symbols are compared without the slash");
        if (value.is("removed")) {
            remove(key);
            return;
        }
        final SectionReader sections = new SectionReader(target);
        final Fields fields = sections.fields(value, SETTINGS);
        final int known = target.idOf(Kind.INSTRUMENT, key, fields);
        fields.at("id").require(!target.live.removedInstruments.contains(known),
            "instrument " + known + " was removed, and its id cannot be used again");
        final Listing listing = listing(key, fields, known);
        final int id = target.declare(Kind.INSTRUMENT, known == 0 ? draftFor(listing) : known, key);
        drafts.remove(id);
        target.wanted.instruments.put(id, listing);
        KeyedSettings.read(target, Kind.INSTRUMENT.of(id), fields);
        fees.set(0, id, fields.get("fees", fees::rates, null));
        sections.read(id, fields);
    }

    private void remove(final Value key) {
        final int id = target.find(Kind.INSTRUMENT, key);
        if (target.wanted.instruments.remove(id) != null) {
            target.declare(Kind.INSTRUMENT.of(id), key);
            target.wanted.removedInstruments.add(id);
        } else {
            target.notes.add(key.remark("there is no instrument " + key.text() + " to remove"));
        }
    }

    private int draftFor(final Listing listing) {
        final Filters filters = listing.draft().filters();
        for (final int id : drafts) {
            final Listing draft = target.live.instruments.get(id);
            if (draft.filters().equals(filters) && target.isUnclaimed(Kind.INSTRUMENT.of(id))
                && (draft.state() == listing.state() || draft.state() == InstrumentState.HALTED)) {
                return id;
            }
        }
        return 0;
    }

    private Listing listing(final Value key, final Fields fields, final int id) {
        final Listing live = target.live.instruments.get(id);
        final String[] pair = key.text().split("/", 2);
        final InstrumentRules before = live == null ? InstrumentRules.NONE : live.rules();
        final int base = asset(fields, "base", pair[0], before.baseAsset());
        final int quote = asset(fields, "quote", pair.length == 2 ? pair[1] : null, before.quoteAsset());
        final Scale fixed = live == null || live.isDraft() ? null : live.scale();
        final Scale scale = fields.has("scale") ? explicitScale(fields) : decimalScale(fields, base, quote, fixed);
        if (!scale.equals(fixed) || base != before.baseAsset() || quote != before.quoteAsset()) {
            checkUnit(fields.at("scale"), base, scale.base());
            checkUnit(fields.at("scale"), quote, scale.quote());
        }
        checkScaleChange(fields.at("scale"), fixed, scale);
        final Filters filters = filters(fields, scale);
        final TickTable ticks = tickTable(fields, scale.decimals().price(), filters.tickSize());
        final InstrumentTerms terms = InstrumentTerms.of(scale.base(), scale.quote(), ticks,
            InstrumentTerms.SETTINGS.words(row -> value(row, fields, scale)));
        fields.at("tick-table").require(live == null || terms.fit(live.filters()) || live.terms().fit(filters),
            "the tick and the tick table cannot both change like this at once; first apply the file without a table");
        final int calendar = fields.get("calendar", given -> target.resolve(Kind.CALENDAR, given), 0);
        final InstrumentState initial = fields.get("initial-state", given -> given.choice(InstrumentState.values()),
            calendar == 0 ? InstrumentState.CONTINUOUS : InstrumentState.CLOSED);
        return new Listing(live == null ? initial : live.state(), filters, terms, rules(fields, scale, base, quote),
            calendar);
    }

    private int asset(final Fields fields, final String side, final String inSymbol, final int live) {
        final int id;
        if (fields.has(side) || inSymbol == null) {
            id = Notation.NONE.equals(fields.get(side).text()) ? 0 : target.resolve(Kind.ASSET, fields.get(side));
        } else {
            id = target.find(Kind.ASSET, inSymbol);
            fields.at(side).require(id != 0,
                "the asset " + inSymbol + " is not declared; add it under 'assets', or set '" + side + "'");
        }
        if (live != 0) {
            Target.requireUnchanged(fields.at(side), "the " + side + " asset",
                target.wanted.nameOrId(Kind.ASSET.of(live)), target.wanted.nameOrId(Kind.ASSET.of(id)));
        }
        return id;
    }

    private int decimals(final int asset) {
        return target.wanted.assets.getOrDefault(asset, Asset.UNDEFINED).decimals();
    }

    private Scale decimalScale(final Fields fields, final int base, final int quote, final Scale fixed) {
        fields.at("scale").require(decimals(base) >= 0 && decimals(quote) >= 0,
            "both assets need decimals, unless 'scale' is set");
        final InstrumentDecimals usual = fixed != null && !fixed.equals(Scale.NONE) ? fixed.decimals()
            : new InstrumentDecimals(places(fields.get("tick")),
                Math.max(places(fields.get("lot")), Math.min(decimals(base), USUAL_QUANTITY_DECIMALS)));
        final int price = fields.get("price-decimals", given -> given.integer(0, Scale.MAX_DIGITS), usual.price());
        final int quantity =
            fields.get("quantity-decimals", given -> given.integer(0, Scale.MAX_DIGITS), usual.quantity());
        fields.get("tick").expect(places(fields.get("tick")) <= Math.max(0, price),
            "at most the instrument's " + price + " price-decimals");
        final Scale scale = Scale.of(price, quantity, decimals(base), decimals(quote));
        fields.at("quantity-decimals").require(scale != null, price + " price-decimals and " + quantity
            + " quantity-decimals are more than " + Scale.MAX_DIGITS + " places away from the decimals of the assets");
        return scale;
    }

    private static int places(final Value step) {
        return Math.max(0, step.decimal().scale());
    }

    private static Scale explicitScale(final Fields fields) {
        final Value value = fields.get("scale");
        value.require(!fields.has("price-decimals") && !fields.has("quantity-decimals"),
            "cannot be combined with price-decimals or quantity-decimals");
        if (value.is(Notation.NONE)) {
            return Scale.NONE;
        }
        final Fields sides = new Fields(value, "base", "quote");
        return new Scale(ratio(sides.get("base")), ratio(sides.get("quote")));
    }

    private static Ratio ratio(final Value value) {
        final Fields fields = new Fields(value, "decimals", "multiplier", "divisor");
        final Ratio ratio = new Ratio(fields.get("decimals").integer(0, Assets.MAX_DECIMALS),
            units(fields, "multiplier", 0, 1, 1), units(fields, "divisor", 0, 1, 1));
        value.require(Math.max(ratio.multiplier(), ratio.divisor()) <= Scale.MAX_FACTOR, "a factor exceeds 10^18");
        return ratio;
    }

    private void checkUnit(final Value where, final int asset, final Ratio ratio) {
        where.require(asset == 0 || decimals(asset) == (ratio.multiplier() == 0 ? Assets.UNDEFINED : ratio.decimals()),
            "the scale must have the same decimals as " + target.wanted.title(Kind.ASSET.of(asset)));
    }

    /** The engine allows a change until the first order, but that order could arrive during the apply. */
    private static void checkScaleChange(final Value where, final Scale fixed, final Scale scale) {
        if (Scale.NONE.equals(fixed)) {
            where.require(scale.base().isOne() && scale.quote().isOne(), "the instrument was listed without a scale;"
                + " set 'scale: none', or give the base asset the quantity-decimals and the quote asset the sum of"
                + " price-decimals and quantity-decimals");
        } else if (fixed != null && !fixed.equals(scale)) {
            throw where.error("the units of a listed instrument cannot change from "
                + Notation.inline(EntryWriter.units(fixed, true)) + "; remove it and list it again");
        }
    }

    private static Filters filters(final Fields fields, final Scale scale) {
        final int price = scale.decimals().price();
        final int quantity = scale.decimals().quantity();
        final long tick = fields.get("tick").units(price, 1);
        final long lot = fields.get("lot").units(quantity, 1);
        fields.get("lot")
            .expect(lot <= Long.MAX_VALUE / 2, "at most " + Notation.decimal(Long.MAX_VALUE / 2, quantity));
        fields.get("lot").expect(scale.base().fraction(1, lot) == 0,
            "a whole number of units of the base asset, which has " + scale.base().decimals() + " decimals");
        final long minPrice = units(fields, "min-price", price, Long.MIN_VALUE, tick);
        final long minQuantity = units(fields, "min-quantity", quantity, 1, lot);
        return new Filters(tick, lot, minPrice, units(fields, "max-price", price, minPrice, Long.MAX_VALUE),
            minQuantity, units(fields, "max-quantity", quantity, minQuantity, Long.MAX_VALUE));
    }

    private static TickTable tickTable(final Fields fields, final int decimals, final long baseTick) {
        final NavigableMap<Long, Long> table = new TreeMap<>();
        for (final Value.Entry row : fields.entries("tick-table")) {
            final long from = row.key().units(decimals, Long.MIN_VALUE);
            final long tick = row.value().units(decimals, 1);
            row.key().require(table.size() < TickTable.ROWS, "a table can have at most " + TickTable.ROWS + " rows");
            row.value().expect(tick % baseTick == 0, "a multiple of the tick " + Notation.decimal(baseTick, decimals));
            row.key().expect(table.isEmpty() || from > table.lastKey(), "a price above that of the previous row");
            row.key().expect(from % tick == 0 && (table.isEmpty() || from % table.lastEntry().getValue() == 0),
                "a multiple of this row's tick and the previous one");
            table.put(from, tick);
        }
        final Iterator<Long> prices = table.keySet().iterator();
        final Iterator<Long> ticks = table.values().iterator();
        return new TickTable(row -> prices.hasNext() ? prices.next() : 0, row -> ticks.hasNext() ? ticks.next() : 0);
    }

    /** A circuit breaker requires the settings of its window. */
    private InstrumentRules rules(final Fields fields, final Scale scale, final int base, final int quote) {
        final boolean hasBreaker = fields.get("breaker-band", Value::band, 0) != 0;
        return InstrumentRules.read(InstrumentRules.SETTINGS.words(row -> switch (row.name()) {
            case "base" -> base;
            case "quote" -> quote;
            case "breaker-buckets" ->
                hasBreaker ? fields.get(row.name()).integer(1, Breaker.MAX_BUCKETS) : value(row, fields, scale);
            case "breaker-bucket-length" ->
                hasBreaker ? fields.get(row.name()).durationNs(1) : value(row, fields, scale);
            default -> value(row, fields, scale);
        }));
    }

    private static long value(final Row<?> row, final Fields fields, final Scale scale) {
        return new SettingValues(scale).read(row, fields);
    }

    private static long units(
        final Fields fields, final String name, final int decimals, final long min, final long otherwise) {
        return fields.get(name, given -> given.units(decimals, min), otherwise);
    }
}
