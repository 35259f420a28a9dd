package io.everbook.venue;

import io.everbook.api.NameSyntax;
import io.everbook.venue.Subject.Kind;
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
            if (key.isId()) {
                reserved.add(kind.of(key.id()));
            } else if (value.isMapping()) {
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
        if (!key.isId()) {
            name(subject, key);
        }
        return subject.id();
    }

    private int assign(final Kind kind) {
        int id = lastAssigned.getOrDefault(kind, 0) + 1;
        while (live.ids(kind).contains(id) || reserved.contains(kind.of(id))) {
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
        fields.at("id").expect(!key.isId() || id == key.id(), key.text());
        return id;
    }

    int find(final Kind kind, final Value reference) {
        return reference.isId() ? reference.id() : find(kind, reference.text());
    }

    /** Returns 0 for a name that the file has replaced, because it would not resolve once the file is applied. */
    int find(final Kind kind, final String name) {
        final String key = nameKey(kind, name);
        final int id = idsByName.getOrDefault(key, 0);
        return id != 0 && key.equals(nameKey(kind, wanted.names.get(kind.of(id)))) ? id : 0;
    }

    int resolve(final Kind kind, final Value reference) {
        final int id = find(kind, reference);
        reference.expect(wanted.ids(kind).contains(id), "one of the declared " + Notation.word(kind) + "s");
        return id;
    }

    void name(final Subject subject, final Value name) {
        final Kind kind = subject.kind();
        name.expect(NameSyntax.isValid(kind.names, name.text()), NameSyntax.expected(kind.names));
        final int holder = idsByName.computeIfAbsent(nameKey(kind, name.text()), free -> subject.id());
        name.require(holder == subject.id(),
            "the name " + name.text() + " belongs to " + Notation.word(kind) + " " + holder);
        wanted.names.put(subject, name.text());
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
