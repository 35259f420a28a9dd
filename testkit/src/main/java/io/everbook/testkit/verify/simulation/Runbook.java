package io.everbook.testkit.verify.simulation;

import io.everbook.client.ClientState;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.Generation;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.SiteIds;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Follows the documented recovery procedures once the faults have ended, starting with the least drastic. */
final class Runbook {
    private static final int LOOK_TICKS = 5;
    /** Longer than removed sites wait between their probes. */
    private static final int TWO_LEADERS_TICKS = 150;
    private static final int ELECTION_TICKS = 30;
    /** Longer than a recovery waits for a missing member. */
    private static final int RECOVERY_TICKS = 160;
    private static final int LIMIT_TICKS = 1_500;

    private final World world;
    private final Operator operator;
    private SimulatedProcess leader;
    private Generation generation;
    private Generation raisedFrom;
    private int deadline;
    private int changedAt;
    private int actedAt;
    private int oneLeaderAt;

    Runbook(final World world) {
        this.world = world;
        operator = world.operator;
        changedAt = world.tick;
        actedAt = world.tick;
        oneLeaderAt = world.tick;
    }

    void follow() {
        deadline = world.tick + LIMIT_TICKS;
        do {
            world.checks.require(Violation.Check.RECOVERY, world.tick < deadline, () -> "the runbook did not restore"
                + " the service");
            world.run(LOOK_TICKS);
        } while (!look());
    }

    private boolean look() {
        final List<SimulatedProcess> leaders = world.running().stream().filter(SimulatedProcess::isServing).toList();
        oneLeaderAt = leaders.size() > 1 ? oneLeaderAt : world.tick;
        world.checks.require(Violation.Check.ONE_HISTORY, world.tick - oneLeaderAt < TWO_LEADERS_TICKS,
            () -> leaders + " all keep acknowledging commands");
        final SimulatedProcess only = leaders.size() == 1 ? leaders.get(0) : null;
        if (only != leader || only != null && only.shared.generation() != generation) {
            leader = only;
            generation = only == null ? null : only.shared.generation();
            changedAt = world.tick;
        }
        if (leaders.size() > 1 || removeOtherExchanges()) {
            actedAt = world.tick;
            return false;
        }
        return leader == null ? withoutLeader() : withLeader();
    }

    private boolean removeOtherExchanges() {
        final Comparator<SimulatedProcess> byAge =
            Comparator.comparingInt(site -> world.checks.ageOf(site.disk.journal.last.exchange()));
        final long kept = usable().min(byAge).map(site -> site.disk.journal.last.exchange()).orElse(0L);
        final List<SimulatedProcess> wrong = world.running().stream()
            .filter(site -> kept != 0 && site.disk.journal.length > 0 && site.disk.journal.last.exchange() != kept)
            .toList();
        for (final SimulatedProcess site : wrong) {
            world.trace(() -> site + " belongs to another exchange and gets an empty directory");
            site.machine.wipe(0);
        }
        return !wrong.isEmpty();
    }

    private boolean withoutLeader() {
        final int waited = world.tick - Math.max(changedAt, actedAt);
        if (waited < ELECTION_TICKS) {
            return false;
        }
        if (operator.override() || !world.schedule.isCovered() && operator.acceptLostTail()) {
            actedAt = world.tick;
        } else if (waited > RECOVERY_TICKS || !world.schedule.isCovered() && world.running().stream().noneMatch(
            site -> site.shared.state().votes() || site.waitingFor.contains("new generation"))) {
            world.checks.require(Violation.Check.NO_AVOIDABLE_LOSS, !world.schedule.isCovered(),
                () -> "only a promotion can restore the service, although the durability setting covers every fault");
            final SimulatedProcess best = usable().max(Comparator
                .<SimulatedProcess>comparingInt(site -> site.shared.history().number())
                .thenComparingInt(site -> site.disk.journal.length)).orElse(null);
            if (best != null) {
                operator.ask(best, StandbyAction.PROMOTE, 0, true);
            } else if (world.backup.restore(0, 0, 0)) {
                world.coverage.onOutcome("restore-by-runbook");
            } else {
                world.coverage.onOutcome("every-copy-destroyed");
                return true;
            }
            actedAt = world.tick;
        }
        return false;
    }

    private boolean withLeader() {
        if (!leader.fork.isEmpty()) {
            if (world.tick - changedAt > LOOK_TICKS) {
                operator.ask(leader, StandbyAction.PROMOTE, 1 << leader.id, true);
            }
            return false;
        }
        operator.reseed(leader);
        final boolean areSitesReady = leader.lists.current().ids().stream().map(world.machines::get)
            .allMatch(each -> each.isDestroyed || each.process != null && isReady(each.process));
        if (!areSitesReady || !world.clients.stream().allMatch(this::isSettled)) {
            return false;
        }
        if (!world.money.isSettled(leader.disk.journal)) {
            unblockWithdrawals();
            return false;
        }
        world.money.compare(leader);
        for (final SimulatedClient client : world.clients) {
            if (isTrading(client)) {
                world.checks.compare(client, leader.disk.journal);
            } else if (!client.client.state().isFinal()) {
                world.coverage.onOutcome("client-refuses-older-history");
            }
        }
        world.coverage.onOutcome("service-restored");
        return true;
    }

    /** Withdrawals wait for a destroyed standby until it is removed, and for a generation that the wallet accepts. */
    private void unblockWithdrawals() {
        if (world.tick - Math.max(changedAt, actedAt) < ELECTION_TICKS) {
            return;
        }
        actedAt = world.tick;
        final List<Integer> listed = leader.lists.current().ids();
        final List<Integer> kept =
            listed.stream().filter(id -> leader.members().contains(id) || !world.machines.get(id).isDestroyed).toList();
        final int holder = leader.journal.engine().outage().heir();
        if (!kept.equals(listed)) {
            operator.changeList(leader, SiteIds.bits(kept), true);
        } else if (world.wallet.log.generation() > generation.number()) {
            world.coverage.onOutcome("wallet-refuses-older-history");
            // Each migration raises the generation by one step, so the time that they take is not limited as a whole.
            deadline += generation == raisedFrom ? 0 : TWO_LEADERS_TICKS + ELECTION_TICKS;
            raisedFrom = generation;
            operator.ask(leader, StandbyAction.MOVE, 1 << leader.id, false);
        } else if (world.wallet.hasRefusedAHistory()) {
            world.wallet.kill(0);
        } else if (holder != Beacon.NONE && world.machines.get(holder).isDestroyed) {
            listed.stream().filter(id -> !leader.members().contains(id)).findFirst().ifPresentOrElse(
                id -> operator.ask(leader, StandbyAction.PASS_RIGHT, 1 << id, true),
                () -> operator.ask(leader, StandbyAction.MOVE, 1 << leader.id, false));
        }
    }

    private boolean isReady(final SimulatedProcess site) {
        return site.protocol.beacon().hops() != Beacon.NONE && site.shared.generation().equals(generation);
    }

    /** A client refuses the survivor if it has seen a later generation whose sites were all destroyed. */
    private boolean isSettled(final SimulatedClient client) {
        return isTrading(client) || client.client.state().isFinal()
            || !world.schedule.isCovered() && client.refusedAt > changedAt + TWO_LEADERS_TICKS;
    }

    private boolean isTrading(final SimulatedClient client) {
        return client.answeredAt > changedAt + LOOK_TICKS && client.client.state() == ClientState.LOGGED_ON
            && client.link.hasLeader();
    }

    private Stream<SimulatedProcess> usable() {
        return world.running().stream().filter(site -> site.disk.journal.length > 0 && !site.shared.state().isFinal());
    }
}
