package io.everbook.api;

import io.everbook.protocol.AssignCalendarEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Makes the {@link #instrument} follow a calendar, starting with the state that is in force now (CAL-3).
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the
 * MARKET_OPS role.
 */
public final class AssignCalendar extends Command<AssignCalendar> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final AssignCalendarEncoder encoder = new AssignCalendarEncoder();
    private int calendar;

    /** Creates the command with every field at its default. */
    public AssignCalendar() {
    }

    /**
     * Sets the calendar.
     *
     * @param calendar the calendar, or 0, the default, for none.
     * @return this.
     */
    public AssignCalendar calendar(final int calendar) {
        this.calendar = calendar;
        return this;
    }

    @Override
    public int templateId() {
        return AssignCalendarEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return AssignCalendarEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).calendar(calendar);
        return encoder.header();
    }

    @Override
    AssignCalendar self() {
        return this;
    }
}
