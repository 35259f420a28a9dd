package io.everbook.api;

import io.everbook.protocol.DefineCalendarEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Defines a trading calendar, or changes its hours and keeps its holidays (CAL-1).
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the
 * MARKET_OPS role.
 */
public final class DefineCalendar extends Command<DefineCalendar> {
    /** The highest id of a calendar. */
    public static final int MAX_ID = 255;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DefineCalendarEncoder encoder = new DefineCalendarEncoder();
    private int calendar;
    private TradingHours hours;

    /** Creates the command with every field at its default. */
    public DefineCalendar() {
    }

    /**
     * Sets the calendar.
     *
     * @param calendar the calendar, from 1 to {@link DefineCalendar#MAX_ID}.
     * @return this.
     */
    public DefineCalendar calendar(final int calendar) {
        this.calendar = calendar;
        return this;
    }

    /**
     * Sets the time zone, the weekdays and the daily sequence.
     *
     * @param hours the hours, which are required.
     * @return this.
     */
    public DefineCalendar hours(final TradingHours hours) {
        this.hours = hours;
        return this;
    }

    @Override
    public int templateId() {
        return DefineCalendarEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return DefineCalendarEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).calendar(calendar);
        if (hours != null) {
            hours.encode(encoder);
        }
    }

    @Override
    DefineCalendar self() {
        return this;
    }
}
