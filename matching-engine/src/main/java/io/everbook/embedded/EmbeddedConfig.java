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
 * The immutable settings of an {@link EmbeddedExchange}. Create them with {@link #builder()}.
 */
public final class EmbeddedConfig {
    /** The default listener, for which event delivery is skipped. */
    static final EventListener NO_LISTENER = new EventListener() {
    };

    private final Builder settings;
    private final ThreadCpus cpus;
    private final JournalConfig journal;

    private EmbeddedConfig(final Builder settings) {
        this.settings = settings;
        cpus = new ThreadCpus(settings.exchangeCpus, settings.backgroundCpus);
        journal = JournalConfig.builder()
            .directory(settings.directory.resolve("journal"))
            .cycle(settings.cycle)
            .blockSize(settings.blockSize)
            .freeSpaceFloor(settings.freeSpaceFloor / 2)
            .bootId(settings.bootId)
            .onOpen(() -> settings.stopPoints.reached(StopPoint.JOURNAL_OPEN, 0))
            .onRoll(() -> settings.stopPoints.reached(StopPoint.MID_ROLL, 0))
            .onPageThread(cpus::pinToBackground)
            .conclude();
    }

    /** {@return a builder with default settings, on which the directory must still be set} */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the directory of the exchange} */
    public Path directory() {
        return settings.directory;
    }

    /** {@return the engine's settings} */
    public EngineConfig engine() {
        return settings.engine;
    }

    /** {@return how durable a command must be before it is acknowledged} */
    public Durability durability() {
        return settings.durability;
    }

    /** Returns a copy with other engine settings, for an exchange that began with another logic version. */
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

    int expectedOrders() {
        return settings.expectedOrders;
    }

    ThreadCpus cpus() {
        return cpus;
    }

    long snapshotCommands() {
        return settings.snapshotCommands;
    }

    long snapshotIntervalNs() {
        return settings.snapshotIntervalNs;
    }

    boolean verifiesSnapshots() {
        return settings.verifySnapshots == null ? settings.engine.hasCustomPolicies() : settings.verifySnapshots;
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
            sequence -> false, 0, settings.stopPoints, messages());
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
        return message -> {
            try {
                settings.messages.accept(message);
            } catch (final Throwable t) {
                // A warning can be due between a command's record and its events, which must still be delivered.
                Log.of(EmbeddedExchange.class).warn(message + " (the handler of messages threw " + t + ")");
            }
        };
    }

    StopPoints stopPoints() {
        return settings.stopPoints;
    }

    /** Builds an {@link EmbeddedConfig}. A builder is not thread-safe. */
    public static final class Builder implements Cloneable {
        /** The default number of commands in a group; see {@link #groupCommit}. */
        public static final int GROUP_COMMANDS_DEFAULT = 64;
        /** The default delay of {@link #groupCommit}: 1 ms. */
        public static final long GROUP_DELAY_NS_DEFAULT = 1_000_000;
        /** The default of {@link #cancelReserve}: 64 MiB. */
        public static final long CANCEL_RESERVE_DEFAULT = 64L << 20;

        /** The default of {@link #maxWaiting}. */
        public static final int MAX_WAITING_DEFAULT = 4096;
        /** The default of {@link #expectedOrders}. */
        public static final int EXPECTED_ORDERS_DEFAULT = 65_536;

        private static final int MAX_WAITING_LIMIT = 1 << 24;

        private Path directory;
        private EngineConfig engine = EngineConfig.defaults();
        private Durability durability = Durability.PROCESS;
        private LongSupplier clock = new SteadyClock()::nanoTime;
        private EventListener listener = NO_LISTENER;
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
        private int expectedOrders = EXPECTED_ORDERS_DEFAULT;
        private int[] exchangeCpus = {};
        private int[] backgroundCpus = {};
        private long snapshotCommands;
        private long snapshotIntervalNs;
        private Boolean verifySnapshots;
        private Retention retention;
        private LongSupplier freeSpace;
        private long bootId = BootId.read();

        private Builder() {
        }

        /**
         * Sets the directory for all files of the exchange. This setting is required.
         *
         * @param directory a directory that is used for nothing else; it is created if necessary.
         * @return this.
         */
        public Builder directory(final Path directory) {
            this.directory = directory;
            return this;
        }

        /**
         * Sets the engine's initial limits and policies. They must stay as they were when the directory was first
         * opened, even after {@link io.everbook.api.RaiseLimits}.
         *
         * @param engine the engine's settings.
         * @return this.
         */
        public Builder engine(final EngineConfig engine) {
            this.engine = engine;
            return this;
        }

        /**
         * Sets how durable a command must be before it is acknowledged.
         *
         * @param durability the durability; the default is {@link Durability#PROCESS}.
         * @return this.
         */
        public Builder durability(final Durability durability) {
            this.durability = durability;
            return this;
        }

        /**
         * Sets the clock; the default is a {@link SteadyClock}. Engine time never decreases, even if the clock does.
         *
         * @param clock returns nanoseconds since the epoch.
         * @return this.
         */
        public Builder clock(final LongSupplier clock) {
            this.clock = clock;
            return this;
        }

        /**
         * Sets a listener that receives the events of all sessions, each before the session's own listener does.
         *
         * @param listener is called on the exchange's thread.
         * @return this.
         */
        public Builder listener(final EventListener listener) {
            this.listener = listener;
            return this;
        }

        /**
         * Sets the handler of warnings for the operator, such as a skipped snapshot. By default they are logged to a
         * {@link System.Logger} at WARNING.
         *
         * @param messages is called on the exchange's thread or on the thread that writes snapshots.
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
         * Sets a hook for crash tests; by default there is none.
         *
         * @param stopPoints is called on the thread that reaches the stop point.
         * @return this.
         * @hidden
         */
        public Builder stopPoints(final StopPoints stopPoints) {
            this.stopPoints = stopPoints;
            return this;
        }

        /**
         * Sets the period that one journal file covers.
         *
         * @param cycle the roll cycle; the default is {@link JournalCycle#DAILY}.
         * @return this.
         */
        public Builder cycle(final JournalCycle cycle) {
            this.cycle = cycle;
            return this;
        }

        /**
         * Sets how much of a journal file is memory-mapped at a time.
         *
         * @param blockSize the size in bytes; see {@link JournalConfig.Builder#blockSize(long)}.
         * @return this.
         */
        public Builder blockSize(final long blockSize) {
            this.blockSize = blockSize;
            return this;
        }

        /**
         * Configures group commit for {@link Durability#DISK}. The journal is synced (fsync) when the group is full,
         * when a submit or poll finds that the oldest command has waited for the delay, or when a session's in-flight
         * window is full. With a group size of 1, listeners are called before {@code submit} returns.
         *
         * @param commands the maximum group size, at least 1; the default is {@value #GROUP_COMMANDS_DEFAULT}.
         * @param delayNs the maximum delay in nanoseconds, provided that the application polls; the default is
         *     {@value #GROUP_DELAY_NS_DEFAULT}.
         * @return this.
         */
        public Builder groupCommit(final int commands, final long delayNs) {
            groupCommands = commands;
            groupDelayNs = delayNs;
            return this;
        }

        /**
         * Sets the free disk space below which the exchange stops.
         *
         * @param freeSpaceFloor the space in bytes; the default is 64 MiB.
         * @return this.
         */
        public Builder freeSpaceFloor(final long freeSpaceFloor) {
            this.freeSpaceFloor = freeSpaceFloor;
            return this;
        }

        /**
         * Sets the disk space above the floor that is reserved for cancels. While only this reserve is left, new orders
         * are refused with {@link io.everbook.api.TradingSession#NO_SPACE}.
         *
         * @param cancelReserve the space in bytes; the default is 64 MiB.
         * @return this.
         */
        public Builder cancelReserve(final long cancelReserve) {
            this.cancelReserve = cancelReserve;
            return this;
        }

        /**
         * Sets the capacity of the queue that carries commands and calls from other threads to the exchange's thread. A
         * {@link Submitter} refuses commands while the queue is full.
         *
         * @param maxWaiting at least 2, rounded up to a power of two; the default is {@value #MAX_WAITING_DEFAULT}.
         * @return this.
         */
        public Builder maxWaiting(final int maxWaiting) {
            this.maxWaiting = maxWaiting;
            return this;
        }

        /**
         * Sets for how many open orders the tables are allocated when the exchange is opened. Beyond this number they
         * grow during a command, which can take milliseconds. The setting changes no result, and may differ each time.
         *
         * @param expectedOrders at least 0, and more than the engine's {@code maxOrders} count as that limit; the
         *     default is {@value #EXPECTED_ORDERS_DEFAULT}.
         * @return this.
         */
        public Builder expectedOrders(final int expectedOrders) {
            this.expectedOrders = expectedOrders;
            return this;
        }

        /**
         * Pins the exchange's own thread, which serves {@link Submitter} and {@link EmbeddedExchange#call}. It requires
         * {@link #backgroundCpus}. The application's threads are never pinned, even if they run the exchange, but a
         * thread that a listener starts inherits these CPUs.
         *
         * @param cpus the numbers of the CPUs, usually one; by default there are none, and the thread is not pinned.
         * @return this.
         */
        public Builder exchangeCpus(final int... cpus) {
            exchangeCpus = cpus.clone();
            return this;
        }

        /**
         * Pins the threads that prefault the journal's pages, sync the journal, measure the free space and write
         * snapshots. Set it also if the application pins the thread that calls the exchange, because they would inherit
         * its CPU. {@link EmbeddedExchange#open} throws if a CPU is not available, or if the system is not Linux.
         *
         * @param cpus the numbers of the CPUs; by default there are none, and the threads are not pinned.
         * @return this.
         */
        public Builder backgroundCpus(final int... cpus) {
            backgroundCpus = cpus.clone();
            return this;
        }

        /**
         * Enables automatic snapshots. A snapshot is due when the given number of commands has been decided since the
         * latest snapshot. It is also due when the given engine time has passed since that snapshot, or since the
         * exchange was opened, and at least one command has been decided.
         *
         * <p>By default only {@link EmbeddedExchange#snapshot()} writes snapshots, and recovery without a snapshot
         * replays the whole journal. No snapshot starts while another is being written or while disk space is low.
         * Failures are reported to {@link #messages}.
         *
         * @param commands the number of commands between snapshots, or 0 to disable this trigger.
         * @param intervalNs the engine time between snapshots in nanoseconds, or 0 to disable this trigger.
         * @return this.
         */
        public Builder snapshotEvery(final long commands, final long intervalNs) {
            snapshotCommands = commands;
            snapshotIntervalNs = intervalNs;
            return this;
        }

        /**
         * Sets whether snapshots come from a second engine, which replays the journal and compares every event. That
         * detects a policy that is not deterministic, and damage to the journal's files. It costs as much memory and
         * CPU time as the first engine. Otherwise a snapshot is a copy of the first engine's state.
         *
         * @param verify by default, true only if the engine has a custom risk, fee or allocation policy.
         * @return this.
         */
        public Builder verifySnapshots(final boolean verify) {
            verifySnapshots = verify;
            return this;
        }

        /**
         * Sets which journal files and old snapshots are deleted after each snapshot.
         *
         * @param retention the rule, or null to keep everything, which is the default.
         * @return this.
         */
        public Builder retention(final Retention retention) {
            this.retention = retention;
            return this;
        }

        /**
         * Overrides the machine's boot id, for tests of power loss; see {@link JournalConfig.Builder#bootId(long)}.
         *
         * @param bootId a number that identifies this boot, or 0 if it is unknown.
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
         * Validates the settings and creates the configuration.
         *
         * @return the immutable configuration.
         * @throws EverbookException if the directory is not set or a value is out of range.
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
            if (expectedOrders < 0) {
                throw new EverbookException("invalid expectedOrders(" + expectedOrders + "): it must not be negative");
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
