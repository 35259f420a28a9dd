package io.everbook.engine;

import io.everbook.engine.access.Access;
import io.everbook.engine.access.IndexedList;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.session.Session;

import java.util.List;

/**
 * Makes each {@link AccessView} from the previous one and the changes since. Runs on the engine's thread.
 */
final class AccessViews {
    private final EngineState state;
    private final Access access;
    private IndexedList<AccessView.Firm> firms = IndexedList.from(List.of(), AccessView.Firm::participant);
    private IndexedList<AccessView.Seat> seats = IndexedList.from(List.of(), AccessView.Seat::session);

    AccessViews(final EngineState state) {
        this.state = state;
        access = state.access();
    }

    AccessView current() {
        while (firms.size() < state.participants().count()) {
            update(state.participants().at(firms.size()));
        }
        access.takeChangedParticipants(this::update);
        while (seats.size() < state.sessions().count()) {
            final Session added = state.sessions().at(seats.size());
            seats = seats.with(added.slot(), new AccessView.Seat(added.id(), added.participant(), added.roles()));
        }
        return new AccessView(firms, seats, access.keys().all(), access.approvals().required());
    }

    private void update(final int participant) {
        firms = firms.with(state.participants().placeOf(participant),
            new AccessView.Firm(participant, access.isConfiguredRevoked(participant), access.quota(participant)));
    }
}
