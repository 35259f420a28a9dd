package io.everbook.testkit.verify.simulation;

import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.SafeMarkCommand;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.Ports;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The model of the consensus log, which follows the steps of Aeron's election with a site's guards. A new leader has
 * its log copied, commits it, and appends its term's first entry only when a majority has stored the term. The log
 * trusts its disk, followers learn of a commit later than the leader, and generations are kept apart only by their
 * numbers.
 */
final class RaftLog implements Ports.Log {
    private static final int TIMEOUT_TICKS = 4;
    private static final int RESEND_TICKS = 10;

    private final SimulatedProcess site;
    private final World world;
    private final SimulatedDisk disk;
    private final int[] matched = new int[World.SITES];
    private final int[] answeredAt = new int[World.SITES];
    private List<Integer> members = List.of();
    private int generation = Beacon.NONE;
    private int leader = Beacon.NONE;
    private int preVotes;
    private int votes;
    private int committed;
    private int committedTerm;
    private int applied;
    private int deadline;
    private int deferredUntil;
    private Ports.Candidacy candidacy = Ports.Candidacy.IN_TURN;
    private boolean isCaughtUp;
    private int proposedAt = -RESEND_TICKS;

    RaftLog(final SimulatedProcess site) {
        this.site = site;
        world = site.world;
        disk = site.disk;
    }

    void step() {
        if (generation == Beacon.NONE) {
            return;
        }
        if (leader == site.id) {
            lead();
        } else if (world.tick >= deadline) {
            canvass();
        }
        if (applied < committed && !site.machine.isJournalStalled()) {
            for (final LogEntry entry : disk.log.prefix(committed).after(applied)) {
                world.logs.onApplying(site, entry, members.size());
                site.service.apply(entry);
            }
            applied = committed;
            isCaughtUp |= leader() != Beacon.NONE;
        }
    }

    Ports.Candidacy candidacy() {
        return candidacy;
    }

    boolean leads() {
        return leader() == site.id;
    }

    void append(final LogEntry.Kind kind, final long source, final byte[] message) {
        if (leader == site.id && disk.log.last.term == disk.term && disk.log.last.kind != LogEntry.Kind.STORED_TERM) {
            write(kind, source, message);
        }
    }

    @Override
    public void open() {
        site.machine.crashPoint();
    }

    @Override
    public LogPosition end() {
        return leader == Beacon.NONE ? new LogPosition(disk.log.last.term, disk.log.length) : LogPosition.UNBOUNDED;
    }

    @Override
    public boolean isCompatible(final Runnable beforeSeeding) {
        return true;
    }

    @Override
    public void vote() {
        site.admission.onAdmitted();
        found();
    }

    @Override
    public void found() {
        site.machine.crashPoint();
        site.admission.onVoting();
        site.journal.rewindTo(site.shared.generation());
        disk.onVoting();
        world.logs.onVoting(site);
        generation = site.shared.generation().number();
        members = site.members();
        deadline = world.tick + world.random.nextInt(TIMEOUT_TICKS);
    }

    @Override
    public void close() {
        site.machine.crashPoint();
        generation = Beacon.NONE;
        stepDown();
        committed = 0;
        committedTerm = 0;
        applied = 0;
        candidacy = Ports.Candidacy.IN_TURN;
        isCaughtUp = false;
    }

    @Override
    public int leader() {
        return committedTerm == disk.term ? leader : Beacon.NONE;
    }

    @Override
    public boolean isCaughtUp() {
        return isCaughtUp;
    }

    @Override
    public LogPosition committed() {
        return new LogPosition(leader() == Beacon.NONE ? 0 : committedTerm, committed);
    }

    @Override
    public void stand(final Ports.Candidacy next) {
        candidacy = next;
    }

    /** As on real sites, a decree goes to whichever of the members leads, in whatever generation that is. */
    @Override
    public void propose(final ControlCommand decree, final boolean isLeaderKnown) {
        if (decree == null) {
            proposedAt = -RESEND_TICKS;
        } else if (isLeaderKnown && world.tick - proposedAt >= RESEND_TICKS) {
            proposedAt = world.tick;
            site.memory.onProposed(decree);
            site.takeovers.onProposed(decree);
            final byte[] command =
                decree.command(SimulatedService.PARTITION, site.shared.generation().number(), site.id).byteArray();
            site.members().forEach(id -> site.send(id, to -> to.log.append(LogEntry.Kind.DECREE, 0, command)));
        }
    }

    @Override
    public void mark(final SafeMarkCommand mark) {
        final byte[] command = mark.command(SimulatedService.PARTITION).byteArray();
        site.takeovers.onMark(mark);
        world.money.marks.onSubmitted(site, command);
        site.send(site.id, to -> to.log.append(LogEntry.Kind.DECREE, 0, command));
    }

    private void canvass() {
        deferredUntil = leader == Beacon.NONE ? deferredUntil : world.tick + 3 * TIMEOUT_TICKS;
        stepDown();
        restartTimer();
        if (candidacy == Ports.Candidacy.IN_TURN || candidacy == Ports.Candidacy.LAST && world.tick >= deferredUntil) {
            final Chain<LogEntry> log = disk.log;
            preVotes = 1 << site.id;
            members.forEach(id -> send(id, voter -> {
                if (voter.leader == Beacon.NONE && voter.isNotAheadOf(log)) {
                    final int term = voter.disk.term;
                    voter.send(site.id, candidate -> candidate.onPreVote(id, term));
                }
            }));
        }
    }

    private void onPreVote(final int from, final int voterTerm) {
        preVotes |= preVotes == 0 ? 0 : 1 << from;
        if (isMajority(Integer.bitCount(preVotes)) && candidacy != Ports.Candidacy.NEVER) {
            enterTerm(Math.max(disk.term, voterTerm) + 1);
            disk.votedFor = site.id;
            votes = 1 << site.id;
            Arrays.fill(matched, 0);
            restartTimer();
            final int term = disk.term;
            final Chain<LogEntry> log = disk.log;
            members.forEach(id -> send(id, voter -> voter.onVoteRequest(site.id, term, log)));
        }
    }

    private void onVoteRequest(final int from, final int term, final Chain<LogEntry> log) {
        enterTerm(term);
        if (term == disk.term && (disk.votedFor == Beacon.NONE || disk.votedFor == from) && isNotAheadOf(log)) {
            disk.votedFor = from;
            restartTimer();
            final int length = disk.log.length;
            send(from, candidate -> candidate.onVote(site.id, term, length));
        }
    }

    private void onVote(final int from, final int term, final int length) {
        if (votes != 0 && term == disk.term) {
            votes |= 1 << from;
            matched[from] = world.bug == InjectedBug.STALE_TAIL_COUNTED ? length : 0;
            if (isMajority(Integer.bitCount(votes))) {
                votes = 0;
                leader = site.id;
                Arrays.fill(answeredAt, world.tick);
                if (world.bug != InjectedBug.COMMIT_BEFORE_TERM) {
                    write(LogEntry.Kind.STORED_TERM, site.id, null);
                }
                world.faults.onElected(site.machine);
            }
        }
    }

    private void lead() {
        if (committed == disk.log.length && disk.log.last.term != disk.term) {
            write(LogEntry.Kind.STORED_TERM, site.id, null);
        } else if (committed == disk.log.length && disk.log.last.kind == LogEntry.Kind.STORED_TERM) {
            write(LogEntry.Kind.TERM, site.id, null);
        }
        matched[site.id] = disk.log.length;
        answeredAt[site.id] = world.tick;
        if (!isMajority(countAtLeast(answeredAt, world.tick - 2 * TIMEOUT_TICKS))) {
            stepDown();
            return;
        }
        final int term = disk.term;
        final Chain<LogEntry> log = disk.log;
        final int known = committed;
        for (final int id : members) {
            if (id != site.id) {
                send(id, follower -> follower.onAppend(site.id, term, log, known));
            }
            if (matched[id] > committed && isMajority(countAtLeast(matched, matched[id]))
                && (log.prefix(matched[id]).last.term == term || log.last.term != term)) {
                commit(Math.min(log.length, matched[id]));
                world.logs.onCommit(site, log.prefix(committed));
            }
        }
    }

    private void write(final LogEntry.Kind kind, final long source, final byte[] message) {
        store(disk.log.append(new LogEntry(disk.log.length + 1, disk.term, site.clock.logNs(), kind, source, message)));
    }

    /** A follower that is far behind catches up over several ticks. */
    private void onAppend(final int from, final int term, final Chain<LogEntry> whole, final int leaderCommit) {
        enterTerm(term);
        final Chain<LogEntry> log = whole.prefix(disk.log.length + 12);
        if (term == disk.term) {
            stepDown();
            leader = from;
            restartTimer();
            if (disk.log.prefix(log.length).last != log.last) {
                world.checks.require(Violation.Check.ONLY_COMMITTED,
                    log.prefix(committed).last == disk.log.prefix(committed).last,
                    () -> site + " has a committed entry that its leader lacks");
                store(log);
            }
            commit(Math.max(committed, Math.min(leaderCommit, log.length)));
        }
        final int own = disk.term;
        send(from, to -> {
            to.enterTerm(own);
            if (to.disk.term == term) {
                to.matched[site.id] = log.length;
                to.answeredAt[site.id] = world.tick;
            }
        });
    }

    private void store(final Chain<LogEntry> log) {
        disk.log = log;
        for (Chain<LogEntry> at = log; at.length > 0 && (at.last.holders >> site.id & 1) == 0;) {
            at.last.holders |= 1 << site.id;
            at = at.prefix(at.length - 1);
        }
    }

    private void commit(final int position) {
        committed = position;
        final LogEntry last = disk.log.prefix(position).last;
        committedTerm = last.kind == LogEntry.Kind.STORED_TERM ? committedTerm : last.term;
    }

    private void enterTerm(final int term) {
        if (term > disk.term) {
            disk.term = term;
            disk.votedFor = Beacon.NONE;
            stepDown();
        }
    }

    private void stepDown() {
        leader = Beacon.NONE;
        preVotes = 0;
        votes = 0;
    }

    private void restartTimer() {
        deadline = world.tick + TIMEOUT_TICKS + world.random.nextInt(TIMEOUT_TICKS);
    }

    private boolean isNotAheadOf(final Chain<LogEntry> log) {
        return log.last.term > disk.log.last.term
            || log.last.term == disk.log.last.term && log.length >= disk.log.length;
    }

    private int countAtLeast(final int[] values, final int least) {
        int count = 0;
        for (final int id : members) {
            count += values[id] >= least ? 1 : 0;
        }
        return count;
    }

    private boolean isMajority(final int count) {
        return count > members.size() / 2;
    }

    private void send(final int id, final Consumer<RaftLog> message) {
        final int stream = generation;
        site.send(id, to -> {
            if (to.log.generation == stream && to.log.members.contains(site.id)) {
                message.accept(to.log);
            }
        });
    }
}
