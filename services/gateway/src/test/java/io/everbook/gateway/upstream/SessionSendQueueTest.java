package io.everbook.gateway.upstream;

import io.everbook.api.Remark;
import io.everbook.gateway.state.Decision;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class SessionSendQueueTest implements RequestCallback {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long OWN = 7;
    private static final long OTHER = 8;

    private final Batch batch = new Batch(null, 1, () -> false);
    private final long mark = batch.nextMark();
    private final SessionSendQueue queue = new SessionSendQueue(2, (request, reason) -> onFailed(reason, false));
    private int checks;

    @Test
    void shouldCheckOnlyWhileBoundAndAgainAfterAnotherGatewaysLogon() {
        queue.add(request(1));
        queue.add(request(2));
        queue.send(batch, 0, true);
        assertThat(checks).isZero();
        queue.onLogon(mark + 1, OWN, 0);
        assertThat(queue.send(batch, 0, true)).as("the second waits for the first").isOne();

        queue.onLogon(0, OTHER, 0);
        queue.send(batch, 0, true);
        queue.onLogon(mark + 2, OWN, 5);
        assertThat(queue.send(batch, 0, true)).isOne();
        assertThat(checks).isEqualTo(4);
    }

    @Test
    void shouldNotSendWhileARepeatedLogonIsInFlight() {
        queue.add(request(1));
        queue.send(batch, 0, true);
        queue.send(batch, SECOND_NS, true);
        queue.onLogon(mark + 1, OWN, 0);
        assertThat(queue.send(batch, 2 * SECOND_NS - 1, true)).isZero();

        queue.onLogon(mark + 2, OWN, 1);
        queue.send(batch, 2 * SECOND_NS, true);
        assertThat(checks).isOne();
    }

    @Test
    void shouldSendAllCommandsOfARequestBeforeTheNextRequest() {
        final Request first = request(1, new Part(true, false));
        queue.add(first);
        queue.add(request(2, new Part(false, false)));
        queue.send(batch, 0, true);
        queue.onLogon(mark + 1, OWN, 0);
        assertThat(queue.send(batch, 0, true)).isOne();

        queue.decided(first, 0);
        queue.add(request(3, new Part(true, true)));
        assertThat(queue.send(batch, 0, true)).as("the continuation goes first, and holds the other back").isOne();
    }

    @Test
    void shouldRecogniseACommandWithoutATicketOnlyByItsOwnConnectionAndNumber() {
        final List<String> outcomes = new ArrayList<>();
        for (final String name : List.of("first", "second")) {
            queue.add(request(Request.NO_TICKET, new Named(name, outcomes)));
        }
        queue.send(batch, 0, true);
        queue.onLogon(mark + 1, OWN, 4);
        queue.send(batch, 0, true);

        queue.onDecided(OTHER, 5, 0);
        queue.onDecided(OWN, 4, 0);
        assertThat(outcomes).isEmpty();
        queue.onDecided(OWN, 5, 0);
        queue.onLogon(0, OTHER, 5);
        // After a promotion, another gateway's connection can have the id that this one had.
        queue.onDecided(OWN, 6, 0);
        assertThat(outcomes).containsExactly("first");

        queue.send(batch, 0, true);
        queue.onLogon(mark + 2, OWN, 6);
        assertThat(queue.send(batch, 0, true)).as("only the undecided command is sent again").isOne();
        queue.onDecided(OWN, 7, 0);
        assertThat(outcomes).containsExactly("first", "second");
    }

    private record Named(String name, List<String> outcomes) implements RequestCallback {
        @Override
        public void onDecided(final Decision decision) {
            outcomes.add(name);
        }

        @Override
        public void onFailed(final String reason, final boolean isInDoubt) {
            throw new AssertionError(reason);
        }
    }

    private record Part(boolean mayContinue, boolean isContinuation) implements RequestCallback {
        @Override
        public void onDecided(final Decision decision) {
            throw new AssertionError("no record was read");
        }

        @Override
        public void onFailed(final String reason, final boolean isInDoubt) {
            throw new AssertionError(reason);
        }
    }

    private Request request(final long ticket) {
        return request(ticket, this);
    }

    private static Request request(final long ticket, final RequestCallback callback) {
        return new Request(ticket, 2, new Remark(), () -> true, callback);
    }

    @Override
    public Verdict check(final Iterable<RequestCallback> inFlight) {
        checks++;
        return inFlight.iterator().hasNext() ? Verdict.WAIT : Verdict.SEND;
    }

    @Override
    public void onDecided(final Decision decision) {
        throw new AssertionError("no record was read");
    }

    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        throw new AssertionError(reason);
    }
}
