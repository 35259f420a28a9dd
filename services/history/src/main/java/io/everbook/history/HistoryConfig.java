package io.everbook.history;

import io.everbook.api.EverbookException;
import io.everbook.client.ClientConfig;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.state.SymbolName;
import io.everbook.history.retention.Archiver;
import io.everbook.logging.Log;
import io.everbook.site.config.ConfigValues;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The configuration of a {@link HistoryWriter}. The directory is required. This class is not thread safe, and must not
 * be changed after the writer has been launched.
 */
public final class HistoryConfig {
    static final int PARTITION_RECORDS = 100_000_000;

    final Map<Integer, SymbolName> symbols = new TreeMap<>();
    Path directory;
    ClientConfig sites;
    EngineConfig engine = EngineConfig.defaults();
    boolean acceptsGap;
    HistoryDetail detail = HistoryDetail.EXECUTIONS;
    int partitionRecords = PARTITION_RECORDS;
    Archiver.Settings retention;
    Consumer<String> messages = Log.of(HistoryWriter.class)::warn;
    private HistoryDatabase database;

    /** Creates a default configuration. */
    public HistoryConfig() {
    }

    /**
     * {@return the configuration in a properties file}
     *
     * @param file the file.
     * @throws EverbookException if the file cannot be read or has an invalid setting.
     */
    public static HistoryConfig load(final Path file) {
        return HistoryProperties.of(ConfigValues.load(file));
    }

    /**
     * Sets the directory for the writer's checkpoints.
     *
     * @param directory a dedicated directory on durable storage.
     * @return this.
     */
    public HistoryConfig directory(final Path directory) {
        this.directory = directory;
        return this;
    }

    /**
     * Sets the database.
     *
     * @param database the database; the default is the SQLite file {@code history.db} in the directory.
     * @return this.
     */
    public HistoryConfig database(final HistoryDatabase database) {
        this.database = database;
        return this;
    }

    /** {@return the database that was set, or else the default} */
    public HistoryDatabase database() {
        require(database != null || directory != null, "history.dir is required");
        return database == null ? HistoryDatabase.sqlite(directory.resolve("history.db")) : database;
    }

    /**
     * Sets how the writer connects to the sites of a replicated exchange.
     *
     * @param client the members, the local address, the participant, and an Ed25519 key with the rights TRADER and
     *               JOURNAL.
     * @return this.
     */
    public HistoryConfig sites(final ClientConfig client) {
        sites = client;
        return this;
    }

    /**
     * Sets the partition and the policy implementations of a replicated exchange. Other settings come from the sites.
     *
     * @param engine the engine's configuration.
     * @return this.
     */
    public HistoryConfig engine(final EngineConfig engine) {
        this.engine = engine;
        return this;
    }

    /**
     * Assigns a symbol to an instrument, instead of the one in the log. Use the same settings as in the gateways.
     *
     * @param instrument the instrument's id.
     * @param name       such as {@code BTC/USDT}, or with the decimals of prices and quantities {@code BTC/USDT,2,8}.
     * @return this.
     * @throws EverbookException if the symbol is malformed.
     */
    public HistoryConfig symbol(final int instrument, final String name) {
        symbols.put(instrument, SymbolName.parse("symbol." + instrument, name));
        return this;
    }

    /**
     * Sets whether to continue a database that ends before the oldest record of the journal. The writer cannot check
     * that such a database belongs to the exchange. An empty database is always accepted.
     *
     * @param isAccepted true to record the gap and continue; by default the writer stops.
     * @return this.
     */
    public HistoryConfig acceptGap(final boolean isAccepted) {
        acceptsGap = isAccepted;
        return this;
    }

    /**
     * Sets which orders are stored from now on. The default is all of them. Stored rows are never removed or added.
     *
     * @param detail the level of detail.
     * @return this configuration.
     */
    public HistoryConfig detail(final HistoryDetail detail) {
        require(detail != null, "history.detail must not be null");
        this.detail = detail;
        return this;
    }

    /**
     * Sets the size of new partitions. Retention drops only whole partitions.
     *
     * @param records the number of journal records; 100 million by default.
     * @return this.
     */
    public HistoryConfig partitionRecords(final int records) {
        require(records > 0, "history.partitionRecords is " + records + ", but must be 1 or more");
        partitionRecords = records;
        return this;
    }

    /**
     * Moves old partitions from the database to compressed files. By default, the database keeps all rows.
     *
     * @param period how long a full partition stays after its last record.
     * @param archive the directory of the files.
     * @return this.
     */
    public HistoryConfig retention(final Duration period, final Path archive) {
        require(period.compareTo(Duration.ZERO) > 0,
            "history.retentionMinutes is " + period.toMinutes() + ", but must be above 0");
        require(archive != null, "history.retentionMinutes needs history.archiveDir, where old rows are kept");
        retention = new Archiver.Settings(period, archive);
        return this;
    }

    /**
     * Sets the receiver of warnings for the operator. By default they go to a {@link System.Logger}.
     *
     * @param messages the receiver, which the writer's threads call.
     * @return this.
     */
    public HistoryConfig messages(final Consumer<String> messages) {
        this.messages = messages;
        return this;
    }

    void warn(final String text) {
        messages.accept(reworded(text));
    }

    /** The links and checkpoints are those of a gateway, and name it in their messages. */
    static String reworded(final String text) {
        return text.replace("the gateway", "the history writer");
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException("history settings: " + otherwise);
        }
    }
}
