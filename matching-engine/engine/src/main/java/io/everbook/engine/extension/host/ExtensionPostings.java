package io.everbook.engine.extension.host;

import io.everbook.api.Balances;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.Purpose;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.extension.store.ExtensionState;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.risk.Position;
import io.everbook.engine.risk.Positions;
import io.everbook.engine.state.EngineState;

/** Makes an extension's postings. Each has two equal sides, so an extension cannot create or destroy money (EXT-9). */
final class ExtensionPostings {
    /** Leaves room for the whole outstanding amount, so that spot settlement cannot be made to overflow. */
    static final long MAX_BALANCE = (1L << 62) - 1;

    private final EngineState state;
    private final ExtensionState stored;
    private final BalanceTable balances;
    private final Positions positions;

    ExtensionPostings(final EngineState state, final ExtensionState stored) {
        this.state = state;
        this.stored = stored;
        balances = state.ledger().balances();
        positions = state.ledger().allPositions();
    }

    /** The amount is above 0. */
    void post(
        final int from, final int to, final int asset, final long amount, final Purpose purpose, final int instrument) {
        final String fault = fault(from, to, asset, amount);
        if (fault != null) {
            throw new IllegalArgumentException(
                amount + " of asset " + asset + " cannot move from account " + from + " to " + to + ": " + fault);
        }
        state.extensions().log().beginChange(stored);
        if (balances.observer() != null) {
            balances.observer().beginExtension(purpose, instrument);
        }
        balances.add(from, asset, -amount);
        balances.add(to, asset, amount);
        balances.endCause();
        state.extensions().log().endChange();
    }

    private String fault(final int from, final int to, final int asset, final long amount) {
        if (!stored.hasAsset(asset)) {
            return "no instrument of the extension has that asset";
        }
        if (!isReachable(from) || !isReachable(to)) {
            return "each must be a customer's account, the fee account or the extension's own";
        }
        if (balances.balance(from, asset) < amount - MAX_BALANCE
            || balances.balance(to, asset) > MAX_BALANCE - amount) {
            return "a balance would reach 2^62";
        }
        return isUnlimited(from) || balances.available(from, asset) >= amount || hasEnteredOrders(from)
            ? null : "the account would be overdrawn";
    }

    private boolean isReachable(final int account) {
        return account == Balances.FEE_ACCOUNT || ExtensionIds.extensionOfAccount(account) == stored.id()
            || state.accounts().keyOf(account) != Accounts.NONE;
    }

    private boolean isUnlimited(final int account) {
        return account < ExtensionIds.account(stored.id(), ExtensionIds.FUND);
    }

    private boolean hasEnteredOrders(final int account) {
        Position position = positions.firstOf(account);
        while (position != null && !isCleared(position)) {
            position = positions.nextOf(position);
        }
        return position != null;
    }

    boolean hasPositionIn(final int account, final int asset) {
        for (Position position = positions.firstOf(account); position != null; position = positions.nextOf(position)) {
            if (position.quantity() != 0 && isCleared(position)
                && state.instruments().ofId(position.instrument()).rules().quoteAsset() == asset) {
                return true;
            }
        }
        return false;
    }

    private boolean isCleared(final Position position) {
        final Instrument instrument = state.instruments().ofId(position.instrument());
        return instrument.isCleared() && instrument.ownership().extension() == stored.id();
    }
}
