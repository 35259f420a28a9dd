package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Customers come, change their keys and go while the exchange trades.
 *
 * <p><b>What happened.</b> A secret that stands in the configuration of every site can't be changed without stopping
 * them all, so that it never is, not even when it has leaked.
 *
 * <p><b>What is injected.</b> At 1,000 commands a second, 50 keys are added, each is changed, and each is revoked. Then
 * the leader is killed, and comes back from a snapshot.
 *
 * <p><b>What must hold.</b> Every invariant of every run; all 150 commands are accepted, with no election.
 *
 * <p><b>What is measured.</b> The slowest round trip, and answers a second, before and meanwhile.
 */
final class KeysChanged implements RunScript {
    private static final int KEYS = 50;
    private static final long BETWEEN_MS = 10;

    @Override
    public void play(final RunContext stage) {
        final KeyOperator desk = new KeyOperator(stage);
        final long epoch = stage.rig().epoch();
        stage.clients().takeRoundTrips();
        final Rates rates = new Rates(stage);
        slowest(stage, "before");
        rates.during(() -> {
            each(stage, name -> desk.define(name, 0));
            each(stage, name -> desk.define(name, 0));
            each(stage, desk::revoke);
        });
        slowest(stage, "meanwhile");
        stage.require(stage.rig().epoch() == epoch, "an election while keys were changed");
        desk.define("kept", 0);
        stage.rig().snapshot();
        stage.watch(() -> stage.rig().snapshotsTaken() > 0, RunContext.BOUND_MS);
        stage.strike(FaultKind.KILL_LEADER).last().recover();
    }

    private static void each(final RunContext stage, final Consumer<String> deed) {
        for (int i = 0; i < KEYS; i++) {
            deed.accept("desk-" + i);
            stage.steady(BETWEEN_MS);
        }
    }

    private static void slowest(final RunContext stage, final String when) {
        stage.measured("slowest round trip ms " + when,
            TimeUnit.NANOSECONDS.toMillis(stage.clients().takeRoundTrips().getMaxValue()));
    }
}
