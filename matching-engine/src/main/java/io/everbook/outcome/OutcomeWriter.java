package io.everbook.outcome;

import io.everbook.api.CommandDigest;
import io.everbook.api.EventCursor;
import io.everbook.api.JournalRecord;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OutcomeStatus;
import io.everbook.protocol.Reason;
import net.openhft.chronicle.core.values.LongValue;
import net.openhft.chronicle.values.Values;

/**
 * Stores each command's terminal response with a digest of the command, by which a retry is recognised. It is used on
 * the store's thread.
 */
final class OutcomeWriter {
    /** Every terminal response that names an order has its id at this offset. */
    private static final int ORDER_ID =
        MessageHeaderDecoder.ENCODED_LENGTH + OrderAcceptedDecoder.orderIdEncodingOffset();

    private final StoreMap<LongValue, OutcomeValue> outcomes;
    private final SessionWriter sessions;
    private final long kept;
    private final LongValue key = Values.newHeapInstance(LongValue.class);
    private final OutcomeValue value = Values.newHeapInstance(OutcomeValue.class);
    private final MessageHeaderDecoder message = new MessageHeaderDecoder();
    private JournalRecord record;

    OutcomeWriter(
        final StoreMap<LongValue, OutcomeValue> outcomes, final SessionWriter sessions, final long kept) {
        this.outcomes = outcomes;
        this.sessions = sessions;
        this.kept = kept;
    }

    void begin(final JournalRecord next) {
        record = next;
    }

    /** Stores the terminal response at the cursor. */
    void decided(final EventCursor response, final long number, final Reason reason) {
        final OutcomeStatus status = switch (response.templateId()) {
            case CommandRejectedDecoder.TEMPLATE_ID -> OutcomeStatus.REJECTED;
            case OrderAcceptedDecoder.TEMPLATE_ID -> OutcomeStatus.NEW;
            case OrderAmendedDecoder.TEMPLATE_ID -> OutcomeStatus.AMENDED;
            case OrderCancelledDecoder.TEMPLATE_ID -> OutcomeStatus.CANCELLED;
            default -> OutcomeStatus.DONE;
        };
        final long orderId = status == OutcomeStatus.DONE ? 0
            : response.buffer().getLong(response.offset() + ORDER_ID, OrderAcceptedDecoder.BYTE_ORDER);
        final EventHeaderDecoder header = response.header();
        final int template = message.wrap(record.buffer(), record.commandOffset()).templateId();
        value.number(number);
        value.sequence(header.sequence());
        value.timeNs(header.timeNs());
        value.orderId(orderId);
        value.digest(CommandDigest.of(record.buffer(), record.commandOffset(), record.commandLength()));
        value.template((short) template);
        value.status((byte) status.value());
        value.reason((byte) reason.value());
        sessions.decided(header.session(), number);
        key.setValue(StoreKeys.slot(header.session(), number, kept));
        outcomes.put(key, value);
    }
}
