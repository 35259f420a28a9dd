package io.everbook.gateway.upstream;

import io.everbook.api.Remark;
import io.everbook.gateway.state.Decision;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class SessionSendQueueTest implements RequestCallback {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long OWN = 7;
    private static final long OTHER = 8;

    private final Batch batch = new Batch(null, 1);
    private final long mark = batch.nextMark();
    private final SessionSendQueue lane = new SessionSendQueue(2, (request, reason) -> onFailed(reason, false));
    private int checks;

    @Test
    void shouldCheckOnlyWhileBoundAndAgainAfterAnotherGatewaysLogon() {
        lane.add(request(1));
        lane.add(request(2));
        lane.send(batch, 0, true);
        assertThat(checks).isZero();
        lane.onLogon(mark + 1, OWN, 0);
        assertThat(lane.send(batch, 0, true)).as("the second waits for the first").isOne();

        lane.onLogon(0, OTHER, 0);
        lane.send(batch, 0, true);
        lane.onLogon(mark + 2, OWN, 5);
        assertThat(lane.send(batch, 0, true)).isOne();
        assertThat(checks).isEqualTo(4);
    }

    @Test
    void shouldNotSendWhileARepeatedLogonIsInFlight() {
        lane.add(request(1));
        lane.send(batch, 0, true);
        lane.send(batch, SECOND_NS, true);
        lane.onLogon(mark + 1, OWN, 0);
        assertThat(lane.send(batch, 2 * SECOND_NS - 1, true)).isZero();

        lane.onLogon(mark + 2, OWN, 1);
        lane.send(batch, 2 * SECOND_NS, true);
        assertThat(checks).isOne();
    }

    private Request request(final long ticket) {
        return new Request(ticket, 2, new Remark(), () -> true, this);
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
