package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;

/**
 * The exchange migrates to another region and back while it trades.
 *
 *
 * <p><b>Background.</b> On 1 October 2020 a failover at the Tokyo Stock Exchange did not work, because it had been
 * disabled unnoticed for five years. A recovery procedure has to be exercised.
 *
 *
 * <p><b>Steps.</b> The operator runs {@code promote --planned} three times: to one standby, to three members in the
 * standby region, and back to the original three. No process is restarted.
 *
 *
 * <p><b>Checks.</b> Nothing is lost, no command stays in doubt, and no outage exceeds 2 s.
 */
final class MoveAndBack implements RunScript {
    @Override
    public void play(final RunContext context) {
        final Continents world = new Continents(context);
        context.passOn();
        move(context, world, "away", world.standbys.subList(0, 1));
        context.measured("answers a second away", world.settle());
        move(context, world, "growing to three", world.standbys);
        context.measured("answers a second of three there", world.settle());
        move(context, world, "back", world.members);
        context.check(Invariant.I1, context.clients().losses().isEmpty(), () -> "lost: " + context.clients().losses());
    }

    private static void move(
        final RunContext context, final Continents world, final String how, final List<SiteProcess> to) {
        final Operator operator = world.operator;
        operator.quietly(how, 2_000, () -> {
            world.answeredMs(operator.done(operator.type(
                to.get(0), "promote --planned --reason=move --members=" + String.join(",", Continents.names(to)))));
            context.steady(2_000);
        });
        context.require(context.targets().leader().filter(to::contains).isPresent(),
            "none of " + Continents.names(to) + " leads");
    }
}
