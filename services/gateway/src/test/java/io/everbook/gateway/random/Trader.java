package io.everbook.gateway.random;

import io.everbook.gateway.Gateway;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.sandbox.SocketClient;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

import static org.assertj.core.api.Assertions.assertThat;

/** A session that sends requests without waiting, and later compares all that it has received with the oracle. */
abstract class Trader {
    final int session;
    final Oracle oracle;
    final Consumer<String> coverage;
    /** Every client id that an accepted request has given to an order. */
    final Map<String, Long> idsByName = new HashMap<>();

    Trader(final int session, final Oracle oracle, final Consumer<String> coverage) {
        this.session = session;
        this.oracle = oracle;
        this.coverage = coverage;
    }

    /** Logs on, and returns the connection. */
    abstract SocketClient connect(Gateway gateway, Signer signer);

    /** Writes a request without flushing it. */
    abstract void send(Step request);

    /** Reads until the gateway has responded to everything that was sent. */
    abstract void receiveAll();

    /** Checks the messages received since the last call, all of which were made at or after that sequence. */
    abstract void check(long fromSequence);

    final void checkNothingIsMissing() {
        assertThat(oracle.unreported(session)).as("events that were not reported").isEmpty();
        assertThat(oracle.unconfirmed(session).stream().map(Oracle.Moment::facts))
            .as("changes by requests that were not confirmed").isEmpty();
    }

    /** Reports must come once each, in the order of the events. */
    final Oracle.Fact nextFact(final Fields report, final Object idKey) {
        report.require(!oracle.unreported(session).isEmpty(), "the journal should have such an event");
        final Oracle.Fact fact = oracle.unreported(session).removeFirst();
        report.expect(idKey, fact.id());
        coverage.accept(fact.kind().name());
        return fact;
    }

    /** Returns the state after the command that a confirmation stands for. */
    final Oracle.Moment nextChange(final Fields request) {
        request.require(!oracle.unconfirmed(session).isEmpty(), "a confirmed request should have changed an order");
        return oracle.unconfirmed(session).removeFirst();
    }

    final void nameOrder(final Fields request, final Object key, final OrderState order) {
        final Long earlier = idsByName.put(request.get(key), order.id());
        request.require(order.isNamed(request.get(key)), "the engine should have this client id")
            .require(earlier == null || earlier == order.id(), "a repeated client id should be rejected");
    }

    /** Every id in a confirmed request must belong to the order that was affected. */
    final void checkTarget(final Fields request, final Object idKey, final Object nameKey, final OrderState order) {
        request.require((!request.has(idKey) || request.is(idKey, order.id()))
            && (!request.has(nameKey) || idsByName.getOrDefault(request.get(nameKey), 0L) == order.id()),
            "it should not have affected " + order);
    }

    static void inContext(final Object request, final Object response, final Runnable check) {
        try {
            check.run();
        } catch (final AssertionError | RuntimeException ex) {
            throw new AssertionError(ex.getMessage() + "\n  request:  " + request + "\n  response: " + response, ex);
        }
    }
}
