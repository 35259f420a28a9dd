package io.everbook.gateway.fix;

import io.everbook.api.SetDeadMansSwitch;
import io.everbook.engine.VenueView;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.upstream.Lease;
import io.everbook.gateway.upstream.RequestCallback;
import io.everbook.protocol.Reason;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps the dead man's switch of one connection's session from firing while the client is connected. The engine does
 * the cancelling, so it also happens if the gateway fails. The switch is tied to the gateway's lease; without a lease
 * it is set again four times per grace period. It runs on the gateway's thread.
 */
final class CancelOnDisconnect implements RequestCallback {
    private static final long GRACE_MIN_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RENEWALS = 4;

    private final FixConnection connection;
    private final GatewayContext gateway;
    private final Lease lease;
    private final int session;
    private final BooleanSupplier holdsSession;
    private Lease.Tie tie;
    private long graceNs;
    private long setNs;
    private int undecided;

    CancelOnDisconnect(
        final FixConnection connection, final GatewayContext gateway, final Lease lease, final int session,
        final BooleanSupplier holdsSession) {
        this.connection = connection;
        this.gateway = gateway;
        this.session = session;
        this.holdsSession = holdsSession;
        this.lease = lease;
    }

    /** Applies the shorter of the client's grace and the operator's, or else clears an earlier connection's switch. */
    void start(final long requestedNs, final long nowNs) {
        final VenueView.SessionTerms terms = gateway.exchange().view().session(session);
        final long imposedNs = terms.graceNs() < 0 ? Long.MAX_VALUE : Math.max(GRACE_MIN_NS, terms.graceNs());
        final long shorterNs = Math.min(imposedNs, requestedNs == 0 ? Long.MAX_VALUE : requestedNs);
        graceNs = shorterNs > Long.MAX_VALUE / 2 ? 0 : shorterNs;
        if (graceNs > 0 || terms.isSwitchSet()) {
            set(nowNs);
        }
    }

    /** A switch that has fired during an outage is set again, so that it protects the client's next orders. */
    void tick(final long nowNs) {
        if (tie != null) {
            lease.renewWithin(graceNs / RENEWALS, nowNs);
        }
        final boolean isCovered =
            tie != null && lease.covers(tie) && tie.dueNs() == gateway.exchange().view().switchDueNs(session);
        if (graceNs > 0 && !isCovered && nowNs - setNs >= graceNs / RENEWALS) {
            set(nowNs);
        }
    }

    /** Sets the switch ahead of a request if it has fired, because the client may leave before the next tick. */
    void beforeRequest() {
        if (graceNs > 0 && undecided == 0 && gateway.exchange().view().switchDueNs(session) == 0) {
            set(System.nanoTime());
        }
    }

    void onClosed() {
        lease.release(tie);
    }

    private void set(final long nowNs) {
        setNs = nowNs;
        undecided++;
        gateway.correlator().submit(session, new SetDeadMansSwitch().timeoutNs(timeoutNs()), new Memo(), holdsSession,
            this);
    }

    private long timeoutNs() {
        return graceNs + graceNs / RENEWALS;
    }

    @Override
    public void onDecided(final Decision decision) {
        undecided--;
        if (decision.result().reason() == Reason.NONE) {
            lease.forget(tie);
            tie = graceNs == 0 || !connection.isOpen() ? null
                : lease.tie(session, gateway.exchange().view().switchDueNs(session), timeoutNs(), connection::isOpen);
        }
    }

    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        connection.refuse(reason);
    }
}
