package io.everbook.journal;

import io.everbook.api.internal.Internal;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.BitSet;

/**
 * Keeps a background thread off the CPU on which another thread last ran. Linux often wakes a thread on a busy CPU
 * although another is idle, especially in a virtual machine. It does nothing if the background thread has only one CPU,
 * or if threads cannot be pinned.
 *
 * <p>It is used on the background thread, and allocates only when the other thread has moved.
 *
 * @hidden
 */
@Internal
public final class CpuAvoider implements AutoCloseable {
    /** The field {@code processor} of a task's {@code stat} file follows this many spaces after the task's name. */
    private static final int SPACES_BEFORE_CPU = 37;

    private final byte[] line = new byte[1_024];
    private BitSet allowed;
    private BitSet applied;
    private Path task;
    private RandomAccessFile stat;
    private int avoided = Platform.NONE;

    /** Creates it for one background thread. */
    public CpuAvoider() {
    }

    /** {@return the calling thread's directory in {@code /proc}, or null if it has none} */
    public static Path currentTask() {
        try {
            return Platform.proc("thread-self").toRealPath();
        } catch (final IOException e) {
            return null;
        }
    }

    /**
     * Moves the calling thread off another's CPU.
     *
     * @param other the other thread's result of {@link #currentTask}.
     */
    public void avoid(final Path other) {
        final int cpu = other == null ? Platform.NONE : cpuOf(other);
        if (cpu != Platform.NONE && cpu != avoided) {
            avoided = cpu;
            final BitSet current = Platform.cpus();
            // An operator or a cpuset may have given this thread other CPUs since the last call.
            allowed = current.equals(applied) ? allowed : current;
            final BitSet others = (BitSet) allowed.clone();
            others.clear(cpu);
            applied = !others.isEmpty() && Platform.pin(others) ? others : current;
        }
    }

    private int cpuOf(final Path other) {
        try {
            if (other != task) {
                close();
                task = other;
                stat = new RandomAccessFile(other.resolve("stat").toFile(), "r");
            }
            if (stat == null) {
                return Platform.NONE;
            }
            stat.seek(0);
            return parseCpu(stat.read(line));
        } catch (final IOException threadEnded) {
            close();
            return Platform.NONE;
        }
    }

    /** The task's name may contain spaces and parentheses, so the count starts again at each closing one. */
    private int parseCpu(final int length) {
        int spaces = 0;
        int cpu = 0;
        for (int i = 0; i < length; i++) {
            if (line[i] == ')') {
                spaces = 0;
            } else if (line[i] == ' ') {
                spaces++;
            } else if (spaces == SPACES_BEFORE_CPU) {
                cpu = 10 * cpu + line[i] - '0';
            }
        }
        return spaces > SPACES_BEFORE_CPU ? cpu : Platform.NONE;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(stat);
        stat = null;
    }
}
