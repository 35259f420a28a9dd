package io.everbook.gateway.state;

import io.everbook.api.ClientOrderId;
import io.everbook.api.JournalRecord;
import io.everbook.api.StopTrigger;
import io.everbook.api.internal.Feature;
import io.everbook.engine.Genesis;
import io.everbook.engine.VenueView;
import io.everbook.orders.OrderChange;
import io.everbook.orders.OrderTracker;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.CancelFailedDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.FillSettledDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MarketMakerProtectionTriggeredDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderInstructionsDecoder;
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
final class Executions extends OrderTracker {
    private static final long NONE = OrderTerms.NONE;

    private final MessageHeaderDecoder command = new MessageHeaderDecoder();
    private final Map<Long, Bust> busts = new HashMap<>();
    private final ExchangeView exchange;
    private ExtensionReports reports = new ExtensionReports();
    private List<Execution> made;
    private List<Decision.FailedCancel> failedCancels;
    private List<Decision.Trip> trips;
    private JournalRecord record;
    private Memo memo;
    private long listId;

    Executions(final ExchangeView exchange) {
        this.exchange = exchange;
    }

    void begin(final JournalRecord next, final Memo ofCommand) {
        record = next;
        made = new ArrayList<>();
        failedCancels = new ArrayList<>(0);
        trips = new ArrayList<>(0);
        reports = reports.all().isEmpty() ? reports : new ExtensionReports();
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
            ofOperator.isEmpty() ? Map.of() : new RequestedOrders(exchange, reports, busts).forward(ofOperator),
            failedCancels, trips);
    }

    @Override
    protected void onChange(final OrderChange change) {
        final Order order = change.kind() == ExecType.NEW ? accepted(change) : before(change);
        final long timeNs = change.header().timeNs();
        switch (change.kind()) {
            case NEW -> add(change, Execution.Kind.ACCEPTED, order, order);
            case AMENDED -> add(change, Execution.Kind.AMENDED, order, amended(order, change));
            case TRIGGERED -> add(change, Execution.Kind.TRIGGERED, order, order.with(order.terms(), order.leaves(),
                change.lastPrice() == NONE ? Order.Stage.of(order.terms().type()) : Order.Stage.WORKING, timeNs));
            case TRADE -> add(change, Execution.Kind.TRADED, order, order.traded(change.leavesOr(0),
                change.executedOr(0), order.symbol().notional(change.lastPrice(), change.lastQuantity()), timeNs));
            case PREVENTED -> add(change, Execution.Kind.DECREMENTED, order, decremented(order, change));
            default -> add(change, Execution.Kind.ENDED, order, ended(order, change));
        }
    }

    private Order accepted(final OrderChange change) {
        final OrderAcceptedDecoder event = change.accepted();
        final OrderType type = event.orderType();
        final UUID clientId = ClientOrderId.uuid(event.clientOrderId());
        final StopTrigger trigger = event.execInst().onMark() ? StopTrigger.MARK
            : event.execInst().onIndex() ? StopTrigger.INDEX : StopTrigger.LAST;
        final Instructions instructions = Instructions.of(event.account(), event.execInst().reduceOnly(),
            type == OrderType.PEGGED ? peg(!event.execInst().follows()) : null, trigger);
        final Memo own = change.commandNumber() == 0 ? new Memo() : memo;
        final OrderTerms terms = new OrderTerms(own.nameOf(clientId), clientId, event.side(), type,
            event.timeInForce(), event.execInst().postOnly(), event.price(), NONE, NONE, event.quantity(), 0, 0,
            exchange.orderCache(event.header().session()).shared(instructions), own.attributes(""));
        return new Order(event.orderId(), event.header().session(),
            exchange.symbols().of(event.instrument()), terms, Order.Stage.of(type), event.header().timeNs())
            .withOrigin(change.holder());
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

    private Order amended(final Order order, final OrderChange change) {
        final UUID clientId = ClientOrderId.uuid(change.clientOrderId());
        OrderTerms terms = order.terms().amended(change.price(), change.quantityOr(0));
        if (change.header().flags().terminal()) {
            terms = retyped(terms).renamed(terms.clientId().equals(clientId) ? terms.name() : memo.nameOf(clientId),
                clientId, memo.attributes(terms.attributes()));
        }
        final Order.Stage stage = change.isParkedAgain() ? Order.Stage.of(terms.type()) : order.stage();
        return order.with(terms, change.leavesOr(0), stage, change.header().timeNs());
    }

    private static Order decremented(final Order order, final OrderChange change) {
        final OrderTerms terms = order.terms();
        final long timeNs = change.header().timeNs();
        return change.isClosing() ? order.end(EndReason.SELF_TRADE, timeNs)
            : order.with(terms.amended(terms.price(), terms.quantity() - change.lastQuantity()), change.leavesOr(0),
                Order.Stage.WORKING, timeNs);
    }

    /** In FIX, a replace down to the executed quantity succeeds, so the order ends under its new name. */
    private Order ended(final Order order, final OrderChange change) {
        final EndReason reason = EndReason.get(change.endReasonRaw());
        final OrderTerms terms = order.terms();
        final String name = reason == EndReason.AMENDED_BELOW_EXECUTED && "G".equals(memo.get(Memo.MSG_TYPE))
            ? memo.get(Memo.CL_ORD_ID) : null;
        final Order named = name == null ? order : order.with(
            terms.renamed(name, ClientIds.of(name), memo.attributes(terms.attributes())), 0, order.stage(), 0);
        return named.end(reason, change.header().timeNs());
    }

    /** A gateway of an earlier release does not report the event, and all gateways must count the same messages. */
    @Override
    public void onMarketMakerProtectionTriggered(final MarketMakerProtectionTriggeredDecoder event) {
        if (Feature.MAKER_PROTECTIONS.isIn(exchange.engine().logicVersion())) {
            trips.add(new Decision.Trip(id(event.header()), event.header().session(),
                exchange.symbols().of(event.instrument()), event.quantity()));
        }
    }

    /** Without a command number, it follows the last execution of an order whose cancel was pending. */
    @Override
    public void onCancelFailed(final CancelFailedDecoder event) {
        if (event.commandNumber() == 0) {
            failedCancels.add(new Decision.FailedCancel(id(event.header()), last(event.orderId()).order()));
        }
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

    /** Returns the order as it was before the change. */
    private Order before(final OrderChange change) {
        final int session = change.header().session();
        final Order known = exchange.orderCache(session).order(change.orderId());
        if (known != null && known.terms().side() != Side.NULL_VAL) {
            return known;
        }
        final long price = change.liquidity() == Liquidity.NULL_VAL ? change.price() : change.lastPrice();
        final long traded = change.kind() == ExecType.TRADE ? change.lastQuantity() : 0;
        return unknown(change.orderId(), session, exchange.symbols().of(change.instrument()),
            memo.nameOf(ClientOrderId.uuid(change.clientOrderId())), change.side(), price,
            change.leavesOr(0) + change.lastQuantity(), change.executedOr(0) - traded).withOrigin(0);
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

    private void add(final OrderChange change, final Execution.Kind kind, final Order before, final Order order) {
        final long id = id(change.header());
        final Fill fill = kind != Execution.Kind.TRADED ? null
            : new Fill(id, change.tradeId(), change.lastPrice(), change.lastQuantity(), change.liquidity(), 0);
        exchange.orderCache(order.session()).keep(order);
        made.add(new Execution(id, kind, order, before.terms().name(), fill, change.header().flags().terminal()));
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
        if (order != old.order()) {
            exchange.orderCache(order.session()).keep(order);
        }
        int place = made.size() - 1;
        while (made.get(place) != old) {
            place--;
        }
        made.set(place, new Execution(old.id(), old.kind(), order, old.before(), fill, old.isAnswer()));
    }
}
