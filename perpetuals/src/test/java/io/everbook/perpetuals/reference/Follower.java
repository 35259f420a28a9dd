package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Expect.equal;
import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.api.extension.Verdict;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Passes the events of a record to the rules, which must explain every one of them. */
final class Follower {
    private static final Set<EndReason> OTHER_ENDS = EnumSet.of(
        EndReason.REQUESTED, EndReason.MASS_CANCEL, EndReason.REPLACED, EndReason.AMENDED_BELOW_EXECUTED,
        EndReason.AUCTION_REMAINDER, EndReason.WRONG_STATE, EndReason.WOULD_NOT_REDUCE, EndReason.INSTRUMENT_REMOVED);
    private static final Set<EndReason> AUCTION_ENDS =
        EnumSet.of(EndReason.INSUFFICIENT_BALANCE, EndReason.POSITION_LIMIT, EndReason.OUTSIDE_BAND);

    final Trades trades;
    final MarketChanges changes;
    final Admissions admissions;
    private final Model model;
    private final Matching matching;
    private final Liquidations liquidations;
    /** The positions that a joining stop or a funding step may have changed after the check of MGN-8. */
    private final Set<Position> changedLate = new HashSet<>();
    /** The position whose orders the check of MGN-8 is cancelling. */
    private Position unfunded;
    private int swept;

    Follower(final Model model) {
        this.model = model;
        changes = new MarketChanges(model);
        trades = new Trades(model, changes);
        matching = new Matching(model, trades, changes);
        admissions = new Admissions(model, matching);
        liquidations = new Liquidations(model, matching, trades);
    }

    /** The decision runs where the due work ends and the command's own events begin. */
    void follow(final List<Event> events, final long nowNs, final Runnable decision) {
        final long nowMs = nowNs / Exact.MILLION;
        for (final Event event : events) {
            if (!(event instanceof Event.Displayed)) {
                model.events.add(event instanceof Event.Published published ? published.decode() : event);
            }
        }
        Invariants.checkBounds(model.events);
        liquidations.beginRecord();
        swept = 0;
        model.hasAddedMargin = false;
        changedLate.clear();
        for (final Market market : model.markets) {
            market.nowNs = nowNs;
            market.isUncrossing &= market.isFrozen;
            changes.advance(market, nowMs);
        }
        while (model.peek() != null && !beginsCommand(model.peek())) {
            dispatch(model.peek());
        }
        liquidations.interrupt();
        if (model.isIdle) {
            liquidations.finish();
        }
        require(swept <= 256, "F7 funding payments", swept);
        model.tally.add("F7", swept > 200 ? "many payments" : "few payments");
        model.deadlines.check(nowMs, false);
        model.markets.forEach(market -> market.positions.values().forEach(any -> any.orderMargin.beginCommand()));
        decision.run();
        while (model.peek() != null) {
            dispatch(model.peek());
        }
    }

    private boolean beginsCommand(final Object event) {
        return event instanceof Event.Done || event instanceof Event.Rejected
            || event instanceof Event.Accepted accepted && accepted.tag() == 0
            || event instanceof Event.Ended ended && ended.reason() == EndReason.REPLACED
            || event instanceof PerpetualEvent.PositionChanged changed
            && changed.wallet() > model.position(changed.account(), changed.instrument()).unit.wallet;
    }

    private void dispatch(final Object event) {
        if (event instanceof PerpetualEvent perpetual) {
            onPerpetualEvent(perpetual);
        } else if (event instanceof Event.Accepted accepted) {
            switch (accepted.tag()) {
                case Perpetuals.TAG_LIQUIDATION -> liquidations.onOrder(accepted);
                case Perpetuals.TAG_DELEVERAGING -> liquidations.onDeleveraging();
                case Perpetuals.TAG_FINAL_SETTLEMENT -> liquidations.onFinalSettlement();
                default -> admissions.onQuote(model.take(Event.Accepted.class));
            }
        } else if (event instanceof Event.Ended ended) {
            onEnded(model.orders.get(ended.orderId()), ended.reason());
        } else if (event instanceof Event.Amended amended) {
            if (!amended.priorityKept() && model.orders.get(amended.orderId()).peg != null) {
                liquidations.interrupt();
            }
            admissions.onAmended(model.take(Event.Amended.class));
        } else if (event instanceof Event.Triggered stop) {
            changedLate.add(model.orders.get(stop.orderId()).position);
            admissions.onTriggered(model.take(Event.Triggered.class));
        } else if (event instanceof Event.StateChanged) {
            liquidations.interrupt();
            changes.onState(model.take(Event.StateChanged.class));
        } else if (event instanceof Event.Uncrossed) {
            onUncrossed(model.take(Event.Uncrossed.class));
        } else if (event instanceof Event.Executed buy && buy.liquidity() == Liquidity.AUCTION) {
            onAuctionTrade(buy);
        } else if (event instanceof Event.Frozen) {
            onFrozen(model.take(Event.Frozen.class));
        } else {
            model.take(Event.Done.class);
        }
    }

    private void onPerpetualEvent(final PerpetualEvent event) {
        final Market market = model.market(event.instrument());
        if (event instanceof PerpetualEvent.MarketUpdated) {
            liquidations.interrupt();
            changes.onUpdate(model.take(PerpetualEvent.MarketUpdated.class));
        } else if (event instanceof PerpetualEvent.FundingRateFixed) {
            changedLate.addAll(market.positions.values());
            changes.onFunding(model.take(PerpetualEvent.FundingRateFixed.class));
        } else if (event instanceof PerpetualEvent.FundingSettled settled) {
            require(market.positions.get(settled.account()).owed() != 0, "FND-4 nothing is owed", event);
            model.settleFunding(market.positions.get(settled.account()), "in a sweep");
            swept++;
        } else if (event instanceof PerpetualEvent.LiquidationStarted) {
            liquidations.onStarted(model.take(PerpetualEvent.LiquidationStarted.class));
        } else if (event instanceof PerpetualEvent.InsuranceSettled settled) {
            liquidations.onPayment(settled);
        } else if (event instanceof PerpetualEvent.MarginSettingsChanged changed) {
            liquidations.onIsolated(market.positions.get(changed.account()));
        } else if (event instanceof PerpetualEvent.PositionChanged changed) {
            final Position position = market.positions.get(changed.account());
            final long returned = position.isEmpty() ? position.unit.wallet : position.orderMargin.releasable();
            require(returned > 0, "MGN-9 margin was returned", position.unit);
            model.hasAddedMargin |= !position.isEmpty();
            model.moveMargin(position, -returned);
            model.tally.add("MGN-9", position.isEmpty() ? "wallet" : position.orders.isEmpty() ? "margin" : "part");
        } else {
            model.expect("FIN-1", new PerpetualEvent.FinallySettled(market.id, market.mark));
            equal("FIN-1 open interest", 0, market.openInterest());
            market.isSettled = true;
        }
    }

    private void onEnded(final Order order, final EndReason reason) {
        final Position position = order.position;
        if (reason == EndReason.LIQUIDATION) {
            liquidations.onCancelled(order);
        } else if (position.market.hasSafeguards && AUCTION_ENDS.contains(reason)) {
            onRefused(order, reason);
        } else if (reason == EndReason.INSUFFICIENT_BALANCE) {
            require(!position.market.isMatching() && !mayJoinUncross(position), "MGN-8 a funded order ended", order);
            while (model.peek() != null && position.orders.stream().anyMatch(any -> !any.isReduceOnly)) {
                final Order next = model.orders.get(model.take(Event.Ended.class).orderId());
                require(next.position == position && !next.isReduceOnly, "MGN-8 another order ended", next);
                model.remove(next);
                model.tally.add("MGN-8", "cancelled");
            }
        } else {
            require(OTHER_ENDS.contains(reason) || order.peg != null && reason == EndReason.NO_REFERENCE,
                "an order ended without cause", order);
            model.end("end", order, reason);
        }
    }

    /** The model does not search for the auction's price, so it only checks that the order could have traded. */
    private void onRefused(final Order order, final EndReason reason) {
        final Market market = order.position.market;
        final boolean isUnfunded =
            !order.isReduceOnly && (order.position == unfunded || !mayJoinUncross(order.position));
        unfunded = isUnfunded ? order.position : null;
        require(!market.isMatching() || market.isUncrossing, "MGN-8 an order ended outside an auction", order);
        require(isUnfunded || reason == EndReason.OUTSIDE_BAND || model.orders.values().stream().anyMatch(other ->
            other.position.market == market && other.sign != order.sign && !other.isParked()
                && (order.isMarket || other.isMarket || order.sign * (order.price - other.price) >= 0)),
            "MGN-8 an order ended that could not trade", order);
        model.tally.add("MGN-8", isUnfunded ? "cancelled" : "refused");
        model.end("uncross", order, reason);
    }

    private static boolean mayJoinUncross(final Position position) {
        return position.unit.usableEquity() >= position.unit.initialMargin()
            && Math.max(position.reach(1), position.reach(-1)) <= position.market.contract.capacity();
    }

    private void onUncrossed(final Event.Uncrossed event) {
        final Market market = model.market(event.instrument());
        require(market.isPriced() && !market.isSettling, "MGN-8 an uncross without a live price", market);
        for (final Position position : market.positions.values()) {
            require(position.orders.stream().noneMatch(Order::counts) || mayJoinUncross(position)
                || changedLate.contains(position), "MGN-8 an unfunded order stayed", position.unit);
        }
        market.bands = market.bands.withoutTrades();
        market.isUncrossing = true;
        unfunded = null;
    }

    private void onAuctionTrade(final Event.Executed buy) {
        final Event.Executed sell = (Event.Executed)
            model.events.stream().skip(1).filter(Event.Executed.class::isInstance).findFirst().orElseThrow();
        final Order bid = model.orders.get(buy.orderId());
        final Market market = bid.position.market;
        final Order offer = model.orders.get(sell.orderId());
        final long lots = market.lots(buy.quantity());
        require(!market.hasSafeguards || MarginRules.judge(bid, offer, lots, buy.price(), false) == Verdict.TRADE,
            "MGN-8 a trade that fails MGN-7", bid);
        trades.book(bid, offer, Liquidity.AUCTION, buy.price(), lots);
        market.bands = market.bands.withTrade(buy.price(), market.nowMs);
    }

    private void onFrozen(final Event.Frozen event) {
        final Market market = model.market(event.instrument());
        final Order taker = market.interrupted;
        market.isFrozen = event.frozen();
        if (!event.frozen() && taker != null) {
            market.interrupted = null;
            model.tally.add("run", "resumed");
            matching.resume(taker);
        }
    }
}
