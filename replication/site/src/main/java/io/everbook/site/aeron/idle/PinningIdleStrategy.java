package io.everbook.site.aeron.idle;

import io.everbook.journal.Platform;
import io.everbook.logging.Log;
import org.agrona.concurrent.IdleStrategy;

import java.util.BitSet;
import java.util.function.BooleanSupplier;

/**
 * Keeps an agent's thread pinned to one CPU, and delegates the idling.
 *
 * <p>On Linux a new thread inherits the CPUs of its creator, and would compete with the spinning agent. Libraries also
 * create threads, so a thread factory cannot prevent that. Instead, the agent's thread is unpinned whenever it
 * constructs a thread, which an inheritable thread local detects, and is pinned again at the end of that duty cycle.
 */
final class PinningIdleStrategy implements IdleStrategy {
    private static final Log LOGGER = Log.of(PinningIdleStrategy.class);
    private static final ThreadLocal<PinningIdleStrategy> PINNED = new InheritableThreadLocal<>() {
        @Override
        protected PinningIdleStrategy childValue(final PinningIdleStrategy creator) {
            if (creator != null) {
                creator.isPinned = false;
                Platform.pin(creator.unpinned);
            }
            return null;
        }
    };

    private final BitSet cpu;
    private final BitSet unpinned;
    private final IdleStrategy idle;
    private final BooleanSupplier isOwnThread;
    private boolean isPinned;

    /** Aeron also calls the strategy on the threads that launch and close the agent, which must not be pinned. */
    PinningIdleStrategy(
        final BitSet cpu, final BitSet unpinned, final IdleStrategy idle, final BooleanSupplier isOwnThread) {
        this.cpu = cpu;
        this.unpinned = unpinned;
        this.idle = idle;
        this.isOwnThread = isOwnThread;
    }

    @Override
    public void idle(final int workCount) {
        if (!isPinned && isOwnThread.getAsBoolean()) {
            isPinned = true;
            PINNED.set(this);
            if (!Platform.pin(cpu)) {
                LOGGER.warn("site.cpus: CPU " + cpu.nextSetBit(0) + " is no longer available; the thread "
                    + Thread.currentThread().getName() + " runs unpinned");
            }
        }
        idle.idle(workCount);
    }

    @Override
    public void idle() {
        idle.idle();
    }

    @Override
    public void reset() {
        idle.reset();
    }
}
