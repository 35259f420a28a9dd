package io.everbook.venue;

import io.everbook.api.EverbookException;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.api.TradingCalendar;
import io.everbook.api.extension.InstrumentSection;
import io.everbook.engine.DefinitionPage;
import io.everbook.engine.book.Instrument.Filters;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.book.Ratio;
import io.everbook.engine.risk.Assets;
import io.everbook.engine.state.Limits;
import io.everbook.engine.table.Words;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Account;
import io.everbook.venue.VenueState.Asset;
import io.everbook.venue.VenueState.Calendar;
import io.everbook.venue.VenueState.Channel;
import io.everbook.venue.VenueState.Listing;
import io.everbook.venue.VenueState.Rates;
import io.everbook.venue.VenueState.Session;
import io.everbook.venue.VenueState.SessionSettings;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Decodes the rows of every {@link DefinitionPage} into a state. Arguments are read in the order of the words. */
final class PageReader {
    private final VenueState state = new VenueState();
    /** The decimals that instruments give their assets, which need not be defined. */
    private final Map<Integer, Integer> impliedDecimals = new HashMap<>();
    private final Map<String, InstrumentSection> loaded = new HashMap<>();
    private final VenueLink link;
    private ByteBuffer page;

    private PageReader(final VenueLink link) {
        this.link = link;
    }

    static VenueState read(final VenueLink link) {
        final PageReader reader = new PageReader(link);
        link.pages().forEach(reader::page);
        reader.state.sections.keySet().retainAll(reader.state.instruments.keySet());
        reader.impliedDecimals.remove(0);
        reader.impliedDecimals.forEach((id, decimals) -> {
            final Asset asset = reader.state.assets.getOrDefault(id, Asset.UNDEFINED);
            if (asset.decimals() == Assets.UNDEFINED) {
                reader.state.assets.put(id, new Asset(decimals, asset.withdrawalLimit()));
            }
        });
        return reader.state;
    }

    private void page(final byte[] bytes) {
        page = ByteBuffer.wrap(bytes);
        final long format = word();
        if (format != DefinitionPage.FORMAT) {
            throw new EverbookException("the exchange describes its venue in format " + format + ", but this program"
                + " reads format " + DefinitionPage.FORMAT + "; use the release that the leader runs");
        }
        while (page.hasRemaining()) {
            row(DefinitionPage.Section.values()[number()], number(), text());
        }
    }

    private void row(final DefinitionPage.Section section, final int id, final String name) {
        switch (section) {
            case KEYS -> state.keys.put(Subject.ofKey(id, name),
                new ParticipantKey(0, id, name, text(), number(), list(), text(), word()));
            case REVOKED_KEYS -> state.revokedKeys.add(word());
            case CHANNELS -> state.channels.put(id, new Channel(number(), word() == 1));
            case SESSIONS -> state.sessions.put(id, new Session(number(), number(), number(), new SessionSettings(
                number(), SelfTradePrevention.get(code()), DisconnectPolicy.get(code()), word(), number(), word())));
            case FEES -> state.fees.put(VenueState.feeKey(id, number()), new Rates(number(), number()));
            case ACCOUNTS -> state.accounts.put(named(Kind.ACCOUNT, id, name), new Account(number(), number()));
            case FIRMS -> state.firms.put(named(Kind.FIRM, id, name), new Quota(number(), number(), number()));
            case INSTRUMENTS -> instrument(named(Kind.INSTRUMENT, id, name));
            case CALENDARS -> state.calendars.put(named(Kind.CALENDAR, id, name), calendar());
            case ASSETS -> state.assets.put(named(Kind.ASSET, id, name), new Asset(number(), word()));
            case EXTENSION_SETTINGS -> state.sections.put(id,
                new VenueState.Section(number(), IntStream.range(0, number()).mapToObj(i -> word()).toList()));
            case EXTENSIONS -> extension(id, name);
            case INSTRUMENT_SETTINGS -> setting(Kind.INSTRUMENT.of(id), KeyedSetting.of(word()), word());
            case ACCOUNT_SETTINGS ->
                setting(id == 0 ? Subject.LIMITS : Kind.ACCOUNT.of(id), KeyedSetting.of(word()), word());
            default -> {
                state.logicVersion = number();
                state.hasKeys = word() == 1;
                state.limits = new Limits(number(), number(), number(), number(), number(), number());
                state.controlled.addAll(list());
            }
        }
    }

    /** Skips the setting of a later release. */
    private void setting(final Subject subject, final KeyedSetting setting, final long value) {
        if (setting != null) {
            state.setting(subject, setting, value);
        }
    }

    /** Keeps the active version of an extension, or else the last registered one. */
    private void extension(final int id, final String name) {
        final String key = text();
        if (!state.activeExtensions.contains(id)) {
            state.extensions.put(id, new VenueState.Extension(
                name, key, () -> loaded.computeIfAbsent(name, absent -> link.extension(name).section())));
        }
        if (word() == 1) {
            state.activeExtensions.add(id);
        }
    }

    private int named(final Kind kind, final int id, final String name) {
        if (!name.isEmpty()) {
            state.names.put(kind.of(id), name);
        }
        return id;
    }

    private void instrument(final int id) {
        final InstrumentState now = InstrumentState.get(code());
        final Filters filters = new Filters(word(), word(), word(), word(), word(), word());
        final InstrumentTerms terms = InstrumentTerms.read(this::word);
        final InstrumentRules rules = InstrumentRules.read(this::word);
        for (final KeyedSetting setting
            : List.of(KeyedSetting.MAX_ICEBERG_PARTS, KeyedSetting.ORDER_LIMITS, KeyedSetting.MAX_PARKED_ORDERS)) {
            final int value = page.getInt();
            // Release 0.2.0 has no count limits, and writes 0.
            state.setting(Kind.INSTRUMENT.of(id), setting, value == 0 ? setting.initial(1) : value);
        }
        final Listing listing = new Listing(now, filters, terms, rules, page.getInt());
        imply(listing.rules().baseAsset(), listing.terms().base());
        imply(listing.rules().quoteAsset(), listing.terms().quote());
        if (word() == 1) {
            state.removedInstruments.add(id);
        } else {
            state.instruments.put(id, listing);
        }
    }

    private void imply(final int asset, final Ratio ratio) {
        impliedDecimals.merge(asset, ratio.multiplier() == 0 ? Assets.UNDEFINED : ratio.decimals(),
            (earlier, later) -> later == Assets.UNDEFINED ? earlier : later);
    }

    private Calendar calendar() {
        final byte[] definition = new byte[number()];
        page.get(definition);
        final TradingCalendar calendar =
            TradingCalendar.decode(definition, list().stream().mapToInt(Integer::intValue).toArray());
        return new Calendar(calendar.hours(), calendar.holidays());
    }

    private List<Integer> list() {
        return IntStream.range(0, number()).mapToObj(i -> number()).toList();
    }

    private String text() {
        return Words.text("a text in a page", this::word, page.remaining());
    }

    private short code() {
        return (short) word();
    }

    private int number() {
        return (int) word();
    }

    private long word() {
        return page.getLong();
    }
}
