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
    public void play(final RunContext context) {
        final KeyOperator keyOperator = new KeyOperator(context);
        final long epoch = context.targets().epoch();
        context.clients().takeRoundTrips();
        final Rates rates = new Rates(context);
        slowest(context, "before");
        rates.during(() -> {
            each(context, name -> keyOperator.define(name, 0));
            each(context, name -> keyOperator.define(name, 0));
            each(context, keyOperator::revoke);
        });
        slowest(context, "meanwhile");
        context.require(context.targets().epoch() == epoch, "an election took place while keys were changed");
        keyOperator.define("kept", 0);
        context.targets().snapshot();
        context.watch(() -> context.targets().snapshotsTaken() > 0, RunContext.BOUND_MS);
        context.strike(FaultKind.KILL_LEADER).last().recover();
    }

    private static void each(final RunContext context, final Consumer<String> deed) {
        for (int i = 0; i < KEYS; i++) {
            deed.accept("desk-" + i);
            context.steady(BETWEEN_MS);
        }
    }

    private static void slowest(final RunContext context, final String when) {
        context.measured("slowest round trip ms " + when,
            TimeUnit.NANOSECONDS.toMillis(context.clients().takeRoundTrips().getMaxValue()));
    }
}
