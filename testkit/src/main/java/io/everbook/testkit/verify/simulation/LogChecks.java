package io.everbook.testkit.verify.simulation;

import io.everbook.client.history.Lineage;
import io.everbook.site.protocol.Peers;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Checks the consensus logs against the simulated disks and the true time. */
final class LogChecks {
    private static final Comparator<Chain<LogEntry>> RANK =
        Comparator.<Chain<LogEntry>>comparingInt(log -> log.last.term).thenComparingInt(log -> log.length);
    /** Longer than a packet can be delayed. */
    private static final long CLOCK_TOLERANCE_NS = TimeUnit.SECONDS.toNanos(2);

    private final World world;
    private final Map<Lineage.Link, Chain<LogEntry>> committed = new HashMap<>();
    private final Set<Integer> wrongClocks = new HashSet<>();
    private final Map<Lineage.Link, Integer> voters = new HashMap<>();
    private boolean isTimeUnprotected;
    private boolean isUnique = true;

    LogChecks(final World world) {
        this.world = world;
    }

    void onWrongClock(final SimulatedMachine machine) {
        wrongClocks.add(machine.id);
        isTimeUnprotected |= wrongClocks.size() > 1;
    }

    /** The committed log of each generation. */
    Map<Lineage.Link, Chain<LogEntry>> committed() {
        return Map.copyOf(committed);
    }

    /** Whether each generation has had only one log. A new exchange begins a second one for the first generation. */
    boolean isUnique() {
        return isUnique;
    }

    boolean hasVoted(final int site, final Lineage.Link generation) {
        return (voters.getOrDefault(generation, 0) >> site & 1) != 0;
    }

    void onCommit(final SimulatedProcess leader, final Chain<LogEntry> log) {
        committed.merge(leader.shared.history().lineage().head(), log, (a, b) -> a.length > b.length ? a : b);
        requireSafe(leader, log);
    }

    /** A site has been admitted to its log. Members without any log of the first generation begin a new exchange. */
    void onVoting(final SimulatedProcess site) {
        final Lineage.Link generation = site.shared.history().lineage().head();
        site.machine.hasForgotten = false;
        voters.merge(generation, 1 << site.id, (a, b) -> a | b);
        isTimeUnprotected |= wrongClocks.contains(site.id) && IntStream.range(0, World.SITES).mapToObj(site.peers::of)
            .noneMatch(this::isRecent);
        if (generation.generation() == 0 && !world.hasFirstLog()) {
            isUnique &= committed.remove(generation) == null;
        }
        requireSafe(site, committed.getOrDefault(generation, LogEntry.EMPTY_LOG));
    }

    void onApplying(final SimulatedProcess site, final LogEntry entry, final int members) {
        world.checks.require(Violation.Check.ONLY_COMMITTED, Integer.bitCount(entry.holders) > members / 2,
            () -> site + " applies log entry " + entry.position + ", which no majority has stored");
        world.checks.require(Violation.Check.LOG_TIME,
            isTimeUnprotected || entry.timeNs < world.wallNs() + CLOCK_TOLERANCE_NS,
            () -> "log entry " + entry.position + " is ahead of the true time, by the clock of " + wrongClocks);
    }

    /** No member that lacks a committed entry may be able to win the votes of a majority. */
    private void requireSafe(final SimulatedProcess site, final Chain<LogEntry> log) {
        final int generation = site.shared.history().number();
        final List<Integer> members = site.members();
        final List<Chain<LogEntry>> logs = members.stream().map(world.machines::get)
            .filter(each -> !each.hasForgotten && each.disk.logGeneration() <= generation)
            .map(each -> each.disk.logGeneration() == generation ? each.disk.log : LogEntry.EMPTY_LOG).toList();
        for (final Chain<LogEntry> candidate : logs) {
            world.checks.require(Violation.Check.ONLY_COMMITTED, candidate.prefix(log.length).last == log.last
                || logs.stream().filter(voter -> RANK.compare(voter, candidate) <= 0).count() <= members.size() / 2,
                () -> "after a step of " + site + ", a member could be elected that lacks the committed log entry "
                    + log.length);
        }
    }

    private boolean isRecent(final Peers.Received peer) {
        return peer != null && peer.isRecent(world.nowNs());
    }
}
