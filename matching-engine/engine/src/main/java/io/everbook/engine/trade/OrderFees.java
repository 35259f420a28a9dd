package io.everbook.engine.trade;

import io.everbook.api.FeePolicy;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.risk.FeeRates;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.risk.ProportionalFees;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.WideSums;

/**
 * Computes fees on an order's cumulative notional, so that it is rounded once and not for each fill (FEE-1). The
 * notionals as maker and as taker are summed apart; an auction counts as taking.
 */
final class OrderFees {
    private final EngineState state;
    private final OrderFunds funds;
    private final PolicyFaults faults;

    OrderFees(final EngineState state) {
        this.state = state;
        funds = state.ledger().funds();
        faults = state.policyFaults();
    }

    static int rate(final long rates, final boolean made) {
        return made ? FeeRates.maker(rates) : FeeRates.taker(rates);
    }

    long notional(final int order, final boolean made) {
        return funds.get(order, word(made));
    }

    /** Returns the fee on a notional that follows a sum, or 0 if the policy fails. */
    long due(
        final FeePolicy policy,
        final Instrument instrument,
        final int order,
        final int rate,
        final long sum,
        final long notional) {
        return between(policy, instrument, state.slab().row(order), rate, start(sum, notional), notional);
    }

    /** Adds a notional to the sum of the order in a row, and returns its fee. */
    long charge(
        final FeePolicy policy, final Instrument instrument, final long row, final int rate, final long notional,
        final boolean made) {
        final long before = start(OrderRow.funds(row, word(made)), notional);
        final long due = between(policy, instrument, row, rate, before, notional);
        OrderRow.funds(row, word(made), OrderTerms.sum(before, notional));
        return due;
    }

    private long between(
        final FeePolicy policy, final Instrument instrument, final long row, final int rate, final long before,
        final long notional) {
        final long after = OrderTerms.sum(before, notional);
        if (policy instanceof ProportionalFees) {
            return ProportionalFees.of(rate, after) - ProportionalFees.of(rate, before);
        }
        final int raised = faults.raised();
        final int account = state.accounts().idOf(OrderRow.account(row));
        final long due = policy.due(account, instrument.id(), rate, after)
            - policy.due(account, instrument.id(), rate, before);
        return faults.raised() == raised ? due : 0;
    }

    void add(final int order, final boolean made, final long notional) {
        funds.set(order, word(made), OrderTerms.sum(start(notional(order, made), notional), notional));
    }

    /** A sum that would overflow restarts at 0. If it saturated, further trades would pay no fee. */
    private long start(final long sum, final long notional) {
        return WideSums.fits(sum, notional) || !state.has(Feature.CHECKED_AMOUNTS) ? sum : 0;
    }

    private static int word(final boolean made) {
        return made ? OrderFunds.MAKER_NOTIONAL : OrderFunds.TAKER_NOTIONAL;
    }
}
