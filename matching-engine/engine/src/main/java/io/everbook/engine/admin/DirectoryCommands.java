package io.everbook.engine.admin;

import io.everbook.api.NameSyntax;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.directory.Calendar;
import io.everbook.engine.directory.Calendars;
import io.everbook.engine.directory.Names;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.DefinitionPublisher;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.AssignCalendarDecoder;
import io.everbook.protocol.DefineCalendarDecoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetHolidaysDecoder;
import io.everbook.protocol.SetNameDecoder;

import java.util.Arrays;

/** Handles the commands that set names and that define and assign calendars (NAM-1 to NAM-3, CAL-1). */
public final class DirectoryCommands {
    private final EngineState state;
    private final Calendars calendars;
    private final AccessPublisher responses;
    private final DefinitionPublisher events;
    private final SetNameDecoder naming = new SetNameDecoder();
    private final DefineCalendarDecoder define = new DefineCalendarDecoder();
    private final SetHolidaysDecoder holidays = new SetHolidaysDecoder();
    private final AssignCalendarDecoder assign = new AssignCalendarDecoder();

    public DirectoryCommands(
        final EngineState state, final AccessPublisher responses, final DefinitionPublisher events) {
        this.state = state;
        this.calendars = state.directory().calendars();
        this.responses = responses;
        this.events = events;
    }

    /** Sets or removes a name. */
    public Reason setName(final IncomingCommand command) {
        naming.wrap(command.buffer(), command.bodyOffset(), SetNameDecoder.BLOCK_LENGTH, command.version());
        final byte[] field = new byte[SetNameDecoder.nameLength()];
        naming.getName(field, 0);
        final String name = NameSyntax.decode(field);
        final Reason reason = nameFault(naming.kind(), naming.id(), name);
        if (reason == Reason.NONE) {
            state.directory().names(naming.kind()).set(naming.id(), name);
            responses.accepted(command);
            events.nameChanged(command, naming.kind(), naming.id(), name);
        }
        return reason;
    }

    private Reason nameFault(final NameKind kind, final int id, final String name) {
        final boolean isValid =
            state.has(Feature.FREE_NAMES) ? NameSyntax.isValid(kind, name) : NameSyntax.isBasic(kind, name);
        if (id <= 0 || !name.isEmpty() && !isValid) {
            return Reason.INVALID_FIELD;
        }
        final Names names = state.directory().names(kind);
        final Reason reason = switch (kind) {
            case INSTRUMENT -> state.instruments().find(id) == null ? Reason.UNKNOWN_INSTRUMENT : Reason.NONE;
            case PARTICIPANT -> state.participants().contains(id) ? Reason.NONE : Reason.UNKNOWN_PARTICIPANT;
            case ACCOUNT -> state.accounts().keyOf(id) == Accounts.NONE ? Reason.UNKNOWN_ACCOUNT : Reason.NONE;
            case CALENDAR -> calendars.find(id) == null ? Reason.UNKNOWN_CALENDAR : Reason.NONE;
            default -> names.count() == Names.MAX_ASSETS && names.nameOf(id) == null ? Reason.TOO_MANY : Reason.NONE;
        };
        final int holder = names.idOf(name);
        return reason == Reason.NONE && holder != 0 && holder != id ? Reason.NAME_TAKEN : reason;
    }

    /** Frees the name of an object that no longer exists. */
    void freeName(final IncomingCommand command, final NameKind kind, final int id) {
        if (state.directory().names(kind).remove(id)) {
            events.nameChanged(command, kind, id, "");
        }
    }

    /** Defines a calendar, or replaces its hours. */
    public Reason defineCalendar(final IncomingCommand command) {
        define.wrap(command.buffer(), command.bodyOffset(), DefineCalendarDecoder.BLOCK_LENGTH, command.version());
        final Calendar old = calendars.find(define.calendar());
        return put(command, new Calendar(command::longAt, old == null ? new int[0] : old.holidays()));
    }

    /** Replaces a calendar's holidays. */
    public Reason setHolidays(final IncomingCommand command) {
        holidays.wrap(command.buffer(), command.bodyOffset(), SetHolidaysDecoder.BLOCK_LENGTH, command.version());
        final Calendar old = calendars.find(holidays.calendar());
        if (old == null) {
            return Reason.UNKNOWN_CALENDAR;
        }
        int count = 0;
        while (count < SetHolidaysDecoder.daysLength() && holidays.days(count) != 0) {
            count++;
        }
        final int[] days = new int[count];
        Arrays.setAll(days, holidays::days);
        return put(command, old.withHolidays(days));
    }

    private Reason put(final IncomingCommand command, final Calendar calendar) {
        if (!calendar.isValid()) {
            return Reason.INVALID_FIELD;
        }
        calendars.put(calendar, state.timeNs());
        responses.accepted(command);
        return Reason.NONE;
    }

    /** Makes an instrument follow a calendar, or none. */
    public Reason assignCalendar(final IncomingCommand command) {
        assign.wrap(command.buffer(), command.bodyOffset(), AssignCalendarDecoder.BLOCK_LENGTH, command.version());
        final Instrument instrument = state.instruments().find(command.instrument());
        final Calendar calendar = calendars.find(assign.calendar());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (calendar != null) {
            calendars.assign(instrument, calendar, state.timeNs());
        } else if (assign.calendar() == 0) {
            calendars.unassign(instrument);
        } else {
            return Reason.UNKNOWN_CALENDAR;
        }
        responses.accepted(command);
        return Reason.NONE;
    }
}
