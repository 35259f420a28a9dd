package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Participant keys are added, rotated and revoked while the exchange trades.
 *
 *
 * <p><b>Background.</b> A secret that can be changed only by stopping every site tends not to be changed, even after a
 * leak.
 *
 *
 * <p><b>Steps.</b> At 1,000 commands per second, 50 keys are added, changed and revoked. The leader is then killed and
 * restarts from a snapshot.
 *
 *
 * <p><b>Checks.</b> All invariants hold, and all 150 key commands are accepted without an election.
 *
 *
 * <p><b>Report.</b> The slowest round trip and the response rate, before and during the changes.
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
        stage.require(stage.rig().epoch() == epoch, "an election took place while keys were changed");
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
