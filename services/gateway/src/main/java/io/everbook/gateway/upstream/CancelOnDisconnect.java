package io.everbook.gateway.upstream;

import io.everbook.api.SetDeadMansSwitch;
import io.everbook.engine.VenueView;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Memo;
import io.everbook.protocol.Reason;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Keeps the dead man's switch of a session from firing while its FIX or JSON client is connected. The engine does
 * the cancelling, so it also happens if the gateway fails. The switch is tied to the gateway's lease; without a lease
 * it is set again four times per grace period. It runs on the gateway's thread.
 */
public final class CancelOnDisconnect implements RequestCallback {
    private static final long GRACE_MIN_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RENEWALS = 4;

    private final ExchangeView exchange;
    private final RequestCorrelator correlator;
    private final Lease lease;
    private final int session;
    private final BooleanSupplier isConnected;
    private final BooleanSupplier holdsSession;
    private final Consumer<String> disconnect;
    private Lease.Tie tie;
    private long graceNs;
    private long setNs;
    private int undecided;

    /**
     * Creates it without a grace period.
     *
     * @param holdsSession whether a command for the switch may still be sent.
     * @param disconnect ends the client's connection with a reason, if the switch cannot be set.
     */
    public CancelOnDisconnect(
        final ExchangeView exchange, final RequestCorrelator correlator, final int session,
        final BooleanSupplier isConnected, final BooleanSupplier holdsSession, final Consumer<String> disconnect) {
        this.exchange = exchange;
        this.correlator = correlator;
        this.session = session;
        this.isConnected = isConnected;
        this.holdsSession = holdsSession;
        this.disconnect = disconnect;
        lease = correlator.lease();
    }

    /** {@return the grace period in force, or 0} */
    public long graceNs() {
        return graceNs;
    }

    /** Applies the shorter of the client's grace and the operator's, or else clears an earlier connection's switch. */
    public void start(final long requestedNs, final long nowNs) {
        final VenueView.SessionTerms terms = exchange.view().session(session);
        final long imposedNs = terms.graceNs() < 0 ? Long.MAX_VALUE : Math.max(GRACE_MIN_NS, terms.graceNs());
        final long shorterNs = Math.min(imposedNs, requestedNs == 0 ? Long.MAX_VALUE : requestedNs);
        graceNs = shorterNs > Long.MAX_VALUE / 2 ? 0 : shorterNs;
        if (graceNs > 0 || terms.isSwitchSet()) {
            set(nowNs);
        }
    }

    /** A switch that has fired during an outage is set again, so that it protects the client's next orders. */
    public void tick(final long nowNs) {
        if (tie != null) {
            lease.renewWithin(graceNs / RENEWALS, nowNs);
        }
        final boolean isCovered =
            tie != null && lease.covers(tie) && tie.dueNs() == exchange.view().switchDueNs(session);
        if (graceNs > 0 && !isCovered && nowNs - setNs >= graceNs / RENEWALS) {
            set(nowNs);
        }
    }

    /** Sets the switch ahead of a request if it has fired, because the client may leave before the next tick. */
    public void beforeRequest() {
        if (graceNs > 0 && undecided == 0 && exchange.view().switchDueNs(session) == 0) {
            set(System.nanoTime());
        }
    }

    /** Lets the switch count down. */
    public void onClosed() {
        lease.release(tie);
    }

    private void set(final long nowNs) {
        setNs = nowNs;
        undecided++;
        correlator.submit(session, new SetDeadMansSwitch().timeoutNs(timeoutNs()), new Memo(), holdsSession, this);
    }

    private long timeoutNs() {
        return graceNs + graceNs / RENEWALS;
    }

    @Override
    public void onDecided(final Decision decision) {
        undecided--;
        if (decision.result().reason() == Reason.NONE) {
            lease.forget(tie);
            tie = graceNs == 0 || !isConnected.getAsBoolean() ? null
                : lease.tie(session, exchange.view().switchDueNs(session), timeoutNs(), isConnected);
        }
    }

    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        undecided--;
        disconnect.accept(reason);
    }
}
