package io.everbook.testkit.verify.scenario;

import com.google.gson.JsonObject;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;

/**
 * The preferred member returns, but reaches neither the clients nor the standby.
 *
 * <p><b>Background.</b> After a repair, a site often lacks a route or a firewall rule. It follows the leader and looks
 * ready. If it led, orders would stop, and so would withdrawals, which wait for the standby.
 *
 * <p><b>Steps.</b> The preferred member restarts while it is cut off from the clients and the standby. An operator
 * requests a switchover to it while each of the four directions alone is cut. The links heal, the leadership returns,
 * and the new leader then loses the standby.
 *
 * <p><b>Checks.</b> No election begins while a link is cut, and each switchover is refused with its reason. The last
 * hand-over is undone.
 */
final class PreferredMemberCutOff implements RunScript {
    /** Longer than the 20 s for which a better member must be ready. */
    private static final long RETURN_MS = 26_000;
    /** Longer than a measurement counts, and than a new stream needs. */
    private static final long MEASURE_MS = 1_500;
    /** A member replaces a stream to a client that has not connected within 3 s. */
    private static final long RECONNECT_MS = 3_000;

    private RunContext context;
    private FaultTargets targets;
    private Operator operator;
    private SiteProcess preferred;

    @Override
    public void play(final RunContext on) {
        context = on;
        targets = context.targets();
        operator = new Operator(context);
        preferred = targets.sites().get(0);
        final String standby = targets.sites().get(targets.sites().size() - 1).name();
        targets.kill(preferred);
        context.requireOtherLeader(preferred.name(), "its crash");
        final ActiveLinkFault cut =
            targets.links().partition(List.of(preferred.name()), List.of(ClientHost.NAME, standby));
        operator.start(List.of(preferred));
        final SiteProcess leader = targets.leader().orElseThrow();
        final long epoch = targets.epoch();
        context.steady(RETURN_MS);
        context.require(targets.epoch() == epoch, "the leader handed over to a member that reaches no client");
        cut.close();
        requireRefusal(preferred.name(), ClientHost.NAME, "client hosts");
        requireRefusal(ClientHost.NAME, preferred.name(), "client hosts");
        context.steady(RECONNECT_MS);
        requireRefusal(preferred.name(), standby, "standbys");
        requireRefusal(standby, preferred.name(), "standbys");
        context.require(context.watch(() -> leads(preferred), Operator.PATIENCE_MS), "the leadership did not return");
        context.steady(MEASURE_MS);
        final ActiveLinkFault worse = targets.links().cut(standby, preferred.name());
        context.require(context.watch(() -> leads(leader), RunContext.BOUND_MS), "the hand-over was not undone");
        worse.close();
        context.requireAnswers("the hand-over was undone");
    }

    private void requireRefusal(final String from, final String to, final String reason) {
        final ActiveLinkFault cut = targets.links().cut(from, to);
        context.steady(MEASURE_MS);
        final JsonObject result =
            operator.await(operator.type(targets.leader().orElseThrow(), "switchover --to " + preferred.name()));
        context.require(result.toString().contains("does not reach all " + reason),
            "a switchover without the link from " + from + " to " + to + " ended with " + result);
        cut.close();
    }

    private boolean leads(final SiteProcess site) {
        return targets.leader().orElse(null) == site;
    }
}
