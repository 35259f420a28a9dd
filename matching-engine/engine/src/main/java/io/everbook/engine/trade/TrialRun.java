package io.everbook.engine.trade;

import io.everbook.api.extension.Verdict;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Breaker;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.match.Liquidity;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;
import io.everbook.engine.work.LongQueue;

/**
 * Finds out whether a fill-or-kill or minimum quantity fills where an extension checks the matches (EXT-6). Each check
 * depends on the fills before it, so the trial settles the matches in their real order and then rolls them back.
 *
 * <p>Prices and balances can change between records. A successful trial therefore extends the budget by what the real
 * run needs, and a trial that needs more than a whole budget fails.
 */
final class TrialRun {
    private static final int NONE = OrderSlab.NONE;
    private static final long MAX_COST = (long) Budget.EVENTS_PER_RECORD * Budget.EVENT;
    /** The engine's events of a match: two fills and two fees, and more for peaks, lists and quotes. */
    private static final int PLAIN_EVENTS = 4;
    private static final int SPECIAL_EVENTS = 8;

    private final EngineState state;
    private final OrderSlab slab;
    private final Budget budget;
    private final MatchGuard guard;
    private final ExtensionClearing clearing;
    /** The icebergs at the back of the current level, each with the quantity that the trial has taken from it. */
    private final LongQueue icebergs = new LongQueue();
    private Instrument instrument;
    private int taker;
    private long wanted;
    private long filled;
    private long notional;
    private long trades;
    private long cost;
    private long lowest;
    private long highest;

    TrialRun(final EngineState state, final MatchGuard guard, final ExtensionClearing clearing) {
        this.state = state;
        this.guard = guard;
        this.clearing = clearing;
        slab = state.slab();
        budget = state.budget();
    }

    boolean fills(final Instrument of, final int order, final long limitKey, final long quantity) {
        begin(of, order, quantity);
        final BookSide side = instrument.book().opposite(slab.side(taker));
        clearing.transaction().begin();
        int level = side.best();
        while (level != BookSide.NONE && side.key(side.price(level)) >= limitKey && tryLevel(side, level)) {
            level = side.worseThan(level);
        }
        clearing.transaction().rollBack();
        if (filled >= wanted) {
            budget.refund(Math.max(0, cost - budget.left()));
        }
        return filled >= wanted;
    }

    /** Whether the last trial ended at its limit. */
    boolean isCutShort() {
        return cost > MAX_COST;
    }

    private void begin(final Instrument of, final int order, final long quantity) {
        instrument = of;
        taker = order;
        wanted = quantity;
        filled = 0;
        notional = 0;
        trades = 0;
        cost = 0;
        icebergs.clear();
        if (instrument.rules().breakerBand() > 0) {
            lowest = instrument.breaker().lowest(instrument.rules(), state.taskTimeNs());
            highest = instrument.breaker().highest(instrument.rules(), state.taskTimeNs());
        }
    }

    /** Tries displayed orders, then further peaks, then hidden orders. Returns whether the trial continues. */
    private boolean tryLevel(final BookSide side, final int level) {
        int next = side.firstOrder(level);
        boolean continues = true;
        while (continues && (next != NONE || !icebergs.isEmpty())) {
            final long leftBefore = budget.left();
            if (icebergs.isEmpty() || next != NONE && !slab.isAnyOf(next, OrderSlab.HIDDEN)) {
                continues = tryMatch(next, 0);
                next = side.orderAfter(next);
            } else {
                continues = tryMatch((int) icebergs.take(), icebergs.take());
            }
            cost += leftBefore - budget.left() + clearing.transaction().events().discard();
            continues &= filled < wanted && !isCutShort();
        }
        return continues;
    }

    private boolean tryMatch(final int maker, final long taken) {
        final boolean isPlain = !slab.isAnyOf(maker, OrderSlab.SPECIAL | OrderSlab.QUOTE)
            && !isProtected(maker) && !isProtected(taker);
        cost += (isPlain ? PLAIN_EVENTS : SPECIAL_EVENTS) * Budget.EVENT;
        final Liquidity.Own own = MatchGuard.own(guard.mode(taker));
        if (own != Liquidity.Own.COUNT && guard.ownerOf(taker) == guard.ownerOf(maker)) {
            return own == Liquidity.Own.SKIP;
        }
        final long peak = taken == 0 ? state.orders().peak(maker)
            : Math.min(state.orders().specials().get(maker, SpecialTerms.DISPLAY), slab.leaves(maker) - taken);
        final long quantity = Math.min(slab.leaves(taker) - filled, peak);
        final Verdict verdict =
            clearing.check(instrument, taker, maker, quantity, trades, notional, value(maker, taken));
        if (verdict != Verdict.TRADE || isBreach(slab.price(maker)) || !clearing.post(instrument)) {
            return verdict.cancelsMaker();
        }
        trades++;
        filled += quantity;
        notional = OrderTerms.sum(notional, value(maker, quantity));
        lowest = Math.min(lowest, slab.price(maker));
        highest = Math.max(highest, slab.price(maker));
        if (taken + quantity < slab.leaves(maker)) {
            icebergs.add(maker);
            icebergs.add(taken + quantity);
        }
        return true;
    }

    private boolean isProtected(final int order) {
        return QuoteProtection.ofOrders(state, slab.session(order), instrument) != null;
    }

    private boolean isBreach(final long price) {
        return instrument.hasBreakerAt(state.taskTimeNs())
            && Breaker.isBreach(instrument.rules(), lowest, highest, price);
    }

    private long value(final int maker, final long quantity) {
        return instrument.terms().quote().units(slab.price(maker), quantity);
    }
}
