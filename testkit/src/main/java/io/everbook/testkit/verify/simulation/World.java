package io.everbook.testkit.verify.simulation;

import io.everbook.engine.EventBuffer;
import io.everbook.site.protocol.SiteProtocol;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One run: five sites, two traders, a wallet service and an operator, advanced in a random but repeatable order. */
final class World {
    static final int SITES = 5;
    static final int NODES = SITES + 3;
    /** The interval between beacons. */
    static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The run that this thread plays. */
    static final ThreadLocal<World> PLAYING = new ThreadLocal<>();
    private static final int START_TICKS = 22;

    final Schedule schedule;
    /** Null unless the run is meant to fail. */
    final InjectedBug bug;
    final SplittableRandom random;
    final Coverage coverage;
    final EventBuffer events = new EventBuffer();
    final Checks checks = new Checks(this);
    final LogChecks logs = new LogChecks(this);
    final Faults faults = new Faults(this);
    final MoneyChecks money = new MoneyChecks(this);
    final Operator operator = new Operator(this);
    final SimulatedNetwork network = new SimulatedNetwork(this);
    final SimulatedBackup backup = new SimulatedBackup(this);
    final List<Integer> firstMembers;
    final List<SimulatedMachine> machines;
    final List<SimulatedClient> clients;
    final SimulatedWallet wallet;
    int tick;
    /** The machine that has most recently taken a step towards another generation. */
    SimulatedMachine changing;

    private final List<String> trace;
    private SimulatedMachine subject;
    private boolean isHealed;

    /** The trace is null if tracing is disabled. */
    World(final Schedule schedule, final InjectedBug bug, final Coverage coverage, final List<String> trace) {
        this.schedule = schedule;
        this.bug = bug;
        this.coverage = coverage;
        this.trace = trace;
        random = new SplittableRandom(~schedule.seed());
        firstMembers = IntStream.range(0, schedule.members()).boxed().toList();
        machines = IntStream.range(0, SITES).mapToObj(id -> new SimulatedMachine(this, id)).toList();
        clients = Market.TRADERS.stream().map(node -> new SimulatedClient(this, node)).toList();
        wallet = new SimulatedWallet(this);
    }

    /** Plays the schedule, ends all faults and follows the runbook. Returns null if every invariant has held. */
    Violation play() {
        PLAYING.set(this);
        try {
            machines.subList(0, schedule.members() + schedule.standbys()).forEach(machine -> machine.startAt = 0);
            run(START_TICKS);
            machines.forEach(machine -> machine.backup = machine.disk.copy());
            schedule.steps().forEach(this::take);
            run(random.nextInt(20));
            heal();
            new Runbook(this).follow();
            coverage.onCheck(Violation.Check.NO_EXCEPTION);
            return null;
        } catch (final Violation violation) {
            return violation;
        } catch (final RuntimeException ex) {
            return new Violation(
                Violation.Check.NO_EXCEPTION, ex + " at " + Stream.of(ex.getStackTrace()).limit(5).toList());
        } finally {
            running().forEach(site -> trace(site::status));
            clients.forEach(each -> trace(() -> each + " " + each.client.state() + ": " + each.lastReason));
            trace(wallet::status);
            PLAYING.remove();
        }
    }

    void run(final int ticks) {
        for (int i = 0; i < ticks; i++) {
            tick++;
            // The number of sites is prime, so every stride visits all of them.
            final int first = random.nextInt(SITES);
            final int stride = random.nextInt(1, SITES);
            for (int turn = 0; turn < SITES; turn++) {
                machines.get((first + turn * stride) % SITES).step();
            }
            clients.forEach(SimulatedClient::step);
            wallet.step();
            backup.step();
            operator.step();
            faults.step();
        }
    }

    long nowNs() {
        return tick * TICK_NS;
    }

    long wallNs() {
        return TimeUnit.DAYS.toNanos(20_000) + nowNs();
    }

    /** Draws whether a customer moves money in this tick. None does once the faults have ended. */
    boolean isMoneyDue() {
        return !isHealed && schedule.money().meanTicks() > 0 && random.nextInt(schedule.money().meanTicks()) == 0;
    }

    List<SimulatedProcess> running() {
        return machines.stream().map(machine -> machine.process).filter(Objects::nonNull).toList();
    }

    /** The leader of the highest generation, or null. */
    SimulatedProcess leader() {
        return newest(SimulatedProcess::isServing).orElse(null);
    }

    /** The members of the highest generation that a running site knows. */
    List<Integer> members() {
        return newest(site -> true).map(SimulatedProcess::members).orElse(firstMembers);
    }

    /** Whether a member still has a log of the first generation, with which it could vote. */
    boolean hasFirstLog() {
        return firstMembers.stream().map(machines::get)
            .anyMatch(each -> !each.hasForgotten && each.disk.logGeneration() == 0 && each.disk.log.length > 0);
    }

    boolean mayDamage(final List<SimulatedMachine> victims) {
        return !schedule.isCovered()
            || machines.stream().filter(each -> each.isDamaged || victims.contains(each)).count() == 1;
    }

    void trace(final Supplier<String> line) {
        if (trace != null) {
            trace.add(tick / 10 + "." + tick % 10 + " s " + line.get());
        }
    }

    private void take(final Schedule.Step step) {
        final SplittableRandom choices = new SplittableRandom(step.choices());
        changing = null;
        for (int i = 0; i < step.delay() && !(step.reacts() && changing != null); i++) {
            run(1);
        }
        for (final SimulatedMachine target : targets(step, choices)) {
            if (step.action().kind == Action.Kind.FAULT ? faults.strike(step.action(), target, step.ticks(), choices)
                : operator.act(step.action(), target, step.role() != Schedule.Role.ANY, choices)) {
                coverage.onAction(step.action());
                trace(() -> "* " + step.action().label() + " (site" + target.id + ")");
            }
        }
    }

    /** A random site stands in if none has the role. */
    private List<SimulatedMachine> targets(final Schedule.Step step, final SplittableRandom choices) {
        final List<SimulatedMachine> used =
            machines.stream().filter(each -> each.startAt != SimulatedMachine.NEVER).toList();
        final SimulatedMachine any = used.get(choices.nextInt(used.size()));
        final SimulatedMachine leader = leader() == null ? any : leader().machine;
        final List<SimulatedMachine> members = members().stream().map(machines::get).toList();
        subject = switch (step.role()) {
            case LEADER -> leader;
            case FOLLOWER -> members.get((members.indexOf(leader) + 1 + choices.nextInt(2)) % members.size());
            case HOLDER -> running().stream().filter(site -> site.shared.state() == SiteProtocol.State.STANDBY)
                .max(Comparator.comparing(site -> site.shared.designatedStandby() == site.id)).map(site -> site.machine)
                .orElse(any);
            default -> subject == null ? any : subject;
        };
        return switch (step.role()) {
            case ANY -> List.of(step.reacts() && changing != null ? changing : choices.nextInt(3) == 0 ? leader : any);
            case PEER -> Stream.concat(Stream.of(leader).filter(members::contains), members.stream())
                .filter(each -> each != subject && each.process != null).limit(1).toList();
            case OTHERS -> used.stream().filter(each -> each != subject).toList();
            case MEMBERS -> members;
            default -> List.of(subject);
        };
    }

    private void heal() {
        trace(() -> "* all faults end");
        isHealed = true;
        wallet.crashCountdown = 0;
        network.heal();
        faults.end();
        operator.interrupt();
        for (final SimulatedMachine machine : machines) {
            machine.stalledUntil = 0;
            machine.journalStalledUntil = 0;
            machine.syncStalledUntil = 0;
            machine.crashCountdown = 0;
            if (machine.startAt != SimulatedMachine.NEVER) {
                machine.startAt = Math.min(machine.startAt, tick + 5);
            }
        }
    }

    private Optional<SimulatedProcess> newest(final Predicate<SimulatedProcess> condition) {
        return running().stream().filter(condition)
            .max(Comparator.comparingInt(site -> site.shared.history().number()));
    }
}
