package io.everbook.embedded;

import io.everbook.api.Durability;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.engine.EngineConfig;
import io.everbook.journal.BootId;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalCycle;
import io.everbook.logging.Log;

import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The settings of an {@link EmbeddedExchange}: set fluently on a builder, concluded once, unchangeable from then on.
 */
public final class EmbeddedConfig {
    /** The listener unless another is set, which needn't be told anything. */
    static final EventListener NOBODY = new EventListener() {
    };

    private final Builder settings;
    private final JournalConfig journal;

    private EmbeddedConfig(final Builder settings) {
        this.settings = settings;
        journal = JournalConfig.builder()
            .directory(settings.directory.resolve("journal"))
            .cycle(settings.cycle)
            .blockSize(settings.blockSize)
            .freeSpaceFloor(settings.freeSpaceFloor / 2)
            .bootId(settings.bootId)
            .onOpen(() -> settings.stopPoints.reached(StopPoint.JOURNAL_OPEN, 0))
            .onRoll(() -> settings.stopPoints.reached(StopPoint.MID_ROLL, 0))
            .conclude();
    }

    /**
     * Starts with every setting at its default; the directory has none.
     *
     * @return a new builder.
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * The directory of the exchange.
     *
     * @return the path.
     */
    public Path directory() {
        return settings.directory;
    }

    /**
     * The bounds of the engine.
     *
     * @return the engine's settings.
     */
    public EngineConfig engine() {
        return settings.engine;
    }

    /**
     * What an acknowledgement waits for.
     *
     * @return the durability.
     */
    public Durability durability() {
        return settings.durability;
    }

    /** The same for an engine that began with other rules. */
    EmbeddedConfig with(final EngineConfig engine) {
        return new EmbeddedConfig(settings.copy().engine(engine));
    }

    int groupCommands() {
        return settings.groupCommands;
    }

    long groupDelayNs() {
        return settings.groupDelayNs;
    }

    long freeSpaceFloor() {
        return settings.freeSpaceFloor;
    }

    long cancelReserve() {
        return settings.cancelReserve;
    }

    LongSupplier freeSpace() {
        return settings.freeSpace == null ? journal.directory().toFile()::getUsableSpace : settings.freeSpace;
    }

    int maxWaiting() {
        return settings.maxWaiting;
    }

    long snapshotCommands() {
        return settings.snapshotCommands;
    }

    long snapshotIntervalNs() {
        return settings.snapshotIntervalNs;
    }

    Retention retention() {
        return settings.retention;
    }

    JournalConfig journal() {
        return journal;
    }

    Path snapshots() {
        return settings.directory.resolve("snapshots");
    }

    FollowerSettings follower() {
        return new FollowerSettings(journal.directory(), snapshots(), EngineFactory.of(settings.engine),
            sequence -> false, 0, settings.stopPoints, settings.messages);
    }

    LongSupplier clock() {
        return settings.clock;
    }

    EventListener listener() {
        return settings.listener;
    }

    FatalErrorHandler fatalErrorHandler() {
        return settings.fatalErrorHandler;
    }

    Consumer<String> messages() {
        return settings.messages;
    }

    StopPoints stopPoints() {
        return settings.stopPoints;
    }

    /**
     * Sets what an {@link EmbeddedConfig} holds. Not thread safe.
     */
    public static final class Builder implements Cloneable {
        /** Default of {@link #groupCommit}: commands in a group. */
        public static final int GROUP_COMMANDS_DEFAULT = 64;
        /** Default of {@link #groupCommit}: a millisecond. */
        public static final long GROUP_DELAY_NS_DEFAULT = 1_000_000;
        /** Default of {@link #cancelReserve}: 64 MiB. */
        public static final long CANCEL_RESERVE_DEFAULT = 64L << 20;

        /** Default of {@link #maxWaiting}: commands that submitters handed over. */
        public static final int MAX_WAITING_DEFAULT = 4096;

        private static final int MAX_WAITING_LIMIT = 1 << 24;

        private Path directory;
        private EngineConfig engine = EngineConfig.defaults();
        private Durability durability = Durability.PROCESS;
        private LongSupplier clock = new SteadyClock()::nanoTime;
        private EventListener listener = NOBODY;
        private Consumer<String> messages = Log.of(EmbeddedExchange.class)::warn;
        private FatalErrorHandler fatalErrorHandler = FatalErrorHandler.KEEP_RUNNING;
        private StopPoints stopPoints = StopPoints.NONE;
        private JournalCycle cycle = JournalCycle.DAILY;
        private long blockSize = JournalConfig.BLOCK_SIZE_DEFAULT;
        private long freeSpaceFloor = JournalConfig.FREE_SPACE_FLOOR_DEFAULT;
        private long cancelReserve = CANCEL_RESERVE_DEFAULT;
        private int groupCommands = GROUP_COMMANDS_DEFAULT;
        private long groupDelayNs = GROUP_DELAY_NS_DEFAULT;
        private int maxWaiting = MAX_WAITING_DEFAULT;
        private long snapshotCommands;
        private long snapshotIntervalNs;
        private Retention retention;
        private LongSupplier freeSpace;
        private long bootId = BootId.read();

        private Builder() {
        }

        /**
         * Sets the directory, which holds everything the exchange keeps and nothing else; made if it isn't there.
         *
         * @param directory the path.
         * @return this.
         */
        public Builder directory(final Path directory) {
            this.directory = directory;
            return this;
        }

        /**
         * Sets the bounds of the engine; they stay what they were when the directory was first opened, also
         * after {@link io.everbook.api.RaiseLimits}.
         *
         * @param engine the engine's settings.
         * @return this.
         */
        public Builder engine(final EngineConfig engine) {
            this.engine = engine;
            return this;
        }

        /**
         * Sets what an acknowledgement waits for; PROCESS unless set.
         *
         * @param durability the durability.
         * @return this.
         */
        public Builder durability(final Durability durability) {
            this.durability = durability;
            return this;
        }

        /**
         * Sets the clock; a {@link SteadyClock} unless set. Engine time never goes back, whatever it says.
         *
         * @param clock gives nanoseconds since the epoch.
         * @return this.
         */
        public Builder clock(final LongSupplier clock) {
            this.clock = clock;
            return this;
        }

        /**
         * Sets the listener that is told every event of the exchange, whomever it is for, before the session's own is.
         *
         * @param listener called on the exchange's thread.
         * @return this.
         */
        public Builder listener(final EventListener listener) {
            this.listener = listener;
            return this;
        }

        /**
         * Sets who is told in words what an operator should know, such as a snapshot that was passed over; a
         * {@link System.Logger} of this class at WARNING unless set.
         *
         * @param messages called on the exchange's thread, or on that of its {@link SnapshotFollower}.
         * @return this.
         */
        public Builder messages(final Consumer<String> messages) {
            this.messages = messages;
            return this;
        }

        /**
         * Sets what happens after the engine, the journal or the disk has failed. Unless set, the JVM keeps running.
         * The failing call and all later commands throw in either case.
         *
         * @param handler is called once, on a new thread.
         * @return this.
         */
        public Builder onFatalError(final FatalErrorHandler handler) {
            fatalErrorHandler = Objects.requireNonNull(handler, "handler");
            return this;
        }

        /**
         * Sets who is told of stop points; nobody unless set.
         *
         * @param stopPoints called on the exchange's thread.
         * @return this.
         */
        public Builder stopPoints(final StopPoints stopPoints) {
            this.stopPoints = stopPoints;
            return this;
        }

        /**
         * Sets how much time a file of the journal spans; a day unless set.
         *
         * @param cycle the cycle.
         * @return this.
         */
        public Builder cycle(final JournalCycle cycle) {
            this.cycle = cycle;
            return this;
        }

        /**
         * Sets how much of a file of the journal is mapped at a time.
         *
         * @param blockSize in bytes, as {@link JournalConfig.Builder#blockSize(long)} says.
         * @return this.
         */
        public Builder blockSize(final long blockSize) {
            this.blockSize = blockSize;
            return this;
        }

        /**
         * Sets how commands are grouped with {@link Durability#DISK}: the journal is forced to the disk once so many
         * are waiting, or when the oldest has waited so long at a submit or poll, or when a session has as many
         * unanswered as its window holds. One command in a group: listeners are told before {@code submit} returns.
         *
         * @param commands in a group at most, from 1; {@value #GROUP_COMMANDS_DEFAULT} unless set.
         * @param delayNs  that the oldest waits at most, given that the caller polls; {@value #GROUP_DELAY_NS_DEFAULT}
         *                 nanoseconds unless set.
         * @return this.
         */
        public Builder groupCommit(final int commands, final long delayNs) {
            groupCommands = commands;
            groupDelayNs = delayNs;
            return this;
        }

        /**
         * Sets the free space of the disk below which the exchange stops; 64 MiB unless set.
         *
         * @param freeSpaceFloor in bytes.
         * @return this.
         */
        public Builder freeSpaceFloor(final long freeSpaceFloor) {
            this.freeSpaceFloor = freeSpaceFloor;
            return this;
        }

        /**
         * Sets the free space above the floor that is kept for cancels: while no more than that is left, new orders are
         * refused with {@link io.everbook.api.TradingSession#NO_SPACE}. 64 MiB unless set.
         *
         * @param cancelReserve in bytes.
         * @return this.
         */
        public Builder cancelReserve(final long cancelReserve) {
            this.cancelReserve = cancelReserve;
            return this;
        }

        /**
         * Sets how many commands and questions of other threads may wait for the exchange's own; a {@link Submitter}
         * refuses what comes beyond.
         *
         * @param maxWaiting from 2, rounded up to a power of two; {@value #MAX_WAITING_DEFAULT} unless set.
         * @return this.
         */
        public Builder maxWaiting(final int maxWaiting) {
            this.maxWaiting = maxWaiting;
            return this;
        }

        /**
         * Has snapshots written by themselves, as {@link EmbeddedExchange#snapshot()} does, whenever so many commands
         * were decided since the newest one, or so much engine time has passed since it, or since the opening, with at
         * least one command. Unless this is set, only a call of {@code snapshot()} writes one, and opening again takes
         * as long as computing the whole journal anew. None is begun while one is being written, nor while the disk is
         * short of space; {@link #messages} are told of one that fails.
         *
         * @param commands   0: however many.
         * @param intervalNs in nanoseconds; 0: however long.
         * @return this.
         */
        public Builder snapshotEvery(final long commands, final long intervalNs) {
            snapshotCommands = commands;
            snapshotIntervalNs = intervalNs;
            return this;
        }

        /**
         * Sets what {@link EmbeddedExchange#snapshot()} deletes of what snapshots cover; nothing unless set.
         *
         * @param retention the rule, or null to keep everything.
         * @return this.
         */
        public Builder retention(final Retention retention) {
            this.retention = retention;
            return this;
        }

        /**
         * Sets which run of the machine this is, as {@link JournalConfig.Builder#bootId(long)} says.
         *
         * @param bootId a number of the run's own; 0 if it is not known.
         * @return this.
         */
        public Builder bootId(final long bootId) {
            this.bootId = bootId;
            return this;
        }

        Builder freeSpace(final LongSupplier freeSpace) {
            this.freeSpace = freeSpace;
            return this;
        }

        /**
         * Checks the settings and ends the building.
         *
         * @return the settings.
         */
        public EmbeddedConfig conclude() {
            if (directory == null) {
                throw new EverbookException("the exchange needs a directory of its own for its journal: set one, for"
                    + " example with EmbeddedConfig.builder().directory(Path.of(\"/var/lib/exchange\"))");
            }
            Objects.requireNonNull(engine, "engine");
            Objects.requireNonNull(durability, "durability");
            Objects.requireNonNull(clock, "clock");
            Objects.requireNonNull(listener, "listener");
            Objects.requireNonNull(messages, "messages");
            Objects.requireNonNull(stopPoints, "stopPoints");
            if (groupCommands < 1 || groupDelayNs < 0 || cancelReserve < 0) {
                throw new EverbookException("invalid groupCommit(" + groupCommands + ", " + groupDelayNs
                    + ") or cancelReserve(" + cancelReserve + "): a group must hold at least one command, and no value"
                    + " may be negative");
            }
            if (maxWaiting < 2 || maxWaiting > MAX_WAITING_LIMIT || snapshotCommands < 0 || snapshotIntervalNs < 0) {
                throw new EverbookException("invalid maxWaiting(" + maxWaiting + ") or snapshotEvery("
                    + snapshotCommands + ", " + snapshotIntervalNs + "): maxWaiting must be from 2 to "
                    + MAX_WAITING_LIMIT + ", and no value may be negative");
            }
            return new EmbeddedConfig(copy());
        }

        private Builder copy() {
            try {
                return (Builder) clone();
            } catch (final CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }
    }
}
