package io.everbook.testkit.verify.scenario;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.engine.MatchingEngine;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.ReleasedBuild;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.client.ClientProcess;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.Comparator;
import java.util.List;

/**
 * Sites and clients of the last release run together with those of this build.
 *
 *
 * <p><b>Background.</b> On 1 August 2012 one of Knight Capital's eight servers still ran old code, which interpreted a
 * flag differently. The firm lost 460 million dollars in 45 minutes.
 *
 *
 * <p><b>Steps.</b> Three sites of the released build are upgraded one at a time, rolled back, and upgraded again, with
 * the original leader last. Whenever the builds are mixed, each site leads in turn. The logic version is raised at the
 * end.
 *
 *
 * <p><b>Checks.</b> No command is lost or executed twice, the journals are equal, and no outage exceeds 0.4 s.
 */
final class RollingUpgrade implements RunScript {
    private static final long SILENCE_MS = 400;
    private static final long REPORTS_MS = 3_000;

    private RunContext context;
    private Operator operator;
    private List<SiteProcess> sites;

    @Override
    public void play(final RunContext on) {
        context = on;
        operator = new Operator(context);
        sites = context.targets().sites().stream().sorted(Comparator.comparing(operator::leads)).toList();
        context.targets().links().bypassSoundLinks();
        context.passOn();
        try (ClientProcess guest = context.clients().guest(ReleasedBuild.clientJava(), ClientHost.NAME)) {
            roll("forth", true, true);
            roll("back", false, true);
            roll("forth for good", true, false);
            operator.quietly("the rules switched", SILENCE_MS, this::raiseLogicVersion);
            final ClientProcess.Result result = guest.end();
            context.measured("orders of a released client", result.accepted());
            context.check(Invariant.I1, result.isSound(), () -> "the released client: " + result);
            context.require(ReleasedBuild.is(result.library()), "expected the released client library, but the client"
                + " process used " + result.library());
        }
    }

    private void roll(final String what, final boolean isNew, final boolean allLead) {
        final JavaCommand build = isNew ? RunComponents.siteJava() : ReleasedBuild.siteJava();
        for (final SiteProcess site : sites) {
            operator.quietly(what + ", " + site.name(), SILENCE_MS, () -> {
                site.runOn(build);
                operator.restart(site, sites);
                if (allLead && site != sites.get(sites.size() - 1)) {
                    leadInTurn();
                }
            });
        }
    }

    /** Waits until the sites have reported their builds. A version that is already in force is acknowledged. */
    private void raiseLogicVersion() {
        context.steady(REPORTS_MS);
        for (int version = 2; version <= MatchingEngine.LOGIC_VERSION; version++) {
            context.clients().administer(new ChangeLogicVersion().logicVersion(version));
            context.poll();
        }
    }

    private void leadInTurn() {
        for (final SiteProcess site : sites) {
            operator.lead(site);
            context.steady(1_000);
        }
    }
}
