package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;

/**
 * The exchange moves to another continent and back, while it trades.
 *
 * <p><b>What happened.</b> At the Tokyo Stock Exchange on 1 October 2020 a switch-over failed that hadn't been armed
 * for five years. A way that isn't travelled isn't there.
 *
 * <p><b>What is injected.</b> {@code promote --planned} three times: to one standby, from one member to three there,
 * and back to the first three. No process is started anew.
 *
 * <p><b>What must hold.</b> Nothing is lost, no command stays in doubt, and no silence is longer than 2 s.
 */
final class MoveAndBack implements RunScript {
    @Override
    public void play(final RunContext stage) {
        final Continents world = new Continents(stage);
        stage.passOn();
        move(stage, world, "away", world.standbys.subList(0, 1));
        stage.measured("answers a second away", world.settle());
        move(stage, world, "growing to three", world.standbys);
        stage.measured("answers a second of three there", world.settle());
        move(stage, world, "back", world.members);
        stage.check(Invariant.I1, stage.clients().losses().isEmpty(), () -> "lost: " + stage.clients().losses());
    }

    private static void move(
        final RunContext stage, final Continents world, final String how, final List<SiteProcess> to) {
        final Operator operator = world.operator;
        operator.quietly(how, 2_000, () -> {
            world.answeredMs(operator.done(operator.type(
                to.get(0), "promote --planned --reason=move --members=" + String.join(",", Continents.names(to)))));
            stage.steady(2_000);
        });
        stage.require(stage.rig().leader().filter(to::contains).isPresent(),
            "none of " + Continents.names(to) + " leads");
    }
}
