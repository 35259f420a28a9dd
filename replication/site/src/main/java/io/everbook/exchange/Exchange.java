package io.everbook.exchange;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EverbookException;
import io.everbook.api.FatalErrorHandler;
import io.everbook.api.InDoubtException;
import io.everbook.api.NotTakenException;
import io.everbook.api.Queries;
import io.everbook.api.TradeStore;
import io.everbook.engine.EngineConfig;
import io.everbook.site.config.ConfigValues;
import io.everbook.venue.Venue;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * An exchange inside the application's process. Without {@code cluster.members} in its configuration, it runs alone.
 * With that key it is a site of a cluster, and the directory of an exchange that ran alone is converted in place. The
 * application's code is the same in both cases.
 *
 * <p><b>Active and passive.</b> Every site runs an instance of the application. The instance whose site leads is
 * active, and it alone takes commands. A passive instance responds to queries from its own copy, which can lag. An
 * exchange that runs alone is active until it is closed or fails.
 *
 * <p><b>Threads.</b> Any thread may call these methods. A dependent action without an executor, such as
 * {@code thenAccept}, can run on the thread that completes all futures. A slow action delays those futures, and
 * without a cluster also the commands, but never a site's log. Waiting for another future there throws.
 */
public interface Exchange extends Queries, AutoCloseable {
    /**
     * Opens the exchange that a properties file describes, as {@link Builder#open()} does.
     *
     * @param file the file.
     * @return the exchange, which the caller must close.
     */
    static Exchange open(final Path file) {
        return builder().load(file).open();
    }

    /** {@return a builder without any settings} */
    static Builder builder() {
        return new Builder();
    }

    /**
     * Submits a session's command. The session needs no logon and no key, and an earlier logon of it is fenced. The
     * commands that one thread submits for one session are decided in that order.
     *
     * <p>A new order without a client order id is assigned one. An order that repeats the id of one of the session's
     * open or recently closed orders ({@code exchange.clientIdWindow}) does not trade. It is rejected with
     * DUPLICATE_CLIENT_ORDER_ID and the first order's id, so a request can be retried, also at another instance.
     *
     * <p>While the sites elect a leader, the future waits. It fails with a {@link NotTakenException} if the command
     * will never be decided: another instance is active, 4,096 requests are waiting, or no leader was found within
     * {@code exchange.timeoutMs}. It fails with an {@link InDoubtException} if this instance cannot learn the outcome
     * within that time, for example because it is cut off.
     *
     * @param session the session id. Session 1 is the operator's.
     * @param command the command, which is copied.
     * @return the outcome. A rejection is an outcome, and does not fail the future.
     */
    CompletableFuture<CommandOutcome> submit(int session, Command<?> command);

    /** {@return the means to apply a venue file through session 1, whose methods block} */
    Venue venue();

    /**
     * Keeps a database of trades up to date, on a thread of its own, until the exchange is closed. A passive instance
     * does so too. Retention keeps the records that the store has not received yet.
     *
     * @param name the name under which the store is registered with the journal: up to 64 letters, digits, dots, dashes
     *     and underscores.
     * @param store the database.
     * @throws EverbookException if the name is invalid or in use, or the exchange is closed.
     */
    void follow(String name, TradeStore store);

    /** {@return whether this instance is active and {@link Builder#onActive} has ended, as a health check needs it} */
    boolean isActive();

    /**
     * {@return a future that completes once this instance is active and {@link Builder#onActive} has returned}
     * It fails if that action throws, or if the exchange is closed or fails first.
     */
    CompletableFuture<Void> whenActive();

    /** {@return the name of the leading site, if this instance is a member of a cluster and knows it} */
    Optional<String> leader();

    /** Waits briefly for the commands in flight, fails the remaining futures, and closes the exchange. */
    @Override
    void close();

    /** Opens an {@link Exchange}. A builder is not thread-safe. */
    final class Builder {
        final Properties overrides = new Properties();
        Consumer<EngineConfig.Builder> engine = policies -> { };
        Consumer<Exchange> onActive = exchange -> { };
        Consumer<Exchange> onPassive = exchange -> { };
        FatalErrorHandler onFatalError = FatalErrorHandler.KEEP_RUNNING;
        private Path file;

        private Builder() {
        }

        /**
         * Takes the settings from a properties file, which environment variables can override.
         *
         * @param file the file, with the keys of a site's configuration.
         * @return this builder.
         */
        public Builder load(final Path file) {
            this.file = Objects.requireNonNull(file, "file");
            return this;
        }

        /**
         * Sets one key, in place of its value in the file.
         *
         * @param key a key such as {@code site.dir}.
         * @param value the value, whose {@code toString()} is used.
         * @return this builder.
         */
        public Builder set(final String key, final Object value) {
            overrides.setProperty(key, value.toString());
            return this;
        }

        /**
         * Supplies policies and extensions in code. Every instance must supply the same.
         *
         * @param policies changes the engine's settings after the {@code engine.*} keys have been read.
         * @return this builder.
         */
        public Builder engine(final Consumer<EngineConfig.Builder> policies) {
            engine = Objects.requireNonNull(policies, "policies");
            return this;
        }

        /**
         * Sets what happens each time that this instance has become active. This action and that of {@link #onPassive}
         * run in turn on a thread of their own, and may block. An exception is logged.
         *
         * @param action the action.
         * @return this builder.
         */
        public Builder onActive(final Consumer<Exchange> action) {
            onActive = Objects.requireNonNull(action, "action");
            return this;
        }

        /**
         * Sets what happens each time that this instance has stopped being active, also if it is closed or fails.
         *
         * @param action the action.
         * @return this builder.
         */
        public Builder onPassive(final Consumer<Exchange> action) {
            onPassive = Objects.requireNonNull(action, "action");
            return this;
        }

        /**
         * Sets what happens after the exchange has failed and closed itself. By default the JVM keeps running, and
         * every future fails with the cause.
         *
         * @param handler the handler.
         * @return this builder.
         */
        public Builder onFatalError(final FatalErrorHandler handler) {
            onFatalError = Objects.requireNonNull(handler, "handler");
            return this;
        }

        /**
         * Recovers the exchange in {@code site.dir}, or creates one there. A site joins its cluster in the background,
         * so this method waits for no other host.
         *
         * @return the exchange, which the caller must close.
         * @throws EverbookException if a setting is invalid, or the directory is damaged or in use.
         */
        public Exchange open() {
            final ConfigValues values = file == null ? new ConfigValues(overrides) : ConfigValues.load(file, overrides);
            return new OpenExchange(values, this);
        }
    }
}
