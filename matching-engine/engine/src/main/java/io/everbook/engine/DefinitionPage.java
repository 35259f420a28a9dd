package io.everbook.engine;

import io.everbook.api.DefineCalendar;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.api.extension.InstrumentSection;
import io.everbook.api.internal.Internal;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.custody.Channel;
import io.everbook.engine.directory.Calendar;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.risk.FeeRates;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.Throttle;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Limits;
import io.everbook.engine.table.Words;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.NameKind;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * One page of a venue's definitions, of less than 60,000 bytes. It is a format number followed by rows of
 * 64-bit words, each starting with its section. It is made on the engine's thread between commands.
 *
 * <p>Commands may be decided between two pages, and another site may write the next one. A cursor therefore holds only
 * positions that are the same at every site and that no other object's removal shifts.
 *
 * @hidden
 */
@Internal
public final class DefinitionPage {
    /** The layout of the rows. A new setting has a key, and so does not change it. */
    public static final int FORMAT = 1;

    /** A page ends after the index that reaches this length. The largest is a firm's keys, with under 4,000 words. */
    private static final int FULL_WORDS = 3_000;
    private static final int MAX_VISITS = 1_024;
    private static final int SECTION_SHIFT = 56;
    private static final int INDEX_SHIFT = 24;

    private final EngineState state;
    private final VenueView view;
    private final ExtensionPages extensions;
    private final ByteBuffer page = ByteBuffer.allocate(60_000);
    private final long next;
    private int feesWritten;

    /** A section comes before those that it refers to, so that a reader also sees every object that is referred to. */
    @Internal
    public enum Section {
        /** By the firm's place. */
        KEYS,
        /** By place. They follow the keys, so a key that is revoked between two pages is in one of the sections. */
        REVOKED_KEYS,
        /** In the order of definition. */
        CHANNELS,
        /** By slot. */
        SESSIONS,
        /** By the account's key. */
        FEES,
        /** By key. */
        ACCOUNTS,
        /** By place. */
        FIRMS,
        /** By slot. */
        INSTRUMENTS,
        /** By id. */
        CALENDARS,
        /** By id. */
        ASSETS,
        /** One row with the logic version, the limits and dual control. */
        EXCHANGE,
        /** By the instrument's slot. A reader ignores those of instruments that it has not seen. */
        EXTENSION_SETTINGS,
        /** Those that have a section, in the order of registration. */
        EXTENSIONS,
        /** The keyed settings that have a value, by the instrument's slot. */
        INSTRUMENT_SETTINGS,
        /** The same by the account's key, where 0 is the exchange. */
        ACCOUNT_SETTINGS
    }

    /**
     * Writes a page.
     *
     * @param engine the engine.
     * @param cursor 0, or the previous page's {@link #next()}.
     */
    public DefinitionPage(final MatchingEngine engine, final long cursor) {
        state = engine.money().state();
        view = new VenueView(state);
        extensions = new ExtensionPages(engine);
        put(FORMAT);
        next = fill(cursor);
    }

    /** {@return the page} */
    public byte[] bytes() {
        return Arrays.copyOf(page.array(), page.position());
    }

    /** {@return the cursor of the next page, or 0 if this is the last} */
    public long next() {
        return next;
    }

    private long fill(final long cursor) {
        long index = cursor >>> INDEX_SHIFT & 0xFFFF_FFFFL;
        feesWritten = (int) cursor & (1 << INDEX_SHIFT) - 1;
        int visits = 0;
        for (int ordinal = (int) (cursor >>> SECTION_SHIFT); ordinal < Section.values().length; ordinal++, index = 0) {
            final Section section = Section.values()[ordinal];
            final int[] assets = section == Section.ASSETS ? assetsFrom(index) : null;
            final long count = assets == null ? size(section) - index : assets.length;
            for (int i = 0; i < count; i++) {
                final long at = assets == null ? index + i : assets[i];
                if (isFull() || ++visits > MAX_VISITS || !write(section, (int) at)) {
                    return (long) ordinal << SECTION_SHIFT | at << INDEX_SHIFT | feesWritten;
                }
            }
        }
        return 0;
    }

    private boolean isFull() {
        return page.position() >= FULL_WORDS * Long.BYTES;
    }

    private int size(final Section section) {
        return switch (section) {
            case KEYS, FIRMS -> state.participants().count();
            case REVOKED_KEYS -> state.access().revoked().count();
            case CHANNELS -> state.ledger().custody().channels().size();
            case SESSIONS -> state.sessions().count();
            case FEES, ACCOUNTS -> state.accounts().count() + 1;
            case INSTRUMENTS, INSTRUMENT_SETTINGS -> state.instruments().count();
            case CALENDARS -> DefineCalendar.MAX_ID + 1;
            case EXTENSION_SETTINGS -> extensions.registered().isEmpty() ? 0 : state.instruments().count();
            case EXTENSIONS -> extensions.registered().size();
            case ACCOUNT_SETTINGS -> state.settings().accountLimit();
            default -> 1;
        };
    }

    /** Returns the assets that have decimals, an outstanding amount or a name, in ascending order. */
    private int[] assetsFrom(final long first) {
        final int[] listed = state.ledger().assets().list();
        final List<Integer> named = view.named(NameKind.ASSET);
        final int[] all = new int[listed.length + named.size()];
        Arrays.setAll(all, i -> i < listed.length ? listed[i] : named.get(i - listed.length));
        Arrays.sort(all);
        int count = 0;
        for (final int id : all) {
            if (id >= Math.max(1, first) && (count == 0 || all[count - 1] != id)) {
                all[count++] = id;
            }
        }
        return Arrays.copyOf(all, count);
    }

    /** Returns false if the index has more rows for the next page. */
    private boolean write(final Section section, final int index) {
        if (state.access().isCustomer(owner(section, index))) {
            return true;
        }
        switch (section) {
            case KEYS -> state.access().keys().of(state.participants().at(index)).forEach(this::key);
            case REVOKED_KEYS -> {
                start(section, 0, null);
                put(state.access().revoked().at(index));
            }
            case CHANNELS -> channel(state.ledger().custody().channels().get(index));
            case SESSIONS -> session(state.sessions().at(index));
            case FEES -> {
                return index != Accounts.NONE && state.accounts().idOf(index) == 0
                    || fees(state.accounts().idOf(index));
            }
            case ACCOUNTS -> account(index, state.accounts());
            case FIRMS -> firm(state.participants().at(index));
            case INSTRUMENTS -> instrument(state.instruments().at(index));
            case CALENDARS -> calendar(state.directory().calendars().find(index));
            case ASSETS -> asset(index);
            case EXTENSION_SETTINGS -> extensionSettings(state.instruments().at(index));
            case EXTENSIONS -> extension(extensions.registered().get(index));
            case INSTRUMENT_SETTINGS -> instrumentSettings(state.instruments().at(index));
            case ACCOUNT_SETTINGS -> accountSettings(index);
            default -> exchange(state.limits());
        }
        return true;
    }

    /** Returns the participant that an index belongs to, or 0. A venue file does not cover retail customers. */
    private int owner(final Section section, final int index) {
        return switch (section) {
            case KEYS, FIRMS -> state.participants().at(index);
            case SESSIONS -> state.sessions().at(index).participant();
            case FEES, ACCOUNTS, ACCOUNT_SETTINGS ->
                state.accounts().idOf(index) == 0 ? 0 : state.accounts().participant(index);
            default -> 0;
        };
    }

    private void key(final ParticipantKey key) {
        start(Section.KEYS, key.participant(), key.name());
        Words.writeText(page::putLong, key.proof());
        put(key.rights());
        putList(key.sessions());
        Words.writeText(page::putLong, key.networks());
        put(key.expireTimeNs());
    }

    private void channel(final Channel channel) {
        start(Section.CHANNELS, channel.id(), null);
        put(channel.session(), channel.state() == ChannelState.SUSPENDED ? 1 : 0);
    }

    private void session(final Session session) {
        final Throttle throttle = session.exchangesThrottle();
        start(Section.SESSIONS, session.id(), null);
        put(session.participant(), session.roles(), session.window().size(), state.accounts().idOf(session.account()),
            session.selfTradePrevention(), session.disconnectPolicy().value(),
            session.disconnectPolicy() == DisconnectPolicy.CANCEL_AFTER_GRACE ? session.graceNs() : 0,
            throttle == null ? 0 : throttle.limit(), throttle == null ? 0 : throttle.windowNs());
    }

    private boolean fees(final int account) {
        final FeeRates rates = state.ledger().rates();
        final boolean isComplete = rates.forEachInstrument(account, feesWritten, instrument -> {
            start(Section.FEES, account, null);
            put(instrument, FeeRates.maker(rates.of(account, instrument)),
                FeeRates.taker(rates.of(account, instrument)));
            feesWritten++;
            return !isFull();
        });
        feesWritten = isComplete ? 0 : feesWritten;
        return isComplete;
    }

    private void account(final int key, final Accounts accounts) {
        if (accounts.idOf(key) != 0) {
            start(Section.ACCOUNTS, accounts.idOf(key), view.name(NameKind.ACCOUNT, accounts.idOf(key)));
            put(accounts.participant(key), accounts.tradeGroup(key));
        }
    }

    private void firm(final int id) {
        final Quota quota = state.access().quota(id);
        start(Section.FIRMS, id, view.name(NameKind.PARTICIPANT, id));
        put(quota.connections(), quota.messages(), quota.questions());
    }

    private void instrument(final Instrument instrument) {
        final Instrument.Filters filters = instrument.filters();
        start(Section.INSTRUMENTS, instrument.id(), view.name(NameKind.INSTRUMENT, instrument.id()));
        put(instrument.state().value(), filters.tickSize(), filters.lotSize(), filters.minPrice(), filters.maxPrice(),
            filters.minQuantity(), filters.maxQuantity());
        instrument.terms().write(page::putLong);
        InstrumentRules.SETTINGS.write(instrument.rules(), page::putLong);
        // The count limits are the upper halves of two words. Release 0.2.0 writes 0 there and ignores what it reads.
        page.putInt((int) instrument.setting(KeyedSetting.MAX_ICEBERG_PARTS))
            .putInt((int) instrument.setting(KeyedSetting.ORDER_LIMITS))
            .putInt((int) instrument.setting(KeyedSetting.MAX_PARKED_ORDERS)).putInt(view.calendarOf(instrument.id()));
        put(instrument.isRemoved() ? 1 : 0);
    }

    private void instrumentSettings(final Instrument instrument) {
        for (final KeyedSetting setting : KeyedSetting.ALL) {
            if (!setting.isOrderLimit() && instrument.setting(setting) != setting.usual()) {
                start(Section.INSTRUMENT_SETTINGS, instrument.id(), null);
                put(setting.key().value(), instrument.setting(setting));
            }
        }
    }

    private void accountSettings(final int key) {
        for (final KeyedSetting setting : KeyedSetting.ALL) {
            if (state.settings().own(setting, key) != 0) {
                start(Section.ACCOUNT_SETTINGS, state.accounts().idOf(key), null);
                put(setting.key().value(), state.settings().own(setting, key));
            }
        }
    }

    private void calendar(final Calendar calendar) {
        if (calendar != null) {
            start(Section.CALENDARS, calendar.id(), view.name(NameKind.CALENDAR, calendar.id()));
            page.putLong(calendar.definition().length).put(calendar.definition()).putLong(calendar.holidays().length);
            for (final int day : calendar.holidays()) {
                put(day);
            }
        }
    }

    private void asset(final int id) {
        start(Section.ASSETS, id, view.name(NameKind.ASSET, id));
        put(state.ledger().assets().decimals(id), state.ledger().custody().limits().limit(id));
    }

    private void exchange(final Limits limits) {
        start(Section.EXCHANGE, 0, null);
        put(state.logicVersion(), state.areKeysState() ? 1 : 0, limits.orders(), limits.participants(),
            limits.sessions(), limits.connections(), limits.instruments(), limits.accounts());
        putList(state.access().approvals().required());
    }

    private void extensionSettings(final Instrument instrument) {
        final long[] values = instrument.isRemoved() ? null : extensions.values(instrument.id());
        if (values != null) {
            start(Section.EXTENSION_SETTINGS, instrument.id(), null);
            put(extensions.ownerOf(instrument.id()), values.length);
            put(values);
        }
    }

    private void extension(final String name) {
        final InstrumentSection section = extensions.factory(name).section();
        if (section != null) {
            start(Section.EXTENSIONS, extensions.factory(name).id(), name);
            Words.writeText(page::putLong, section.name());
            put(extensions.activation(name) == null ? 0 : 1);
        }
    }

    private void start(final Section section, final int id, final String name) {
        put(section.ordinal(), id);
        Words.writeText(page::putLong, name == null ? "" : name);
    }

    private void putList(final List<Integer> values) {
        put(values.size());
        values.forEach(page::putLong);
    }

    private void put(final long... words) {
        for (final long word : words) {
            page.putLong(word);
        }
    }
}
