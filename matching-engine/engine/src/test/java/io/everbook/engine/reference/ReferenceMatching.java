package io.everbook.engine.reference;

import io.everbook.protocol.Allocation;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.StateReason;
import io.everbook.protocol.TimeInForce;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * Takers against the book: price by price, each price by its instrument's allocation (LIM-1, ICE-1, SMP-1, ALC-1).
 */
final class ReferenceMatching {
    private final ReferenceState state;
    private final ReferenceEvents events;
    private final ReferenceBooks books;
    private final ReferenceOrderCloser endings;
    private final SelfTrades selfTrades;
    private final ReferenceReach reach;
    private final ReferencePhases phases;
    private final ReferenceBalances balances;
    private final ReferenceQuotes quotes;
    private final ReferencePositions positions;
    private final ReferenceTies ties;

    ReferenceMatching(final ReferenceParts parts) {
        this.state = parts.state;
        this.events = parts.events;
        this.books = parts.books;
        this.endings = parts.endings;
        this.selfTrades = parts.selfTrades;
        this.reach = parts.reach;
        this.phases = parts.phases;
        this.balances = parts.balances;
        this.quotes = parts.quotes;
        this.positions = parts.positions;
        this.ties = parts.ties;
    }

    /** A new order's run: all or nothing first, where it asks for that. */
    List<ReferenceTrade> enter(final ReferenceOrder taker) {
        final ReferenceRun run = new ReferenceRun(taker, protectionAtEntry(taker));
        final boolean whole = taker.timeInForce == TimeInForce.FOK;
        positions.admit(taker);
        if (!reach.covers(run, whole ? taker.quantity : taker.minQuantity)) {
            endings.expire(taker, whole ? EndReason.FILL_OR_KILL : EndReason.MINIMUM_QUANTITY);
            return List.of();
        }
        return run(run);
    }

    private static long protectionAtEntry(final ReferenceOrder taker) {
        return taker.protection == NULL ? NULL : ReferenceReach.protectionPrice(
            taker, taker.instrument.opposite(taker.side).get(0).price);
    }

    List<ReferenceTrade> run(final ReferenceRun run) {
        positions.admit(run.taker);
        if (!run.taker.live) {
            return List.of();
        }
        while (run.goesOn()) {
            atPrice(run, run.next().price);
        }
        if (!run.isOver() && run.taker.leaves() > 0) {
            rest(run);
        } else if (run.taker.live && run.taker.leaves() == 0) {
            endings.free(run.taker);
        }
        quotes.afterRun(run.taker.instrument);
        return run.trades;
    }

    private void atPrice(final ReferenceRun run, final long price) {
        if (isShared(run, price)) {
            treatOwn(run, price);
            if (run.goesOnAt(price) && isShared(run, price)) {
                share(run, price);
                return;
            }
        }
        while (run.goesOnAt(price)) {
            step(run, run.next());
        }
    }

    private void step(final ReferenceRun run, final ReferenceOrder maker) {
        if (selfTrades.prevented(run.taker, maker)) {
            prevent(run, maker);
        } else if (!trips(run, maker.price)) {
            final long quantity = trade(run, maker, maker.available());
            refresh(maker);
            follow(run, maker, quantity);
        }
    }

    /** Whether the breaker stops the taker in front of a price; what is left of it rests or expires (BRK-1). */
    private boolean trips(final ReferenceRun run, final long price) {
        final ReferenceOrder taker = run.taker;
        if (!ReferenceBands.breaches(taker.instrument, state.timeNs, price)) {
            return false;
        }
        phases.openCall(taker.instrument, StateReason.CIRCUIT_BREAKER);
        if (!taker.isMarket() && Kinds.RESTING.contains(taker.timeInForce)) {
            books.rest(taker);
        } else {
            ties.expire(taker, EndReason.CIRCUIT_BREAKER);
        }
        run.end();
        return true;
    }

    private long trade(final ReferenceRun run, final ReferenceOrder maker, final long atMost) {
        final ReferenceOrder taker = run.taker;
        final ReferenceInstrument i = taker.instrument;
        final long quantity = Math.min(taker.leaves(), atMost);
        final long previous = i.reference();
        i.lastTradeId++;
        taker.executed += quantity;
        maker.executed += quantity;
        maker.tip -= maker.tip == 0 ? 0 : quantity;
        balances.trade(List.of(taker, maker), List.of(Liquidity.TAKER, Liquidity.MAKER), maker.price, quantity);
        ReferenceBands.traded(i, state.timeNs, maker.price);
        run.trades.add(new ReferenceTrade(maker.price, previous, ties.released(List.of(taker, maker))));
        if (maker.leaves() == 0) {
            endings.withdraw(maker);
        }
        return quantity;
    }

    /** What shows of an order is gone and more of it was held back. */
    private void refresh(final ReferenceOrder maker) {
        if (maker.live && maker.tip == 0 && isDisplayed(maker)) {
            books.refresh(maker);
        }
    }

    private static boolean isDisplayed(final ReferenceOrder order) {
        return order.displayQuantity != 0;
    }

    /** What follows from a trade: protections, then lists; a filled maker's slot is free after that. */
    private void follow(final ReferenceRun run, final ReferenceOrder maker, final long quantity) {
        quotes.traded(run.taker, quantity);
        quotes.traded(maker, quantity);
        endings.traded(run.taker);
        endings.traded(maker);
        if (!run.taker.live) {
            run.end();
        }
        if (maker.leaves() == 0) {
            endings.free(maker);
        }
    }

    private void prevent(final ReferenceRun run, final ReferenceOrder maker) {
        final ReferenceOrder taker = run.taker;
        final SelfTradePrevention mode = SelfTrades.modeOf(taker);
        final long quantity = mode == SelfTradePrevention.DECREMENT
            ? Math.min(taker.leaves(), maker.available()) : 0;
        taker.quantity -= quantity;
        maker.quantity -= quantity;
        maker.tip -= maker.tip == 0 ? 0 : quantity;
        taker.instrument.lastPreventedMatchId++;
        events.prevented(taker, maker, maker.price, quantity, Liquidity.TAKER, mode);
        events.prevented(maker, taker, maker.price, quantity, Liquidity.MAKER, mode);
        if (mode == SelfTradePrevention.DECREMENT) {
            decremented(run, maker);
            return;
        }
        if (mode != SelfTradePrevention.CANCEL_OLDEST) {
            endings.cancel(taker, EndReason.SELF_TRADE);
            run.end();
        }
        if (mode != SelfTradePrevention.CANCEL_NEWEST) {
            endings.cancel(maker, EndReason.SELF_TRADE);
        }
    }

    private void decremented(final ReferenceRun run, final ReferenceOrder maker) {
        Stream.of(run.taker, maker).filter(order -> order.leaves() == 0)
            .forEach(order -> order.endReason = EndReason.SELF_TRADE);
        if (run.taker.leaves() == 0) {
            endings.free(run.taker);
            run.end();
            endings.endList(run.taker);
        }
        if (maker.live && maker.leaves() == 0) {
            endings.free(maker);
            endings.endList(maker);
        }
        refresh(maker);
    }

    private List<ReferenceOrder> displayed(final ReferenceRun run, final long price) {
        return run.taker.instrument.opposite(run.taker.side).stream()
            .filter(maker -> maker.price == price && maker.tip > 0).toList();
    }

    /** Whether a price is shared out: the instrument does so, and the taker doesn't take all that shows. */
    private boolean isShared(final ReferenceRun run, final long price) {
        return run.taker.instrument.rules.allocation() != Allocation.FIFO
            && run.taker.leaves() < Sums.of(displayed(run, price), maker -> maker.tip);
    }

    private void treatOwn(final ReferenceRun run, final long price) {
        while (run.goesOnAt(price)) {
            final ReferenceOrder own = displayed(run, price).stream()
                .filter(maker -> selfTrades.prevented(run.taker, maker)).findFirst().orElse(null);
            if (own == null) {
                return;
            }
            prevent(run, own);
        }
    }

    /** One pass pro rata, after the TOP order where there is one; the leftover goes by time (ALC-2). */
    private void share(final ReferenceRun run, final long price) {
        if (trips(run, price)) {
            return;
        }
        final ReferenceOrder taker = run.taker;
        final List<ReferenceOrder> makers = displayed(run, price);
        if (taker.instrument.rules.allocation() == Allocation.TOP_PRO_RATA && !state.hasVenueRules()) {
            shareOf(run, makers.get(0), makers.get(0).tip);
        }
        makers.stream().filter(maker -> maker.top).forEach(maker -> shareOf(run, maker, maker.tip));
        final long quantity = taker.leaves();
        final boolean fits = Sums.fits(makers.stream().map(m -> Sums.big(m.tip)).reduce(BigInteger::add).orElseThrow());
        final long unit = fits || !state.isBounded() ? 1 : 1 << 24;
        final long total = Sums.of(makers, maker -> maker.tip / unit);
        final List<Long> shares = makers.stream()
            .map(maker -> share(taker.instrument, quantity, maker.tip, unit, total)).toList();
        for (int i = 0; i < makers.size(); i++) {
            shareOf(run, makers.get(i), shares.get(i));
        }
        makers.forEach(maker -> shareOf(run, maker, maker.tip));
        makers.forEach(this::refresh);
    }

    private static long share(
        final ReferenceInstrument i, final long quantity, final long tip, final long unit, final long total) {
        if (total == 0) {
            return 0;
        }
        final long share = Sums.big(quantity).multiply(Sums.big(tip / unit)).divide(BigInteger.valueOf(total))
            .min(Sums.big(tip)).longValueExact();
        return share < i.rules.minAllocation() ? 0 : share - share % i.lotSize;
    }

    private void shareOf(final ReferenceRun run, final ReferenceOrder maker, final long share) {
        if (share > 0 && run.taker.leaves() > 0 && maker.live && !run.isOver()) {
            follow(run, maker, trade(run, maker, share));
        }
    }

    private void rest(final ReferenceRun run) {
        final ReferenceOrder taker = run.taker;
        final boolean stoppedByBand = run.next() != null && run.wants(run.next().price);
        if (stoppedByBand) {
            ties.expire(taker, EndReason.EXECUTION_BAND);
        } else if (taker.isMarket()) {
            restMarket(run);
        } else if (taker.timeInForce == TimeInForce.IOC) {
            endings.expire(taker, EndReason.IMMEDIATE_OR_CANCEL);
        } else if (taker.timeInForce == TimeInForce.FOK) {
            endings.expire(taker, EndReason.FILL_OR_KILL);
        } else {
            books.rest(taker);
        }
    }

    private void restMarket(final ReferenceRun run) {
        final ReferenceOrder taker = run.taker;
        if (taker.protection == NULL
            || !state.hasVenueRules() && taker.isBuy() && run.protectionPrice == Long.MAX_VALUE) {
            ties.expire(taker, EndReason.MARKET_REMAINDER);
        } else if (taker.has(ReferenceOrder.REST_AT_PROTECTION)) {
            taker.price = state.hasVenueRules()
                ? taker.instrument.restingPrice(taker.isBuy(), run.protectionPrice) : run.protectionPrice;
            books.rest(taker);
        } else {
            endings.expire(taker, EndReason.PROTECTION);
        }
    }
}
