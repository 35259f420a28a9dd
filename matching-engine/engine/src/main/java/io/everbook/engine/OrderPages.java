package io.everbook.engine;

import io.everbook.api.ClientOrderId;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.IdIndex;

import java.util.UUID;

/**
 * Reads live orders for {@link OperatorView}. Long lists scan the slots, because a slot remains a valid cursor when
 * orders end between two pages. An order that is live throughout is therefore listed exactly once.
 */
final class OrderPages {
    private static final int MAX_SLOTS = 16_384;

    private final EngineState state;
    private final VenueView venue;
    private final OrderSlab slab;
    private final RowSink out;

    OrderPages(final EngineState state, final RowSink out) {
        this.state = state;
        this.out = out;
        venue = new VenueView(state);
        slab = state.slab();
    }

    /** The key is an order id, or a session and the two halves of a client order id. */
    int find(final long[] key) {
        final Session session = key.length == 1 ? null : state.sessions().find((int) key[0]);
        final int slot = key.length == 1 ? state.findOrder(key[0])
            : session == null ? OrderSlab.NONE : state.orders().find(session.slot(), key[1], key[2]);
        if (slot != OrderSlab.NONE && !slab.isAnyOf(slot, OrderSlab.WITHDRAWN)) {
            write(slot);
        }
        return 0;
    }

    /** The filter is a participant, a session, an account and an instrument, of which 0 matches all. */
    int list(final long[] filter, final int from, final boolean isSessionsOnly) {
        if (from == 0 && !isSessionsOnly && filter[2] != 0 && listFew(filter)) {
            return 0;
        }
        final IdIndex sessions = new IdIndex();
        int rows = 0;
        int slot = from;
        for (; slot < slab.used() && slot - from < MAX_SLOTS && rows < OperatorView.MAX_ROWS; slot++) {
            if (!matches(slot, filter)) {
                continue;
            }
            final int session = state.ownerOf(slot).id();
            if (!isSessionsOnly) {
                write(slot);
                rows++;
            } else if (sessions.find(session) == IdIndex.MISSING) {
                sessions.put(session, rows++);
                out.row().put("session", session);
            }
        }
        return slot < slab.used() ? slot : 0;
    }

    /** Lists an account's orders from its index, without a scan. Returns false if they do not fit into one page. */
    private boolean listFew(final long[] filter) {
        final int account = state.accounts().keyOf((int) filter[2]);
        final int[] slots = new int[OperatorView.MAX_ROWS];
        int count = 0;
        int slot = account == Accounts.NONE ? OrderSlab.NONE : state.orders().firstOfAccount(account);
        for (; slot != OrderSlab.NONE && count < slots.length; slot = state.orders().nextOfAccount(slot)) {
            slots[count++] = slot;
        }
        for (int i = 0; slot == OrderSlab.NONE && i < count; i++) {
            if (matches(slots[i], filter)) {
                write(slots[i]);
            }
        }
        return slot == OrderSlab.NONE;
    }

    private boolean matches(final int slot, final long[] filter) {
        return slab.isLive(slot) && !slab.isAnyOf(slot, OrderSlab.WITHDRAWN)
            && (filter[0] == 0 || filter[0] == state.ownerOf(slot).participant())
            && (filter[1] == 0 || filter[1] == state.ownerOf(slot).id())
            && (filter[2] == 0 || filter[2] == state.accounts().idOf(slab.account(slot)))
            && (filter[3] == 0 || filter[3] == state.instruments().at(slab.instrument(slot)).id());
    }

    private void write(final int slot) {
        final VenueView.LiveOrder order = venue.order(slab, slot);
        out.row().put("id", order.orderId())
            .put("clientId", ClientOrderId.text(new UUID(order.clientIdHigh(), order.clientIdLow())))
            .put("session", order.session()).put("account", state.accounts().idOf(slab.account(slot)))
            .put("instrument", order.instrument()).put("side", order.side()).put("type", order.type())
            .put("timeInForce", order.timeInForce()).put("price", order.price()).put("stopPrice", order.stopPrice())
            .put("quantity", order.quantity()).put("open", order.leaves());
    }
}
