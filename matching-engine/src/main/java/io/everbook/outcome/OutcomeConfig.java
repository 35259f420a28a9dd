package io.everbook.outcome;

import io.everbook.api.EverbookException;

import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The immutable settings of an {@link OutcomeStore}. Create them with {@link #builder()}. If the retention settings
 * differ from those of an existing store, the store is rebuilt from the journal.
 */
public final class OutcomeConfig {
    private static final int KEPT_MAX = 1 << 24;

    private final Builder settings;

    private OutcomeConfig(final Builder settings) {
        this.settings = settings;
    }

    /** {@return a builder with default settings, on which both directories must still be set} */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the directory of the store} */
    public Path directory() {
        return settings.directory;
    }

    /** {@return the directory of the journal from which the store is built} */
    public Path journal() {
        return settings.journal;
    }

    String readerName() {
        return settings.readerName;
    }

    Consumer<String> messages() {
        return settings.messages;
    }

    int outcomesPerSession() {
        return settings.outcomesPerSession;
    }

    int tradesPerInstrument() {
        return settings.tradesPerInstrument;
    }

    int endedOrdersKept() {
        return settings.endedOrdersKept;
    }

    long endedOrdersKeptNs() {
        return settings.endedOrdersKeptNs;
    }

    long recordsAgain() {
        return settings.recordsAgain;
    }

    long entries(final MapKind kind) {
        return switch (kind) {
            case OUTCOMES -> settings.expectedOutcomes;
            case ORDERS, CLIENT_IDS -> settings.expectedOrders;
            case TRADES -> settings.expectedTrades;
            case SESSIONS -> settings.expectedSessions;
        };
    }

    /** Builds an {@link OutcomeConfig}. A builder is not thread-safe. */
    public static final class Builder implements Cloneable {
        private static final System.Logger LOGGER = System.getLogger(OutcomeStore.class.getName());

        private Path directory;
        private Path journal;
        private String readerName = "outcomes";
        private int outcomesPerSession = 1 << 16;
        private int tradesPerInstrument = 1 << 16;
        private int endedOrdersKept = 1 << 18;
        private long endedOrdersKeptNs = TimeUnit.DAYS.toNanos(1);
        private long recordsAgain = 10_000_000;
        private long expectedOutcomes = 1 << 18;
        private long expectedOrders = 1 << 18;
        private long expectedTrades = 1 << 18;
        private long expectedSessions = 1 << 10;
        private Consumer<String> messages = message -> LOGGER.log(System.Logger.Level.WARNING, message);

        private Builder() {
        }

        /**
         * Sets the directory of the store. This setting is required.
         *
         * @param directory a directory that is used for nothing else; it is created if necessary.
         * @return this.
         */
        public Builder directory(final Path directory) {
            this.directory = directory;
            return this;
        }

        /**
         * Sets the journal to read. This setting is required.
         *
         * @param journal the journal directory.
         * @return this.
         */
        public Builder journal(final Path journal) {
            this.journal = journal;
            return this;
        }

        /**
         * Sets the name of the store's registered reader; the default is "outcomes". Each open store needs its own.
         *
         * @param readerName at most 64 letters, digits, dots, dashes and underscores.
         * @return this.
         */
        public Builder readerName(final String readerName) {
            this.readerName = readerName;
            return this;
        }

        /**
         * Sets how many recent outcomes are kept per session. A retried command that is older than the session's window
         * can still be resolved within this range.
         *
         * @param outcomesPerSession a power of two; the default is 65,536.
         * @return this.
         */
        public Builder outcomesPerSession(final int outcomesPerSession) {
            this.outcomesPerSession = outcomesPerSession;
            return this;
        }

        /**
         * Sets how many recent trades are kept per instrument.
         *
         * @param tradesPerInstrument a power of two; the default is 65,536.
         * @return this.
         */
        public Builder tradesPerInstrument(final int tradesPerInstrument) {
            this.tradesPerInstrument = tradesPerInstrument;
            return this;
        }

        /**
         * Sets how many of the most recently closed orders are kept.
         *
         * @param endedOrdersKept from 1 to 16,777,216; the default is 262,144.
         * @return this.
         */
        public Builder endedOrdersKept(final int endedOrdersKept) {
            this.endedOrdersKept = endedOrdersKept;
            return this;
        }

        /**
         * Sets how long a closed order is kept, unless the limit of {@link #endedOrdersKept} evicts it earlier.
         *
         * @param endedOrdersKeptNs the engine time in nanoseconds; the default is one day.
         * @return this.
         */
        public Builder endedOrdersKeptNs(final long endedOrdersKeptNs) {
            this.endedOrdersKeptNs = endedOrdersKeptNs;
            return this;
        }

        /**
         * Sets the number of records between the store's synced copies, which bounds the replay after a power loss.
         *
         * @param recordsAgain at least 1; the default is 10,000,000.
         * @return this.
         */
        public Builder recordsAgain(final long recordsAgain) {
            this.recordsAgain = recordsAgain;
            return this;
        }

        /**
         * Sets the number of outcomes for which the store is sized: the sessions times the outcomes kept per session,
         * or less if most sessions send little. Disk space is allocated immediately. At about twice this number the
         * store is full, and is rebuilt from the journal with a larger size. The same applies to orders, trades and
         * sessions.
         *
         * @param expectedOutcomes the number of outcomes; the default is 262,144.
         * @return this.
         */
        public Builder expectedOutcomes(final long expectedOutcomes) {
            this.expectedOutcomes = expectedOutcomes;
            return this;
        }

        /**
         * Sets the number of orders for which the store is sized.
         *
         * @param expectedOrders the number of live and retained closed orders; the default is 262,144.
         * @return this.
         */
        public Builder expectedOrders(final long expectedOrders) {
            this.expectedOrders = expectedOrders;
            return this;
        }

        /**
         * Sets the number of trades for which the store is sized.
         *
         * @param expectedTrades the number of trades; the default is 262,144.
         * @return this.
         */
        public Builder expectedTrades(final long expectedTrades) {
            this.expectedTrades = expectedTrades;
            return this;
        }

        /**
         * Sets the number of sessions for which the store is sized.
         *
         * @param expectedSessions the number of sessions; the default is 1,024.
         * @return this.
         */
        public Builder expectedSessions(final long expectedSessions) {
            this.expectedSessions = expectedSessions;
            return this;
        }

        /**
         * Sets the handler of warnings about rebuilds and failures of the store. By default they are logged.
         *
         * @param messages is called on the store's thread.
         * @return this.
         */
        public Builder messages(final Consumer<String> messages) {
            this.messages = messages;
            return this;
        }

        /**
         * Validates the settings and creates the configuration.
         *
         * @return the immutable configuration.
         * @throws EverbookException if a setting is invalid; the message names it.
         */
        public OutcomeConfig conclude() {
            Objects.requireNonNull(directory, "directory");
            Objects.requireNonNull(journal, "journal");
            Objects.requireNonNull(readerName, "readerName");
            Objects.requireNonNull(messages, "messages");
            requirePowerOfTwo(outcomesPerSession, "outcomesPerSession");
            requirePowerOfTwo(tradesPerInstrument, "tradesPerInstrument");
            require(endedOrdersKept >= 1 && endedOrdersKept <= KEPT_MAX, "endedOrdersKept", endedOrdersKept);
            require(endedOrdersKeptNs >= 0, "endedOrdersKeptNs", endedOrdersKeptNs);
            require(recordsAgain >= 1, "recordsAgain", recordsAgain);
            require(expectedOutcomes >= 1, "expectedOutcomes", expectedOutcomes);
            require(expectedOrders >= 1, "expectedOrders", expectedOrders);
            require(expectedTrades >= 1, "expectedTrades", expectedTrades);
            require(expectedSessions >= 1, "expectedSessions", expectedSessions);
            return new OutcomeConfig(copy());
        }

        private Builder copy() {
            try {
                return (Builder) clone();
            } catch (final CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }

        private static void requirePowerOfTwo(final int value, final String name) {
            require(value >= 1 && Integer.bitCount(value) == 1, name, value);
        }

        private static void require(final boolean condition, final String name, final long value) {
            if (!condition) {
                throw new EverbookException("the outcome store's " + name + " is out of range: " + value);
            }
        }
    }
}
