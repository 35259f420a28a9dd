package io.everbook.gateway.futures;

import io.everbook.gateway.json.Json;
import io.everbook.gateway.json.UserSubscribers;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.transport.Deadlines;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.perpetuals.UnitStatus;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Warns subscribers when a unit's maintenance margin reaches 80% of its equity, and when its liquidation starts. The
 * engine has no such threshold, so this class checks the subscribers' accounts in turn, a bounded number per tick. It
 * is used only by the gateway's thread.
 */
final class MarginCalls {
    private static final int ACCOUNTS_PER_TICK = 256;
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Deque<Integer> unchecked = new ArrayDeque<>();
    private final Set<UnitId> warned = new HashSet<>();
    private final Deadlines<UnitId> repeats = new Deadlines<>();
    private final ExchangeView exchange;
    private final UserSubscribers subscribers;
    private final PositionApi positions;

    private record UnitId(int account, int asset, int instrument) {
        UnitId(final UnitStatus unit) {
            this(unit.account(), unit.asset(), unit.instrument());
        }
    }

    MarginCalls(final ExchangeView exchange, final UserSubscribers subscribers, final PositionApi positions) {
        this.exchange = exchange;
        this.subscribers = subscribers;
        this.positions = positions;
    }

    void tick(final long nowNs) {
        repeats.takeDue(nowNs).forEach(warned::remove);
        if (unchecked.isEmpty()) {
            subscribers.accounts().stream().filter(subscribers::hasAccount).forEach(unchecked::add);
        }
        for (int i = 0; i < ACCOUNTS_PER_TICK && !unchecked.isEmpty(); i++) {
            for (final UnitStatus unit : exchange.perpetuals().units(unchecked.remove())) {
                final long margin = unit.maintenanceMargin();
                if (margin > 0 && margin >= unit.equity() - unit.equity() / 5 && warned.add(new UnitId(unit))) {
                    repeats.set(new UnitId(unit), nowNs + REPEAT_NS);
                    send(unit, 0);
                }
            }
        }
    }

    void onLiquidation(final int account, final int instrument) {
        send(exchange.perpetuals().unit(account, instrument), instrument);
    }

    /** Lists the unit's open positions, and the liquidated one even if the record has closed it. */
    private void send(final UnitStatus unit, final int liquidated) {
        final List<PositionStatus> backed = ContractApi.symbols(exchange)
            .map(symbol -> exchange.perpetuals().position(unit.account(), symbol.id()))
            .filter(each -> each.instrument() == liquidated || each.size() != 0
                && new UnitId(unit).equals(new UnitId(exchange.perpetuals().unit(unit.account(), each.instrument()))))
            .toList();
        if (backed.isEmpty()) {
            return;
        }
        final Decimals money = exchange.symbols().of(backed.get(0).instrument()).quoteUnits();
        final UnitStatus cross = exchange.perpetuals().crossUnit(unit.account(), unit.asset());
        subscribers.sendToAccount(unit.account(), FuturesJson.event("MARGIN_CALL", exchange.timeNs(),
            "cw", money.of(cross.wallet() - cross.fundingOwed()),
            "p", Json.array(backed.stream().map(each -> Json.with(positions.streamed(each),
                "mt", each.mode() == MarginMode.ISOLATED ? "ISOLATED" : "CROSSED")))));
    }
}
