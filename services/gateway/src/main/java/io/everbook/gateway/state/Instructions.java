package io.everbook.gateway.state;

import io.everbook.api.PositionTie;
import io.everbook.api.StopTrigger;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.OrderInstructionsDecoder;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;

import java.util.Objects;

/**
 * The terms of an order that no amend can change, as they were entered.
 *
 * @param account             the account that the order trades for; 0 if there is none.
 * @param minQuantity         0 if there is none.
 * @param quoteAmount         the amount to spend, or {@link OrderTerms#NONE}.
 * @param trailingDelta       basis points of a trailing stop; otherwise 0.
 * @param peg                 null unless the order is pegged.
 * @param selfTradePrevention NULL_VAL if the session's mode applies.
 * @param contingency         the kind of the order's list; NULL_VAL if it is in none.
 * @param participant         the holder of the account if an extension has requested the order; otherwise 0.
 */
public record Instructions(
    int account, boolean isReduceOnly, long minQuantity, long quoteAmount, int trailingDelta, Peg peg,
    SelfTradePrevention selfTradePrevention, Contingency contingency, StopTrigger trigger, Origin origin,
    int participant, PositionTie tie) {

    /** Supplies the values that an older checkpoint lacks. */
    public Instructions {
        trigger = Objects.requireNonNullElse(trigger, StopTrigger.LAST);
        origin = Objects.requireNonNullElse(origin, Origin.CUSTOMER);
        tie = Objects.requireNonNullElse(tie, PositionTie.NONE);
    }

    /**
     * How a pegged order gets its price.
     *
     * @param kind    NULL_VAL for a fixed peg known only from a snapshot, which holds no kind, offset or limit for it.
     * @param limit   or {@link OrderTerms#NONE}.
     * @param isFixed whether the price was derived once, at entry.
     */
    public record Peg(PegPrice kind, long offset, long limit, boolean isFixed) {
    }

    static Instructions of(final int account, final boolean isReduceOnly, final Peg peg, final StopTrigger trigger) {
        return new Instructions(account, isReduceOnly, 0, OrderTerms.NONE, 0, peg, SelfTradePrevention.NULL_VAL,
            Contingency.NULL_VAL, trigger, Origin.CUSTOMER, 0, PositionTie.NONE);
    }

    Instructions with(final OrderInstructionsDecoder event) {
        return new Instructions(account, isReduceOnly, event.minQuantity(), event.quoteAmount(), event.trailing(), peg,
            event.selfTradePrevention(), event.contingency(), trigger, origin, participant, PositionTie.of(event));
    }

    Instructions requested(final Origin by, final int holder) {
        return new Instructions(account, isReduceOnly, minQuantity, quoteAmount, trailingDelta, peg,
            selfTradePrevention, contingency, trigger, by, holder, tie);
    }
}
