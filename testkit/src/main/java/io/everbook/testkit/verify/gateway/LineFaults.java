package io.everbook.testkit.verify.gateway;

import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.testkit.process.Waiting;

import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Injects silent connection failures and refused logons into the FIX clients that connect through a relay. Used by the
 * scenario's thread.
 */
final class LineFaults implements AutoCloseable {
    private static final long TIMEOUT_MS = 60_000;
    private static final String WRONG_PASSWORD = "553=" + SandboxMarket.PASSWORD + "|554=wrong";
    private static final int LOW_NUMBER = 2;

    private final Map<FixTrader, Relay> relays = new LinkedHashMap<>();
    private final Providers providers;
    private final Consumer<String> complaints;

    LineFaults(final Providers providers, final Consumer<String> complaints) {
        this.providers = providers;
        this.complaints = complaints;
    }

    /** Creates a client that reaches the given ports through a relay. */
    FixTrader relayedClient(final int id, final String target, final List<Integer> ports) {
        final Relay relay = new Relay(ports);
        final FixTrader client = new FixTrader(id, target, List.of(relay.port()), complaints);
        relays.put(client, relay);
        return client;
    }

    Map<String, Runnable> byName() {
        final Map<String, Runnable> faults = new LinkedHashMap<>();
        faults.put("silentLine", this::silenceLines);
        faults.put("wrongPassword", () -> reconnectWith(WRONG_PASSWORD));
        faults.put("numberTooLow", () -> reconnectWith("34=" + LOW_NUMBER));
        faults.put("secondLogon", this::logOnWhileConnected);
        return faults;
    }

    /** Both ends must detect the failure by their own heartbeat timers. */
    private void silenceLines() {
        relays.values().forEach(Relay::silence);
        await(client -> !relays.get(client).hasOpenEnd(), "a silent connection was not closed at both ends");
        relays.values().forEach(Relay::reset);
    }

    /** The engine itself is refused while reports wait for it, so that a miscounted Logout would cost it a report. */
    private void reconnectWith(final String fields) {
        relays.forEach((client, relay) -> {
            client.invalidateNextLogon(fields);
            relay.reset();
        });
        await(FixTrader::hasSentInvalidLogon, "the engine did not reconnect");
    }

    private void logOnWhileConnected() {
        final Map<FixTrader, Long> logons = new HashMap<>();
        for (final FixTrader client : relays.keySet()) {
            logons.put(client, client.logons());
            for (int at = 0; at < Providers.NAMES.size(); at++) {
                expectRefusal(client, at, line -> line.next(LOW_NUMBER).logOn(providers.signer(client.id()), ""));
                expectRefusal(client, at, line -> line.send("A", "98=0|108=30|141=Y|" + WRONG_PASSWORD));
            }
        }
        final long laterNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        await(client -> client.hasReportSince(laterNs), "reports stopped after a refused Logon");
        logons.forEach((client, before) -> {
            if (client.logons() != before) {
                complaints.accept(client + ": a refused Logon ended the running connection");
            }
        });
    }

    /** A gateway refuses with a Logout, or by closing the connection. */
    private void expectRefusal(final FixTrader client, final int gateway, final UnaryOperator<FixClient> logOn) {
        final FixClient line =
            new FixClient(
                SocketClient.connect(providers.fixPort(gateway)), client.id(), client.session().getTargetCompID());
        try (line) {
            final String response = logOn.apply(line).receive();
            if (!response.contains("|35=5|")) {
                complaints.accept(client + ": the response to an invalid Logon was " + response);
            }
        } catch (final UncheckedIOException ex) {
            if (ex.getCause() instanceof SocketTimeoutException) {
                complaints.accept(client + ": the connection stayed open after an invalid Logon");
            }
        }
    }

    private void await(final Predicate<FixTrader> condition, final String problem) {
        Waiting.holds(() -> relays.keySet().stream().allMatch(condition), TIMEOUT_MS);
        relays.keySet().stream().filter(condition.negate())
            .forEach(client -> complaints.accept(client + ": " + problem));
    }

    @Override
    public void close() {
        relays.values().forEach(Relay::close);
    }
}
