package io.everbook.jmh.engine;

import io.everbook.api.CommandDigest;
import io.everbook.api.EventDispatcher;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.Sessions;
import io.everbook.engine.state.Timer;
import io.everbook.engine.table.DueTimes;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.testkit.replay.FlowEvents;
import io.everbook.testkit.replay.FlowReport;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The exchange-core book with a command path such as a venue would add. It handles the same encoded commands, sessions,
 * command numbers, digests and decided commands as Everbook, and produces the same encoded events. It reuses Everbook's
 * session and digest classes and the generated SBE flyweights.
 *
 *
 * <p>The comparison favours it, because it omits self-trade prevention, exchange order ids, and the cumulative
 * quantities of makers, which its book does not report.
 */
final class PeerCommandPath implements BenchmarkedEngine {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewOrderDecoder newOrder = new NewOrderDecoder();
    private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
    private final AmendOrderDecoder amendOrder = new AmendOrderDecoder();
    private final EncodedEvents events;
    private final FullCommandPath encoded;
    private final BareBook book;
    private final Flow flow;
    private Sessions sessions;
    private long sequence;

    PeerCommandPath(final Flow flow) {
        this.flow = flow;
        encoded = new FullCommandPath(flow, false);
        events = new EncodedEvents(flow);
        book = new ExchangeCoreBook(flow, events);
    }

    @Override
    public FlowReport dryRun() {
        encoded.dryRun();
        for (int message = 0; message < flow.size(); message++) {
            events.sender(flow.ids[message], encoded.senders[message]);
        }
        final EventDispatcher dispatcher = new EventDispatcher();
        final FlowEvents reported = new FlowEvents();
        begin();
        for (int message = 0; message < flow.size(); message++) {
            reported.begin(message);
            apply(message);
            dispatcher.dispatchAll(events.buffer(), 0, events.length(), reported);
        }
        return reported.report();
    }

    @Override
    public void begin() {
        sequence = 0;
        sessions = new Sessions(FullCommandPath.SESSIONS, new DueTimes(), Timer.DEAD_MANS_SWITCH::of);
        for (int session = CommandPathEngine.FIRST; session < CommandPathEngine.FIRST + FullCommandPath.SESSIONS;
            session++) {
            sessions.add(session, session, 0, FullCommandPath.WINDOW).connection(session);
            for (int earlier = 0; earlier <= FullCommandPath.EARLIER_ORDERS; earlier++) {
                sessions.find(session).decided(0, 0, Reason.NONE, 0);
            }
        }
        book.begin();
    }

    @Override
    public void apply(final int message) {
        final UnsafeBuffer commands = encoded.commands;
        final int offset = encoded.offsets[message];
        sequence++;
        header.wrap(commands, offset);
        final boolean valid = switch (header.templateId()) {
            case NewOrderDecoder.TEMPLATE_ID -> isNew(message, offset);
            case CancelOrderDecoder.TEMPLATE_ID -> isCancel(message, offset);
            default -> isAmend(message, offset);
        };
        final Session session = sessions.find(senderOf(commands, offset));
        if (!valid || !session.isBoundTo(encoded.senders[message])
            || numberOf(commands, offset) != session.lastCommandNumber() + 1) {
            throw new IllegalStateException("the flow contains a command that is out of order");
        }
        events.begin(message, sequence, session, sessions);
        book.apply(message);
        final long digest = CommandDigest.of(commands, offset, encoded.lengths[message]);
        session.decided(digest, sequence, Reason.NONE, flow.ids[message]);
    }

    private int senderOf(final UnsafeBuffer commands, final int offset) {
        return commands.getInt(
            offset + MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.sessionEncodingOffset());
    }

    private long numberOf(final UnsafeBuffer commands, final int offset) {
        return commands.getLong(
            offset + MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.commandNumberEncodingOffset());
    }

    /** The book is called with the flow's values, which the decoded values must equal. */
    private boolean isNew(final int message, final int offset) {
        newOrder.wrapAndApplyHeader(encoded.commands, offset, header);
        return newOrder.clientOrderId().low() == flow.ids[message]
            && newOrder.price() == flow.prices[message]
            && newOrder.quantity() == flow.quantities[message] && newOrder.quantity() > 0
            && newOrder.side() == (flow.buys[message] ? Side.BUY : Side.SELL)
            && newOrder.header().instrument() == CommandPathEngine.instrument(flow, message);
    }

    private boolean isCancel(final int message, final int offset) {
        cancelOrder.wrapAndApplyHeader(encoded.commands, offset, header);
        return cancelOrder.clientOrderId().low() == flow.ids[message]
            && cancelOrder.header().instrument() == CommandPathEngine.instrument(flow, message);
    }

    private boolean isAmend(final int message, final int offset) {
        amendOrder.wrapAndApplyHeader(encoded.commands, offset, header);
        return amendOrder.clientOrderId().low() == flow.ids[message]
            && amendOrder.price() == flow.prices[message]
            && amendOrder.quantity() >= flow.quantities[message]
            && amendOrder.header().instrument() == CommandPathEngine.instrument(flow, message);
    }
}
