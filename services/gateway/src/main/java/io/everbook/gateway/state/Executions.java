package io.everbook.gateway.state;

import io.everbook.api.ClientOrderId;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.api.StopTrigger;
import io.everbook.engine.Genesis;
import io.everbook.engine.VenueView;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.FillSettledDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.OrderInstructionsDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.protocol.TradeBustedDecoder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Derives {@link Execution}s from the events of a record. An order that is older than the journal is reconstructed from
 * the event's fields. It is used only by the gateway's thread.
 */
final class Executions implements EventListener {
    private static final long NONE = OrderTerms.NONE;

    private final MessageHeaderDecoder command = new MessageHeaderDecoder();
    private final Map<Long, Bust> busts = new HashMap<>();
    private final ExchangeView exchange;
    private ExtensionReports reports;
    private List<Execution> made;
    private JournalRecord record;
    private Memo memo;
    private long listId;

    Executions(final ExchangeView exchange) {
        this.exchange = exchange;
    }

    void begin(final JournalRecord next, final Memo ofCommand) {
        record = next;
        made = new ArrayList<>();
        reports = new ExtensionReports();
        busts.clear();
        memo = ofCommand;
        listId = 0;
    }

    /** The result is null unless the record decides a session's command. */
    Decision end(final CommandResult result) {
        final List<Execution> ofOperator = new ArrayList<>();
        for (int i = 0; i < made.size(); i++) {
            final int session = made.get(i).order().session();
            if (made.get(i).kind() == Execution.Kind.TRADED) {
                made.set(i, reports.withProfit(made.get(i)));
                exchange.orderCache(session).traded(made.get(i));
            }
            if (session == Genesis.OPERATOR_SESSION) {
                ofOperator.add(made.get(i));
            }
        }
        return new Decision(record.sequence(), record.timeNs(), made, result, reports.all(),
            ofOperator.isEmpty() ? Map.of() : new RequestedOrders(exchange, reports, busts).forward(ofOperator));
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        final OrderType type = event.orderType();
        final UUID clientId = ClientOrderId.uuid(event.clientOrderId());
        final StopTrigger trigger = event.execInst().onMark() ? StopTrigger.MARK
            : event.execInst().onIndex() ? StopTrigger.INDEX : StopTrigger.LAST;
        final Instructions instructions = Instructions.of(event.account(), event.execInst().reduceOnly(),
            type == OrderType.PEGGED ? peg(!event.execInst().follows()) : null, trigger);
        final OrderTerms terms = new OrderTerms(memo.nameOf(clientId), clientId, event.side(), type,
            event.timeInForce(), event.execInst().postOnly(), event.price(), NONE, NONE, event.quantity(), 0, 0,
            instructions, memo.attributes(""));
        final Order order = new Order(event.orderId(), event.header().session(),
            exchange.symbols().of(event.instrument()), terms, Order.Stage.of(type), event.header().timeNs())
            .withOrigin(event.pad1());
        add(event.header(), Execution.Kind.ACCEPTED, order.terms().name(), null, order);
    }

    /** No event has these terms. A CancelReplace begins with the fields of a NewSpecialOrder. */
    private Instructions.Peg peg(final boolean isFixed) {
        if (!isCommand(NewSpecialOrderDecoder.TEMPLATE_ID) && !isCommand(CancelReplaceDecoder.TEMPLATE_ID)) {
            return new Instructions.Peg(PegPrice.NULL_VAL, 0, NONE, isFixed);
        }
        final NewSpecialOrderDecoder entered = new NewSpecialOrderDecoder()
            .wrap(record.buffer(), commandBody(), command.blockLength(), command.version());
        return new Instructions.Peg(entered.pegPrice(), entered.pegOffset(), entered.price(), isFixed);
    }

    /** No event has a changed type or time in force either. */
    private OrderTerms retyped(final OrderTerms terms) {
        if (!isCommand(AmendSpecialOrderDecoder.TEMPLATE_ID)) {
            return terms;
        }
        final AmendSpecialOrderDecoder amend = new AmendSpecialOrderDecoder()
            .wrap(record.buffer(), commandBody(), command.blockLength(), command.version());
        return terms.retyped(amend.orderType(), amend.timeInForce());
    }

    private boolean isCommand(final int template) {
        return command.wrap(record.buffer(), record.commandOffset()).templateId() == template;
    }

    private int commandBody() {
        return record.commandOffset() + MessageHeaderDecoder.ENCODED_LENGTH;
    }

    /** Completes the acceptance or the amend that came right before. */
    @Override
    public void onOrderInstructions(final OrderInstructionsDecoder event) {
        final Execution last = last(event.orderId());
        if (last != null) {
            final Order order = last.order();
            final boolean isNewLeg = last.kind() == Execution.Kind.ACCEPTED && event.linkedOrderId() != 0;
            final boolean isPending = isNewLeg && listId != 0 && event.contingency() != Contingency.OCO;
            listId = isNewLeg && listId == 0 ? order.id() : listId;
            final OrderTerms terms = last.kind() != Execution.Kind.ACCEPTED ? order.terms()
                : order.terms().entered(order.terms().instructions().with(event), isNewLeg ? listId : 0);
            replace(last, last.fill(), order.with(terms.instructed(event), order.leaves(),
                isPending ? Order.Stage.PENDING_LEG : order.stage(), order.changedNs()));
        }
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        final Order order = order(event.header(), event.orderId(), event.clientOrderId(), event.instrument(),
            event.side(), event.price(), event.leavesQuantity() + event.quantity(),
            event.executedQuantity() - event.quantity());
        add(event.header(), Execution.Kind.TRADED, order.terms().name(), new Fill(id(event.header()),
                event.tradeId(), event.price(), event.quantity(), event.liquidity(), 0),
            order.traded(event.leavesQuantity(), event.executedQuantity(),
                order.symbol().notional(event.price(), event.quantity()), event.header().timeNs()));
    }

    @Override
    public void onFillSettled(final FillSettledDecoder event) {
        final Execution last = last(event.orderId());
        if (last != null && last.kind() == Execution.Kind.TRADED) {
            final Fill fill = last.fill();
            final VenueView.Listing listing = exchange.view().instrument(last.order().symbol().id());
            final boolean isInBase =
                listing != null && event.asset() == listing.base().id() && event.asset() != listing.quote().id();
            replace(last, new Fill(fill.executionId(), fill.tradeId(), fill.price(), fill.quantity(),
                fill.liquidity(), event.fee(), isInBase, 0), last.order());
        }
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        final Order order = order(event.header(), event.orderId(), event.clientOrderId(), event.instrument(),
            event.side(), event.price(), event.leavesQuantity(), event.quantity() - event.leavesQuantity());
        final String before = order.terms().name();
        final UUID clientId = ClientOrderId.uuid(event.clientOrderId());
        OrderTerms terms = order.terms().amended(event.price(), event.quantity());
        if (event.header().flags().terminal()) {
            terms = retyped(terms).renamed(terms.clientId().equals(clientId) ? before : memo.nameOf(clientId), clientId,
                memo.attributes(terms.attributes()));
        }
        add(event.header(), Execution.Kind.AMENDED, before, null,
            order.with(terms, event.leavesQuantity(), order.stage(), event.header().timeNs()));
    }

    @Override
    public void onOrderTriggered(final OrderTriggeredDecoder event) {
        final Order order = order(event.header(), event.orderId(), event.clientOrderId(), event.instrument(),
            Side.NULL_VAL, NONE, 0, 0);
        final Order.Stage stage = event.price() == NONE ? Order.Stage.of(order.terms().type()) : Order.Stage.WORKING;
        add(event.header(), Execution.Kind.TRIGGERED, order.terms().name(), null,
            order.with(order.terms(), order.leaves(), stage, event.header().timeNs()));
    }

    @Override
    public void onMatchPrevented(final MatchPreventedDecoder event) {
        if (event.quantity() > 0) {
            final Order order = order(event.header(), event.orderId(), event.clientOrderId(), event.instrument(),
                event.side(), event.price(), event.leavesQuantity() + event.quantity(), 0);
            final OrderTerms terms = order.terms();
            final long timeNs = event.header().timeNs();
            add(event.header(), Execution.Kind.DECREMENTED, terms.name(), null, event.leavesQuantity() == 0
                ? order.end(EndReason.SELF_TRADE, timeNs)
                : order.with(terms.amended(terms.price(), terms.quantity() - event.quantity()),
                    event.leavesQuantity(), Order.Stage.WORKING, timeNs));
        }
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        end(event.header(), event.reason(), order(event.header(), event.orderId(), event.clientOrderId(),
            event.instrument(), event.side(), event.price(), event.quantity(), event.executedQuantity()));
    }

    @Override
    public void onOrderExpired(final OrderExpiredDecoder event) {
        end(event.header(), event.reason(), order(event.header(), event.orderId(), event.clientOrderId(),
            event.instrument(), event.side(), event.price(), event.quantity(), event.executedQuantity()));
    }

    /** In FIX, a replace down to the executed quantity succeeds, so the order ends under its new name. */
    private void end(final EventHeaderDecoder header, final EndReason reason, final Order order) {
        final OrderTerms terms = order.terms();
        final String name = reason == EndReason.AMENDED_BELOW_EXECUTED && "G".equals(memo.get(Memo.MSG_TYPE))
            ? memo.get(Memo.CL_ORD_ID) : null;
        final Order named = name == null ? order : order.with(
            terms.renamed(name, ClientIds.of(name), memo.attributes(terms.attributes())), 0, order.stage(), 0);
        add(header, Execution.Kind.ENDED, terms.name(), null, named.end(reason, header.timeNs()));
    }

    @Override
    public void onTradeBusted(final TradeBustedDecoder event) {
        if (event.orderId() != 0) {
            final EventHeaderDecoder header = event.header();
            final Bust bust = new Bust(id(header), header.timeNs(), exchange.symbols().of(event.instrument()),
                event.orderId(), event.side(), event.tradeId(), event.price(), event.quantity(),
                event.correctedPrice());
            busts.put(bust.id(), bust);
            made.add(bust.applyTo(header.session(), exchange.orderCache(header.session())));
        }
    }

    @Override
    public void onExtensionEvent(final ExtensionEventDecoder event) {
        reports.add(id(event.header()), event);
    }

    private long id(final EventHeaderDecoder header) {
        return exchange.executionId(header.executionId());
    }

    private String name(final ClientOrderIdDecoder id) {
        return memo.nameOf(ClientOrderId.uuid(id));
    }

    private Order order(
        final EventHeaderDecoder header, final long id, final ClientOrderIdDecoder clientId, final int instrument,
        final Side side, final long price, final long leaves, final long executed) {
        final Order known = exchange.orderCache(header.session()).order(id);
        return known != null && known.terms().side() != Side.NULL_VAL ? known : unknown(
            id, header.session(), exchange.symbols().of(instrument), name(clientId), side, price, leaves, executed)
            .withOrigin(0);
    }

    static Order unknown(
        final long id, final int session, final Symbol symbol, final String name, final Side side, final long price,
        final long leaves, final long executed) {
        final OrderTerms terms = new OrderTerms(name, ClientIds.of(name), side,
            price == NONE ? OrderType.MARKET : OrderType.LIMIT, TimeInForce.GTC, false, price, NONE, NONE,
            leaves + executed, 0, 0, Instructions.of(0, false, null, StopTrigger.LAST), "");
        return new Order(id, session, symbol, terms, Order.Stage.WORKING, 0)
            .traded(leaves, executed, symbol.notional(price == NONE ? 0 : price, executed), 0);
    }

    private void add(
        final EventHeaderDecoder header, final Execution.Kind kind, final String before, final Fill fill,
        final Order order) {
        exchange.orderCache(order.session()).keep(order);
        made.add(new Execution(id(header), kind, order, before, fill, header.flags().terminal()));
    }

    private Execution last(final long orderId) {
        for (int i = made.size() - 1; i >= 0; i--) {
            if (made.get(i).order().id() == orderId) {
                return made.get(i);
            }
        }
        return null;
    }

    private void replace(final Execution old, final Fill fill, final Order order) {
        exchange.orderCache(order.session()).keep(order);
        int place = made.size() - 1;
        while (made.get(place) != old) {
            place--;
        }
        made.set(place, new Execution(old.id(), old.kind(), order, old.before(), fill, old.isAnswer()));
    }
}
