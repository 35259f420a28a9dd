package io.everbook.venue;

import io.everbook.api.NameSyntax;
import io.everbook.api.internal.Feature;
import io.everbook.venue.Subject.Kind;
import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The state that a file asks for: the live state with the file's entries laid over it. The section readers fill it. */
final class Target {
    private static final int MAX_ERRORS = 20;

    final VenueState live;
    final VenueState wanted;
    final Instant now;
    /** Where the file declares each entry. */
    final Map<Subject, Value> declared = new HashMap<>();
    final Set<Long> declaredFees = new HashSet<>();
    final List<String> notes = new ArrayList<>();

    private final Map<String, Integer> idsByName = new HashMap<>();
    private final Set<Subject> reserved = new HashSet<>();
    /** The ids that symbols of digits take if they are free. */
    private final Set<Subject> preferred = new HashSet<>();
    private final Map<Kind, Integer> lastAssigned = new EnumMap<>(Kind.class);
    private final Set<String> errors = new LinkedHashSet<>();

    Target(final VenueState live, final Instant now) {
        this.live = live;
        this.now = now;
        wanted = live.copy();
        live.names.forEach((subject, name) -> idsByName.put(nameKey(subject.kind(), name), subject.id()));
        live.removedInstruments.forEach(id -> reserved.add(Kind.INSTRUMENT.of(id)));
    }

    /** Reads every entry, and collects the first error of each. */
    void each(final List<Value.Entry> entries, final BiConsumer<Value, Value> reader) {
        for (final Value.Entry entry : entries) {
            try {
                reader.accept(entry.key(), entry.value());
            } catch (final VenueFileException ex) {
                errors.add(ex.getMessage());
            }
        }
    }

    /** Reads entries whose ids are optional. It first reserves the given ids, so that none of them is assigned. */
    void each(final Kind kind, final List<Value.Entry> entries, final BiConsumer<Value, Value> reader) {
        each(entries, (key, value) -> {
            if (isId(kind, key)) {
                reserved.add(kind.of(key.id()));
            } else if (value.isMapping()) {
                preferred.add(kind.of(number(key)));
                value.mapping().stream().filter(setting -> setting.key().is("id"))
                    .forEach(setting -> reserved.add(kind.of(setting.value().id())));
            }
        });
        each(entries, reader);
    }

    int errorCount() {
        return errors.size();
    }

    void throwErrors() {
        if (!errors.isEmpty()) {
            throw new VenueFileException(errors.stream().limit(MAX_ERRORS).collect(Collectors.joining("\n"))
                + (errors.size() > MAX_ERRORS ? "\nand " + (errors.size() - MAX_ERRORS) + " more errors" : ""));
        }
    }

    Subject declare(final Subject subject, final Value where) {
        final Value first = declared.putIfAbsent(subject, where);
        if (first != null) {
            throw where.error(wanted.title(subject) + " is already declared on line " + first.line());
        }
        return subject;
    }

    /** Declares an entry whose key is a name or an id. An id of 0 is replaced by the lowest free one. */
    int declare(final Kind kind, final int id, final Value key) {
        final Subject subject = declare(kind.of(id == 0 ? assign(kind) : id), key);
        if (!isId(kind, key)) {
            name(subject, key);
        } else if (kind.hasSymbols() && !live.ids(kind).contains(subject.id())) {
            notes.add(key.remark(key.text() + " is read as an id, so this " + Notation.word(kind) + " gets no symbol; "
                + (key.isQuotedNumber() ? "a symbol of digits" + needsFreeNames() : "write a symbol in quotes")));
        }
        return subject.id();
    }

    private boolean isId(final Kind kind, final Value value) {
        return value.isId() && !(value.isQuotedNumber() && kind.hasSymbols() && hasFreeNames());
    }

    private boolean hasFreeNames() {
        return Feature.FREE_NAMES.isIn(live.logicVersion);
    }

    private String needsFreeNames() {
        return " needs logic version " + Feature.FREE_NAMES.since() + ", but the exchange runs version "
            + live.logicVersion;
    }

    /** Returns the id that a symbol of digits resembles, or 0. */
    private static int number(final Value symbol) {
        return symbol.text().matches("\\d{1,18}") && Long.parseLong(symbol.text()) <= Integer.MAX_VALUE
            ? Integer.parseInt(symbol.text()) : 0;
    }

    private int assign(final Kind kind) {
        int id = lastAssigned.getOrDefault(kind, 0) + 1;
        while (live.ids(kind).contains(id) || reserved.contains(kind.of(id)) || preferred.contains(kind.of(id))) {
            id++;
        }
        lastAssigned.put(kind, id);
        return id;
    }

    boolean isUnclaimed(final Subject subject) {
        return !reserved.contains(subject) && !declared.containsKey(subject) && !live.names.containsKey(subject);
    }

    /** Returns the id that an entry states or that its name has, or 0. */
    int idOf(final Kind kind, final Value key, final Fields fields) {
        final int id = fields.get("id", Value::id, find(kind, key));
        fields.at("id").expect(!isId(kind, key) || id == key.id(), key.text());
        final String current = live.names.get(kind.of(id));
        if (current != null && kind.hasSymbols() && !fields.has("id") && !key.isId()) {
            // Clients compare symbols exactly, so a slip in the case must not rename one.
            key.expect(current.replace("/", "").equals(key.text().replace("/", "")),
                current + ", as the exchange spells it; to rename it, also set 'id: " + id + "'");
        }
        return id;
    }

    /** A new symbol of digits stands for the id of the same number, unless something else has or wants that id. */
    int find(final Kind kind, final Value reference) {
        if (isId(kind, reference)) {
            return reference.id();
        }
        final int named = find(kind, reference.text());
        return named == 0 && isUnclaimed(kind.of(number(reference))) ? number(reference) : named;
    }

    /** Returns 0 for a name that the file has replaced, because it would not resolve once the file is applied. */
    int find(final Kind kind, final String name) {
        final String key = nameKey(kind, name);
        final int id = idsByName.getOrDefault(key, 0);
        return id != 0 && key.equals(nameKey(kind, wanted.names.get(kind.of(id)))) ? id : 0;
    }

    int resolve(final Kind kind, final Value reference) {
        int id = find(kind, reference);
        if (reference.isId() && !wanted.ids(kind).contains(id)) {
            id = isId(kind, reference) ? find(kind, reference.text()) : number(reference);
            notes.add(reference.remark(reference.text() + " is read as " + wanted.title(kind.of(id)) + " with the id "
                + id + "; write a symbol in quotes, and an id without them"));
        }
        reference.expect(wanted.ids(kind).contains(id), "one of the declared " + Notation.word(kind) + "s");
        return id;
    }

    void name(final Subject subject, final Value name) {
        final Kind kind = subject.kind();
        final String text = Normalizer.normalize(name.text(), Normalizer.Form.NFC);
        name.require(text.indexOf('\uFFFD') < 0, "the name is not in UTF-8; save the file in that encoding");
        name.expect(NameSyntax.isValid(kind.names, text), NameSyntax.expected(kind.names));
        name.require(hasFreeNames() || NameSyntax.isBasic(kind.names, text),
            "the name " + text + needsFreeNames() + "; raise the version first");
        final int holder = idsByName.computeIfAbsent(nameKey(kind, text), free -> subject.id());
        name.require(holder == subject.id(),
            "the name " + text + " belongs to " + Notation.word(kind) + " " + holder);
        wanted.names.put(subject, text);
    }

    private static String nameKey(final Kind kind, final String name) {
        return kind + " " + NameSyntax.key(kind.names, name);
    }

    static void requireUnchanged(final Value where, final String what, final Object live, final Object wanted) {
        if (!live.equals(wanted)) {
            throw where.error(what + " cannot change from " + live + " to " + wanted);
        }
    }
}
