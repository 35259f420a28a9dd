package io.everbook.engine.directory;

import io.everbook.api.DefineCalendar;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Instruments;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.ObjectTable;
import io.everbook.engine.table.Words;

import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The calendars, their assignment to instruments, and one timer for each such instrument. */
public final class Calendars {
    private final Calendar[] byId = new Calendar[DefineCalendar.MAX_ID + 1];
    private final Instruments instruments;
    private final DueTimes timers;
    private final transient IntToLongFunction timerKey;
    private final ObjectTable<Assignment> bySlot = new ObjectTable<>();
    private int count;

    Calendars(final Instruments instruments, final DueTimes timers, final IntToLongFunction timerKey) {
        this.instruments = instruments;
        this.timers = timers;
        this.timerKey = timerKey;
    }

    /** {@return a calendar, or null} */
    public Calendar find(final int id) {
        return id > 0 && id < byId.length ? byId[id] : null;
    }

    /** {@return an instrument's progress, or null if it has no calendar} */
    public Assignment of(final Instrument instrument) {
        return bySlot.get(instrument.slot());
    }

    /** {@return the id of an instrument's calendar, or 0} */
    public int idOf(final Instrument instrument) {
        return of(instrument) == null ? 0 : of(instrument).calendar.id();
    }

    /** Adds or replaces a calendar. Its instruments move only if the prescribed state changes. No step may be due. */
    public void put(final Calendar calendar, final long nowNs) {
        final Calendar old = byId[calendar.id()];
        byId[calendar.id()] = calendar;
        count += old == null ? 1 : 0;
        for (int slot = 0; slot < bySlot.size(); slot++) {
            if (bySlot.get(slot) != null && bySlot.get(slot).calendar == old) {
                follow(instruments.at(slot), calendar, old.stateAt(nowNs) != calendar.stateAt(nowNs), nowNs);
            }
        }
    }

    /** Makes an instrument move to a calendar's current state, and follow it from then on. */
    public void assign(final Instrument instrument, final Calendar calendar, final long nowNs) {
        if (of(instrument) == null) {
            add(instrument);
        }
        follow(instrument, calendar, true, nowNs);
    }

    private Assignment add(final Instrument instrument) {
        bySlot.set(instrument.slot(), new Assignment());
        return of(instrument);
    }

    private void follow(final Instrument instrument, final Calendar calendar, final boolean moves, final long nowNs) {
        final Assignment assignment = of(instrument);
        final boolean wasPostponed = assignment.isPostponed();
        if (wasPostponed) {
            assignment.advance(nowNs);
        }
        assignment.calendar = calendar;
        assignment.isPending |= moves;
        assignment.stepNs = calendar.nextStepNs(nowNs);
        dueAt(instrument, moves || wasPostponed ? nowNs : assignment.stepNs);
    }

    /** Takes an instrument off its calendar, if it has one. */
    public void unassign(final Instrument instrument) {
        if (of(instrument) != null) {
            bySlot.set(instrument.slot(), null);
            timers.remove(timerKey.applyAsLong(instrument.id()));
        }
    }

    /** Takes the steps that are due, and sets the timer to the next. */
    public Assignment advance(final Instrument instrument, final long nowNs) {
        of(instrument).advance(nowNs);
        setTimer(instrument);
        return of(instrument);
    }

    /** Is called after every change of state, which may let a pending move continue. */
    public void entered(final Instrument instrument, final long nowNs) {
        if (of(instrument) != null) {
            of(instrument).entered(instrument.state(), nowNs);
            setTimer(instrument);
        }
    }

    /** Moves the timer of an instrument that has a calendar. */
    public void dueAt(final Instrument instrument, final long timeNs) {
        of(instrument).dueNs = timeNs;
        setTimer(instrument);
    }

    /** Sets an instrument's timer, which waits while the instrument is frozen. */
    public void setTimer(final Instrument instrument) {
        if (of(instrument) != null) {
            timers.set(
                timerKey.applyAsLong(instrument.id()), instrument.isFrozen() ? DueTimes.NEVER : of(instrument).dueNs);
        }
    }

    int count() {
        return count;
    }

    void write(final LongConsumer out) {
        out.accept(count);
        for (final Calendar calendar : byId) {
            if (calendar != null) {
                calendar.write(out);
            }
        }
        for (int slot = 0; slot < instruments.count(); slot++) {
            out.accept(idOf(instruments.at(slot)));
            if (of(instruments.at(slot)) != null) {
                bySlot.get(slot).write(out);
            }
        }
    }

    void read(final LongSupplier in) {
        for (int left = Words.within("the number of calendars", in, 0, DefineCalendar.MAX_ID); left > 0; left--) {
            put(Calendar.read(in), 0);
        }
        for (int slot = 0; slot < instruments.count(); slot++) {
            final int id = Words.within("an instrument's calendar", in, 0, DefineCalendar.MAX_ID);
            if (id != 0) {
                Invariant.that(find(id) != null, "an instrument's calendar is not defined", id);
                add(instruments.at(slot)).calendar = find(id);
                bySlot.get(slot).read(in);
                setTimer(instruments.at(slot));
            }
        }
    }
}
