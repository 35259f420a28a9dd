package io.everbook.gateway.futures;

import io.everbook.engine.VenueView;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.json.SharedHandlers;
import io.everbook.gateway.json.UserPublisher;
import io.everbook.gateway.json.UserSubscribers;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.ExtensionReport;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PositionCause;
import io.everbook.protocol.BalanceChange;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Publishes the futures user stream. Wallets and positions are those after the whole record, and precede the record's
 * order events. It is used only by the gateway's thread.
 */
final class FuturesUserPublisher implements UserPublisher {
    private final Map<Subject, Update> updates = new LinkedHashMap<>();
    private final ExchangeView exchange;
    private final UserSubscribers subscribers;
    private final PositionApi positions;
    private final OrderEvents orders;
    private final MarginCalls marginCalls;

    /** A record has one ACCOUNT_UPDATE for each account and reason. */
    private record Subject(int account, String reason) {
    }

    /** The changes, by asset, leave out profit and commission. */
    private record Update(Map<Integer, Long> changes, Set<Integer> instruments) {
    }

    FuturesUserPublisher(final ExchangeView exchange, final SharedHandlers shared, final UserSubscribers subscribers) {
        this.exchange = exchange;
        this.subscribers = subscribers;
        positions = new PositionApi(exchange);
        orders = new OrderEvents(exchange, shared);
        marginCalls = new MarginCalls(exchange, subscribers, positions);
    }

    @Override
    public void onDecision(final Decision decision) {
        for (final ExtensionReport report : decision.events()) {
            if (report.event() != null && subscribers.hasAccount(report.account())
                && exchange.view().instrument(report.event().instrument()) != null) {
                onEvent(report.account(), report.event(), decision.timeNs());
            }
        }
        decision.executions().forEach(each -> noteSpotOrder(each.order()));
        sendUpdates(decision.timeNs());
        decision.executions().forEach(each -> report(each, decision.timeNs()));
        decision.copies().forEach(each -> report(each, decision.timeNs()));
    }

    private void onEvent(final int account, final PerpetualEvent event, final long timeNs) {
        final Symbol symbol = exchange.symbols().of(event.instrument());
        if (event instanceof PerpetualEvent.PositionChanged change) {
            notePosition(account, change.cause() == PositionCause.MARGIN ? "MARGIN_TRANSFER" : "ORDER", symbol, 0);
        } else if (event instanceof PerpetualEvent.FundingSettled funding) {
            notePosition(account, "FUNDING_FEE", symbol, funding.amount());
        } else if (event instanceof PerpetualEvent.InsuranceSettled insurance) {
            notePosition(account, "INSURANCE_CLEAR", symbol, -insurance.toFund());
        } else if (event instanceof PerpetualEvent.LiquidationStarted) {
            marginCalls.onLiquidation(account, symbol.id());
        } else if (event instanceof PerpetualEvent.MarginSettingsChanged settings && symbol.isNamed()) {
            // The event does not say which of the two settings has changed.
            subscribers.sendToAccount(account, FuturesJson.event("ACCOUNT_CONFIG_UPDATE", timeNs,
                "ac", Json.object("s", exchange.symbols().listedName(symbol), "l", settings.leverage())));
            notePosition(account, "MARGIN_TYPE_CHANGE", symbol, 0);
        }
    }

    /** The available spot balance is the cross wallet. */
    private void noteSpotOrder(final Order order) {
        final int account = subscribers.accountOf(order);
        if (subscribers.hasAccount(account) && !exchange.isPerpetual(order.symbol().id())) {
            final VenueView.Listing listing = exchange.view().instrument(order.symbol().id());
            (listing == null ? positions.assets().keySet().stream()
                : Stream.of(listing.base().id(), listing.quote().id()))
                .forEach(asset -> noteWallet(account, "ORDER", asset, 0));
        }
    }

    @Override
    public void onBalance(
        final int account, final int asset, final BalanceChange change, final long amount, final long timeNs) {
        // A withdrawal and its fee leave the wallet when they are held.
        if (amount < 0 && (change == BalanceChange.WITHDRAWAL || change == BalanceChange.WITHDRAWAL_FEE)) {
            return;
        }
        final String reason = switch (change) {
            case DEPOSIT -> "DEPOSIT";
            case HOLD -> "WITHDRAW";
            case RETURN -> "WITHDRAW_REJECT";
            case TRANSFER -> "ASSET_TRANSFER";
            default -> "ADJUSTMENT";
        };
        noteWallet(account, reason, asset, amount);
        sendUpdates(timeNs);
    }

    private void notePosition(final int account, final String reason, final Symbol symbol, final long change) {
        final Update update = noteWallet(account, reason, exchange.view().instrument(symbol.id()).quote().id(), change);
        if (symbol.isNamed()) {
            update.instruments().add(symbol.id());
        }
    }

    private Update noteWallet(final int account, final String reason, final int asset, final long change) {
        final Update update =
            updates.computeIfAbsent(new Subject(account, reason), any -> new Update(new TreeMap<>(), new TreeSet<>()));
        update.changes().merge(asset, change, Long::sum);
        return update;
    }

    private void sendUpdates(final long timeNs) {
        if (updates.isEmpty()) {
            return;
        }
        final Map<Integer, Symbol> assets = positions.assets();
        updates.forEach((subject, update) -> {
            final int account = subject.account();
            update.changes().keySet().retainAll(assets.keySet());
            if (!update.changes().isEmpty()) {
                subscribers.sendToAccount(account, FuturesJson.event("ACCOUNT_UPDATE", timeNs, "a", Json.object(
                    "m", subject.reason(),
                    "B", Json.array(update.changes().entrySet().stream().map(each ->
                        positions.streamed(account, each.getKey(), assets.get(each.getKey()), each.getValue()))),
                    "P", Json.array(update.instruments().stream()
                        .map(id -> positions.streamed(exchange.perpetuals().position(account, id)))))));
            }
        });
        updates.clear();
    }

    private void report(final Execution execution, final long timeNs) {
        final Order order = execution.order();
        if (subscribers.hasSession(order.session()) && order.symbol().isNamed()
            && exchange.isPerpetual(order.symbol().id())) {
            orders.of(execution, timeNs).forEach(event -> subscribers.sendToSession(order.session(), event));
        }
    }

    @Override
    public void tick(final long nowNs) {
        if (exchange.perpetuals() != null) {
            marginCalls.tick(nowNs);
        }
    }
}
