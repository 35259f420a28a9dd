package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.fault.network.LinkFaults;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.client.ClientProcess;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;

/**
 * Clients lose their own links, which replaces the leader only if it is left without any client.
 *
 * <p><b>Steps.</b> The only client host is cut off from all sites. A client on a second host then joins, and loses its
 * link to the leader in each direction and in both. Finally the first host, which has most sessions, loses that link.
 * In a last step, the second host has left, and the first gives up its connections and then reaches only the followers.
 *
 * <p><b>Checks.</b> There is no election before the last step, which has one. The first host is served while the second
 * is cut off, and every order of the second is accepted once.
 */
final class ClientLinkLost implements RunScript {
    private static final long LASTS_MS = 5_000;
    private static final long OUTAGE_MS = 500;
    private RunContext context;

    @Override
    public void play(final RunContext on) {
        context = on;
        final LinkFaults links = context.targets().links();
        context.targets().snapshot();
        context.steady(1_500);
        context.passOn();
        keepsLeader("the only client host is isolated", links.isolate(ClientHost.NAME));
        try (ClientProcess guest = context.clients().guest(RunComponents.siteJava(), ClientHost.OTHER)) {
            context.require(context.watch(guest::hasTraded, RunContext.BOUND_MS), "the second host does not trade");
            final long startNs = System.nanoTime();
            keepsLeader("the second host cannot send", links.cut(ClientHost.OTHER, leader()));
            keepsLeader("the second host cannot receive", links.cut(leader(), ClientHost.OTHER));
            keepsLeader("the second host is cut off", links.partition(List.of(ClientHost.OTHER), List.of(leader())));
            new Operator(context).atMost(
                "outage ms of the first host", context.disruptionSince(startNs).ms(), OUTAGE_MS);
            keepsLeader("the first host is cut off", links.partition(List.of(ClientHost.NAME), List.of(leader())));
            final ClientProcess.Result result = guest.end();
            context.require(result.isSound(), "the second host's orders were not all accepted once: " + result);
        }
        searchInVain(links);
    }

    private void searchInVain(final LinkFaults links) {
        final String leader = leader();
        final ActiveLinkFault fromAll = links.isolate(ClientHost.NAME);
        final ActiveLinkFault fromLeader = links.partition(List.of(ClientHost.NAME), List.of(leader));
        context.steady(LASTS_MS);
        fromAll.close();
        context.require(context.watch(() -> context.targets().leader().filter(site -> !site.name().equals(leader))
            .isPresent(), 2 * LASTS_MS), "the leader stayed although clients without a connection could not reach it");
        context.resolve(RunContext.BOUND_MS);
        fromLeader.close();
    }

    private void keepsLeader(final String when, final ActiveLinkFault cut) {
        final long epoch = context.targets().epoch();
        context.steady(LASTS_MS);
        cut.close();
        context.resolve(RunContext.BOUND_MS);
        // The second host needs time to reconnect.
        context.steady(LASTS_MS);
        context.require(context.targets().epoch() == epoch, "there was an election when " + when);
    }

    private String leader() {
        return context.targets().leader().orElseThrow().name();
    }
}
