package io.everbook.site;

import io.everbook.api.Durability;
import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.Retention;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.session.ClientIdWindow;
import io.everbook.journal.JournalCycle;
import io.everbook.logging.Log;
import io.everbook.site.access.SavedText;
import io.everbook.site.config.ConfigKey;
import io.everbook.site.config.ConfigValues;
import io.everbook.site.config.KeyTable;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.everbook.site.config.ConfigKey.Kind.INITIAL;
import static io.everbook.site.config.ConfigKey.Kind.LOCAL;
import static io.everbook.site.config.ConfigKey.Kind.ROLLING;
import static io.everbook.site.config.ValueType.FLAG;
import static io.everbook.site.config.ValueType.INTEGER;
import static io.everbook.site.config.ValueType.MTU;
import static io.everbook.site.config.ValueType.PATH;
import static io.everbook.site.config.ValueType.TEXT;
import static io.everbook.site.config.ValueType.oneOf;

/**
 * Declares the keys of a site's configuration file, and builds a {@link SiteConfig} from their values. Stateless.
 *
 * @hidden
 */
@Internal
public final class SiteProperties {
    private static final Log LOGGER = Log.of(SiteProperties.class);
    private static final SiteConfig DEFAULTS = new SiteConfig();

    private static final KeyTable SITE = new KeyTable("Site", LOCAL);
    private static final ConfigKey<String> NAME = SITE.add("site.name", TEXT,
        "The site's name in `cluster.members` or `cluster.standbys`.").required();
    private static final ConfigKey<Integer> MEMBER = SITE.add("site.member", INTEGER,
        "The site's id in that list.").byDefault(DEFAULTS.member());
    private static final ConfigKey<String> ROLE = SITE.add("site.role", oneOf("MEMBER", "STANDBY"),
        "`MEMBER`, or `STANDBY` for a site in `cluster.standbys`.").byDefault("MEMBER").notEmpty();
    private static final ConfigKey<Path> DIRECTORY = SITE.add("site.dir", PATH, "The data directory.").required();
    private static final ConfigKey<String> AERON_DIRECTORY = SITE.add("site.aeronDir", TEXT,
        "The directory of the Aeron media driver, preferably in shared memory.").required();
    private static final ConfigKey<Boolean> ACCEPT_LOST_TAIL =
        SITE.add("site.acceptLostTail", SiteProperties::lenientFlag,
        "Whether members that [may have lost acknowledged"
            + " commands](../operate/troubleshooting.md#a-majority-has-lost-data) may start a new generation.")
        .byDefault(DEFAULTS.acceptsLostTail());
    private static final ConfigKey<String> COLD_START = SITE.add("site.coldStart", oneOf("CONTINUE", "OUTAGE"),
        "What follows the restart of a majority: `CONTINUE` resumes trading, and `OUTAGE` halts the instruments until"
            + " you [reopen](rules/reopening.md) them.").byDefault("CONTINUE").notEmpty();
    private static final ConfigKey<Integer> LOG_MTU = SITE.add("site.logMtu", MTU,
        "The [longest UDP payload](../operate/sizing.md#mtu) that this site sends to other sites, from 1,200 to 8,192"
            + " bytes. It is rounded down to a multiple of 32.").byDefault(DEFAULTS.logMtu());
    private static final ConfigKey<Integer> CLIENT_MTU = SITE.add("site.clientMtu", MTU,
        "The same for everything that the site and its readers send to clients, gateways, subscribers and commands.")
        .byDefault(DEFAULTS.clientMtu());
    private static final ConfigKey<String> CPUS = SITE.add("site.cpus", TEXT,
        "Six CPUs, such as `2-7`, on which the receiver, sender, conductor, consensus module, archive and service"
            + " [busy-spin](../operate/sizing.md#dedicated-cores). By default no thread is pinned.");
    private static final ConfigKey<Integer> EXPECTED_ORDERS = SITE.add("site.expectedOrders", INTEGER,
        "The number of open orders for which the engine [allocates its tables](../operate/sizing.md#memory) at the"
            + " start, up to the order limit. Beyond it they grow during a command.")
        .byDefault(DEFAULTS.expectedOrders());
    private static final ConfigKey<Integer> IDLE_US = SITE.add("site.idleUs", INTEGER,
        "The longest [idle sleep](../operate/sizing.md#idle-strategies) of the threads that send heartbeats, from 1 to"
            + " 10,000 microseconds. Other threads sleep up to three times as long.")
        .byDefault(TimeUnit.NANOSECONDS.toMicros(DEFAULTS.idleNs()));
    private static final ConfigKey<Integer> WARM_UP_MS = SITE.add("site.warmUp", INTEGER,
        "The duration of the JIT warm-up in milliseconds; 0 disables it.")
        .byDefault(TimeUnit.NANOSECONDS.toMillis(DEFAULTS.warmUpNs()));
    private static final ConfigKey<Integer> DISK_RESERVE_MB = SITE.add("site.diskReserveMb", INTEGER,
        "The [disk space held back for cancels](../operate/sizing.md#disk-reserve), in MiB: at least 16, or 0 to"
            + " accept orders until the disk is full.").byDefault(DEFAULTS.diskReserveMb());

    private static final KeyTable CLUSTER = new KeyTable("Cluster", LOCAL);
    private static final ConfigKey<List<SiteMember>> MEMBERS = CLUSTER.add("cluster.members", SiteProperties::sites,
        "The voting sites. Change them with [`replace`](../operate/upgrade.md#replace-add-move-and-remove-sites).")
        .required().kind(INITIAL);
    private static final ConfigKey<Integer> LOGIC_VERSION = CLUSTER.add("cluster.initialLogicVersion", INTEGER,
        "The highest [logic version](logic-versions.md#the-version-of-a-new-exchange) at which a new exchange starts."
            + " Use the same value on all members. An existing exchange ignores it.").whenAbsent("The newest");
    private static final ConfigKey<List<SiteMember>> STANDBYS = CLUSTER.add("cluster.standbys", SiteProperties::sites,
        "The [standbys](../operate/disaster-recovery.md#standbys). After the first `replace`, only that command"
            + " changes them.").kind(ROLLING);
    private static final ConfigKey<List<String>> LEADERS = CLUSTER.add("cluster.leaders", SiteProperties::names,
        "The names of the [preferred leaders](../operate/configure.md#preferred-leaders), best first and separated by"
            + " commas, or `ANY` for no preference.").whenAbsent("The closest to a majority").kind(ROLLING);
    private static final ConfigKey<SiteDurability> DURABILITY =
        CLUSTER.add("durability", oneOf(SiteDurability.values()),
        "When a command is [acknowledged](../concepts/guarantees.md): once a majority has it in memory"
            + " (`MEMORY_QUORUM`), or after their fsync (`DISK_QUORUM`).")
        .byDefault(DEFAULTS.durability()).notEmpty().kind(ROLLING);
    private static final ConfigKey<Integer> DIVERGENCE_MS = CLUSTER.add("divergence.interval", INTEGER,
        "Milliseconds between the checksum reports that sites compare. With 0, a site reports only when it joins a"
            + " leader.").byDefault(TimeUnit.NANOSECONDS.toMillis(DEFAULTS.divergenceIntervalNs())).kind(ROLLING);
    private static final ConfigKey<List<String>> SOURCES = CLUSTER.add("standby.sources", SiteProperties::names,
        "The names of the sites that this standby copies from, in order of preference and separated by commas.");
    private static final ConfigKey<Integer> CATCH_UP = CLUSTER.add("standby.catchUp", INTEGER,
        "The records per second that this site sends to a lagging standby, in addition to new records.")
        .byDefault(DEFAULTS.standbys().catchUp());

    private static final KeyTable AUTH = new KeyTable("Authentication", ROLLING);
    private static final ConfigKey<String> SECRET = AUTH.add("cluster.secret", TEXT,
        "The secret that the sites share. Alternatively, set `cluster.secretFile` or the environment variable"
            + " `EVERBOOK_CLUSTER_SECRET`.").prefersFile().whenAbsent("Required");
    private static final ConfigKey<Path> SECRET_PATH = AUTH.add("cluster.secretFile", PATH,
        "A file whose only line is the cluster secret.");
    private static final ConfigKey<String> SECOND_SECRET = AUTH.add("cluster.secretAlso", TEXT,
        "A second secret to accept during a [rotation](../operate/upgrade.md#rotate-the-cluster-secret).");
    private static final ConfigKey<Path> SECOND_SECRET_PATH = AUTH.add("cluster.secretAlsoFile", PATH,
        "A file whose only line is the second secret.");
    private static final ConfigKey<String> PARTICIPANTS = AUTH.add("auth.N", TEXT,
        "The initial credentials of participant `N`, as in `auth.1`.").whenAbsent("At least one is required");

    private static final KeyTable ENGINE = new KeyTable("Engine", INITIAL);
    private static final ConfigKey<Integer> PARTITION = ENGINE.add("engine.partition", INTEGER,
        "The partition number. It can never change.").byDefault(DEFAULTS.engine().partition());
    private static final ConfigKey<Integer> MAX_ORDERS = ENGINE.add("engine.maxOrders", INTEGER,
        "The maximum number of open orders.").byDefault(DEFAULTS.engine().maxOrders());
    private static final ConfigKey<Integer> MAX_PARTICIPANTS = ENGINE.add("engine.maxParticipants", INTEGER,
        "The maximum number of participants.").byDefault(DEFAULTS.engine().maxParticipants());
    private static final ConfigKey<Integer> MAX_SESSIONS = ENGINE.add("engine.maxSessions", INTEGER,
        "The maximum number of sessions.").byDefault(DEFAULTS.engine().maxSessions());
    private static final ConfigKey<Integer> MAX_CONNECTIONS = ENGINE.add("engine.maxConnections", INTEGER,
        "The maximum number of simultaneous connections, including those of the sites.")
        .byDefault(DEFAULTS.engine().maxConnections());
    private static final ConfigKey<Integer> MAX_INSTRUMENTS = ENGINE.add("engine.maxInstruments", INTEGER,
        "The maximum number of instruments.").byDefault(DEFAULTS.engine().maxInstruments());
    private static final ConfigKey<Integer> MAX_ACCOUNTS = ENGINE.add("engine.maxAccounts", INTEGER,
        "The maximum number of open accounts, up to 16,777,215.").byDefault(DEFAULTS.engine().maxAccounts());
    private static final List<ConfigKey<String>> POLICIES = List.of(
        ENGINE.add("engine.risk", TEXT,
            "The [risk policy](rules/risk.md): `NONE`, `SPOT` (orders need balances), `POSITION` (accounts hold"
                + " positions without owning the asset), or the name of your own.").byDefault("NONE").notEmpty(),
        ENGINE.add("engine.fees", TEXT, "The name of the fee policy. By default, fees are proportional."),
        ENGINE.add("engine.allocation", TEXT,
            "The name of the allocation policy. It applies only to instruments whose"
                + " [allocation](rules/matching.md#allocation-alc-1-alc-2) is `PRO_RATA`. By default, their shares are"
                + " proportional."),
        ENGINE.add("engine.laterRisk", TEXT,
            "The risk policies that `ChangePolicy` can activate, separated by commas. Add them on every site and"
                + " gateway first.").kind(LOCAL),
        ENGINE.add("engine.laterFees", TEXT, "The same for fee policies.").kind(LOCAL),
        ENGINE.add("engine.laterAllocation", TEXT, "The same for allocation policies.").kind(LOCAL),
        ENGINE.add("engine.extensions", TEXT,
            "The names of extensions that a command can activate, separated by commas. `PERPETUALS` is included with"
                + " Everbook.").kind(LOCAL));

    private static final KeyTable STORAGE = new KeyTable("Storage", LOCAL);
    private static final ConfigKey<Integer> SNAPSHOT_MS = STORAGE.add("snapshot.interval", INTEGER,
        "Milliseconds between snapshots, at least 1,000; 0 means only on request. The leader's value applies.")
        .byDefault(DEFAULTS.snapshots().intervalMs());
    private static final ConfigKey<Integer> SNAPSHOT_KEEP = STORAGE.add("snapshot.keep", INTEGER,
        "The number of snapshots to keep, at least 2.").byDefault(DEFAULTS.snapshots().keep());
    private static final ConfigKey<Boolean> SNAPSHOT_SHARE = STORAGE.add("snapshot.share", FLAG,
        "Deprecated, because every site writes its own snapshots. `false` makes `true` the default of"
            + " `snapshot.verify`.").byDefault(DEFAULTS.snapshots().share());
    private static final ConfigKey<Boolean> SNAPSHOT_VERIFY = STORAGE.add("snapshot.verify", FLAG,
        "Whether a [second engine](../operate/configure.md#snapshots) replays the journal and writes the snapshots.")
        .whenAbsent("`true` with a custom policy");
    private static final ConfigKey<JournalCycle> CYCLE = STORAGE.add("journal.cycle", oneOf(JournalCycle.values()),
        "The period that [one journal file](../operate/sizing.md#disk) covers: `DAILY`, `HOURLY` or `MINUTELY`. It"
            + " applies only to a new journal.").byDefault(DEFAULTS.journalCycle());
    private static final ConfigKey<Integer> RETENTION_MINUTES = STORAGE.add("retention.minutes", INTEGER,
        "The [retention period](../operate/configure.md#journal-retention) of the journal; 0 keeps all records.")
        .byDefault(0);
    private static final ConfigKey<Integer> TERM_LENGTH = STORAGE.add("log.termLength", INTEGER,
        "The Aeron term length of the Raft log in bytes, a power of two of at least 65,536. The log is deleted in"
            + " segments of this size.").byDefault(DEFAULTS.logTermLength()).kind(ROLLING);

    private static final KeyTable GRAY = new KeyTable("Automatic switchover", LOCAL);
    private static final ConfigKey<Integer> PAUSE_MS = GRAY.add("gray.pauseMs", INTEGER,
        "The threshold for process pauses; 0 disables it.").byDefault(DEFAULTS.gray().pauseMs());
    private static final ConfigKey<Integer> COMMIT_MS = GRAY.add("gray.commitMs", INTEGER,
        "The threshold for commit latency beyond four round trips to the farthest member; 0 disables it.")
        .byDefault(DEFAULTS.gray().commitMs());
    private static final ConfigKey<Integer> SWITCHOVER_MS = GRAY.add("gray.intervalMs", INTEGER,
        "The minimum time between two such switchovers.").byDefault(DEFAULTS.gray().intervalMs());

    private static final KeyTable READERS = new KeyTable("Readers", LOCAL);
    private static final ConfigKey<Set<ReaderKind>> IN_PROCESS =
        READERS.add("readers", (key, text) -> ReaderKind.parseAll(text),
        "The readers that run in the site's process, separated by commas: `outcomes`, `market-data` and `drop-copy`."
            + " An embedded site (`Site.launch`) runs them too.");
    private static final ConfigKey<String> READERS_DIRECTORY = READERS.add("readers.aeronDir", TEXT,
        "The directory of the readers' media driver. It is locked like `site.aeronDir`, and the readers restart if it"
            + " is deleted.").whenAbsent("The site's, with the suffix `-readers`");
    private static final ConfigKey<String> LIVE = READERS.add("readers.live", SiteProperties::endpoint,
        "The UDP `address:port` for market data subscriptions. By default, market data is available only over IPC.");
    private static final ConfigKey<String> REQUESTS = READERS.add("readers.requests", SiteProperties::endpoint,
        "The UDP `address:port` for requests for missed market data, book snapshots, drop copies and outcomes.");
    private static final ConfigKey<Integer> PER_SESSION = READERS.add("outcomes.perSession", INTEGER,
        "The number of command outcomes kept per session, a power of two.")
        .byDefault(OutcomeLimits.DEFAULT.perSession());
    private static final ConfigKey<Integer> TRADES = READERS.add("outcomes.tradesPerInstrument", INTEGER,
        "The number of trades kept per instrument, a power of two.")
        .byDefault(OutcomeLimits.DEFAULT.tradesPerInstrument());
    private static final ConfigKey<Integer> CLOSED_ORDERS = READERS.add("outcomes.endedOrders", INTEGER,
        "The number of closed orders kept.").byDefault(OutcomeLimits.DEFAULT.endedOrders());
    private static final ConfigKey<Integer> CLOSED_ORDERS_MS = READERS.add("outcomes.endedOrdersMs", INTEGER,
        "The time for which closed orders are kept, in milliseconds.").byDefault(OutcomeLimits.DEFAULT.endedOrdersMs());

    private static final KeyTable TIMEOUTS = new KeyTable("Timeouts", ROLLING);
    private static final ConfigKey<TimerProfile> PROFILE = TIMEOUTS.add("timers.profile", oneOf(TimerProfile.values()),
        "`AUTO`, `LAN`, `METRO` or `WAN`.").byDefault(TimerProfile.AUTO);
    private static final List<ConfigKey<Integer>> TIMERS = List.of(
        timer("heartbeatInterval", "The interval between the heartbeats of an idle leader."),
        timer("heartbeatTimeout", "The time without a heartbeat after which followers start an election."),
        timer("electionTimeout", "The time for which a candidate waits for votes."),
        timer("statusInterval", "The interval at which members send their state during an election."),
        timer("canvassTimeout",
            "The time for which a starting member waits for all others before a majority is enough."),
        timer("sessionTimeout", "The time without a message after which a client's connection is closed."),
        timer("driverInterval", "The interval at which the media driver checks its timeouts."),
        timer("imageLiveness", "The time without a packet after which an incoming stream is closed."),
        timer("publicationConnection",
            "The time without a status message after which an outgoing stream counts as disconnected."),
        timer("leave",
            "The time for which a stopping site stays reachable, so that the others can elect a leader immediately."));

    private static final KeyTable APPLICATION = new KeyTable("Application", LOCAL);
    private static final ConfigKey<Integer> TIMEOUT_MS = APPLICATION.add("exchange.timeoutMs", INTEGER,
        "How long a command or a query on a site waits for a leader or a response, in milliseconds.").byDefault(30_000);
    private static final ConfigKey<Integer> CLIENT_IDS = APPLICATION.add("exchange.clientIdWindow", INTEGER,
        "For how many closed orders each session [recognises a retry](rules/commands-and-sessions.md"
            + "#client-order-ids-and-retries-id-2-id-3), up to 16,384. A larger window is kept.")
        .byDefault(ClientIdWindow.MOST);
    private static final ConfigKey<Integer> RAISED_VERSION = APPLICATION.add("exchange.logicVersion", INTEGER,
        "The [logic version](logic-versions.md) to which the active instance raises an older exchange. This cannot be"
            + " undone.").whenAbsent("Unchanged");

    /** The keys that also apply without a cluster, besides those of the engine and the application. */
    private static final List<ConfigKey<?>> EMBEDDED = List.of(
        DIRECTORY, EXPECTED_ORDERS, DISK_RESERVE_MB, DURABILITY, SNAPSHOT_MS, SNAPSHOT_KEEP, SNAPSHOT_VERIFY, CYCLE,
        RETENTION_MINUTES);

    /**
     * The settings of an application that embeds the exchange.
     *
     * @param isSite whether the exchange is a site of a cluster.
     * @param timeoutNs how long a request waits.
     * @param clientIdWindow the least window of a trading session.
     * @param logicVersion the least logic version, or 0.
     * @hidden
     */
    @Internal
    public record Application(boolean isSite, long timeoutNs, int clientIdWindow, int logicVersion) {
    }

    private SiteProperties() {
    }

    /**
     * {@return the application's settings} A file with only some of a site's keys is refused, because its exchange
     * would run without the replication that its author expects.
     *
     * @param values the configuration.
     */
    public static Application application(final ConfigValues values) {
        values.refuseUnknownKeys(tables());
        final List<String> ofSite = tables().stream().filter(table -> table != ENGINE && table != APPLICATION)
            .flatMap(table -> table.keys().stream()).filter(key -> !EMBEDDED.contains(key))
            .filter(key -> key == PARTICIPANTS ? !values.byName(PARTICIPANTS).isEmpty() : values.has(key))
            .map(ConfigKey::name).toList();
        if (!ofSite.isEmpty() && !values.has(MEMBERS)) {
            throw new EverbookException("the configuration has " + ofSite + " for a site, but no " + MEMBERS.name()
                + "; set that key, or remove the others to run without replication");
        }
        return new Application(values.has(MEMBERS),
            TimeUnit.MILLISECONDS.toNanos(within(values, TIMEOUT_MS, 1, Integer.MAX_VALUE)),
            within(values, CLIENT_IDS, 0, ClientIdWindow.MOST),
            values.has(RAISED_VERSION) ? within(values, RAISED_VERSION, 1, MatchingEngine.LOGIC_VERSION) : 0);
    }

    private static int within(final ConfigValues values, final ConfigKey<Integer> key, final int min, final int max) {
        final int value = values.get(key);
        if (value < min || value > max) {
            throw new EverbookException(key.name() + "=" + value + " must be from " + min + " to " + max);
        }
        return value;
    }

    /**
     * {@return the settings of an exchange without replication, which the same keys give the same meaning}
     *
     * @param values the configuration.
     * @param policies supplies policies in code.
     */
    public static EmbeddedConfig.Builder embedded(
        final ConfigValues values, final Consumer<EngineConfig.Builder> policies) {
        final SiteConfig site = storage(values, policies);
        // A site deletes its old snapshots even if it keeps all records.
        final Retention onlySnapshots = new Retention(Long.MAX_VALUE, site.snapshots().keep());
        return EmbeddedConfig.builder()
            .directory(site.directory())
            .engine(site.engine())
            .expectedOrders(site.expectedOrders())
            .verifySnapshots(site.verifiesSnapshots())
            .cancelReserve((long) site.diskReserveMb() << 20)
            .durability(site.durability() == SiteDurability.DISK_QUORUM ? Durability.DISK : Durability.PROCESS)
            .snapshotEvery(0, TimeUnit.MILLISECONDS.toNanos(site.snapshots().intervalMs()))
            .cycle(site.journalCycle())
            .retention(Objects.requireNonNullElse(site.retention(), onlySnapshots));
    }

    /** Reads the keys of {@link #EMBEDDED} and of the engine. */
    private static SiteConfig storage(final ConfigValues values, final Consumer<EngineConfig.Builder> policies) {
        final SiteConfig site = new SiteConfig()
            .directory(values.get(DIRECTORY))
            .expectedOrders(values.get(EXPECTED_ORDERS))
            .diskReserveMb(values.get(DISK_RESERVE_MB))
            .durability(values.get(DURABILITY))
            .engine(engine(values, policies))
            .snapshots(new SnapshotRule(values.get(SNAPSHOT_MS), values.get(SNAPSHOT_KEEP), values.get(SNAPSHOT_SHARE)))
            .journalCycle(values.get(CYCLE))
            .retention(values.get(RETENTION_MINUTES));
        values.find(SNAPSHOT_VERIFY).ifPresent(site::verifySnapshots);
        return site;
    }

    /** {@return all keys} */
    public static List<KeyTable> tables() {
        return List.of(SITE, CLUSTER, AUTH, ENGINE, STORAGE, GRAY, READERS, TIMEOUTS, APPLICATION);
    }

    /**
     * {@return a configuration that is not yet concluded}
     *
     * @param properties its settings.
     */
    public static SiteConfig of(final Properties properties) {
        return of(new ConfigValues(properties), engine -> { });
    }

    /**
     * {@return a configuration that is not yet concluded}
     *
     * @param values the configuration.
     * @param policies supplies policies in code.
     */
    public static SiteConfig of(final ConfigValues values, final Consumer<EngineConfig.Builder> policies) {
        values.refuseUnknownKeys(tables());
        final String name = values.get(NAME);
        final SiteConfig config = storage(values, policies)
            .name(name)
            .member(values.get(MEMBER))
            .aeronDirectory(values.get(AERON_DIRECTORY))
            .acceptsLostTail(values.get(ACCEPT_LOST_TAIL))
            .logMtu(values.get(LOG_MTU))
            .clientMtu(values.get(CLIENT_MTU))
            .idleUs(values.get(IDLE_US))
            .warmUpMs(values.get(WARM_UP_MS))
            .members(values.get(MEMBERS))
            .standbys(standbys(values))
            .divergenceIntervalMs(values.get(DIVERGENCE_MS))
            .clusterSecret(secret(values, SECRET, SECRET_PATH), secret(values, SECOND_SECRET, SECOND_SECRET_PATH))
            .logTermLength(values.get(TERM_LENGTH))
            .gray(new GrayLimits(values.get(PAUSE_MS), values.get(COMMIT_MS), values.get(SWITCHOVER_MS)))
            .readers(readers(values))
            .timers(timers(values));
        values.find(LEADERS).ifPresent(config::leaders);
        values.find(CPUS).ifPresent(config::cpus);
        values.find(LOGIC_VERSION).ifPresent(config::initialLogicVersion);
        values.byId(PARTICIPANTS).forEach(config::participant);
        return config;
    }

    /** Returns the file that contains the cluster secret, or null if the secret comes from the environment. */
    static Path fileOfSecret(final Path file) {
        final ConfigValues values = ConfigValues.load(file);
        return values.find(SECRET_PATH).orElse(values.has(SECRET) ? file : null);
    }

    private static String secret(final ConfigValues values, final ConfigKey<String> text, final ConfigKey<Path> file) {
        if (values.has(text) && values.has(file)) {
            throw new EverbookException(
                "the configuration has both " + text.name() + " and " + file.name() + "; keep one");
        }
        return values.find(file).map(path -> SavedText.secret(file.name(), path)).or(() -> values.find(text))
            .orElse("");
    }

    private static StandbySettings standbys(final ConfigValues values) {
        return new StandbySettings(values.get(ROLE).equals("STANDBY"), values.find(STANDBYS).orElse(List.of()),
            values.find(SOURCES).orElse(List.of()), values.get(CATCH_UP), values.get(COLD_START).equals("OUTAGE"));
    }

    private static EngineConfig engine(final ConfigValues values, final Consumer<EngineConfig.Builder> policies) {
        final EngineConfig.Builder engine = EngineConfig.builder()
            .partition(values.get(PARTITION))
            .maxOrders(values.get(MAX_ORDERS))
            .maxParticipants(values.get(MAX_PARTICIPANTS))
            .maxSessions(values.get(MAX_SESSIONS))
            .maxConnections(values.get(MAX_CONNECTIONS))
            .maxInstruments(values.get(MAX_INSTRUMENTS))
            .maxAccounts(values.get(MAX_ACCOUNTS));
        POLICIES.forEach(key -> values.find(key).ifPresent(names -> engine.namedPolicy(lastPart(key), names)));
        policies.accept(engine);
        return engine.conclude();
    }

    private static ReaderSettings readers(final ConfigValues values) {
        return new ReaderSettings(values.find(IN_PROCESS).orElse(Set.of()), values.find(READERS_DIRECTORY).orElse(null),
            values.find(LIVE).orElse(null), values.find(REQUESTS).orElse(null), new OutcomeLimits(
                values.get(PER_SESSION), values.get(TRADES), values.get(CLOSED_ORDERS), values.get(CLOSED_ORDERS_MS)));
    }

    private static SiteTimers timers(final ConfigValues values) {
        final Map<String, Long> overrides = new HashMap<>();
        TIMERS.forEach(key -> values.find(key).ifPresent(ms -> overrides.put(lastPart(key), (long) ms)));
        return SiteTimers.of(values.get(PROFILE), overrides);
    }

    /** A timer has no default of its own, because the chosen profile supplies it. */
    private static ConfigKey<Integer> timer(final String name, final String description) {
        return TIMEOUTS.add("timers." + name, INTEGER, description)
            .whenAbsent("`" + TimerProfile.AUTO.milliseconds().get(name) + "`");
    }

    private static String lastPart(final ConfigKey<?> key) {
        return key.name().substring(key.name().lastIndexOf('.') + 1);
    }

    private static List<SiteMember> sites(final String key, final String text) {
        try {
            return SiteMember.parseAll(text);
        } catch (final EverbookException ex) {
            throw new EverbookException(ex.getMessage().replace(MEMBERS.name(), key), ex);
        }
    }

    private static List<String> names(final String key, final String text) {
        return Stream.of(text.split("[,;]")).map(String::strip).filter(name -> !name.isEmpty()).toList();
    }

    private static String endpoint(final String key, final String text) {
        IpEndpoint.check(key, text);
        return text;
    }

    /** Earlier releases read any other value as false. That remains, unless the value clearly means the opposite. */
    private static boolean lenientFlag(final String key, final String text) {
        if (text.matches("(?i)true|false|yes|y|on|1")) {
            return FLAG.parse(key, text);
        }
        LOGGER.warn(key + "=" + text + " is neither true nor false and is treated as false");
        return false;
    }
}
