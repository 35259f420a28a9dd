package io.everbook.engine.order;

import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.TradeView;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Orders;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.extension.host.Request;
import io.everbook.engine.extension.host.Requests;
import io.everbook.engine.extension.store.OrderReports;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.Clearing;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.engine.trade.OrderReporter;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/**
 * Enters the orders and books the trades that an extension requests (EXT-7). A forced order belongs to the
 * operator session. An ordinary one belongs to a session of its account, so that reports, cancels and all readers of
 * events treat it like that session's own.
 */
public final class RequestedOrders implements Requests.Checks {
    /** A participant can have a session for each of a million customers. */
    private static final int MAX_SESSIONS_READ = 64;

    private final EngineState state;
    private final EntryCheck check;
    private final OrderEntry entry;
    private final OrderReporter reporter;
    private final PreTradeRiskCheck riskCheck;
    private final Activations activations;
    private final Clearing clearing;
    private final OrderCloser closer;
    private final EventPublisher publisher;
    private final OrderTerms terms = OrderTerms.plain();

    public RequestedOrders(
        final EngineState state,
        final EntryCheck check,
        final OrderEntry entry,
        final PreTradeRiskCheck riskCheck,
        final Activations activations,
        final Clearing clearing,
        final OrderCloser closer,
        final EventPublisher publisher) {
        this.state = state;
        this.check = check;
        this.entry = entry;
        this.reporter = new OrderReporter(state);
        this.riskCheck = riskCheck;
        this.activations = activations;
        this.clearing = clearing;
        this.closer = closer;
        this.publisher = publisher;
    }

    @Override
    public Reason fundsFault(
        final Instrument instrument, final int account, final int side, final long price, final long quantity,
        final boolean isOrdinary) {
        return isOrdinary && state.siteVersions().disks().refusesOrders()
            ? Reason.NO_SPACE : riskCheck.requestFault(instrument, account, side, price, quantity, isOrdinary);
    }

    @Override
    public Reason entryFault(final Request order) {
        return state.accounts().keyOf(order.account) == Accounts.NONE ? Reason.UNKNOWN_ACCOUNT : fault(order, true);
    }

    private Reason fault(final Request order, final boolean isInCall) {
        final Session owner = describe(order, order.account, order.side, order.timeInForce);
        return check.requestFault(owner, order.instrument, terms, isInCall);
    }

    /** Enters and runs an order. The instrument may be frozen afterwards. */
    public void enter(final Request request) {
        if (request.isOrdinary && !admits(request)) {
            return;
        }
        final int order = accept(request, request.account, request.side, request.timeInForce);
        if (request.isOrdinary) {
            riskCheck.reserves().update(order);
        }
        if (request.isOrdinary || isFunded(request.instrument, order)) {
            entry.begin(request.instrument, order);
            activations.finish(request.instrument);
        } else {
            closer.cancel(order, EndReason.INSUFFICIENT_BALANCE);
        }
    }

    /** The call's postings and its earlier requests may have changed the result of the first check. */
    private boolean admits(final Request request) {
        final Reason reason = fault(request, false);
        if (reason == Reason.NONE) {
            check.confirm(request.instrument);
        } else {
            state.extensions().ownerOf(request.instrument).reports().add(OrderReports.Kind.REJECTED, 0, request.account,
                request.instrument.id(), request.tag, request.price, request.quantity, reason.value());
        }
        return reason == Reason.NONE;
    }

    /** Books a trade. Both orders are cancelled if it cannot be settled. */
    public void book(final Request request) {
        final Instrument instrument = request.instrument;
        final int buy = accept(request, request.account, Side.BUY, TimeInForce.IOC);
        final int sell = accept(request, request.seller, Side.SELL, TimeInForce.IOC);
        if (isFunded(instrument, buy) && isFunded(instrument, sell)
            && clearing.prepare(instrument, TradeView.Kind.OFF_BOOK, buy, sell, request.price, request.quantity)) {
            state.slab().fill(buy, request.quantity);
            state.slab().fill(sell, request.quantity);
            clearing.crossed(instrument, Liquidity.OFF_BOOK, buy, sell, request.price, request.quantity);
            closer.free(buy);
            closer.free(sell);
            activations.finish(instrument);
        } else {
            final EndReason reason = instrument.isCleared() ? EndReason.EXTENSION : EndReason.INSUFFICIENT_BALANCE;
            closer.cancel(buy, reason);
            closer.cancel(sell, reason);
        }
    }

    /** Postings and trades since the request may have used the money. */
    private boolean isFunded(final Instrument instrument, final int order) {
        if (instrument.isCleared()) {
            riskCheck.reserves().update(order);
            return true;
        }
        return riskCheck.admits(instrument, order, OrderTerms.NONE);
    }

    private int accept(final Request request, final int account, final Side side, final TimeInForce timeInForce) {
        final int order = entry.create(describe(request, account, side, timeInForce), request.instrument, terms);
        if (request.isOrdinary) {
            reporter.entered(order, request.tag);
        } else if (state.ledger().isKept()) {
            state.ledger().funds().set(order, OrderFunds.RATES, 0);
        }
        publisher.requested(request.instrument, order, terms);
        return order;
    }

    /** Fills in the terms, and returns the session that is to own the order. */
    private Session describe(final Request request, final int account, final Side side, final TimeInForce timeInForce) {
        final Session found = request.isOrdinary ? sessionFor(request, account) : null;
        final Session owner = found == null ? state.sessions().find(Operator.SESSION) : found;
        terms.clientIdHigh = ExtensionIds.clientIdHigh(request.instrument.ownership().extension(), request.tag);
        terms.clientIdLow = state.nextExecutionId();
        terms.nameHash = Orders.nameHash(owner.slot(), terms.clientIdHigh, terms.clientIdLow);
        terms.accountKey = state.accounts().keyOf(account);
        terms.price = request.price;
        terms.quantity = request.quantity;
        terms.side = side.value();
        terms.type = OrderTerms.LIMIT;
        terms.timeInForce = timeInForce.value();
        return owner;
    }

    /** Unless it sent the command, a session with another default account is never chosen: it is another customer's. */
    private Session sessionFor(final Request request, final int account) {
        final int key = state.accounts().keyOf(account);
        final int participant = state.accounts().participant(key);
        final Session sender = request.senderAccount == account ? state.sessions().find(request.sender) : null;
        if (sender != null && sender.participant() == participant && sender.hasAnyOf(Role.TRADER)) {
            return sender;
        }
        final int ofAccount = Math.min(state.sessions().selectOfAccount(key), MAX_SESSIONS_READ);
        for (int place = 0; place < ofAccount; place++) {
            if (state.sessions().selected(place).hasAnyOf(Role.TRADER)) {
                return state.sessions().selected(place);
            }
        }
        Session session = state.sessions().firstOfParticipant(participant);
        for (int read = 0; session != null && read < MAX_SESSIONS_READ; read++) {
            if (session.account() == Accounts.NONE && session.hasAnyOf(Role.TRADER)) {
                return session;
            }
            session = state.sessions().nextOfParticipant(session);
        }
        return null;
    }
}
