package io.everbook.venue;

import io.everbook.engine.session.Operator;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a difference entry by entry, in the terms of the file. */
final class PlanWriter {
    private final Difference difference;
    private final Target target;
    private final VenueState live;
    private final VenueState wanted;

    PlanWriter(final Difference difference) {
        this.difference = difference;
        target = difference.target;
        live = target.live;
        wanted = target.wanted;
    }

    VenuePlan write() {
        return new VenuePlan(difference.steps().map(Step::subject).distinct().sorted().map(this::change).toList(),
            kept(), target.notes.stream().distinct().toList(), (int) difference.steps().count(),
            (int) difference.steps().filter(difference::needsApproval).count());
    }

    private VenuePlan.Change change(final Subject subject) {
        final String title = wanted.title(subject);
        final int line = target.declared.get(subject).line();
        if (!wanted.has(subject)) {
            return new VenuePlan.Change(VenuePlan.Action.REMOVE, title,
                subject.kind() == Kind.KEY ? "closes its connections" : "cancels all its orders", line);
        }
        if (live.has(subject)) {
            return new VenuePlan.Change(VenuePlan.Action.CHANGE, title, changed(subject) + effect(subject), line);
        }
        final List<String> parts = new ArrayList<>();
        if (subject.kind() == Kind.ACCOUNT) {
            parts.add("firm " + wanted.accounts.get(subject.id()).firm());
        } else if (subject.kind() == Kind.SESSION) {
            parts.add("firm " + wanted.sessions.get(subject.id()).firm());
        }
        EntryWriter.settings(wanted, subject).forEach((name, value) -> parts.add(name + " " + Notation.inline(value)));
        return new VenuePlan.Change(VenuePlan.Action.ADD, title, String.join(", ", parts), line);
    }

    private String changed(final Subject subject) {
        final Map<String, Object> from = changeable(live, subject);
        final Map<String, Object> to = changeable(wanted, subject);
        final String text = Stream.concat(to.keySet().stream(), from.keySet().stream()).distinct()
            .filter(name -> !Objects.equals(from.get(name), to.get(name)))
            .map(name -> name + " " + Notation.inline(from.getOrDefault(name, "unset")) + " -> "
                + Notation.inline(to.getOrDefault(name, "unset")))
            .collect(Collectors.joining(", "));
        return text.isEmpty() && subject.kind() == Kind.CALENDAR ? "the rules of its time zone" : text;
    }

    private static Map<String, Object> changeable(final VenueState state, final Subject subject) {
        final Map<String, Object> settings = EntryWriter.settings(state, subject);
        settings.remove("id");
        settings.remove("initial-state");
        if (subject.kind() == Kind.INSTRUMENT || subject.kind() == Kind.LIMITS) {
            settings.putAll(KeyedSettings.write(state, subject, true));
        }
        for (final VenueState.Extension extension : state.extensions.values()) {
            if (subject.kind() == Kind.INSTRUMENT && settings.remove(extension.key()) instanceof Map<?, ?> section) {
                section.forEach((name, value) -> settings.put(extension.key() + "." + name, value));
            }
        }
        settings.computeIfAbsent("name",
            none -> subject.kind() == Kind.KEY ? state.keys.get(subject).name() : state.names.get(subject));
        return settings;
    }

    private String effect(final Subject subject) {
        if (subject.kind() != Kind.INSTRUMENT) {
            return subject.kind() == Kind.KEY ? " (closes its connections)" : "";
        }
        final Listing from = live.instruments.get(subject.id());
        final Listing to = wanted.instruments.get(subject.id());
        return from.filters().equals(to.filters()) && from.terms().ticks().equals(to.terms().ticks()) ? ""
            : " (cancels the orders that no longer fit)";
    }

    /** Every exchange has the operator's firm and session, so they are not worth a mention. */
    private List<String> kept() {
        final Set<Subject> subjects = new TreeSet<>(live.keys.keySet());
        for (final Kind kind : Kind.values()) {
            live.ids(kind).forEach(id -> subjects.add(kind.of(id)));
        }
        if (live.has(Subject.DEFAULT_FEES)) {
            subjects.add(Subject.DEFAULT_FEES);
        }
        subjects.remove(Kind.FIRM.of(Operator.PARTICIPANT));
        subjects.remove(Kind.SESSION.of(Operator.SESSION));
        subjects.removeAll(target.declared.keySet());
        final Stream<String> fees = live.fees.keySet().stream().filter(key -> !target.declaredFees.contains(key))
            .filter(key -> key.intValue() == 0 || wanted.instruments.containsKey(key.intValue()))
            .map(VenueState::feeSubject).distinct().filter(target.declared::containsKey)
            .map(subject -> "fees of " + live.title(subject));
        return Stream.concat(fees, subjects.stream().map(live::title)).toList();
    }
}
