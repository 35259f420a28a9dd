package io.everbook.history;

import io.everbook.api.internal.Internal;
import io.everbook.gateway.upstream.UpstreamKeys;
import io.everbook.site.config.ConfigKey;
import io.everbook.site.config.ConfigValues;
import io.everbook.site.config.KeyTable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static io.everbook.site.config.ValueType.FLAG;
import static io.everbook.site.config.ValueType.INTEGER;
import static io.everbook.site.config.ValueType.PATH;
import static io.everbook.site.config.ValueType.SECRET_FILE;
import static io.everbook.site.config.ValueType.TEXT;
import static io.everbook.site.config.ValueType.oneOf;

/**
 * Declares the keys of a history writer's configuration file, and builds a {@link HistoryConfig} from their values.
 * Stateless.
 *
 * @hidden
 */
@Internal
public final class HistoryProperties {
    private static final KeyTable KEYS = new KeyTable("History writer");
    private static final ConfigKey<String> URL = KEYS.add("history.url", TEXT,
        "`jdbc:postgresql://HOST:PORT/DATABASE` or `jdbc:sqlite:FILE`.").required();
    private static final ConfigKey<String> USER = KEYS.add("history.user", TEXT,
        "The database user, who must be allowed to create tables.").whenAbsent("The system's user name");
    private static final ConfigKey<String> PASSWORD = KEYS.add("history.passwordFile", SECRET_FILE,
        "The file with that user's password.").whenAbsent("No password");
    private static final ConfigKey<Boolean> ACCEPT_GAP = KEYS.add("history.acceptGap", FLAG,
        "Whether to continue a database that ends before the oldest record of the journal.").byDefault(false);
    private static final ConfigKey<HistoryDetail> DETAIL = KEYS.add("history.detail", oneOf(HistoryDetail.values()),
        "[Which orders are stored](../operate/history.md#detail): `EXECUTIONS` for all, or `FILLS` for those that have"
            + " traded.").byDefault(HistoryDetail.EXECUTIONS);
    private static final ConfigKey<Integer> PARTITION_RECORDS = KEYS.add("history.partitionRecords", INTEGER,
        "The number of journal records in each new partition.").byDefault(HistoryConfig.PARTITION_RECORDS);
    private static final ConfigKey<Integer> RETENTION_MINUTES = KEYS.add("history.retentionMinutes", INTEGER,
        "The [retention period](../operate/history.md#retention) of full partitions; 0 keeps all rows.").byDefault(0);
    private static final ConfigKey<Path> ARCHIVE = KEYS.add("history.archiveDir", PATH,
        "The directory to which retention exports partitions.").whenAbsent("Required with retention");
    private static final ConfigKey<Path> DIRECTORY = KEYS.add("history.dir", PATH,
        "A dedicated directory on a persistent disk, for checkpoints and the media driver.").required();
    private static final UpstreamKeys UPSTREAM = new UpstreamKeys(KEYS, "history");

    private HistoryProperties() {
    }

    /** {@return all keys} */
    public static List<KeyTable> tables() {
        return List.of(KEYS);
    }

    /**
     * {@return the database that a configuration names}
     *
     * @param values those of a history writer or of a gateway; other keys are ignored.
     */
    public static HistoryDatabase database(final ConfigValues values) {
        return HistoryDatabase.of(values.get(URL), values.find(USER).orElse(null), values.find(PASSWORD).orElse(null));
    }

    static HistoryConfig of(final ConfigValues values) {
        values.refuseUnknownKeys(tables());
        final HistoryConfig config = new HistoryConfig()
            .database(database(values))
            .acceptGap(values.get(ACCEPT_GAP))
            .detail(values.get(DETAIL))
            .partitionRecords(values.get(PARTITION_RECORDS))
            .directory(values.get(DIRECTORY))
            .sites(UPSTREAM.client(values))
            .engine(UPSTREAM.engine(values));
        UPSTREAM.symbols(values).forEach(config::symbol);
        if (values.get(RETENTION_MINUTES) != 0) {
            config.retention(Duration.ofMinutes(values.get(RETENTION_MINUTES)), values.find(ARCHIVE).orElse(null));
        }
        return config;
    }
}
