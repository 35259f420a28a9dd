package io.everbook.testkit.demo;

import io.aeron.cluster.RecordingLog;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.flow.GeneratedFlow;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.SiteState;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.client.Market;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * What follows when a site's links are cut for a while and come back: three sites and the traders, each on a host of
 * its own.
 */
final class PartitionHealRun implements AutoCloseable {
    private static final int RATE = 1_000;
    private static final long BEFORE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long FLOW_MS = 30_000;
    private static final long WARM_MS = 8_000;
    private static final long STEADY_MS = 2_000;
    private static final long WATCHED_MS = 2_500;
    private static final long REJOIN_MS = 10_000;
    private static final long SNAPSHOT_MS = 4_000;
    private static final long OVERSTAY_MS = 60_000;

    private final Set<Long> leaders = new HashSet<>();
    private final Workspace workspace;
    private final VirtualNetwork network;
    private final Rig sites;
    private final Clients clients;

    /**
     * Starts the sites and the flow.
     *
     * @param directory for their files.
     * @param settings  of every site, as in its properties file.
     */
    PartitionHealRun(final Path directory, final Map<String, String> settings) {
        workspace = new Workspace("heal", directory);
        final List<String> hosts = new ArrayList<>(DemoConfig.SITES);
        hosts.add(ClientHost.NAME);
        network = VirtualNetwork.create(hosts, 1);
        final Market market = Market.orderly(1, session -> new GeneratedFlow(1, session));
        sites = new Rig(DemoConfig.SITES, workspace, market.secrets(), RunComponents.real().with(settings), network);
        clients = new Clients(sites, market, 1, RATE);
        sites.start();
        clients.define();
        clients.flow(true);
        Waiting.until(() -> clients.answered() > RATE, FLOW_MS, () -> "the flow; see " + workspace.logs());
        Waiting.holds(() -> false, WARM_MS);
    }

    /**
     * One heal.
     *
     * @param led        whether it was the leader that was cut off.
     * @param cutMs      for how long.
     * @param gapMs      the longest silence that began while it was.
     * @param outages    how many leaders more than were needed: 0 is right.
     * @param silenceMs  the longest silence that began after the heal.
     * @param rejoinedMs how long the healed site took to follow.
     */
    record Heal(boolean led, long cutMs, long gapMs, int outages, long silenceMs, long rejoinedMs) {
    }

    Heal heal(final boolean leads, final long cutMs) {
        Waiting.holds(() -> false, STEADY_MS);
        final SiteProcess leader = sites.currentLeader().orElseThrow();
        final SiteProcess site = leads ? leader : anyBut(leader);
        final long epoch = leader.state().epoch();
        final long cutNs = System.nanoTime();
        final ActiveLinkFault cut = network.faults().isolate(site.name());
        leaders.clear();
        watch(() -> false, cutMs);
        final long healedNs = System.nanoTime();
        cut.close();
        watch(() -> site.state().epoch() >= others(site) && "FOLLOWER".equals(site.state().role()), REJOIN_MS);
        final long rejoinedNs = System.nanoTime();
        watch(() -> false, WATCHED_MS);
        leaders.remove(epoch);
        return new Heal(leads, cutMs, longest(cutNs - BEFORE_NS, healedNs),
            Math.max(0, leaders.size() - (leads ? 1 : 0)), longest(healedNs, System.nanoTime()),
            TimeUnit.NANOSECONDS.toMillis(rejoinedNs - healedNs));
    }

    /**
     * Cuts a follower off until the others have deleted what it lacks of the log, gives it its links back, and waits
     * until its process has ended.
     *
     * @return what it said on its error output.
     */
    String overstay() throws IOException {
        final SiteProcess leader = sites.currentLeader().orElseThrow();
        final SiteProcess site = anyBut(leader);
        try (ActiveLinkFault cut = network.faults().isolate(site.name())) {
            final List<Path> log = logFiles(leader);
            Waiting.until(() -> sites.snapshot(leader)
                && Waiting.holds(() -> log.stream().noneMatch(Files::exists), SNAPSHOT_MS), OVERSTAY_MS,
                () -> leader.name() + " to delete " + log + " while " + cut);
        }
        Waiting.until(() -> !site.isAlive(), REJOIN_MS, () -> site.name() + " to end; see " + workspace.logs());
        return Files.readString(workspace.logs().resolve(site.name() + ".err"));
    }

    private SiteProcess anyBut(final SiteProcess leader) {
        return sites.sites().stream().filter(other -> other != leader).findFirst().orElseThrow();
    }

    private List<Path> logFiles(final SiteProcess site) throws IOException {
        try (RecordingLog log = new RecordingLog(workspace.site(site.name()).resolve("cluster").toFile(), false);
            Stream<Path> files = Files.list(workspace.site(site.name()).resolve("archive"))) {
            final String segment = log.findLastTermRecordingId() + "-";
            return files.filter(file -> file.getFileName().toString().startsWith(segment)).toList();
        }
    }

    @Override
    public void close() {
        clients.close();
        sites.close();
        network.close();
        workspace.removeMemory();
    }

    private void watch(final BooleanSupplier until, final long timeoutMs) {
        Waiting.holds(() -> {
            sites.sites().stream().map(SiteProcess::state).filter(SiteState::isLeader)
                .forEach(state -> leaders.add(state.epoch()));
            return until.getAsBoolean();
        }, timeoutMs);
    }

    private long others(final SiteProcess cut) {
        return sites.sites().stream().filter(site -> site != cut).mapToLong(site -> site.state().epoch()).max()
            .orElse(0);
    }

    /** The longest silence that began in that time, in milliseconds. */
    private long longest(final long fromNs, final long toNs) {
        return clients.outages().stream().filter(silence -> silence.fromNs() >= fromNs && silence.fromNs() < toNs)
            .mapToLong(silence -> TimeUnit.NANOSECONDS.toMillis(silence.lengthNs())).max().orElse(0);
    }
}
