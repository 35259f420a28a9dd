package io.everbook.engine;

import io.everbook.engine.access.Access;
import io.everbook.engine.access.IndexedList;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;

import java.util.List;

/**
 * Makes each {@link AccessView} from the previous one and the changes since. Runs on the engine's thread.
 * It omits retail customers, so that a sign-up does not make sites rewrite a key file of all of them.
 */
final class AccessViews {
    private final EngineState state;
    private final Access access;
    private IndexedList<AccessView.Firm> firms = IndexedList.from(List.of(), AccessView.Firm::participant);
    private IndexedList<AccessView.Seat> seats = IndexedList.from(List.of(), AccessView.Seat::session);
    private AccessView last = AccessView.NONE;
    private int participantsSeen;
    private int sessionsSeen;

    AccessViews(final EngineState state) {
        this.state = state;
        access = state.access();
    }

    AccessView current() {
        while (participantsSeen < state.participants().count()) {
            update(state.participants().at(participantsSeen++));
        }
        access.takeChangedParticipants(this::update);
        while (sessionsSeen < state.sessions().count()) {
            final Session added = state.sessions().at(sessionsSeen++);
            if (!access.isCustomer(added.participant())) {
                seats = seats.with(added.slot(), new AccessView.Seat(added.id(), added.participant(), added.roles()));
            }
        }
        final List<Integer> approvals = access.approvals().required();
        if (firms != last.firms() || seats != last.seats() || access.keys().ofFirms() != last.keys()
            || !approvals.equals(last.approvals())) {
            last = new AccessView(firms, seats, access.keys().ofFirms(), approvals);
        }
        return last;
    }

    private void update(final int participant) {
        if (access.isCustomer(participant)) {
            return;
        }
        firms = firms.with(state.participants().placeOf(participant),
            new AccessView.Firm(participant, access.isConfiguredRevoked(participant), access.quota(participant)));
    }
}
