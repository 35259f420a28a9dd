package io.everbook.venue;

import io.everbook.api.ExtensionCommand;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.api.TradingHours;
import io.everbook.api.extension.InstrumentSection;
import io.everbook.engine.book.Instrument.Filters;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.risk.Assets;
import io.everbook.engine.state.Limits;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.venue.Subject.Kind;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The definitions of a venue in the engine's units: those that are in force, or those that a file asks for. */
final class VenueState {
    final Map<Integer, Asset> assets = new TreeMap<>();
    final Map<Integer, Calendar> calendars = new TreeMap<>();
    final Map<Integer, Listing> instruments = new TreeMap<>();
    final Set<Integer> removedInstruments = new HashSet<>();
    final Map<Integer, Quota> firms = new TreeMap<>();
    final Map<Integer, Account> accounts = new TreeMap<>();
    final Map<Integer, Session> sessions = new TreeMap<>();
    final NavigableMap<Subject, ParticipantKey> keys = new TreeMap<>();
    final Map<Integer, Channel> channels = new TreeMap<>();
    final NavigableMap<Long, Rates> fees = new TreeMap<>();
    final Map<Subject, String> names = new HashMap<>();
    /** The keyed settings that instruments, accounts and {@link Subject#LIMITS} have themselves. */
    final Map<Subject, Map<KeyedSetting, Long>> settings = new HashMap<>();
    /** The registered extensions that have a section, by id. */
    final Map<Integer, Extension> extensions = new TreeMap<>();
    final Set<Integer> activeExtensions = new HashSet<>();
    /** By instrument. */
    final Map<Integer, Section> sections = new HashMap<>();
    /** The templates that need a second person. */
    final Set<Integer> controlled = new HashSet<>();
    /** The hashes of proofs that were revoked or replaced. */
    final Set<Long> revokedKeys = new HashSet<>();
    int logicVersion;
    boolean hasKeys;
    Limits limits;

    record Asset(int decimals, long withdrawalLimit) {
        static final Asset UNDEFINED = new Asset(Assets.UNDEFINED, -1);
    }

    record Calendar(TradingHours hours, List<LocalDate> holidays) {
    }

    /**
     * An instrument. A new one is first defined as a draft, whose filters admit no order, and gets its real filters
     * last. It therefore cannot trade while incomplete, an interrupted apply recognises it, and no apply has to change
     * a trading state.
     */
    record Listing(
        InstrumentState state, Filters filters, InstrumentTerms terms, InstrumentRules rules, int calendar) {

        Scale scale() {
            return new Scale(terms.base(), terms.quote());
        }

        /** The only quantity in range is odd, and the lot is even. */
        Listing draft() {
            final long max = Long.MAX_VALUE;
            return new Listing(state, new Filters(filters.tickSize(), 2 * filters.lotSize(), max, max, max, max),
                InstrumentTerms.NONE, InstrumentRules.NONE, 0);
        }

        /** Returns a draft's second filters, with the real lot and highest price, which an extension depends on. */
        Filters filtersForExtension() {
            return new Filters(filters.tickSize(), filters.lotSize(), filters.maxPrice(), filters.maxPrice(),
                Long.MAX_VALUE, Long.MAX_VALUE);
        }

        boolean isDraft() {
            return filters.minQuantity() == Long.MAX_VALUE
                && (filters.lotSize() % 2 == 0 || filters.minPrice() == filters.maxPrice());
        }
    }

    /** An extension's code is loaded on demand, so that a file without its instruments needs no plug-in. */
    record Extension(String name, String key, Supplier<InstrumentSection> code) {
    }

    record Section(int extension, List<Long> values) {
        ExtensionCommand command(final InstrumentSection code, final boolean isNew) {
            return ExtensionCommand.administrative(extension, code.commandType(isNew)).values(code.encode(array()));
        }

        long[] array() {
            return values.stream().mapToLong(Long::longValue).toArray();
        }
    }

    record Account(int firm, int tradeGroup) {
    }

    record Session(int firm, int roles, int window, SessionSettings settings) {
        static final int DEFAULT_WINDOW = 64;
    }

    record SessionSettings(
        int account, SelfTradePrevention selfTrade, DisconnectPolicy onDisconnect, long graceNs, int throttle,
        long throttleNs) {

        static final SessionSettings NONE =
            new SessionSettings(0, SelfTradePrevention.NONE, DisconnectPolicy.KEEP, 0, 0, 0);
    }

    record Channel(int session, boolean isSuspended) {
    }

    record Rates(int maker, int taker) {
    }

    static long feeKey(final int account, final int instrument) {
        return (long) account << Integer.SIZE | instrument;
    }

    /** Returns the entry under which the file lists a rate. */
    static Subject feeSubject(final long key) {
        if (key >> Integer.SIZE != 0) {
            return Kind.ACCOUNT.of((int) (key >> Integer.SIZE));
        }
        return key == 0 ? Subject.DEFAULT_FEES : Kind.INSTRUMENT.of((int) key);
    }

    /** Returns the value that an entry has, or would have if it were defined now. */
    long setting(final Subject subject, final KeyedSetting setting) {
        return settings.getOrDefault(subject, Map.of()).getOrDefault(setting, initial(subject, setting));
    }

    void setting(final Subject subject, final KeyedSetting setting, final long value) {
        settings.computeIfAbsent(subject, none -> new EnumMap<>(KeyedSetting.class)).put(setting, value);
    }

    /** Only an instrument has a value from the start. */
    long initial(final Subject subject, final KeyedSetting setting) {
        return subject.kind() == Kind.INSTRUMENT ? setting.initial(logicVersion) : 0;
    }

    VenueState copy() {
        final VenueState copy = new VenueState();
        copy.logicVersion = logicVersion;
        copy.assets.putAll(assets);
        copy.calendars.putAll(calendars);
        copy.instruments.putAll(instruments);
        copy.removedInstruments.addAll(removedInstruments);
        copy.firms.putAll(firms);
        copy.accounts.putAll(accounts);
        copy.sessions.putAll(sessions);
        copy.keys.putAll(keys);
        copy.channels.putAll(channels);
        copy.fees.putAll(fees);
        copy.names.putAll(names);
        settings.forEach((subject, values) -> copy.settings.put(subject, new EnumMap<>(values)));
        copy.extensions.putAll(extensions);
        copy.activeExtensions.addAll(activeExtensions);
        copy.sections.putAll(sections);
        copy.limits = limits;
        return copy;
    }

    /** Returns the ids of a kind. Keys, limits and the default fees have none. */
    Set<Integer> ids(final Kind kind) {
        return switch (kind) {
            case ASSET -> assets.keySet();
            case CALENDAR -> calendars.keySet();
            case INSTRUMENT -> instruments.keySet();
            case FIRM -> firms.keySet();
            case ACCOUNT -> accounts.keySet();
            case SESSION -> sessions.keySet();
            case CHANNEL -> channels.keySet();
            default -> Set.of();
        };
    }

    /** A draft does not count. */
    boolean has(final Subject subject) {
        return switch (subject.kind()) {
            case LIMITS -> true;
            case EXTENSION -> activeExtensions.contains(subject.id());
            case FEES -> fees.containsKey(0L);
            case KEY -> keys.containsKey(subject);
            case INSTRUMENT -> instruments.containsKey(subject.id()) && !instruments.get(subject.id()).isDraft();
            default -> ids(subject.kind()).contains(subject.id());
        };
    }

    Map<Subject, ParticipantKey> keysOf(final int firm) {
        return keys.subMap(Subject.ofKey(firm, ""), Subject.ofKey(firm, "~"));
    }

    String nameOrId(final Subject subject) {
        return names.getOrDefault(subject, Integer.toString(subject.id()));
    }

    /** Returns the name or id as a file must write it. */
    Object reference(final Subject subject) {
        final String text = nameOrId(subject);
        return names.containsKey(subject) && text.matches("\\d+") ? new Notation.Quoted(text) : text;
    }

    String title(final Subject subject) {
        return switch (subject.kind()) {
            case LIMITS -> "capacity limits";
            case EXTENSION -> "extension " + extensions.get(subject.id()).name();
            case FEES -> "default fees";
            case KEY -> "key " + subject.key() + " of firm " + subject.id();
            case FIRM, ACCOUNT -> Notation.word(subject.kind()) + " " + subject.id();
            default -> Notation.word(subject.kind()) + " " + nameOrId(subject);
        };
    }
}
