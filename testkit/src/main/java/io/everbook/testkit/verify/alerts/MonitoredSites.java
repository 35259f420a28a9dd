package io.everbook.testkit.verify.alerts;

import io.everbook.api.Command;
import io.everbook.api.Explain;
import io.everbook.cli.admin.OperatorSession;
import io.everbook.client.ClientConfig;
import io.everbook.console.Console;
import io.everbook.engine.Genesis;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteGroup;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.client.Market;
import io.everbook.testkit.verify.history.HistoryWriter;
import org.agrona.CloseHelper;

import java.util.List;

/**
 * Site processes on the loopback interface under a generated order flow, for tests of monitoring.
 */
final class MonitoredSites implements AutoCloseable {
    private static final int RATE = 1_000;
    private static final long LOGON_MS = 20_000;

    final SiteGroup sites;
    private final Workspace workspace;
    private final Market market;
    private final ClientHost host;
    private final Clients clients;

    MonitoredSites(
        final List<String> names, final Market market, final RunComponents parts, final Workspace workspace) {
        this.workspace = workspace;
        this.market = market;
        sites = new SiteGroup(names, workspace, market.secrets(), parts, Hosts.LOOPBACK);
        host = new ClientHost(market, sites, Hosts.LOOPBACK, workspace, parts.opener());
        clients = new Clients(host, new HistoryWriter(workspace.history()), 1, RATE);
    }

    void start() {
        sites.start();
        clients.define();
        clients.awaitLoggedOn(LOGON_MS);
        clients.flow(true);
    }

    void administer(final Command<?> command) {
        clients.administer(command);
    }

    /** Logs on to another session of the operator's firm. */
    OperatorSession logOn(final int session) {
        return OperatorSession.open(new ClientConfig().members(sites.members()).session(session)
            .participant(Genesis.OPERATOR_PARTICIPANT).secret(market.secrets().get(Genesis.OPERATOR_PARTICIPANT)),
            new Explain().text("alert drill"));
    }

    Console console(final int port) {
        return Consoles.launch(sites, workspace, port);
    }

    SiteProcess leader() {
        Waiting.until(() -> {
            sites.askStates();
            return sites.leader().isPresent();
        }, LOGON_MS, () -> "a leader");
        return sites.leader().orElseThrow();
    }

    SiteProcess follower() {
        final SiteProcess leader = leader();
        return sites.sites().stream().filter(site -> site != leader).findFirst().orElseThrow();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(clients, sites, host);
    }
}
