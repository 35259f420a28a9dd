package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;

import java.nio.file.Path;
import java.util.Objects;

/**
 * The immutable settings of a {@link JournalWriter}. Create them with {@link #builder()}.
 */
public final class JournalConfig {
    /** Default of {@link Builder#blockSize(long)}: 1 GiB of address space, not of disk. */
    public static final long BLOCK_SIZE_DEFAULT = 1L << 30;
    /** Default of {@link Builder#freeSpaceFloor(long)}: 64 MiB. */
    public static final long FREE_SPACE_FLOOR_DEFAULT = 64L << 20;

    private static final long BLOCK_SIZE_MIN = 1L << 20;
    /** A quarter of this holds the engine's largest record of 4 MiB with the queue's own headers. */
    private static final long BLOCK_SIZE_FLOOR = 20L << 20;

    private final Path directory;
    private final JournalCycle cycle;
    private final long blockSize;
    private final long freeSpaceFloor;
    private final Runnable onOpen;
    private final Runnable onRoll;
    private final Runnable onPageThread;
    private final long bootId;

    private JournalConfig(final Builder builder) {
        directory = builder.directory;
        cycle = builder.cycle;
        blockSize = Math.max(builder.blockSize, builder.blockSizeFloor);
        freeSpaceFloor = builder.freeSpaceFloor;
        onOpen = builder.onOpen;
        onRoll = builder.onRoll;
        onPageThread = builder.onPageThread;
        bootId = builder.bootId;
    }

    /** {@return a builder with default settings, on which the directory must still be set} */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the journal directory} */
    public Path directory() {
        return directory;
    }

    /** {@return the period of record time that one file covers} */
    public JournalCycle cycle() {
        return cycle;
    }

    /** {@return the number of bytes of a file that are memory-mapped at a time} */
    public long blockSize() {
        return blockSize;
    }

    /** {@return the free disk space, in bytes, below which nothing is appended} */
    public long freeSpaceFloor() {
        return freeSpaceFloor;
    }

    Runnable onOpen() {
        return onOpen;
    }

    Runnable onRoll() {
        return onRoll;
    }

    Runnable onPageThread() {
        return onPageThread;
    }

    long bootId() {
        return bootId;
    }

    /** Builds a {@link JournalConfig}. A builder is not thread-safe. */
    public static final class Builder {
        private Path directory;
        private JournalCycle cycle = JournalCycle.DAILY;
        private long blockSize = BLOCK_SIZE_DEFAULT;
        private long blockSizeFloor = BLOCK_SIZE_FLOOR;
        private long freeSpaceFloor = FREE_SPACE_FLOOR_DEFAULT;
        private Runnable onOpen = () -> {
        };
        private Runnable onRoll = () -> {
        };
        private Runnable onPageThread = () -> {
        };
        private long bootId = BootId.read();

        private Builder() {
        }

        /**
         * Sets the journal directory. This setting is required.
         *
         * @param directory a directory that is used for nothing else; it is created if necessary.
         * @return this.
         */
        public Builder directory(final Path directory) {
            this.directory = directory;
            return this;
        }

        /**
         * Sets the period of record time that one file covers. An existing journal keeps its cycle.
         *
         * @param cycle the roll cycle; the default is {@link JournalCycle#DAILY}.
         * @return this.
         */
        public Builder cycle(final JournalCycle cycle) {
            this.cycle = cycle;
            return this;
        }

        /**
         * Sets how much of a file is memory-mapped at a time. Files are sparse and grow in steps of this size. A record
         * is limited to a quarter of a block, and the engine writes records of up to 4 MiB, so a value below 20 MiB is
         * raised to 20 MiB.
         *
         * @param blockSize the size in bytes, at least 1 MiB; the default is 1 GiB.
         * @return this.
         */
        public Builder blockSize(final long blockSize) {
            this.blockSize = blockSize;
            return this;
        }

        /** Sets a block size that is not raised, so that a test crosses many block boundaries with few records. */
        Builder exactBlockSize(final long size) {
            blockSizeFloor = 0;
            return blockSize(size);
        }

        /**
         * Sets the free disk space below which nothing is appended. The floor is needed because a write to a mapped
         * file reports a full disk too late, after records have been acknowledged.
         *
         * @param freeSpaceFloor the space in bytes; the default is 64 MiB.
         * @return this.
         */
        public Builder freeSpaceFloor(final long freeSpaceFloor) {
            this.freeSpaceFloor = freeSpaceFloor;
            return this;
        }

        /**
         * Sets a test hook that runs when the journal has been opened, just before the records of a crashed writer are
         * synced. By default there is none.
         *
         * @param onOpen runs on the opening thread; if it throws, opening fails.
         * @return this.
         */
        public Builder onOpen(final Runnable onOpen) {
            this.onOpen = onOpen;
            return this;
        }

        /**
         * Sets a test hook that runs when a new file has been created and is still empty. By default there is none.
         *
         * @param onRoll runs on the writer's thread; if it throws, the append fails.
         * @return this.
         */
        public Builder onRoll(final Runnable onRoll) {
            this.onRoll = onRoll;
            return this;
        }

        /**
         * Sets a hook that can pin the thread that prefaults the journal's pages.
         *
         * @param onPageThread runs on that thread when it starts.
         * @return this.
         * @hidden
         */
        @Internal
        public Builder onPageThread(final Runnable onPageThread) {
            this.onPageThread = Objects.requireNonNull(onPageThread, "onPageThread");
            return this;
        }

        /**
         * Overrides the operating system's boot id, so that a test can simulate a power loss. If a journal was left
         * open during another boot, it may have lost unsynced data, and its end is repaired.
         *
         * @param bootId a number that identifies this boot, or 0 if it is unknown. Every journal that was left open is
         *     then repaired.
         * @return this.
         */
        public Builder bootId(final long bootId) {
            this.bootId = bootId;
            return this;
        }

        /**
         * Validates the settings and creates the configuration.
         *
         * @return the immutable configuration.
         * @throws EverbookException if a setting is invalid; the message names it.
         */
        public JournalConfig conclude() {
            Objects.requireNonNull(directory, "directory");
            Objects.requireNonNull(cycle, "cycle");
            Objects.requireNonNull(onOpen, "onOpen");
            Objects.requireNonNull(onRoll, "onRoll");
            require(blockSize >= BLOCK_SIZE_MIN, "blockSize is below " + BLOCK_SIZE_MIN + ": " + blockSize);
            require(freeSpaceFloor >= 0, "freeSpaceFloor is negative: " + freeSpaceFloor);
            return new JournalConfig(this);
        }

        private static void require(final boolean condition, final String message) {
            if (!condition) {
                throw new EverbookException(message);
            }
        }
    }
}
