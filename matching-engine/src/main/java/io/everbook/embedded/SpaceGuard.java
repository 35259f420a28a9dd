package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.protocol.CancelOrderEncoder;
import io.everbook.protocol.CancelWithdrawalEncoder;
import io.everbook.protocol.ChangeInstrumentStateEncoder;
import io.everbook.protocol.DefineChannelEncoder;
import io.everbook.protocol.MassCancelEncoder;
import io.everbook.protocol.RemarkEncoder;
import io.everbook.protocol.SetWithdrawalLimitEncoder;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Measures the free space of the journal's disk on its own thread, and decides which commands are still accepted.
 * Commands are refused before they are sequenced, so a refusal neither uses the reserve for cancels nor affects replay.
 * Only the exchange's thread queries this class, and the results reflect the last {@link #update}.
 */
final class SpaceGuard implements Agent, AutoCloseable {
    private static final long INTERVAL_MS = 50;

    private final Path directory;
    private final LongSupplier freeSpace;
    private final Consumer<String> messages;
    private final ThreadCpus cpus;
    private final long floor;
    private final long orderFloor;
    private final AgentRunner runner;
    private volatile long measured;
    private long free;
    private boolean isShortageReported;

    SpaceGuard(final EmbeddedConfig config) {
        directory = config.directory();
        freeSpace = config.freeSpace();
        messages = config.messages();
        cpus = config.cpus();
        floor = config.freeSpaceFloor();
        orderFloor = floor + config.cancelReserve();
        runner = new AgentRunner(new SleepingMillisIdleStrategy(INTERVAL_MS), error -> measured = 0, null, this);
        doWork();
        free = measured;
    }

    void start() {
        AgentRunner.startOnThread(runner, work -> cpus.newBackgroundThread(work, roleName()));
    }

    @Override
    public int doWork() {
        measured = freeSpace.getAsLong();
        return 0;
    }

    @Override
    public String roleName() {
        return "everbook-space";
    }

    /** Adopts the newest measurement, and reports the start or the end of a shortage. */
    void update() {
        free = measured;
        if (isShortageReported == isAmple()) {
            isShortageReported = !isShortageReported;
            messages.accept(isShortageReported
                ? "the disk of " + directory + " has " + free + " bytes free, below " + orderFloor
                    + ": new orders are refused; cancels are accepted until " + floor + " bytes are left, then the"
                    + " exchange stops: free disk space"
                : "the disk of " + directory + " has " + free + " bytes free again: new orders are accepted");
        }
    }

    /** Whether anything at all may be appended. */
    boolean isEnough() {
        return free >= floor;
    }

    /** Whether there is free space beyond the reserve for cancels. */
    boolean isAmple() {
        return free >= orderFloor;
    }

    /** Whether a command is accepted. If space is low, only commands that cancel or halt something are. */
    boolean takes(final int templateId) {
        return isAmple() || templateId == CancelOrderEncoder.TEMPLATE_ID || templateId == MassCancelEncoder.TEMPLATE_ID
            || templateId == ChangeInstrumentStateEncoder.TEMPLATE_ID || templateId == RemarkEncoder.TEMPLATE_ID
            || stopsWithdrawals(templateId);
    }

    /** A wallet service's entries can wait, because its own log keeps them. */
    private static boolean stopsWithdrawals(final int templateId) {
        return templateId == CancelWithdrawalEncoder.TEMPLATE_ID || templateId == SetWithdrawalLimitEncoder.TEMPLATE_ID
            || templateId == DefineChannelEncoder.TEMPLATE_ID;
    }

    EverbookException stop() {
        return new EverbookException("the exchange in " + directory + " has stopped: its disk has " + free
            + " bytes free, below the floor of " + floor + ". Nothing acknowledged is lost. Free disk space, then open"
            + " it again");
    }

    @Override
    public void close() {
        CloseHelper.close(runner);
    }
}
