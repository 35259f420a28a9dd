package io.everbook.testkit.verify;

import com.google.gson.JsonObject;
import io.everbook.client.Loss;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.PromotionLosses;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;
import java.util.function.Predicate;

/** The script of a random fault run: a {@link SafetyPhase} followed by a {@link LivenessPhase}. */
final class Campaign implements RunScript {
    private final long faultyNs;
    private final List<FaultKind> kinds;
    private final Predicate<RunContext> atPeriodsEnd;
    private SafetyPhase safety;

    /**
     * Creates the script.
     *
     * @param faultyNs the total time with a fault active or in recovery.
     * @param kinds the kinds of fault to inject.
     * @param atPeriodsEnd called after each period; returns whether to continue.
     */
    Campaign(final long faultyNs, final List<FaultKind> kinds, final Predicate<RunContext> atPeriodsEnd) {
        this.faultyNs = faultyNs;
        this.kinds = kinds;
        this.atPeriodsEnd = atPeriodsEnd;
    }

    @Override
    public void play(final RunContext context) {
        safety = new SafetyPhase(context, kinds, atPeriodsEnd);
        if (safety.run(faultyNs)) {
            new LivenessPhase(context).run();
        }
        context.measured("faultySeconds", safety.faultyNs() / 1_000_000_000);
        checkLosses(context);
    }

    private static void checkLosses(final RunContext context) {
        final List<Loss> losses = context.clients().losses();
        final List<JsonObject> promotions = context.targets().roles().promotions();
        for (final Loss loss : losses) {
            context.check(Invariant.I1, promotions.stream().anyMatch(report -> PromotionLosses.explains(report, loss)),
                () -> loss + " matches no promotion's report");
        }
        context.measured("lostInPromotions", losses.stream().mapToLong(Loss::commands).sum());
    }
}
