package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.TimeInForce;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * The uncross of a call (AUC-1 to AUC-3): planned on a copy of its orders, then carried out.
 */
final class ReferenceAuction {
    private final ReferenceParts parts;
    private final ReferenceState state;
    private final ReferenceEvents events;
    private final ReferenceBooks books;
    private final ReferenceOrderCloser endings;
    private final ReferenceMoney money;
    private final ReferenceBalances balances;
    private final ReferenceQuotes quotes;

    ReferenceAuction(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
        this.events = parts.events;
        this.books = parts.books;
        this.endings = parts.endings;
        this.money = parts.money;
        this.balances = parts.balances;
        this.quotes = parts.quotes;
    }

    static List<ReferenceOrder> ordersOf(final ReferenceInstrument i) {
        return Stream.of(i.bids, i.asks, i.marketBids, i.marketAsks).flatMap(List::stream).toList();
    }

    /** Stops that the price fires join until it fires none; gives what the call then does. */
    ReferenceUncross prepare(final ReferenceInstrument instrument) {
        while (true) {
            final ReferenceUncross call = ReferenceUncross.of(instrument, ordersOf(instrument), state.logicVersion);
            if (state.logicVersion >= 8 && call.price() != NULL && ReferenceBands.refuses(instrument, call.price())) {
                if (!state.meets("AUC-5", state.timeNs >= instrument.extendedUntil)) {
                    return call;
                }
                cancelOutsideBand(instrument, call.price() > instrument.reference());
                continue;
            }
            instrument.parked.forEach(order -> order.waits &= order.sleeps || call.price() == NULL);
            final List<ReferenceOrder> fired = call.price() == NULL ? List.of() : instrument.parked.stream()
                .filter(order -> !order.pending && !order.sleeps && !Kinds.TRAILING.contains(order.type))
                .filter(order -> Trigger.fires(order, call.price()))
                .sorted(Comparator.comparingLong(order -> order.entryNumber)).toList();
            if (fired.isEmpty()) {
                return call;
            }
            fired.stream().filter(order -> order.live).forEach(order -> join(order, call.price()));
        }
    }

    private void cancelOutsideBand(final ReferenceInstrument i, final boolean isTooHigh) {
        final List<ReferenceOrder> limits = (isTooHigh ? i.bids : i.asks).stream()
            .filter(order -> ReferenceBands.refuses(i, order.price) && order.price > i.reference() == isTooHigh)
            .toList();
        List.copyOf(limits.isEmpty() ? isTooHigh ? i.marketBids : i.marketAsks : limits).forEach(order -> {
            if (order.live) {
                parts.ties.refuse(order, EndReason.OUTSIDE_BAND);
            }
        });
    }

    /** Trades at the price, but for what the end of the call expires. */
    List<ReferenceTrade> uncross(final ReferenceInstrument instrument, final ReferenceUncross call) {
        final long price = call.price();
        instrument.window.clear();
        events.call("Uncrossed", instrument, call);
        if (price == NULL) {
            return List.of();
        }
        return trade(price, sorted(instrument.marketBids, instrument.bids, price),
            sorted(instrument.marketAsks, instrument.asks, price));
    }

    private void join(final ReferenceOrder order, final long price) {
        parts.ties.resize(order);
        final boolean isCovered = parts.stops.limitAtProtection(order, price);
        events.triggered(order, price);
        endings.endPartner(order);
        parts.ties.triggered(order);
        if (ReferenceSettings.refusesActivation(state, order)) {
            endings.cancel(order, EndReason.WRONG_STATE);
        } else if (isCovered && money.canGoLive(order)) {
            order.instrument.parked.remove(order);
            books.join(order);
            parts.positions.trim(order.instrument);
        } else {
            parts.ties.refuse(order, EndReason.INSUFFICIENT_BALANCE);
        }
    }

    private static List<ReferenceOrder> sorted(
        final List<ReferenceOrder> market, final List<ReferenceOrder> limits, final long price) {
        return Stream.concat(market.stream(), limits.stream()
            .filter(order -> order.isBuy() ? order.price >= price : order.price <= price)).toList();
    }

    private List<ReferenceTrade> trade(
        final long price, final List<ReferenceOrder> buyers, final List<ReferenceOrder> sellers) {
        final List<ReferenceTrade> trades = new ArrayList<>();
        final List<ReferenceSession> triggered = new ArrayList<>();
        while (true) {
            final ReferenceOrder buyer = buyers.stream().filter(order -> order.live).findFirst().orElse(null);
            final ReferenceOrder seller = sellers.stream().filter(order -> order.live).findFirst().orElse(null);
            if (buyer == null || seller == null) {
                triggered.forEach(session -> quotes.protect(session, buyers.isEmpty()
                    ? sellers.get(0).instrument : buyers.get(0).instrument));
                return trades;
            }
            trades.add(trade(price, buyer, seller, triggered));
        }
    }

    private ReferenceTrade trade(
        final long price, final ReferenceOrder buyer, final ReferenceOrder seller,
        final List<ReferenceSession> triggered) {
        final ReferenceInstrument i = buyer.instrument;
        final long quantity = Math.min(buyer.leaves(), seller.leaves());
        final long previous = i.reference();
        final List<ReferenceOrder> both = List.of(buyer, seller);
        i.lastTradeId++;
        both.forEach(order -> {
            order.executed += quantity;
            order.tip = Math.min(order.tip, order.leaves());
        });
        balances.trade(both, List.of(Liquidity.AUCTION, Liquidity.AUCTION), price, quantity);
        ReferenceBands.traded(i, state.timeNs, price);
        final List<ReferenceOrder> filled = both.stream().filter(order -> order.leaves() == 0).toList();
        filled.forEach(endings::withdraw);
        both.stream().filter(order -> quotes.hasTriggered(order, quantity))
            .forEach(order -> triggered.add(order.session));
        final List<ReferenceOrder> released = parts.ties.released(both);
        both.forEach(endings::traded);
        filled.forEach(endings::free);
        return new ReferenceTrade(price, previous, released);
    }

    /** Ends what was meant for auctions alone: market orders, and those of the given times in force. */
    void expireRest(final ReferenceInstrument i, final Set<TimeInForce> ended) {
        Stream.of(i.marketBids, i.marketAsks).flatMap(List::stream).toList()
            .forEach(order -> parts.ties.parkAgain(order, EndReason.AUCTION_REMAINDER));
        endings.expireAll(Stream.of(i.bids, i.asks, i.marketBids, i.marketAsks).flatMap(List::stream)
            .filter(order -> order.isMarket() || ended.contains(order.timeInForce)).toList(),
            EndReason.AUCTION_REMAINDER);
        endings.tell();
    }
}
