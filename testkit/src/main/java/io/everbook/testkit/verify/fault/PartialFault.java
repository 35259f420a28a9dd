package io.everbook.testkit.verify.fault;

import io.aeron.cluster.ElectionState;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.testkit.process.SiteProcess;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Injects the fault of a {@link Cell}. The impaired site may halt, and is then restarted after the repair, as its
 * service manager would do. The fault is over when every member applies new records.
 */
public final class PartialFault extends Fault {
    /**
     * Matches the errors of a stalled site. Which of Aeron's calls fail depends on timing, so any exception of Aeron's
     * is expected, unless it reports a damaged log. The site halts if the stall outlasts Aeron's timeouts of 10 s.
     */
    static final String STALL_ERRORS =
        "ERROR (?!.*(" + String.join("|", AeronTexts.DAMAGED) + "|" + AeronTexts.LOG_GAP + "))"
        + ".*(io\\.aeron\\.[\\w.]+(Exception|Event)|AgentTerminationException).*"
        + "|FATAL .* ended because of the error logged above.*";
    /** Longer than a stream survives without packets, so that the member must catch up afterwards. */
    private static final long LAG_NS = TimeUnit.MILLISECONDS.toNanos(700);
    /** Commands per session that fill the log's flow control window, which takes seconds at the usual rate. */
    private static final int WINDOW_BURST = 200;
    private final Cell cell;
    private Runnable repair;
    private Runnable later = () -> { };
    private long sequenceAtLift;
    private boolean hasHalted;

    /**
     * Prepares the fault.
     *
     * @param random chooses the follower.
     * @param cell what fails, where and when.
     */
    public PartialFault(final SplittableRandom random, final Cell cell) {
        super(random, 3_500, 5_000);
        this.cell = cell;
    }

    static Fault ofTraffic(final SplittableRandom random) {
        return draw(random, FaultKind.BLOCKED_TRAFFIC);
    }

    static Fault ofDisk(final SplittableRandom random) {
        return draw(random, FaultKind.STALLED_DISK);
    }

    static Fault ofThread(final SplittableRandom random) {
        return draw(random, FaultKind.STALLED_THREAD);
    }

    private static Fault draw(final SplittableRandom random, final FaultKind kind) {
        final List<Cell> cells = Cell.all().stream().filter(cell -> cell.impairment().kind() == kind).toList();
        return new PartialFault(random, cells.get(random.nextInt(cells.size())));
    }

    /** {@return whether the impaired site exited and had to be restarted} */
    public boolean hasHalted() {
        return hasHalted;
    }

    @Override
    public String detail() {
        return " (" + cell.label() + ")";
    }

    @Override
    public boolean isSudden() {
        return false;
    }

    @Override
    public void strike(final FaultTargets targets) {
        final SiteProcess leader = targets.leaderNow();
        if (cell.isInElection()) {
            // The winner has announced its term by this step, and has not opened its log yet.
            HeldElection.run(targets, leader, ElectionState.LEADER_REPLAY,
                winner -> impair(targets, cell.isAtLeader() ? winner : memberExcept(targets, List.of(leader, winner))));
        } else {
            impair(targets, cell.isAtLeader() ? leader : targets.followerNow(random()));
        }
        if (blocks(Traffic.LOG)) {
            targets.clients().amid(WINDOW_BURST, () -> { });
        } else if (blocks(Traffic.CATCHUP)) {
            later = targets.links().isolate(laggard(targets, leader).name())::close;
        } else if (cell.impairment() == StalledThread.SNAPSHOTS) {
            later = targets::snapshot;
        }
    }

    @Override
    public void tick(final FaultTargets targets, final long lastNs) {
        if (lastNs > LAG_NS) {
            later.run();
            later = () -> { };
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        tick(targets, Long.MAX_VALUE);
        repair.run();
        sequenceAtLift = highestSequence(targets);
    }

    @Override
    public boolean isOver(final FaultTargets targets) {
        if (!victim().isAlive() && !hasHalted) {
            hasHalted = true;
            targets.start(victim());
        }
        final boolean isOver = haveAllPassed(targets, sequenceAtLift);
        if (isOver) {
            targets.mustRun(victim());
        }
        return isOver;
    }

    private void impair(final FaultTargets targets, final SiteProcess site) {
        targets.mayEnd(victim(site));
        repair = cell.impairment().impose(targets, site);
    }

    private boolean blocks(final Traffic traffic) {
        return cell.impairment() instanceof Traffic.Block block && block.traffic() == traffic;
    }

    /** Returns the member that is made to fall behind, because there is no catch-up traffic otherwise. */
    private SiteProcess laggard(final FaultTargets targets, final SiteProcess formerLeader) {
        if (!cell.isAtLeader()) {
            return victim();
        }
        return cell.isInElection() ? formerLeader : memberExcept(targets, List.of(victim()));
    }

    private SiteProcess memberExcept(final FaultTargets targets, final List<SiteProcess> excluded) {
        final List<SiteProcess> rest =
            targets.roles().members().stream().filter(site -> !excluded.contains(site)).toList();
        return rest.get(random().nextInt(rest.size()));
    }
}
