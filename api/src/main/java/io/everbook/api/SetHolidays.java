package io.everbook.api;

import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetHolidaysEncoder;
import org.agrona.MutableDirectBuffer;

import java.time.LocalDate;
import java.util.Collection;

/**
 * Replaces the holidays of a calendar: the local dates on which its daily sequence does not start (CAL-1).
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the
 * MARKET_OPS role.
 */
public final class SetHolidays extends Command<SetHolidays> {
    /** The maximum number of holidays of a calendar. */
    public static final int MAX_HOLIDAYS = 112;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetHolidaysEncoder encoder = new SetHolidaysEncoder();
    private int calendar;
    private int[] days = {};

    /** Creates the command with every field at its default. */
    public SetHolidays() {
    }

    /**
     * Sets the calendar.
     *
     * @param calendar the calendar, from 1 to {@link DefineCalendar#MAX_ID}.
     * @return this.
     */
    public SetHolidays calendar(final int calendar) {
        this.calendar = calendar;
        return this;
    }

    /**
     * Sets the holidays.
     *
     * @param holidays at most {@link #MAX_HOLIDAYS} dates from 1971 to 2199, in any order.
     * @return this.
     */
    public SetHolidays holidays(final Collection<LocalDate> holidays) {
        for (final LocalDate date : holidays) {
            if (date.getYear() < 1971 || date.getYear() > 2199) {
                throw new EverbookException("the holiday " + date + " must be in a year from 1971 to 2199");
            }
        }
        final int[] sorted = holidays.stream().mapToInt(date -> (int) date.toEpochDay()).distinct().sorted().toArray();
        if (sorted.length > MAX_HOLIDAYS) {
            throw new EverbookException("a calendar can have at most " + MAX_HOLIDAYS + " holidays, but has "
                + sorted.length + ": remove those that have passed");
        }
        days = sorted;
        return this;
    }

    @Override
    public int templateId() {
        return SetHolidaysEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetHolidaysEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).calendar(calendar);
        for (int i = 0; i < days.length; i++) {
            encoder.days(i, days[i]);
        }
    }

    @Override
    SetHolidays self() {
        return this;
    }
}
