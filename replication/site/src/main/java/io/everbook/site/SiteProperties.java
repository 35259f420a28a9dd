package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.engine.EngineConfig;
import io.everbook.journal.JournalCycle;
import io.everbook.logging.Log;
import io.everbook.site.access.SavedText;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads a site's configuration from a properties file. {@code docs/reference/configuration.md} describes the keys.
 *
 * <p>An unknown key is an error, so that a misspelt setting is not silently ignored. Stateless.
 *
 * @hidden
 */
@Internal
public final class SiteProperties {
    private static final Log LOGGER = Log.of(SiteProperties.class);
    private static final String SECRET = "cluster.secret";
    private static final String SECRET_FILE = "cluster.secretFile";
    private static final String SECRET_ALSO = "cluster.secretAlso";
    private static final String SECRET_ALSO_FILE = "cluster.secretAlsoFile";
    private static final Set<String> POLICY_KEYS = Set.of("engine.risk", "engine.fees", "engine.allocation",
        "engine.laterRisk", "engine.laterFees", "engine.laterAllocation", "engine.extensions");

    private final SiteConfig config = new SiteConfig();
    private final EngineConfig.Builder engine = EngineConfig.builder();
    private final Map<String, Long> timers = new HashMap<>();
    private TimerProfile profile = TimerProfile.AUTO;
    private String secret = System.getenv().getOrDefault("EVERBOOK_CLUSTER_SECRET", "").trim();
    private String secretAlso = "";

    private SiteProperties() {
    }

    static SiteConfig load(final Path file, final Consumer<EngineConfig.Builder> policies) {
        return of(read(file), policies);
    }

    /** Returns the file that contains the cluster secret, or null if the secret comes from the environment. */
    static Path fileOfSecret(final Path file) {
        final Properties properties = read(file);
        if (properties.containsKey(SECRET_FILE)) {
            return Path.of(properties.getProperty(SECRET_FILE).trim());
        }
        return properties.containsKey(SECRET) ? file : null;
    }

    private static Properties read(final Path file) {
        return SavedText.properties("the configuration", file);
    }

    /**
     * {@return a configuration that is not yet concluded}
     *
     * @param properties its settings.
     */
    public static SiteConfig of(final Properties properties) {
        return of(properties, engine -> { });
    }

    private static SiteConfig of(final Properties properties, final Consumer<EngineConfig.Builder> policies) {
        requireNotBoth(properties, SECRET, SECRET_FILE);
        requireNotBoth(properties, SECRET_ALSO, SECRET_ALSO_FILE);
        final SiteProperties reader = new SiteProperties();
        for (final String key : properties.stringPropertyNames()) {
            reader.set(key, properties.getProperty(key).trim());
        }
        policies.accept(reader.engine);
        return reader.config.clusterSecret(reader.secret, reader.secretAlso)
            .engine(reader.engine.conclude()).timers(SiteTimers.of(reader.profile, reader.timers));
    }

    private static void requireNotBoth(final Properties properties, final String one, final String other) {
        if (properties.containsKey(one) && properties.containsKey(other)) {
            throw new EverbookException("the configuration has both " + one + " and " + other + "; keep one");
        }
    }

    private void set(final String key, final String value) {
        if (key.startsWith("auth.")) {
            config.participant(number(key, key.substring("auth.".length())), value);
        } else if (POLICY_KEYS.contains(key)) {
            engine.namedPolicy(key.substring("engine.".length()), value);
        } else if (key.startsWith("engine.")) {
            setEngine(key, number(key, value));
        } else if (ReaderSettings.isKey(key)) {
            config.readers(config.readers().with(key, value));
        } else if (key.startsWith("outcomes.")) {
            config.readers(config.readers().with(config.readers().outcomes().with(key, number(key, value))));
        } else if (key.startsWith("gray.")) {
            setGray(key, number(key, value));
        } else if (key.startsWith("snapshot.")) {
            setSnapshots(key, value);
        } else if (key.equals("timers.profile")) {
            profile = TimerProfile.of(value);
        } else if (key.startsWith("timers.")) {
            timers.put(key.substring("timers.".length()), (long) number(key, value));
        } else {
            setSite(key, value);
        }
    }

    private void setGray(final String key, final long value) {
        final GrayLimits gray = config.gray();
        config.gray(switch (key) {
            case "gray.pauseMs" -> new GrayLimits(value, gray.commitMs(), gray.intervalMs());
            case "gray.commitMs" -> new GrayLimits(gray.pauseMs(), value, gray.intervalMs());
            case "gray.intervalMs" -> new GrayLimits(gray.pauseMs(), gray.commitMs(), value);
            default -> throw unknown(key);
        });
    }

    private void setSnapshots(final String key, final String value) {
        final SnapshotRule rule = config.snapshots();
        config.snapshots(switch (key) {
            case "snapshot.interval" -> new SnapshotRule(number(key, value), rule.keep(), rule.share());
            case "snapshot.keep" -> new SnapshotRule(rule.intervalMs(), number(key, value), rule.share());
            case "snapshot.share" -> new SnapshotRule(rule.intervalMs(), rule.keep(), strictFlag(key, value));
            default -> throw unknown(key);
        });
    }

    private void setSite(final String key, final String value) {
        switch (key) {
            case "site.name" -> config.name(value);
            case "site.member" -> config.member(number(key, value));
            case "site.dir" -> config.directory(Path.of(value));
            case "site.aeronDir" -> config.aeronDirectory(value);
            case "site.acceptLostTail" -> config.acceptsLostTail(flag(key, value));
            case "site.logMtu" -> config.logMtu(number(key, value));
            case "site.clientMtu" -> config.clientMtu(number(key, value));
            case "site.warmUp" -> config.warmUpMs(number(key, value));
            case "site.cpus" -> config.cpus(value);
            case "site.diskReserveMb" -> config.diskReserveMb(number(key, value));
            case "site.idleUs" -> config.idleUs(number(key, value));
            case "site.role", "cluster.standbys", "standby.sources", "standby.catchUp", "site.coldStart" ->
                config.standbys(config.standbys().with(key, value));
            case "cluster.members" -> config.members(SiteMember.parseAll(value));
            case "cluster.initialLogicVersion" -> config.initialLogicVersion(number(key, value));
            case SECRET -> secret = value;
            case SECRET_FILE -> secret = SavedText.secret(key, Path.of(value));
            case SECRET_ALSO -> secretAlso = value;
            case SECRET_ALSO_FILE -> secretAlso = SavedText.secret(key, Path.of(value));
            case "divergence.interval" -> config.divergenceIntervalMs(number(key, value));
            case "journal.cycle" -> config.journalCycle(journalCycle(value));
            case "retention.minutes" -> config.retention(number(key, value));
            case "log.termLength" -> config.logTermLength(number(key, value));
            case "durability" -> config.durability(durability(value));
            default -> throw unknown(key);
        }
    }

    private void setEngine(final String key, final int value) {
        switch (key) {
            case "engine.partition" -> engine.partition(value);
            case "engine.maxOrders" -> engine.maxOrders(value);
            case "engine.maxParticipants" -> engine.maxParticipants(value);
            case "engine.maxSessions" -> engine.maxSessions(value);
            case "engine.maxConnections" -> engine.maxConnections(value);
            case "engine.maxInstruments" -> engine.maxInstruments(value);
            case "engine.maxAccounts" -> engine.maxAccounts(value);
            default -> throw unknown(key);
        }
    }

    private static SiteDurability durability(final String value) {
        try {
            return SiteDurability.valueOf(value);
        } catch (final IllegalArgumentException ex) {
            throw new EverbookException("durability=" + value + " must be MEMORY_QUORUM or DISK_QUORUM", ex);
        }
    }

    private static JournalCycle journalCycle(final String value) {
        try {
            return JournalCycle.valueOf(value);
        } catch (final IllegalArgumentException ex) {
            throw new EverbookException("journal.cycle=" + value + " must be DAILY, HOURLY or MINUTELY", ex);
        }
    }

    private static boolean strictFlag(final String key, final String value) {
        if (!value.matches("(?i)true|false")) {
            throw new EverbookException(key + "=" + value + " must be true or false");
        }
        return Boolean.parseBoolean(value);
    }

    /** Earlier releases read any other value as false. That remains, unless the value clearly means the opposite. */
    private static boolean flag(final String key, final String value) {
        if (value.matches("(?i)yes|y|on|1")) {
            return strictFlag(key, value);
        }
        if (!value.matches("(?i)true|false")) {
            LOGGER.warn(key + "=" + value + " is neither true nor false and is treated as false");
        }
        return Boolean.parseBoolean(value);
    }

    /**
     * {@return a setting's value as an integer}
     *
     * @param key   named in the error message.
     * @param value to parse.
     */
    public static int number(final String key, final String value) {
        try {
            return Integer.parseInt(value);
        } catch (final NumberFormatException ex) {
            throw new EverbookException(key + ": '" + value + "' is not a valid integer", ex);
        }
    }

    private static EverbookException unknown(final String key) {
        return new EverbookException("the configuration has an unknown key: " + key);
    }
}
