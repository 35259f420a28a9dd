package io.everbook.engine;

import io.everbook.api.ParticipantKey;
import io.everbook.api.internal.Internal;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.state.EngineState;

import java.util.List;

/**
 * A live view of an engine's retail customers and of the room for more. Call it on the engine's thread.
 *
 * @hidden
 */
@Internal
public final class CustomerView {
    private final EngineState state;

    CustomerView(final EngineState state) {
        this.state = state;
    }

    /**
     * {@return a customer's keys, or null if there is no such customer}
     *
     * @param customer the customer's id.
     */
    public List<ParticipantKey> keys(final int customer) {
        return state.access().isCustomer(customer) ? state.access().keys().of(customer) : null;
    }

    /**
     * {@return a key, or null if it is revoked or not a customer's}
     *
     * @param id the key's id.
     */
    public ParticipantKey key(final int id) {
        final ParticipantKey key = state.access().keys().find(id);
        return key != null && state.access().isCustomer(key.participant()) ? key : null;
    }

    /** {@return the id of the newest key} */
    public int lastKeyId() {
        return state.access().keys().nextId() - 1;
    }

    /** {@return how much of each limit is used; for accounts, the most that were ever open} */
    public EngineLimits used() {
        return new EngineLimits(state.slab().live(), state.participants().count(), state.sessions().count(),
            state.connections().count(), state.instruments().count(), state.accounts().count());
    }

    /**
     * Looks up the holder of any account.
     *
     * @param account the account id.
     * @return the participant id, or 0 if there is no such account.
     */
    public int holderOf(final int account) {
        final int key = state.accounts().keyOf(account);
        return key == Accounts.NONE ? 0 : state.accounts().participant(key);
    }
}
