package io.everbook.engine.trade;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.risk.Position;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * Decides which orders an instrument or an account admits while it is closing-only (CLO-1). Where positions are kept,
 * those are reduce-only orders, and others that end at once and are no larger than the position. Elsewhere they are
 * sales.
 */
public final class ClosingOnly {
    /** The value of the setting that turns the state on. */
    public static final long ON = 1;
    /** The value with which an account ignores the state of instruments. */
    public static final long EXEMPT = 2;

    private final EngineState state;
    private final OrderSlab slab;

    /** Reads the settings and positions of a state. */
    public ClosingOnly(final EngineState state) {
        this.state = state;
        slab = state.slab();
    }

    /** {@return NONE, or why a new order is rejected} */
    public Reason fault(final Instrument instrument, final OrderTerms terms) {
        if (!applies(instrument, terms.accountKey) || closes(instrument, terms.accountKey, terms.side,
            terms.isReduceOnly(), terms.endsAtOnce(instrument) ? terms.quantity : 0)) {
            return Reason.NONE;
        }
        return state.settings().own(KeyedSetting.CLOSING_ONLY, terms.accountKey) == ON
            ? Reason.ACCOUNT_DISABLED : Reason.WRONG_STATE;
    }

    /** {@return whether an order that has been triggered or released may not go live} */
    public boolean refuses(final Instrument instrument, final int order) {
        return refuses(instrument, order, slab.isMarket(order) && instrument.isMatching() ? slab.leaves(order) : 0);
    }

    /** Whether an order is cancelled when the state begins. A parked one is checked when it goes live. */
    boolean ends(final int order) {
        final Instrument instrument = state.instrumentOf(order);
        final boolean isTaker =
            instrument.isFrozen() && state.work().taskOf(instrument).taker() == state.orderId(order);
        return (isTaker || slab.isAnyOf(order, OrderSlab.RESTING)) && refuses(instrument, order, 0);
    }

    private boolean refuses(final Instrument instrument, final int order, final long atOnce) {
        return applies(instrument, slab.account(order)) && !closes(instrument, slab.account(order), slab.side(order),
            state.orders().specials().has(order, SpecialTerms.REDUCES), atOnce);
    }

    private boolean applies(final Instrument instrument, final int accountKey) {
        return state.settings().of(KeyedSetting.CLOSING_ONLY, accountKey, instrument) == ON;
    }

    /** The quantity is that of an order that ends at once, and otherwise not above 0. */
    private boolean closes(
        final Instrument instrument, final int accountKey, final int side, final boolean isReduceOnly,
        final long atOnce) {
        if (state.ledger().positions() == null && !instrument.isCleared()) {
            return side == Side.SELL.value();
        }
        return isReduceOnly || atOnce > 0 && atOnce <= closable(instrument, accountKey, side);
    }

    /** {@return the quantity in whole lots by which orders of a side can reduce an account's position} */
    public long closable(final Instrument instrument, final int accountKey, final int side) {
        return ReduceOnlyOrders.closable(instrument, position(instrument, accountKey), side);
    }

    /** {@return an account's position, or null} */
    public Position position(final Instrument instrument, final int accountKey) {
        return state.ledger().allPositions().find(state.accounts().idOf(accountKey), instrument.id());
    }
}
