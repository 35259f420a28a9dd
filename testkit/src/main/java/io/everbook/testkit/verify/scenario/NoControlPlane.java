package io.everbook.testkit.verify.scenario;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.SystemCommand;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

/**
 * The exchange runs without DNS, cloud APIs or any other control plane.
 *
 *
 * <p><b>Background.</b> On 20 October 2025 a DNS fault in AWS us-east-1 took down Coinbase and Robinhood for hours.
 * Their machines were running, but service discovery was part of the outage.
 *
 *
 * <p><b>Steps.</b> Sites and clients run in networks without a resolver, a default route or a time server. The leader
 * and then a follower are killed and restarted, and the clients disconnect and reconnect.
 *
 *
 * <p><b>Checks.</b> No site has a route out of the test network. Start-up, failover, rejoining and reconnection all
 * work, and all invariants hold.
 */
final class NoControlPlane implements RunScript {
    @Override
    public void play(final RunContext context) {
        context.require(context.targets().sites().stream().allMatch(site -> isAlone(site.pid())),
            "a site has a route out of the test network");
        context.steady(1_000);
        context.targets().snapshot();
        for (final FaultKind kind : new FaultKind[]{
            FaultKind.KILL_LEADER, FaultKind.KILL_FOLLOWER, FaultKind.CLIENT_DISCONNECT}) {
            final ActiveFault struck = context.strike(kind);
            context.requireAnswers(kind.label());
            struck.last().recover();
            context.steady(1_000);
        }
    }

    private static boolean isAlone(final long pid) {
        try {
            final String routes =
                SystemCommand.run("nsenter", "--net=/proc/" + pid + "/ns/net", "--", "ip", "route", "show");
            return !routes.contains("default");
        } catch (final EverbookException e) {
            return false;
        }
    }
}
