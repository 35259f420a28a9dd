package io.everbook.gateway.json;

import io.everbook.api.Command;
import io.everbook.api.Remark;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.upstream.RequestCallback;
import io.everbook.gateway.upstream.RequestCorrelator;
import io.everbook.protocol.Reason;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The command of a JSON request until it is decided.
 * <p>
 * Checks that depend on the session's orders run when the command is about to be sent, not when the request arrives:
 * only then has this gateway read all that other gateways sent for the session. Commands in flight are covered by
 * keys. A check claims the ids that it depends on, and waits while a command in flight has claimed one of them.
 */
final class Submission implements RequestCallback {
    private static final long[] NO_KEYS = {};
    /** Without these exact words, Hummingbot treats the order as failed and stops tracking it. */
    private static final String BINANCE_IN_DOUBT = "Unknown error, please check your request or try again later.";

    private final ApiRequest call;
    private final Runnable setDeadline;
    private final Consumer<Submission> checks;
    private final Consumer<Decision> then;
    private long[] keys = NO_KEYS;
    private boolean awaitsAll;
    private boolean mayContinue;
    private ApiException refusal;

    private Submission(
        final ApiRequest call, final Runnable setDeadline, final Consumer<Submission> checks,
        final Consumer<Decision> then) {
        this.call = call;
        this.setDeadline = setDeadline;
        this.checks = checks;
        this.then = then;
    }

    /** Submits a command. The checks may run several times, and throw an ApiException to refuse it. */
    static void send(
        final RequestCorrelator correlator, final ApiRequest call, final Command<?> command, final Memo memo,
        final Consumer<Submission> checks, final Consumer<Decision> then) {
        call.params.requireAllRead();
        correlator.submit(call.session(), command, memo, () -> true,
            new Submission(call, () -> correlator.setDeadline(command, call.validUntilNs), checks, then));
    }

    /** Submits a command that needs no checks, and runs a step unless the engine rejects it. */
    static void whenAccepted(
        final RequestCorrelator correlator, final ApiRequest call, final Command<?> command, final Runnable step) {
        send(correlator, call, command, new Memo(), submission -> { }, decision -> {
            if (decision.result().reason() != Reason.NONE) {
                throw ApiException.rejected(ApiError.ORDER_REJECTED, decision.result().reason(), null);
            }
            step.run();
        });
    }

    /**
     * Runs a step once all earlier commands of the session, from any gateway, are decided or never will be. A read-only
     * key does not wait, because the fence would take the session away from the program that trades in it.
     */
    static void afterFence(final RequestCorrelator correlator, final ApiRequest call, final Runnable step) {
        if (call.customer.isReadOnly()) {
            step.run();
        } else {
            send(correlator, call, new Remark(), new Memo(), submission -> { }, decision -> step.run());
        }
    }

    int session() {
        return call.session();
    }

    /** Declares that the checks depend on an order id or the digest of a name, which the command may change. */
    void claim(final long key) {
        keys = Arrays.copyOf(keys, keys.length + 1);
        keys[keys.length - 1] = key;
    }

    /** Declares that the checks depend on every command in flight. */
    void awaitAll() {
        awaitsAll = true;
    }

    /** Declares that the request may need another command, which later requests must not overtake. */
    void keepTurn() {
        mayContinue = true;
    }

    @Override
    public boolean mayContinue() {
        return mayContinue;
    }

    @Override
    public boolean isContinuation() {
        return call.hasTurn;
    }

    @Override
    public Verdict check(final Iterable<RequestCallback> inFlight) {
        setDeadline.run();
        refusal = runChecks();
        if (awaitsAll || keys.length > 0) {
            for (final RequestCallback earlier : inFlight) {
                if (awaitsAll || !(earlier instanceof Submission other) || other.refusal == null && sharesKey(other)) {
                    return Verdict.WAIT;
                }
            }
        }
        return refusal == null ? Verdict.SEND : Verdict.REFUSE;
    }

    private ApiException runChecks() {
        keys = NO_KEYS;
        awaitsAll = false;
        try {
            checks.accept(this);
            return null;
        } catch (final ApiException ex) {
            return ex;
        }
    }

    private boolean sharesKey(final Submission other) {
        for (final long key : keys) {
            for (final long otherKey : other.keys) {
                if (key == otherKey) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public void onDecided(final Decision decision) {
        call.hasTurn = mayContinue;
        call.attempt(() -> {
            if (refusal != null) {
                // An order that the refusal shows may have changed meanwhile.
                throw Objects.requireNonNullElse(runChecks(), refusal);
            }
            then.accept(decision);
        });
    }

    @Override
    public boolean awaitsMatching() {
        return true;
    }

    @Override
    public Predicate<Order> awaitedCancels() {
        return order -> true;
    }

    @Override
    public void onFailed(final String reason, final boolean isInDoubt) {
        final ApiException error = isInDoubt || call.isPartlyDone
            ? ApiError.IN_DOUBT.of("Execution status unknown: " + reason + ". Send it again within 5 minutes with the"
                + " same client order id, to any gateway: it is carried out once. " + BINANCE_IN_DOUBT)
            : ApiError.UNAVAILABLE.of("Not submitted: " + reason + ".");
        call.fail(error);
    }
}
