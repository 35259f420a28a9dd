package io.everbook.publish;

import io.everbook.api.EverbookException;
import io.everbook.client.connection.Mtu;
import io.everbook.site.OutcomeLimits;
import io.everbook.site.ReaderKind;
import io.everbook.site.ReaderSettings;
import io.everbook.site.SiteConfig;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The immutable settings of {@link Readers}. Create them with {@link #builder()} or {@link #of}.
 */
public final class ReadersConfig {
    private final Builder settings;

    private ReadersConfig(final Builder settings) {
        this.settings = settings;
    }

    /**
     * Creates a builder with default settings. The journal, the directory and the Aeron directory must be set.
     *
     * @return a new builder.
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Creates a builder from a site's configuration. The readers store their state next to the site's directory, in a
     * directory of the same name with the suffix "-readers".
     *
     * @param site the site's configuration.
     * @param kinds the readers to run.
     * @return a new builder.
     */
    public static Builder of(final SiteConfig site, final Set<ReaderKind> kinds) {
        final ReaderSettings readers = site.readers();
        return builder()
            .kinds(kinds)
            .journal(site.directory().resolve("journal"))
            .directory(site.directory().resolveSibling(site.directory().getFileName() + "-readers"))
            .partition(site.engine().partition())
            .aeronDirectory(readers.aeronDirectory(site))
            .mtu(site.clientMtu())
            .live(readers.live())
            .requests(readers.requests())
            .outcomes(readers.outcomes())
            .queries(site.aeronDirectory(), site.self().inquiry())
            .authenticator(site.participants()::authenticate);
    }

    Set<ReaderKind> kinds() {
        return settings.kinds;
    }

    Path journal() {
        return settings.journal;
    }

    /** Embedded exchanges and sites both keep their snapshots next to the journal. */
    Path snapshots() {
        return settings.journal.resolveSibling("snapshots");
    }

    Path directory() {
        return settings.directory;
    }

    Path outcomes() {
        return settings.directory.resolve("outcomes");
    }

    OutcomeLimits outcomeLimits() {
        return settings.outcomes;
    }

    int mtu() {
        return settings.mtu;
    }

    int partition() {
        return settings.partition;
    }

    String aeronDirectory() {
        return settings.aeronDirectory;
    }

    String queryAeronDirectory() {
        return settings.queryAeronDirectory == null ? settings.aeronDirectory : settings.queryAeronDirectory;
    }

    boolean hasDriver() {
        return kinds().contains(ReaderKind.MARKET_DATA) || kinds().contains(ReaderKind.DROP_COPY)
            || settings.queryAeronDirectory == null;
    }

    Stream<String> endpoints() {
        return Stream.of(settings.live, settings.requests, settings.queryEndpoint).filter(Objects::nonNull);
    }

    List<String> liveChannels() {
        return Streams.liveChannels(settings.live);
    }

    List<String> requestChannels() {
        return Streams.requestChannels(settings.requests);
    }

    List<String> queryChannels() {
        return settings.queryAeronDirectory == null
            ? requestChannels() : Streams.requestChannels(settings.queryEndpoint);
    }

    ToIntFunction<byte[]> authenticator() {
        return settings.authenticator;
    }

    Consumer<String> messages() {
        return settings.messages;
    }

    long saveIntervalNs() {
        return settings.saveIntervalNs;
    }

    /** Builds a {@link ReadersConfig}. Not thread safe. */
    public static final class Builder {
        private static final System.Logger LOGGER = System.getLogger(Readers.class.getName());

        private Set<ReaderKind> kinds = EnumSet.allOf(ReaderKind.class);
        private Path journal;
        private Path directory;
        private int partition = 1;
        private int mtu = Mtu.DEFAULT;
        private String aeronDirectory;
        private String live;
        private String requests;
        private String queryAeronDirectory;
        private String queryEndpoint;
        private OutcomeLimits outcomes = OutcomeLimits.DEFAULT;
        private long saveIntervalNs = TimeUnit.MINUTES.toNanos(10);
        private ToIntFunction<byte[]> authenticator = credentials -> 0;
        private Consumer<String> messages = message -> LOGGER.log(System.Logger.Level.WARNING, message);

        private Builder() {
        }

        /**
         * Sets which readers run. The default is all of them.
         *
         * @param kinds at least one reader.
         * @return this.
         */
        public Builder kinds(final Set<ReaderKind> kinds) {
            this.kinds = kinds;
            return this;
        }

        /**
         * Sets the journal to follow.
         *
         * @param journal the journal's directory, which need not exist yet.
         * @return this.
         */
        public Builder journal(final Path journal) {
            this.journal = journal;
            return this;
        }

        /**
         * Sets the directory in which the readers store their state.
         *
         * @param directory a directory that only one process uses at a time.
         * @return this.
         */
        public Builder directory(final Path directory) {
            this.directory = directory;
            return this;
        }

        /**
         * Sets the journal's partition. The default is 1.
         *
         * @param partition the engine's partition.
         * @return this.
         */
        public Builder partition(final int partition) {
            this.partition = partition;
            return this;
        }

        /**
         * Sets the directory of the readers' media driver, which IPC subscribers also use. It is emptied at every
         * start.
         *
         * @param aeronDirectory a directory that is used for nothing else, preferably on /dev/shm.
         * @return this.
         */
        public Builder aeronDirectory(final String aeronDirectory) {
            this.aeronDirectory = aeronDirectory;
            return this;
        }

        /**
         * Sets the UDP endpoint at which subscribers join live market data.
         *
         * @param live address:port, or null for IPC only.
         * @return this.
         */
        public Builder live(final String live) {
            this.live = live;
            return this;
        }

        /**
         * Sets the UDP endpoint for retransmission, snapshot and drop copy requests.
         *
         * @param requests address:port, or null for IPC only.
         * @return this.
         */
        public Builder requests(final String requests) {
            this.requests = requests;
            return this;
        }

        /**
         * Sets a separate endpoint for outcome queries. By default they use the endpoint of the other requests.
         *
         * @param driverDirectory the directory of the media driver to use, such as a site's.
         * @param endpoint address:port.
         * @return this.
         */
        public Builder queries(final String driverDirectory, final String endpoint) {
            queryAeronDirectory = driverDirectory;
            queryEndpoint = endpoint;
            return this;
        }

        /**
         * Sets the longest UDP payload that the readers send. The default is 1,376.
         *
         * @param mtu from 1,200 to 8,192 bytes; it is rounded down to a multiple of 32.
         * @return this.
         */
        public Builder mtu(final int mtu) {
            this.mtu = Mtu.checked("mtu", mtu);
            return this;
        }

        /**
         * Sets the capacity of the outcome store.
         *
         * @param outcomes the limits.
         * @return this.
         */
        public Builder outcomes(final OutcomeLimits outcomes) {
            this.outcomes = outcomes;
            return this;
        }

        /**
         * Sets how often the market data state is saved, which lets retention delete earlier records.
         *
         * @param saveIntervalNs the interval in nanoseconds; the default is ten minutes.
         * @return this.
         */
        public Builder saveIntervalNs(final long saveIntervalNs) {
            this.saveIntervalNs = saveIntervalNs;
            return this;
        }

        /**
         * Sets the function that authenticates requests. By default it accepts no credentials, so no drop copy or
         * outcome is served.
         *
         * @param authenticator maps credentials to a participant id, or to 0 if they are wrong.
         * @return this.
         */
        public Builder authenticator(final ToIntFunction<byte[]> authenticator) {
            this.authenticator = authenticator;
            return this;
        }

        /**
         * Sets the consumer of the readers' warnings and errors. By default they are logged.
         *
         * @param messages called on the readers' threads, so it must be thread safe.
         * @return this.
         */
        public Builder messages(final Consumer<String> messages) {
            this.messages = messages;
            return this;
        }

        /**
         * Validates the settings and builds the configuration.
         *
         * @return the settings.
         * @throws EverbookException if a setting is missing or invalid; the message names it.
         */
        public ReadersConfig conclude() {
            Objects.requireNonNull(journal, "journal");
            Objects.requireNonNull(directory, "directory");
            Objects.requireNonNull(aeronDirectory, "aeronDirectory");
            if (kinds.isEmpty()) {
                throw new EverbookException("no readers are selected; choose from " + EnumSet.allOf(ReaderKind.class));
            }
            return new ReadersConfig(new Builder().kinds(Set.copyOf(kinds)).journal(journal).directory(directory)
                .partition(partition).aeronDirectory(aeronDirectory).live(live).requests(requests).mtu(mtu)
                .saveIntervalNs(saveIntervalNs).authenticator(authenticator).messages(messages)
                .outcomes(outcomes).queries(queryAeronDirectory, queryEndpoint));
        }
    }

    /** The site's directory, in which the readers find its keys and its generation. */
    Path site() {
        return journal().toAbsolutePath().getParent();
    }
}
