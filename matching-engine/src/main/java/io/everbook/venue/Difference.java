package io.everbook.venue;

import io.everbook.api.AssignCalendar;
import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineCalendar;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineParticipant;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.RevokeKey;
import io.everbook.api.SetFees;
import io.everbook.api.SetHolidays;
import io.everbook.api.SetName;
import io.everbook.api.SetQuota;
import io.everbook.api.SetWithdrawalLimit;
import io.everbook.engine.book.Instrument.Filters;
import io.everbook.venue.Step.Stage;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Asset;
import io.everbook.venue.VenueState.Calendar;
import io.everbook.venue.VenueState.Listing;
import io.everbook.venue.VenueState.Session;
import io.everbook.venue.VenueState.SessionSettings;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The commands that turn the live state into the wanted one. Equal states give equal commands in the same order. */
final class Difference {
    final Target target;
    final Map<Stage, List<Step>> stages = new EnumMap<>(Stage.class);

    private final VenueState live;
    private final VenueState wanted;

    Difference(final Target target) {
        this.target = target;
        live = target.live;
        wanted = target.wanted;
        new TreeSet<>(target.declared.keySet()).forEach(this::compare);
        wanted.fees.forEach((key, rates) -> change(Stage.FEES, VenueState.feeSubject(key), live.fees.get(key), rates,
            next -> new SetFees().account((int) (key >> Integer.SIZE)).instrument(key.intValue())
                .rates(next.maker(), next.taker())));
    }

    Stream<Step> steps() {
        return stages.values().stream().flatMap(List::stream);
    }

    boolean needsApproval(final Step step) {
        return live.controlled.contains(step.command().templateId());
    }

    private void compare(final Subject subject) {
        final int id = subject.id();
        name(subject);
        if (subject.kind() == Kind.INSTRUMENT || subject.kind() == Kind.ACCOUNT || subject.kind() == Kind.LIMITS) {
            KeyedSettings.compare(live, wanted, subject, (stage, command) -> add(stage, subject, command));
        }
        switch (subject.kind()) {
            case LIMITS -> change(Stage.LIMITS, subject, live.limits, wanted.limits, Commands::limits);
            case EXTENSION -> change(Stage.ACTIVATIONS, subject, live.has(subject), true,
                active -> new ChangePolicy().extension(live.extensions.get(id).name()));
            case ASSET -> asset(subject, live.assets.getOrDefault(id, Asset.UNDEFINED), wanted.assets.get(id));
            case CALENDAR -> calendar(subject, wanted.calendars.get(id));
            case INSTRUMENT -> instrument(subject, wanted.instruments.get(id));
            case FIRM -> firm(subject);
            case ACCOUNT -> change(Stage.ACCOUNTS, subject, live.accounts.get(id), wanted.accounts.get(id),
                next -> new DefineAccount().account(id).participant(next.firm()).tradeGroup(next.tradeGroup()));
            case SESSION -> session(subject, live.sessions.get(id), wanted.sessions.get(id));
            case KEY -> key(subject, live.keys.get(subject), wanted.keys.get(subject));
            case CHANNEL -> change(Stage.CHANNELS, subject, live.channels.get(id), wanted.channels.get(id),
                next -> new DefineChannel().channel(id).custodySession(next.session()).suspended(next.isSuspended()));
            default -> { }
        }
    }

    private void name(final Subject subject) {
        final Stage stage = switch (subject.kind()) {
            case ASSET -> Stage.ASSET_NAMES;
            case CALENDAR -> Stage.CALENDAR_NAMES;
            default -> Stage.NAMES;
        };
        change(stage, subject, live.names.get(subject), wanted.names.get(subject),
            name -> new SetName().kind(subject.kind().names).id(subject.id()).name(name));
    }

    private void asset(final Subject subject, final Asset from, final Asset to) {
        change(Stage.ASSETS, subject, from.decimals(), to.decimals(),
            decimals -> new DefineAsset().asset(subject.id()).decimals(decimals));
        change(Stage.WITHDRAWAL_LIMITS, subject, from.withdrawalLimit(), to.withdrawalLimit(),
            limit -> new SetWithdrawalLimit().asset(subject.id()).dailyLimit(limit));
    }

    private void calendar(final Subject subject, final Calendar to) {
        final Calendar from = live.calendars.getOrDefault(subject.id(), new Calendar(null, List.of()));
        change(Stage.CALENDARS, subject, from.hours(), to.hours(),
            hours -> new DefineCalendar().calendar(subject.id()).hours(hours));
        change(Stage.HOLIDAYS, subject, from.holidays(), to.holidays(),
            days -> new SetHolidays().calendar(subject.id()).holidays(days));
    }

    private void instrument(final Subject subject, final Listing to) {
        final int id = subject.id();
        if (to == null) {
            add(Stage.REMOVALS, subject, new RemoveInstrument().instrument(id));
            return;
        }
        final Listing from = live.instruments.getOrDefault(id, to.draft());
        if (!live.instruments.containsKey(id)) {
            add(Stage.DRAFTS, subject, Commands.instrument(from.filters(), from.state()).instrument(id));
        }
        Filters filters = from.filters();
        if (!to.terms().fit(filters)) {
            filters = (from.isDraft() ? to.draft() : to).filters();
            add(Stage.FILTERS_BEFORE_TERMS, subject, Commands.filters(filters).instrument(id));
        }
        change(Stage.TERMS, subject, from.terms(), to.terms(), next -> Commands.terms(next).instrument(id));
        change(Stage.RULES, subject, from.rules(), to.rules(), next -> Commands.rules(next).instrument(id));
        change(Stage.CALENDAR_ASSIGNMENTS, subject, from.calendar(), to.calendar(),
            next -> new AssignCalendar().calendar(next).instrument(id));
        if (!Objects.equals(live.sections.get(id), wanted.sections.get(id))) {
            // A lower highest price may be what allows the new values, and a higher one may need them.
            if (from.isDraft() || to.filters().maxPrice() < filters.maxPrice()) {
                final Filters early = from.isDraft() ? to.filtersForExtension() : to.filters();
                change(Stage.FILTERS_BEFORE_SECTIONS, subject, filters, early,
                    next -> Commands.filters(next).instrument(id));
                filters = early;
            }
            final VenueState.Section section = wanted.sections.get(id);
            add(Stage.SECTIONS, subject, section.command(
                live.extensions.get(section.extension()).code().get(), !live.sections.containsKey(id)).instrument(id));
        }
        change(Stage.FILTERS, subject, filters, to.filters(), next -> Commands.filters(next).instrument(id));
    }

    private void firm(final Subject subject) {
        final int id = subject.id();
        if (!live.has(subject)) {
            add(Stage.FIRMS, subject, new DefineParticipant().participant(id));
        }
        change(Stage.QUOTAS, subject, live.firms.getOrDefault(id, Quota.NONE), wanted.firms.get(id),
            next -> new SetQuota().participant(id).connections(next.connections()).messages(next.messages())
                .questions(next.questions()));
    }

    private void session(final Subject subject, final Session from, final Session to) {
        if (from == null) {
            add(Stage.SESSIONS, subject, Commands.session(to).newSession(subject.id()));
        }
        change(Stage.SESSION_SETTINGS, subject, from == null ? SessionSettings.NONE : from.settings(), to.settings(),
            next -> Commands.settings(next).targetSession(subject.id()));
    }

    private void key(final Subject subject, final ParticipantKey from, final ParticipantKey to) {
        if (to != null) {
            change(Stage.KEYS, subject, from, to, Commands::key);
        } else if (from != null) {
            add(Stage.REVOCATIONS, subject, new RevokeKey().participant(subject.id()).name(from.name()));
        }
    }

    private <T> void change(
        final Stage stage, final Subject subject, final T from, final T to, final Function<T, Command<?>> command) {
        if (!Objects.equals(from, to)) {
            add(stage, subject, command.apply(to));
        }
    }

    private void add(final Stage stage, final Subject subject, final Command<?> command) {
        stages.computeIfAbsent(stage, none -> new ArrayList<>()).add(new Step(subject, command));
    }
}
