package io.everbook.testkit.verify.simulation;

import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.GenerationState;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.Ports;
import io.everbook.site.protocol.ProtocolSettings;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.protocol.SiteProtocol;
import io.everbook.site.protocol.Trust;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One run of a site's process: the production state machine with simulated ports, and the status that it would report.
 */
final class SimulatedProcess implements Ports.Observer {
    final int id;
    final World world;
    final SimulatedMachine machine;
    final SimulatedDisk disk;
    final int startTick;
    final GenerationState shared = new GenerationState();
    final Peers peers = new Peers();
    final SimulatedLists lists;
    final SimulatedJournal journal;
    final SimulatedService service;
    final SimulatedClock clock;
    final RaftLog log;
    final MemoryChecks memory;
    final AdmissionChecks admission;
    final TakeoverChecks takeovers;
    final SiteProtocol protocol;
    /** How many steps it has taken. It takes one in each tick, unless it is stalled. */
    int steps;
    /** The sites that responded before its present step. */
    List<Beacon> respondingBefore;
    boolean hasVoted;
    String waitingFor = "";
    boolean isOutage;
    String fork = "";
    String notReady = "";

    /** What the site announced about its disk before its present step. */
    Trust trustBefore;
    private final int[] heardAt = new int[World.SITES];
    private History history;
    private boolean wasLeader;

    SimulatedProcess(final SimulatedMachine machine) {
        this.machine = machine;
        id = machine.id;
        world = machine.world;
        disk = machine.disk;
        startTick = world.tick;
        lists = new SimulatedLists(this);
        journal = new SimulatedJournal(this);
        service = new SimulatedService(this);
        clock = new SimulatedClock(machine);
        log = new RaftLog(this);
        memory = new MemoryChecks(this);
        admission = new AdmissionChecks(this);
        takeovers = new TakeoverChecks(this);
        protocol = new SiteProtocol(
            new ProtocolSettings(id, world.firstMembers, 0, List::of, machine.acceptsLostTail, false, true,
                disk.seededGeneration, toString()),
            new Ports(clock, disk, journal, log, lists, this), shared, peers, world.nowNs());
        history = shared.history();
        memory.onStarted();
    }

    void step() {
        steps++;
        world.network.deliver(id);
        log.step();
        journal.step();
        trustBefore = protocol.beacon().recovery().trust();
        respondingBefore = responding();
        takeovers.beforeStep();
        protocol.poll(world.nowNs());
        final List<Beacon> responding = responding();
        memory.afterStep(responding);
        admission.afterStep(responding);
        takeovers.afterStep();
        if (wasLeader != log.leads()) {
            wasLeader = log.leads();
            world.trace(() -> this + (wasLeader ? " leads" : " stops leading") + " at sequence " + disk.journal.length);
        }
        final Beacon beacon = protocol.beacon();
        final MemoryChecks.Truth truth = memory.truth();
        final long sentNs = world.nowNs();
        for (int other = 0; other < World.SITES; other++) {
            if (lists.reaches(other)
                && protocol.contacts(other, lists.current().ids().contains(other), world.nowNs())) {
                send(other, to -> to.onBeacon(beacon, truth, sentNs));
                final Peers.Received heard = peers.of(other);
                if (heard != null && heard.isRecent(world.nowNs()) && beacon.feeds(heard.beacon())) {
                    journal.feed(heard.beacon());
                }
            }
        }
    }

    void send(final int to, final Consumer<SimulatedProcess> message) {
        final SimulatedProcess receiver = world.machines.get(to).process;
        if (receiver != null) {
            world.network.send(id, to, () -> message.accept(receiver));
        }
    }

    List<Integer> members() {
        return shared.history().number() == 0 ? world.firstMembers : SiteIds.of(shared.generation().members());
    }

    /** The recent beacons of the sites with the same list and generation. */
    List<Beacon> responding() {
        final List<Beacon> beacons = new ArrayList<>();
        for (int other = 0; other < World.SITES; other++) {
            final Peers.Received peer = peers.of(other);
            if (peer != null && peer.isRecent(world.nowNs()) && peer.beacon().isOf(shared.history())) {
                beacons.add(peer.beacon());
            }
        }
        return beacons;
    }

    int stepsSince(final Peers.Received heard) {
        return steps - heardAt[heard.beacon().site()];
    }

    /** Lets the checks see the decisions that a site stores. */
    void beforeWrite(final String name, final String text) {
        if (name.equals("incomplete") && text.isEmpty()) {
            admission.onTrusted();
        } else if (name.equals("history")) {
            takeovers.onStoring(History.parse(name, text));
        } else if (name.startsWith("promotion-") && text.contains("planned=false")) {
            takeovers.onFounding(text.contains("forced=true"), !text.contains("reason=" + Operator.MANDATE.reason()));
        }
    }

    /** The newest safe mark that the sites of its generation last announced to it. */
    long heardSafe() {
        return responding().stream().mapToLong(peer -> peer.position().safe().sequence()).max().orElse(0);
    }

    boolean isServing() {
        return log.leads() && shared.isOpen();
    }

    @Override
    public void onTransition(final SiteProtocol.State from, final SiteProtocol.State to, final String reason) {
        notReady = "";
        world.coverage.onTransition(from, to);
        world.trace(() -> this + " " + from + " -> " + to + " at sequence " + disk.journal.length + ": " + reason);
        hasVoted |= from.votes();
        if (to == SiteProtocol.State.SUPERSEDED && protocol != null && !from.isFinal()) {
            takeovers.onSuperseded();
        }
        if (to == SiteProtocol.State.HANDING_OVER || to == SiteProtocol.State.ABSTAINING) {
            world.changing = machine;
        }
    }

    @Override
    public void onEvent(final String text) {
        world.trace(() -> this + " " + text);
        if (shared.history().number() != history.number()) {
            world.checks.onGeneration(this, history);
            history = shared.history();
            memory.onGeneration();
            admission.onGeneration();
            takeovers.onGeneration();
            world.changing = machine;
        }
    }

    @Override
    public void onWaiting(final String what, final boolean mayOverride) {
        waitingFor = what;
        isOutage = mayOverride && !what.isEmpty();
    }

    @Override
    public void onFork(final String description) {
        fork = description;
        if (!fork.isEmpty()) {
            world.coverage.onOutcome("fork-reported");
            world.trace(() -> this + " FORK: " + description);
        }
    }

    @Override
    public void onCopying(final int source, final Beacon furthest, final boolean isCaughtUp, final String why) {
        notReady = why;
    }

    String status() {
        return this + " " + shared.state() + " generation " + shared.history().number() + " " + members() + " of "
            + lists.current().ids() + " sequence " + disk.journal.length + " " + waitingFor + notReady + " " + fork;
    }

    @Override
    public String toString() {
        return "site" + id;
    }

    private void onBeacon(final Beacon beacon, final MemoryChecks.Truth truth, final long sentNs) {
        final boolean isSameList = beacon.list().matches(lists.current().version());
        if (!isSameList) {
            lists.offer(beacon.list());
        }
        final boolean isListed = isSameList && lists.knows(beacon.site());
        if (isListed) {
            memory.onBeacon(beacon, truth);
            heardAt[beacon.site()] = steps;
        }
        takeovers.onBeacon(beacon);
        peers.put(beacon, isListed, sentNs, sentNs, world.nowNs());
    }
}
