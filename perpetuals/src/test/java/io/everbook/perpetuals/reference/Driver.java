package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.api.Command;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** Applies commands to the engine and the model, and compares them after every record. */
final class Driver {
    final EngineFixture exchange;
    final Model model;
    final Follower follower;
    final Invariants invariants;
    final Dice dice;
    /** The value of a typical order. */
    final long scale;
    long commands;
    private final List<String> trace;
    private long lastId;
    private long restartedAt;

    /** The trace may be null. */
    Driver(final Model model, final Dice dice, final long scale, final int logicVersion, final List<String> trace) {
        exchange = new EngineFixture(new Perpetuals(), logicVersion);
        this.model = model;
        this.dice = dice;
        this.scale = scale;
        this.trace = trace;
        follower = new Follower(model);
        invariants = new Invariants(model, exchange);
    }

    UUID newId() {
        return new UUID(2, ++lastId);
    }

    Position anyPosition(final Market market) {
        return market.positions.get(1 + dice.below(model.accounts));
    }

    /** The terms describe the command in the trace. */
    void send(final int session, final Command<?> command, final Runnable decision, final Object... terms) {
        note(() -> command.getClass().getSimpleName() + " " + Arrays.toString(terms));
        commands++;
        follow(exchange.send(session, command), decision);
    }

    /** No event shows when a sweep settles a payment of 0, so such a sweep must end before the next funding step. */
    void skipNs(final long durationNs) {
        for (final Market market : model.markets) {
            if (exchange.timeMs() + durationNs / MILLION + 1 >= market.funding.nextMs
                && market.positions.values().stream()
                .anyMatch(any -> any.size != 0 && any.owed() == 0 && !any.checkpoint.equals(market.funding.index))) {
                finishDueWork();
            }
        }
        exchange.skipNs(durationNs);
    }

    void tick() {
        note(() -> "TimeAdvanced");
        follow(exchange.tick(), () -> { });
    }

    void finishDueWork() {
        for (int records = 0; !invariants.isIdle(); records++) {
            require(records < 1_000, "F7 the due work does not end", records);
            tick();
        }
    }

    void restart(final String occasion) {
        note(() -> "restart");
        model.tally.add("restart", occasion);
        exchange.restart();
        restartedAt = exchange.engine().sequence();
    }

    private void follow(final List<Event> events, final Runnable decision) {
        if (trace != null) {
            events.forEach(event -> trace.add("    " + event));
        }
        model.isIdle = invariants.isIdle();
        follower.follow(events, exchange.engine().timeNs(), decision);
        invariants.check();
        if (exchange.engine().sequence() == restartedAt + 100) {
            exchange.dropOriginal();
        }
        if (events.size() > 500 && invariants.view().isSweepPending() && dice.oneIn(2)) {
            restart("during a sweep");
        }
        for (final Market market : model.markets) {
            if (market.isFrozen) {
                restart("during a run");
                tick();
            }
        }
    }

    private void note(final Supplier<String> text) {
        if (trace != null) {
            trace.add(exchange.timeMs() - EngineFixture.START_MS + " ms: " + text.get());
        }
    }
}
