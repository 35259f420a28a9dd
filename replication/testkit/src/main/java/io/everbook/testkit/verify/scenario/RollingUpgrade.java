package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.ReleasedBuild;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.client.ClientProcess;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.Comparator;
import java.util.List;

/**
 * Sites of the released build and of this one run side by side, with clients of both.
 *
 * <p><b>What happened.</b> On 1 August 2012 one of Knight Capital's eight servers still ran the old code, which read a
 * flag of the new one otherwise. It took 45 minutes and 460 million dollars.
 *
 * <p><b>What is injected.</b> Three sites of the released build are upgraded one after the other, taken back one after
 * the other, and upgraded again, the first leader last. Wherever builds are mixed every site leads in its turn, so that
 * each follows each. Only then are the rules switched.
 *
 * <p><b>What must hold.</b> Nothing is lost or done twice, the journals are equal, and no silence is longer than 0.4 s.
 */
final class RollingUpgrade implements RunScript {
    private static final long SILENCE_MS = 400;

    private RunContext stage;
    private Operator operator;
    private List<SiteProcess> sites;

    @Override
    public void play(final RunContext on) {
        stage = on;
        operator = new Operator(stage);
        sites = stage.rig().sites().stream().sorted(Comparator.comparing(operator::leads)).toList();
        stage.rig().links().bypassSoundLinks();
        stage.passOn();
        try (ClientProcess guest = stage.clients().guest(ReleasedBuild.clientJava())) {
            roll("forth", true, true);
            roll("back", false, true);
            roll("forth for good", true, false);
            operator.quietly("the rules switched", SILENCE_MS, () -> new KeyOperator(stage));
            final ClientProcess.Result result = guest.end();
            stage.measured("orders of a released client", result.accepted());
            stage.check(Invariant.I1, result.isSound(), () -> "the released client: " + result);
            stage.require(ReleasedBuild.is(result.library()), "the guest ran on " + result.library());
        }
    }

    private void roll(final String what, final boolean isNew, final boolean allLead) {
        final JavaCommand build = isNew ? RunComponents.siteJava() : ReleasedBuild.siteJava();
        for (final SiteProcess site : sites) {
            operator.quietly(what + ", " + site.name(), SILENCE_MS, () -> {
                site.runOn(build);
                operator.edit(site, file -> file.compute("site.warmUp", (key, ms) -> isNew ? "1000" : null));
                operator.restart(site, sites);
                if (allLead && site != sites.get(sites.size() - 1)) {
                    leadInTurn();
                }
            });
        }
    }

    private void leadInTurn() {
        for (final SiteProcess site : sites) {
            operator.lead(site);
            stage.steady(1_000);
        }
    }
}
