package io.everbook.testkit.verify.fault;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.EverbookException;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.SystemCommand;
import io.everbook.cli.tunnel.NetworkCommand;
import io.everbook.site.access.SavedText;
import io.everbook.testkit.fault.disk.LoopDisk;
import io.everbook.testkit.fault.input.MalformedMessages;
import io.everbook.testkit.fault.input.UnauthenticatedSender;
import io.everbook.testkit.fault.network.LinkFaults;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.CpuShares;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.client.Clients;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives faults access to the sites, files, network links and clients of a run. Used only by the thread that runs the
 * fault schedule.
 */
public final class FaultTargets implements AutoCloseable {
    private static final long COMMAND_MS = 90_000;

    private final ExecutorService snapshots = Executors.newSingleThreadExecutor(task -> {
        final Thread thread = new Thread(task, "snapshots");
        thread.setDaemon(true);
        return thread;
    });
    private final Set<String> meantToBeDown = new TreeSet<>();
    private final ElectionSteps electionSteps = new ElectionSteps();
    private final Rig sites;
    private final SiteRoles roles;
    private final LinkFaults links;
    private final Clients clients;
    private final Workspace workspace;
    private final Map<String, LoopDisk> disks;
    private final CpuShares cpuShares;
    private Future<?> snapshot;
    private SiteProcess lastLeader;
    private int snapshotsTaken;

    /**
     * Collects the targets of a run.
     *
     * @param links the links of the network that the sites are on.
     */
    public FaultTargets(final Rig sites, final LinkFaults links, final Clients clients, final Workspace workspace,
        final Map<String, LoopDisk> disks, final CpuShares cpuShares) {
        this.sites = sites;
        this.roles = new SiteRoles(sites.sites());
        this.links = links;
        this.clients = clients;
        this.workspace = workspace;
        this.disks = disks;
        this.cpuShares = cpuShares;
        sites().stream().map(SiteProcess::name).filter(Rig::isSpare).forEach(meantToBeDown::add);
    }

    /** {@return the links between the hosts} */
    public LinkFaults links() {
        return links;
    }

    /** {@return the steps at which elections were interrupted} */
    public ElectionSteps electionSteps() {
        return electionSteps;
    }

    /** {@return which sites vote} */
    public SiteRoles roles() {
        return roles;
    }

    Clients clients() {
        return clients;
    }

    /** {@return where the run's files are} */
    public Workspace workspace() {
        return workspace;
    }

    CpuShares processors() {
        return cpuShares;
    }

    /**
     * All sites.
     *
     * @return the sites, ordered by member id.
     */
    public List<SiteProcess> sites() {
        return sites.sites();
    }

    /** Asks every site for its state. */
    public void askStates() {
        sites.askStates();
    }

    /** {@return the running site that reports being the leader, if there is one} */
    public Optional<SiteProcess> leader() {
        final Optional<SiteProcess> leader = sites.currentLeader();
        lastLeader = leader.orElse(lastLeader);
        return leader;
    }

    /** The newest epoch that a site knows; every election begins one. */
    public long epoch() {
        return sites().stream().mapToLong(site -> site.state().epoch()).max().orElseThrow();
    }

    /** Routes all further traffic of sites and clients through WireGuard tunnels. */
    public void raiseTunnels() {
        links.tunnels().raise();
    }

    /**
     * Installs the firewalls that {@code everbook network} generates. The tunnels must already exist. Client ports stay
     * open to all addresses.
     */
    public void raiseFirewalls() {
        final Path files = workspace.disk().resolve("network");
        final List<String> words = new ArrayList<>(List.of("--to", files.toString(), "--allow",
            VirtualNetwork.ADDRESSES, "--config", workspace.configuration(sites().get(0).name()).toString()));
        sites().forEach(site -> words.add("--endpoint=" + site.name() + "=" + attackerAddress(site.name()) + ":51820"));
        new CommandLine(new NetworkCommand()).setOut(new PrintWriter(Writer.nullWriter()))
            .execute(words.toArray(String[]::new));
        sites().forEach(site -> links.tunnels().guard(
            site.name(), SavedText.read("the firewall", files.resolve(site.name()).resolve("everbook.nft"))));
    }

    /**
     * Starts an {@link UnauthenticatedSender} outside the tunnels.
     *
     * @param more the arguments that follow the addresses.
     * @param lines receives the sender's output.
     */
    public ChildProcess startAttacker(final List<String> more, final Consumer<String> lines) {
        final List<String> command = new ArrayList<>(new JavaCommand().flag("-Xmx128m").flag("-XX:+UseSerialGC")
            .flag("-XX:TieredStopAtLevel=1").of(UnauthenticatedSender.class.getName(), members(),
                workspace.shm().resolve("stranger").toString(), sites.hosts().address(VirtualNetwork.OUTSIDE),
                attackerAddress(VirtualNetwork.OUTSIDE)));
        command.addAll(more);
        return ChildProcess.start(
            "stranger", sites.hosts().inside(VirtualNetwork.OUTSIDE, command), workspace.logs(), lines);
    }

    /**
     * Runs a command of the launcher with {@code --json}, as an operator does.
     *
     * @param words the program arguments.
     * @return the last output line once the command has exited, or an empty object if it is not JSON.
     */
    public CompletableFuture<JsonObject> everbook(final String host, final List<String> words) {
        final List<String> command = new ArrayList<>(List.of("nice", "-n", "5"));
        command.addAll(RunComponents.siteJava().of(Everbook.class.getName()));
        command.addAll(words);
        command.add("--json");
        final AtomicReference<String> last = new AtomicReference<>("");
        final ChildProcess operator =
            ChildProcess.start("operator", sites.hosts().inside(host, command), workspace.logs(), last::set);
        return CompletableFuture.supplyAsync(() -> {
            operator.awaitExit(COMMAND_MS);
            operator.kill();
            return last.get().startsWith("{") ? JsonParser.parseString(last.get()).getAsJsonObject() : new JsonObject();
        }, task -> new Thread(task, "operator").start());
    }

    public String address(final String host) {
        return sites.hosts().address(host);
    }

    /**
     * Sends malformed messages from the client host to all ports of a site. The sender uses only spare CPU time,
     * because a real one would have its own machine.
     *
     * @param perSecond the rate for each port.
     * @return the sender's process, which exits after that duration.
     */
    public Process flood(final SiteProcess site, final int seconds, final int perSecond) {
        final List<String> command = new ArrayList<>(List.of("chrt", "--idle", "0"));
        command.addAll(RunComponents.siteJava().of(MalformedMessages.class.getName(),
            addresses(), Integer.toString(site.member()), attackerAddress(ClientHost.NAME), "1",
            Integer.toString(seconds * perSecond), Integer.toString(perSecond)));
        return run(ClientHost.NAME, command);
    }

    /**
     * Runs a command of the launcher on a site's machine, with that site's configuration.
     *
     * @param line the command and its options, separated by spaces.
     * @return its report.
     */
    public CompletableFuture<JsonObject> type(final SiteProcess at, final String line) {
        return everbook(at.name(), Stream.concat(Stream.of(line.split(" ")),
            Stream.of("--config", workspace.configuration(at.name()).toString())).toList());
    }

    /**
     * Edits a site's configuration file.
     *
     * @param change applied to its properties.
     */
    public void edit(final SiteProcess site, final Consumer<Properties> change) {
        final Path file = workspace.configuration(site.name());
        final Properties properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
            change.accept(properties);
            final StringWriter text = new StringWriter();
            properties.store(text, null);
            Files.writeString(file, text.toString());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot change " + file, e);
        }
    }

    /** Releases the memory of deleted files, since the images of the disks are in memory. */
    public void trimDisks() {
        disks.values().forEach(LoopDisk::trim);
    }

    /** Kills a site and deletes its directory. */
    void wipe(final SiteProcess site) {
        mayEnd(site);
        site.kill();
        Workspace.remove(workspace.site(site.name()));
    }

    /** The addresses of the members and the standbys. */
    String addresses() {
        return members() + ";" + sites.standbys();
    }

    LoopDisk disk(final SiteProcess site) {
        return disks.get(site.name());
    }

    /** Returns the disk that holds a site's journal. */
    LoopDisk journalDisk(final SiteProcess site) {
        return disks.values().stream().filter(disk -> disk.directory().equals(workspace.journal(site.name())))
            .findAny().orElse(disk(site));
    }

    int firstPort(final SiteProcess site) {
        return sites.firstPort(site);
    }

    /** Seeds a site whose files are lost or unusable from the leader. */
    void startFromLeader(final SiteProcess site) {
        wipe(site);
        leader().ifPresent(leader -> site.startFrom(leader.name()));
    }

    /** The {@code cluster.members} setting. */
    String members() {
        return sites.members();
    }

    String attackerAddress(final String host) {
        return sites.hosts().attackerAddress(host);
    }

    /** Starts a program on a host; what it prints is not kept. */
    Process run(final String host, final List<String> command) {
        try {
            return new ProcessBuilder(sites.hosts().inside(host, command)).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        } catch (final IOException e) {
            throw new EverbookException("cannot run " + command.get(0) + " on " + host, e);
        }
    }

    /** The sites may begin a switchover at any moment. A fault then strikes the leader that is handing over. */
    SiteProcess leaderNow() {
        return leader().or(() -> Optional.ofNullable(lastLeader).filter(SiteProcess::isAlive))
            .orElseThrow(() -> new EverbookException("cannot inject the fault: there is no leader"));
    }

    SiteProcess followerNow(final SplittableRandom random) {
        final SiteProcess leader = leaderNow();
        final List<SiteProcess> followers = roles.members().stream().filter(site -> site != leader).toList();
        return followers.get(random.nextInt(followers.size()));
    }

    List<String> othersOf(final SiteProcess site) {
        return sites().stream().filter(other -> other != site).map(SiteProcess::name).toList();
    }

    /** Kills a site outright. */
    public void kill(final SiteProcess site) {
        meantToBeDown.add(site.name());
        site.killNow();
    }

    /**
     * Starts a site on its files.
     *
     * @param site the site that is killed first, if it runs.
     */
    public void start(final SiteProcess site) {
        start(site, 0);
    }

    void start(final SiteProcess site, final long clockOffsetMs) {
        site.kill();
        site.start(clockOffsetMs);
        meantToBeDown.remove(site.name());
    }

    /** Allows a site to exit without failing the run. */
    public void mayEnd(final SiteProcess site) {
        meantToBeDown.add(site.name());
    }

    /** Makes an exit of the site fail the run again. */
    void mustRun(final SiteProcess site) {
        meantToBeDown.remove(site.name());
    }

    /**
     * Sends a signal.
     *
     * @param name the signal, such as STOP.
     */
    public void signal(final SiteProcess site, final String name) {
        SystemCommand.succeeds("kill", "-" + name, Long.toString(site.pid()));
    }

    /**
     * Raises a site's priority so that it never waits for a CPU, until {@link #giveWay} or its exit.
     *
     * @return false if this process may not grant that.
     */
    public boolean goFirst(final SiteProcess site) {
        return SystemCommand.succeeds("chrt", "--all-tasks", "--fifo", "--pid", "1", Long.toString(site.pid()));
    }

    /** Runs a site at idle priority until it exits. */
    public void giveWay(final SiteProcess site) {
        SystemCommand.run("chrt", "--all-tasks", "--idle", "--pid", "0", Long.toString(site.pid()));
    }

    /** {@return the names of the sites that exited unexpectedly} */
    public List<String> deadUnasked() {
        return sites().stream().filter(site -> !site.isAlive() && !meantToBeDown.contains(site.name()))
            .map(SiteProcess::name).toList();
    }

    /** Requests a snapshot on all sites unless one is in progress. A snapshot that fails is not counted. */
    public void snapshot() {
        if (snapshot == null || snapshot.isDone()) {
            leader().ifPresent(leader -> snapshot = snapshots.submit(() -> take(leader)));
        }
    }

    /** How many snapshots were taken. */
    public int snapshotsTaken() {
        return snapshotsTaken;
    }

    private void take(final SiteProcess leader) {
        snapshotsTaken += sites.snapshot(leader) ? 1 : 0;
    }

    @Override
    public void close() {
        snapshots.shutdownNow();
    }
}
