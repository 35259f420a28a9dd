package io.everbook.venue;

import io.everbook.venue.Subject.Kind;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Writes a state as a venue file. Entries are sorted by id, so equal venues give equal text. */
final class VenueWriter {
    private static final int WIDTH = 120;

    private final StringBuilder text = new StringBuilder();
    private final VenueState state;

    VenueWriter(final VenueState state) {
        this.state = state;
    }

    String write() {
        section("assets", Kind.ASSET);
        section("calendars", Kind.CALENDAR);
        if (state.has(Subject.DEFAULT_FEES)) {
            section("", "fees", List.of(Subject.DEFAULT_FEES));
        }
        final Map<String, Object> limits = KeyedSettings.write(state, Subject.LIMITS, false);
        if (!limits.isEmpty()) {
            entry("", "limits", limits);
        }
        section("instruments", Kind.INSTRUMENT);
        firms();
        section("channels", Kind.CHANNEL);
        return text.toString();
    }

    private void firms() {
        final Map<Integer, List<Subject>> accounts = byFirm(Kind.ACCOUNT, id -> state.accounts.get(id).firm());
        final Map<Integer, List<Subject>> sessions = byFirm(Kind.SESSION, id -> state.sessions.get(id).firm());
        text.append("firms:\n");
        for (final int firm : state.firms.keySet()) {
            block("  ", firm, EntryWriter.settings(state, Kind.FIRM.of(firm)));
            section("    ", "accounts", accounts.getOrDefault(firm, List.of()));
            section("    ", "sessions", sessions.getOrDefault(firm, List.of()));
            section("    ", "keys", state.keysOf(firm).keySet());
        }
    }

    private Map<Integer, List<Subject>> byFirm(final Kind kind, final IntFunction<Integer> firm) {
        return state.ids(kind).stream().map(kind::of).collect(Collectors.groupingBy(each -> firm.apply(each.id())));
    }

    private void section(final String name, final Kind kind) {
        section("", name, state.ids(kind).stream().map(kind::of).filter(state::has).toList());
    }

    private void section(final String indent, final String name, final Collection<Subject> subjects) {
        if (!subjects.isEmpty()) {
            text.append(indent).append(name).append(":\n");
            subjects.forEach(subject -> entry(indent + "  ", key(subject), EntryWriter.settings(state, subject)));
        }
    }

    private Object key(final Subject subject) {
        return switch (subject.kind()) {
            case FEES -> "default";
            case KEY -> state.keys.get(subject).name();
            case ACCOUNT -> subject.id();
            default -> state.reference(subject);
        };
    }

    private void entry(final String indent, final Object key, final Object value) {
        final String line = indent + Notation.inline(key) + ": " + Notation.inline(value);
        if (line.length() > WIDTH && value instanceof Map<?, ?> map) {
            block(indent, key, map);
        } else if (value instanceof List<?> rows && !rows.isEmpty() && rows.get(0) instanceof Map) {
            block(indent, key, Map.of());
            rows.forEach(row -> text.append(indent).append("  - ").append(Notation.inline(row)).append('\n'));
        } else {
            text.append(line).append('\n');
        }
    }

    private void block(final String indent, final Object key, final Map<?, ?> settings) {
        text.append(indent).append(Notation.inline(key)).append(":\n");
        settings.forEach((name, value) -> entry(indent + "  ", name, value));
    }
}
