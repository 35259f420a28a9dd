package io.everbook.testkit.bench.cluster;

import io.aeron.Aeron;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.Command;
import io.everbook.api.EverbookException;
import io.everbook.api.Explain;
import io.everbook.cli.admin.OperatorSession;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientCounter;
import io.everbook.engine.Genesis;
import io.everbook.protocol.Reason;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteStatuses;
import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.process.ControlledSite;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Three real sites as they run in production: at their build's newest logic version, and past their first snapshot.
 * Real clients send the generated flow.
 */
final class ExchangeCluster extends MeasuredCluster {
    private static final long TIMEOUT_MS = 20_000;
    private static final int MAX_SNAPSHOTS = 8;
    private final List<Command<?>> definitions = new ArrayList<>(Script.definitions());
    private final int clientMtu;
    private int logicVersion;

    ExchangeCluster(final ReplicationSettings settings, final Aeron aeron) {
        this(settings, aeron, RunComponents.measuredSiteJava(), settings.clientMtu());
    }

    ExchangeCluster(final ReplicationSettings settings, final Aeron aeron, final JavaCommand build, final int mtu) {
        super(settings, aeron, build, ControlledSite.class.getName());
        clientMtu = mtu;
    }

    ExchangeCluster alsoDefine(final Command<?> command) {
        definitions.add(command);
        return this;
    }

    @Override
    void prepare(final Rig sites) {
        final SiteConfig config = sites.config(sites.sites().get(0).name());
        final PeerStatus status =
            statuses(config).findAny().orElseThrow(() -> new EverbookException("no site reported its status"));
        try (OperatorSession operator = OperatorSession.open(
            client(sites, Genesis.OPERATOR_PARTICIPANT, Genesis.OPERATOR_SESSION), new Explain().text("benchmark"))) {
            final String pinned = settings.sites().get(ReplicationSettings.LOGIC_VERSION);
            final int wanted = pinned == null ? status.maxLogicVersion() : Integer.parseInt(pinned);
            for (logicVersion = status.logicVersion(); logicVersion < wanted; logicVersion++) {
                execute(operator, new ChangeLogicVersion().logicVersion(logicVersion + 1));
            }
            for (final Reason outcome : operator.sendAll(definitions)) {
                if (outcome != Reason.NONE) {
                    throw new EverbookException("the sites rejected a definition of the benchmark: " + outcome);
                }
            }
        }
        // Released sites that have only just started may not yet have agreed on the one that writes the snapshots.
        int snapshots = 0;
        do {
            if (sites.currentLeader().filter(sites::snapshot).isEmpty()) {
                throw new ElectionException("no leader took the first snapshot");
            }
        } while (++snapshots < MAX_SNAPSHOTS
            && statuses(config).mapToLong(site -> site.figures().getOrDefault("snapshotEngine", 0L)).sum() > 1);
    }

    private static Stream<PeerStatus> statuses(final SiteConfig config) {
        return SiteStatuses.ask(config, config.host(), TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS)).values().stream();
    }

    /** A logic version is rejected until every site has reported that it supports it. */
    private static void execute(final OperatorSession operator, final Command<?> command) {
        Waiting.until(() -> operator.send(command) == Reason.NONE, TIMEOUT_MS,
            () -> "the sites to accept " + command.getClass().getSimpleName());
    }

    @Override
    LoadSession open(final Rig sites, final int index) {
        return new ExchangeSession(client(sites, Script.TRADERS, Script.session(index)).aeron(aeron).mtu(clientMtu),
            Script.flow(index)::next, partOfTheFlow -> { });
    }

    private static ClientConfig client(final Rig sites, final int participant, final int session) {
        return new ClientConfig().members(sites.members()).participant(participant).session(session).secret(SECRET);
    }

    @Override
    double withReaders(final LoadClient client, final Rig sites) {
        try (JournalReaderProcesses readers = new JournalReaderProcesses(sites.sites(), sites.workspace())) {
            client.withoutLoad(Executors.callable(readers::awaitStarted));
            final double throughput = variant(client);
            client.withoutLoad(Executors.callable(readers::awaitCaughtUp));
            return throughput;
        }
    }

    @Override
    Map<String, Object> workload(final LoadClient client) {
        final double events = client.counter(ClientCounter.EVENTS_DELIVERED);
        return new TreeMap<>(Map.of(
            "logicVersion", logicVersion,
            "eventsPerCommand", Timed.rounded(events / Math.max(1, client.answered())),
            "eventsReplayed", client.counter(ClientCounter.EVENTS_REPLAYED),
            "commandsResent", client.counter(ClientCounter.RESENDS)));
    }
}
