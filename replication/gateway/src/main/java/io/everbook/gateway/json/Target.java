package io.everbook.gateway.json;

import io.everbook.gateway.venue.Memo;
import io.everbook.gateway.venue.Order;
import io.everbook.gateway.venue.Seat;

/**
 * The order that a request names: by the exchange's id, or else by the client's.
 */
final class Target {
    final long id;
    final String name;

    Target(final Params params, final String idParameter, final String nameParameter) {
        id = params.whole(idParameter, 0);
        name = params.name(nameParameter, () -> null);
        if (id == 0 && name == null) {
            throw Fault.MISSING.of("Either '" + idParameter + "' or '" + nameParameter + "' must be sent.");
        }
    }

    Order in(final Seat seat) {
        return id == 0 ? seat.order(name) : seat.order(id);
    }

    Memo memo() {
        return new Memo().add(Memo.ORIG_CL_ORD_ID, name);
    }
}
