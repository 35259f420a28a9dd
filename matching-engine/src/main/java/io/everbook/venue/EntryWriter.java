package io.everbook.venue;

import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.engine.book.Instrument.Filters;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.book.Ratio;
import io.everbook.engine.book.TickTable;
import io.everbook.engine.risk.Assets;
import io.everbook.engine.session.Role;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Asset;
import io.everbook.venue.VenueState.Calendar;
import io.everbook.venue.VenueState.Listing;
import io.everbook.venue.VenueState.Rates;
import io.everbook.venue.VenueState.Session;
import io.everbook.venue.VenueState.SessionSettings;
import java.time.Instant;
import java.time.LocalTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Expresses an entry in the settings of the file, without those at their defaults. Exports and plans both use it. */
final class EntryWriter {
    private static final int RATE_DECIMALS = 4;

    private final Map<String, Object> settings = new LinkedHashMap<>();
    private final VenueState state;

    private EntryWriter(final VenueState state) {
        this.state = state;
    }

    static Map<String, Object> settings(final VenueState state, final Subject subject) {
        final EntryWriter writer = new EntryWriter(state);
        final int id = subject.id();
        if (state.names.containsKey(subject)) {
            final boolean isKeyedById = subject.kind() == Kind.FIRM || subject.kind() == Kind.ACCOUNT;
            writer.put(isKeyedById ? "name" : "id", isKeyedById ? state.names.get(subject) : id);
        }
        switch (subject.kind()) {
            case EXTENSION -> writer.put("id", id);
            case ASSET -> writer.asset(state.assets.get(id));
            case CALENDAR -> writer.calendar(state.calendars.get(id));
            case FEES -> writer.settings.putAll(rates(state.fees.get(0L)));
            case INSTRUMENT -> writer.instrument(subject, state.instruments.get(id));
            case FIRM -> writer.quota(state.firms.get(id));
            case ACCOUNT -> writer.account(id);
            case SESSION -> writer.session(state.sessions.get(id));
            case KEY -> writer.key(state.keys.get(subject));
            case CHANNEL -> writer.put("session", state.channels.get(id).session());
            default -> writer.settings.putAll(map(
                "firms", state.limits.participants(), "sessions", state.limits.sessions(),
                "instruments", state.limits.instruments(), "accounts", state.limits.accounts()));
        }
        return writer.settings;
    }

    private void asset(final Asset asset) {
        put("decimals", asset.decimals() == Assets.UNDEFINED ? Notation.NONE : asset.decimals());
        amount("withdrawal-limit", asset.withdrawalLimit(), Math.max(0, asset.decimals()),
            Asset.UNDEFINED.withdrawalLimit());
    }

    private void calendar(final Calendar calendar) {
        final Map<LocalTime, String> hours = new LinkedHashMap<>();
        calendar.hours().steps().forEach(step -> hours.put(step.time(), Notation.word(step.state())));
        put("zone", calendar.hours().zone().id());
        put("days", calendar.hours().weekdays().stream().map(day -> Notation.word(day).substring(0, 3)).toList());
        put("hours", hours);
        put("holidays", calendar.holidays(), List.of());
    }

    private void instrument(final Subject subject, final Listing listing) {
        final InstrumentRules rules = listing.rules();
        final Object base = assetName(rules.baseAsset());
        final Object quote = assetName(rules.quoteAsset());
        if (!state.nameOrId(subject).equals(base + "/" + quote)
            || !state.names.containsKey(Kind.ASSET.of(rules.baseAsset()))
            || !state.names.containsKey(Kind.ASSET.of(rules.quoteAsset()))) {
            put("base", base);
            put("quote", quote);
        }
        final Scale scale = listing.scale();
        filters(listing.filters(), scale, listing.terms().ticks());
        settings.putAll(units(scale, rules.baseAsset() != 0 && rules.quoteAsset() != 0));
        if (listing.calendar() != 0) {
            put("calendar", state.nameOrId(Kind.CALENDAR.of(listing.calendar())));
        }
        if (listing.calendar() == 0 || listing.state() == InstrumentState.HALTED) {
            put("initial-state", listing.state(), InstrumentState.CONTINUOUS);
        }
        fees(0, subject.id());
        new SettingValues(scale).write(InstrumentRules.SETTINGS, rules, settings);
        new SettingValues(scale).write(InstrumentTerms.SETTINGS, listing.terms(), settings);
        settings.putAll(KeyedSettings.write(state, subject, false));
        final VenueState.Section section = state.sections.get(subject.id());
        if (section != null) {
            final VenueState.Extension extension = state.extensions.get(section.extension());
            put(extension.key(),
                new SectionValues(scale).write(extension.code().get().settings(), section.values().iterator()));
        }
    }

    private Object assetName(final int id) {
        final Object reference = state.reference(Kind.ASSET.of(id));
        return id == 0 ? Notation.NONE : Notation.NONE.equals(reference) ? id : reference;
    }

    private void filters(final Filters filters, final Scale scale, final TickTable ticks) {
        final int price = scale.decimals().price();
        final int quantity = scale.decimals().quantity();
        amount("tick", filters.tickSize(), price, 0);
        amount("lot", filters.lotSize(), quantity, 0);
        amount("min-price", filters.minPrice(), price, filters.tickSize());
        amount("max-price", filters.maxPrice(), price, Long.MAX_VALUE);
        amount("min-quantity", filters.minQuantity(), quantity, filters.lotSize());
        amount("max-quantity", filters.maxQuantity(), quantity, Long.MAX_VALUE);
        final Map<String, String> table = new LinkedHashMap<>();
        ticks.forEach((from, tick) -> table.put(Notation.decimal(from, price), Notation.decimal(tick, price)));
        put("tick-table", table, Map.of());
    }

    static Map<String, Object> units(final Scale scale, final boolean hasAssets) {
        if (hasAssets && scale.isDecimal()) {
            return map("price-decimals", scale.decimals().price(), "quantity-decimals", scale.decimals().quantity());
        }
        return map("scale",
            scale.equals(Scale.NONE) ? Notation.NONE : map("base", ratio(scale.base()), "quote", ratio(scale.quote())));
    }

    private static Map<String, Object> ratio(final Ratio ratio) {
        return map("decimals", ratio.decimals(), "multiplier", ratio.multiplier(), "divisor", ratio.divisor());
    }

    private void quota(final Quota quota) {
        if (!quota.equals(Quota.NONE)) {
            put("quota",
                map("connections", quota.connections(), "messages", quota.messages(), "queries", quota.questions()));
        }
    }

    private void account(final int id) {
        put("trade-group", state.accounts.get(id).tradeGroup(), 0);
        fees(id, 0);
        final Map<Object, Object> byInstrument = new LinkedHashMap<>();
        final long end = VenueState.feeKey(id, Integer.MAX_VALUE) + 1;
        state.fees.subMap(VenueState.feeKey(id, 1), end).forEach((key, own) -> {
            final Subject instrument = Kind.INSTRUMENT.of(key.intValue());
            if (state.has(instrument)) {
                byInstrument.put(state.reference(instrument), rates(own));
            }
        });
        put("instrument-fees", byInstrument, Map.of());
        settings.putAll(KeyedSettings.write(state, Kind.ACCOUNT.of(id), false));
    }

    private void fees(final int account, final int instrument) {
        final Rates own = state.fees.get(VenueState.feeKey(account, instrument));
        if (own != null) {
            put("fees", rates(own));
        }
    }

    private static Map<String, Object> rates(final Rates rates) {
        return map("maker", Notation.decimal(rates.maker(), RATE_DECIMALS) + "%",
            "taker", Notation.decimal(rates.taker(), RATE_DECIMALS) + "%");
    }

    private void session(final Session session) {
        final SessionSettings own = session.settings();
        put("roles", Notation.words(session.roles(), Notation.ROLES));
        put("window", session.window(), Session.DEFAULT_WINDOW);
        if (own.account() != 0 || (session.roles() & Role.TRADER) != 0) {
            put("account", own.account() == 0 ? Notation.NONE : own.account());
        }
        put("self-trade-prevention", own.selfTrade(), SelfTradePrevention.NONE);
        if (own.onDisconnect() != DisconnectPolicy.KEEP) {
            put("cancel-on-disconnect",
                own.onDisconnect() == DisconnectPolicy.CANCEL ? "yes" : Notation.duration(own.graceNs()));
        }
        if (own.throttle() != 0) {
            put("throttle", map("orders", own.throttle(), "per", Notation.duration(own.throttleNs())));
        }
    }

    private void key(final ParticipantKey key) {
        put("key", key.proof());
        put("rights", Notation.words(key.rights(), Notation.RIGHTS));
        put("sessions", key.sessions(), List.of());
        put("from", List.of(key.networks().split(",")), List.of(""));
        put("expires", Instant.EPOCH.plusNanos(key.expireTimeNs()), Instant.EPOCH);
    }

    private void amount(final String name, final long units, final int decimals, final long usual) {
        if (units != usual) {
            put(name, Notation.decimal(units, decimals));
        }
    }

    private void put(final String name, final Object value, final Object usual) {
        if (!value.equals(usual)) {
            put(name, value instanceof Enum<?> constant ? Notation.word(constant) : value);
        }
    }

    private void put(final String name, final Object value) {
        settings.put(name, value);
    }

    private static Map<String, Object> map(final Object... namesAndValues) {
        final Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }
}
