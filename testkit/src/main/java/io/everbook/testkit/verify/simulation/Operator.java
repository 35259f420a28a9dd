package io.everbook.testkit.verify.simulation;

import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.SiteIds;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A simulated operator that issues commands without checking whether they are safe, and interrupts and repeats them.
 */
final class Operator {
    static final Attribution MANDATE = new Attribution("", "simulated");

    private final World world;
    private final Map<SimulatedProcess, CompletableFuture<AdminRequest.Response>> open = new HashMap<>();
    private BooleanSupplier last = () -> false;
    private int leaving = Beacon.NONE;
    private int coming;
    private boolean hasOverridden;

    Operator(final World world) {
        this.world = world;
    }

    /** Returns whether the command could be given. Unless it is aimed, one for a standby picks its own site. */
    boolean act(
        final Action action, final SimulatedMachine target, final boolean isAimed, final SplittableRandom random) {
        if (action == Action.INTERRUPT) {
            return interrupt();
        }
        if (action != Action.REPEAT) {
            last = command(action, target, isAimed, random);
        }
        return last.getAsBoolean();
    }

    /** Takes the next step of a replacement by what the leader shows, as {@code everbook replace} does. */
    void step() {
        final SimulatedProcess leader = leaving == Beacon.NONE || world.tick % 5 != 0 ? null : world.leader();
        if (leader == null || open.entrySet().stream()
            .anyMatch(each -> each.getKey().machine.process == each.getKey() && !each.getValue().isDone())) {
            return;
        }
        final int listed = SiteIds.bits(leader.lists.current().ids());
        final List<Integer> members = leader.members();
        if ((listed >> coming & 1) == 0) {
            changeList(leader, listed | 1 << coming);
        } else if (members.contains(leaving) && !members.contains(coming)) {
            ask(world.machines.get(coming).process, StandbyAction.MOVE,
                SiteIds.bits(members) & ~(1 << leaving) | 1 << coming, false);
        } else if (changeList(leader, listed & ~(1 << leaving))) {
            world.coverage.onOutcome("replacement");
            leaving = Beacon.NONE;
        }
    }

    boolean interrupt() {
        final boolean wasRunning = leaving != Beacon.NONE;
        leaving = Beacon.NONE;
        return wasRunning;
    }

    boolean hasOverridden() {
        return hasOverridden;
    }

    /** A site takes one request at a time. */
    boolean ask(final SimulatedProcess site, final StandbyAction action, final int sites, final boolean isForced) {
        if (site == null || open.containsKey(site) && !open.get(site).isDone()) {
            return false;
        }
        final CompletableFuture<AdminRequest.Response> answer = new CompletableFuture<>();
        open.put(site, answer);
        world.trace(() -> site + " is asked: " + action + " " + SiteIds.of(sites) + (isForced ? " --force" : ""));
        answer.thenAccept(result -> {
            world.coverage.onOutcome(action + (result.isDone() ? " done" : " refused"));
            if (action == StandbyAction.OVERRIDE) {
                site.admission.onOverridden();
            }
            site.takeovers.hasRelisted = action == StandbyAction.CHANGE_LIST && result.isDone() && !isForced;
            world.trace(() -> site + " responds to " + action + ": " + (result.isDone() ? "done" : result.text()));
        });
        return site.shared.requests().add(new AdminRequest.Taken(
            new AdminRequest(action, sites, isForced, world.tick % 4 != 0, MANDATE), world.nowNs(), false,
            () -> true, answer));
    }

    /** The operator heeds the warning, and begins a new exchange only if no member has the log of an earlier one. */
    boolean override() {
        boolean isGiven = false;
        for (final SimulatedProcess site : world.running()) {
            final boolean isNew = site.shared.history().number() == 0 && !site.disk.hasLog();
            isGiven |= site.isOutage && !(isNew && world.hasFirstLog()) && ask(site, StandbyAction.OVERRIDE, 0, false);
        }
        hasOverridden |= isGiven;
        return isGiven;
    }

    /** Restarts the sites that ask for the setting. It then stays in their files. */
    boolean acceptLostTail() {
        return acceptLostTail(world.running());
    }

    private boolean acceptLostTail(final List<SimulatedProcess> sites) {
        final List<SimulatedProcess> waiting = sites.stream()
            .filter(site -> site.waitingFor.contains("acceptLostTail") && !site.machine.acceptsLostTail).toList();
        for (final SimulatedProcess site : waiting) {
            world.trace(() -> site + " restarts with site.acceptLostTail");
            site.machine.acceptsLostTail = true;
            site.machine.stop(0);
        }
        return !waiting.isEmpty();
    }

    /** Starts the listed sites that cannot continue from their own records with {@code --seed-from} the leader. */
    boolean reseed(final SimulatedProcess leader) {
        boolean isDone = false;
        for (final SimulatedProcess site : world.running()) {
            if (leader != null && leader.fork.isEmpty() && leader.lists.current().ids().contains(site.id)
                && (site.shared.state().isFinal() || site.notReady.contains("has deleted")
                || site.waitingFor.endsWith("--seed-from"))) {
                world.trace(() -> site + " is seeded from " + leader);
                site.machine.wipe(0);
                site.machine.disk.seededGeneration = leader.shared.history().number();
                isDone = true;
            }
        }
        return isDone;
    }

    boolean changeList(final SimulatedProcess leader, final int sites) {
        return changeList(leader, sites, false);
    }

    boolean changeList(final SimulatedProcess leader, final int sites, final boolean isForced) {
        if (isForced) {
            leader.lists.current().ids().stream().filter(id -> (sites >> id & 1) == 0)
                .forEach(id -> world.machines.get(id).isOverruled = true);
        }
        leader.lists.offer(new SiteIds.Version(leader.lists.current().version().number() + 1, sites));
        return ask(leader, StandbyAction.CHANGE_LIST, sites, isForced);
    }

    private BooleanSupplier command(
        final Action action, final SimulatedMachine target, final boolean isAimed, final SplittableRandom random) {
        final List<Integer> members = world.members();
        final List<SimulatedMachine> others =
            world.machines.stream().filter(each -> !members.contains(each.id)).toList();
        final SimulatedMachine other = others.isEmpty() ? target : others.get(random.nextInt(others.size()));
        final SimulatedMachine standby = isAimed ? target : other.process != null ? other
            : others.stream().filter(each -> each.process != null).findFirst().orElse(target);
        final int count = world.schedule.isCovered() || random.nextBoolean() ? 3 : 1;
        final int aroundTarget = newMembers(target, isAimed, count, random);
        final int aroundStandby = choose(standby.id, random.nextBoolean() ? count : 1, random);
        final boolean coin = random.nextBoolean();
        return switch (action) {
            case BACKUP -> () -> restart(target) && snapshot(target);
            case VOLUME_SNAPSHOT -> () -> snapshot(target);
            case RESTART -> () -> restart(target);
            case PROMOTE -> () -> ask(standby.process, StandbyAction.PROMOTE, aroundStandby, false);
            case FORCE_PROMOTE -> () -> ask(target.process, StandbyAction.PROMOTE, coin && !isAimed ? aroundTarget : 0,
                true);
            case ACCEPT_LOST_TAIL -> () ->
                acceptLostTail(world.running().stream().filter(site -> !isAimed || site.id == target.id).toList());
            case MOVE -> () -> ask(target.process, StandbyAction.MOVE, aroundTarget, false);
            case REPLACE -> () -> replace(members.get(target.id % members.size()), other);
            case REMOVE_STANDBYS -> () -> removeStandbys(target, coin ? -1 : 1 << standby.id, count == 3);
            case PASS_RIGHT -> () -> ask(standby.process, StandbyAction.PASS_RIGHT, 1 << others.stream()
                .filter(each -> each != standby && each.process != null).findFirst().orElse(target).id, coin);
            case RESTORE -> () -> world.backup.restore(random);
            case OVERRIDE -> this::override;
            default -> () -> reseed(world.schedule.isCovered() ? null : world.leader());
        };
    }

    private static boolean restart(final SimulatedMachine target) {
        target.stop(0);
        return true;
    }

    private static boolean snapshot(final SimulatedMachine target) {
        target.backup = target.disk.copy();
        return true;
    }

    private boolean replace(final int old, final SimulatedMachine fresh) {
        if (fresh.process != null && fresh.process.shared.state().isFinal() && world.mayDamage(List.of(fresh))) {
            fresh.wipe(0);
        }
        fresh.startAt = Math.min(fresh.startAt, world.tick + 5);
        leaving = old == fresh.id || fresh.isDestroyed ? Beacon.NONE : old;
        coming = fresh.id;
        return leaving != Beacon.NONE;
    }

    private boolean removeStandbys(final SimulatedMachine target, final int which, final boolean isForced) {
        final SimulatedProcess leader =
            target.process != null && target.process.isServing() ? target.process : world.leader();
        return leader != null && changeList(
            leader, SiteIds.bits(leader.lists.current().ids()) & ~which | SiteIds.bits(leader.members()), isForced);
    }

    /** Sometimes these are all listed sites, or the present members. */
    private int newMembers(
        final SimulatedMachine target, final boolean isAimed, final int count, final SplittableRandom random) {
        return switch (target.process == null ? -1 : random.nextInt(isAimed ? 3 : 8)) {
            case 0 -> SiteIds.bits(target.process.lists.current().ids());
            case 1 -> SiteIds.bits(target.process.members()) | 1 << target.id;
            default -> choose(target.id, count, random);
        };
    }

    /** A set of sites that includes one. It prefers those that run. */
    private int choose(final int first, final int count, final SplittableRandom random) {
        int sites = 1 << first;
        for (int tries = 0; Integer.bitCount(sites) < count; tries++) {
            final SimulatedMachine next = world.machines.get(random.nextInt(World.SITES));
            sites |= next.process != null || tries > 20 ? 1 << next.id : 0;
        }
        return sites;
    }
}
