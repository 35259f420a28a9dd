package io.everbook.format;

import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.FillSettledDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.RecordHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;

import java.nio.ByteBuffer;

import static io.everbook.format.CompactCodec.CHECKSUM;
import static io.everbook.format.CompactCodec.HEADER;
import static io.everbook.format.ShapeWords.NONE;
import static org.agrona.UnsafeApi.getByte;
import static org.agrona.UnsafeApi.getChar;
import static org.agrona.UnsafeApi.getInt;
import static org.agrona.UnsafeApi.getLong;
import static org.agrona.UnsafeApi.putInt;
import static org.agrona.UnsafeApi.putLong;

/**
 * Converts between a plain record and stored format 3, which only the usual records have: a plain
 * order, cancel or amend with its response, trades and fees.
 * <pre>
 *   0          8        16                 22   24
 *   +----------+--------+------------------+----+---------+--------+---------+----------+
 *   | sequence | timeNs | firstExecutionId | -3 | command | events | padding | checksum |
 *   +----------+--------+------------------+----+---------+--------+---------+----------+
 * </pre>
 * Each message is stored by one of the {@link Shapes}, which omits every word that the record implies. A message that
 * a shape refers to is complete before the shape is read, or else is replaced by zeros, so both directions see the
 * same bytes. Stateless.
 */
final class ShapeCodec {
    private static final int TIME = 8;
    private static final int EXECUTION_ID = 16;
    private static final int EXECUTION_ID_BITS = 48;
    private static final int MESSAGES = 24;
    private static final int PLAIN_TIME = RecordHeaderDecoder.timeNsEncodingOffset();
    private static final int PLAIN_EXECUTION_ID = RecordHeaderDecoder.firstExecutionIdEncodingOffset();
    private static final int PLAIN_LENGTHS = RecordHeaderDecoder.commandLengthEncodingOffset();
    private static final int PLAIN_COUNT = RecordHeaderDecoder.eventCountEncodingOffset();
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int TEMPLATE = MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int SESSION = BLOCK + EventHeaderDecoder.sessionEncodingOffset();
    private static final int LIQUIDITY = BLOCK + OrderExecutedDecoder.liquidityEncodingOffset();
    private static final int TAKER = Liquidity.TAKER.value();
    /** The flag of a record's last event, in the word of its session. */
    private static final long LAST = 1L << 49;
    private static final int LONGEST_MESSAGE = Shapes.TAKEN_LENGTH;
    private static final ByteBuffer ZERO_BYTES = ByteBuffer.allocateDirect(LONGEST_MESSAGE);
    private static final long ZEROS = BufferUtil.address(ZERO_BYTES);

    private ShapeCodec() {
    }

    /**
     * Stores a record whose lengths have been validated, except for its checksum. Returns the stored length with the
     * checksum, which is shorter than the record, or {@link CompactCodec#NONE}.
     */
    static int compact(final long record, final int length, final long to) {
        final int commandLength = getInt(record + PLAIN_LENGTHS);
        final long executionId = getLong(record + PLAIN_EXECUTION_ID);
        final long command = record + HEADER;
        final long start = to + MESSAGES;
        final long events = commandLength == Shapes.NEW_ORDER_LENGTH ? Shapes.putNewOrder(start, record, command)
            : commandLength == Shapes.CANCEL_ORDER_LENGTH ? Shapes.putCancelOrder(start, record, command)
            : commandLength == Shapes.AMEND_ORDER_LENGTH ? Shapes.putAmendOrder(start, record, command) : NONE;
        final long end = events == NONE || executionId >>> EXECUTION_ID_BITS != 0 ? NONE
            : putEvents(events, record, command + commandLength, record + length - CHECKSUM);
        if (end == NONE) {
            return CompactCodec.NONE;
        }
        putLong(to, getLong(record));
        putLong(to + TIME, getLong(record + PLAIN_TIME));
        putLong(to + EXECUTION_ID, executionId | (long) -CompactCodec.SHAPED << EXECUTION_ID_BITS);
        putInt(end, -1);
        return BitUtil.align((int) (end - to), Integer.BYTES) + CHECKSUM;
    }

    private static long putEvents(final long start, final long record, final long first, final long end) {
        long to = start;
        long id = getLong(record + PLAIN_EXECUTION_ID);
        long taker = ZEROS;
        long fill = ZEROS;
        for (long event = first, next; event != end; event = next, id++) {
            next = event + BLOCK + getChar(event);
            if (next > end || to == NONE) {
                return NONE;
            }
            final long last = next == end ? LAST : 0;
            final int template = getChar(event + TEMPLATE);
            if (template == FillSettledDecoder.TEMPLATE_ID && next - event == Shapes.SETTLED_LENGTH) {
                to = Shapes.putSettled(to, record, event, fill, id, last);
            } else if (template == OrderExecutedDecoder.TEMPLATE_ID && next - event == Shapes.TAKEN_LENGTH) {
                to = getByte(event + LIQUIDITY) == TAKER ? Shapes.putTaken(to, record, event, taker, id, last)
                    : Shapes.putMade(to, record, event, fill, id, last);
                fill = event;
            } else if (template == OrderExpiredDecoder.TEMPLATE_ID && next - event == Shapes.EXPIRED_LENGTH) {
                to = Shapes.putExpired(to, record, event, taker, id, last);
            } else {
                to = event == first ? putResponse(to, record, event, id, last) : NONE;
                taker = next - event == Shapes.ACCEPTED_LENGTH ? event : ZEROS;
            }
        }
        return id - getLong(record + PLAIN_EXECUTION_ID) == getLong(record + PLAIN_COUNT) ? to : NONE;
    }

    private static long putResponse(
        final long to, final long record, final long event, final long id, final long last) {
        final int template = getChar(event + TEMPLATE);
        final int length = BLOCK + getChar(event);
        if (template == OrderAcceptedDecoder.TEMPLATE_ID && length == Shapes.ACCEPTED_LENGTH) {
            return Shapes.putAccepted(to, record, event, order(record, event), id, last);
        } else if (template == OrderCancelledDecoder.TEMPLATE_ID && length == Shapes.CANCELLED_LENGTH) {
            return Shapes.putCancelled(to, record, event, id, last);
        } else if (template == CommandRejectedDecoder.TEMPLATE_ID && length == Shapes.REJECTED_LENGTH) {
            return Shapes.putRejected(to, record, event, id, last);
        }
        return template == OrderAmendedDecoder.TEMPLATE_ID && length == Shapes.AMENDED_LENGTH
            ? Shapes.putAmended(to, record, event, id, last) : NONE;
    }

    private static long order(final long record, final long response) {
        final long command = record + HEADER;
        return response - command >= Shapes.NEW_ORDER_LENGTH ? command : ZEROS;
    }

    /**
     * Expands a stored record into memory of a capacity. Whatever the bytes are, it reads and writes none outside both.
     * Returns the record's length or {@link CompactCodec#NONE}. The caller verifies the checksum.
     */
    static int expand(final long stored, final int storedLength, final long record, final int capacity) {
        final long limit = stored + storedLength - CHECKSUM;
        final long start = stored + MESSAGES;
        final long command = record + HEADER;
        putLong(record, getLong(stored));
        putLong(record + PLAIN_TIME, getLong(stored + TIME));
        putLong(record + PLAIN_EXECUTION_ID, getLong(stored + EXECUTION_ID) & (1L << EXECUTION_ID_BITS) - 1);
        final long events = switch (tag(start)) {
            case Shapes.NEW_ORDER -> Shapes.getNewOrder(start, limit, record, command);
            case Shapes.CANCEL_ORDER -> Shapes.getCancelOrder(start, limit, record, command);
            case Shapes.AMEND_ORDER -> Shapes.getAmendOrder(start, limit, record, command);
            default -> NONE;
        };
        if (events == NONE) {
            return CompactCodec.NONE;
        }
        final long first = command + BLOCK + getChar(command);
        final long end = getEvents(events, limit, record, first, record + capacity - CHECKSUM - LONGEST_MESSAGE);
        if (end == NONE) {
            return CompactCodec.NONE;
        }
        putLong(record + PLAIN_LENGTHS, first - command | end - first << Integer.SIZE);
        putLong(end, getLong(limit));
        return (int) (end - record) + CHECKSUM;
    }

    private static long getEvents(
        final long start, final long limit, final long record, final long first, final long lastStart) {
        long id = getLong(record + PLAIN_EXECUTION_ID);
        long taker = ZEROS;
        long fill = ZEROS;
        long previous = NONE;
        long event = first;
        for (long from = start; !ShapeWords.isPadding(from, limit); event += BLOCK + getChar(event), id++) {
            final int tag = event > lastStart ? -1 : tag(from);
            from = switch (tag) {
                case Shapes.SETTLED -> Shapes.getSettled(from, limit, record, event, fill, id);
                case Shapes.TAKEN -> Shapes.getTaken(from, limit, record, event, taker, id);
                case Shapes.MADE -> Shapes.getMade(from, limit, record, event, fill, id);
                case Shapes.EXPIRED -> Shapes.getExpired(from, limit, record, event, taker, id);
                default -> event == first ? getResponse(from, limit, record, event, id) : NONE;
            };
            if (from == NONE) {
                return NONE;
            }
            fill = tag == Shapes.TAKEN || tag == Shapes.MADE ? event : fill;
            taker = tag >= Shapes.ACCEPTED && tag <= Shapes.AMENDED ? event : taker;
            previous = event;
        }
        if (previous != NONE) {
            putLong(previous + SESSION, getLong(previous + SESSION) ^ LAST);
        }
        putLong(record + PLAIN_COUNT, id - getLong(record + PLAIN_EXECUTION_ID));
        return event;
    }

    private static long getResponse(
        final long from, final long limit, final long record, final long event, final long id) {
        return switch (tag(from)) {
            case Shapes.ACCEPTED -> Shapes.getAccepted(from, limit, record, event, order(record, event), id);
            case Shapes.CANCELLED -> Shapes.getCancelled(from, limit, record, event, id);
            case Shapes.AMENDED -> Shapes.getAmended(from, limit, record, event, id);
            case Shapes.REJECTED -> Shapes.getRejected(from, limit, record, event, id);
            default -> NONE;
        };
    }

    private static int tag(final long message) {
        return getByte(message) & ShapeWords.LOWEST_NIBBLE;
    }
}
