package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.client.connection.HostNames;
import io.everbook.client.connection.Mtu;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.Retention;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalCycle;
import io.everbook.site.aeron.idle.CpuPlan;
import io.everbook.site.config.ConfigValues;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A site's settings. One thread sets them and calls {@link #conclude()}, after which they cannot change. A setter
 * checks its own value, and {@link #conclude()} checks that the settings are complete and fit together.
 */
public final class SiteConfig {
    /** The maximum length in bytes of a message for the engine. Longer messages are truncated. */
    public static final int MAX_MESSAGE_LENGTH = 1_032;
    /** As the only entry of {@link #leaders(List)}, it means that no member is preferred, not even a closer one. */
    public static final String ANY_LEADER = "ANY";

    private String name;
    private int member;
    private Path directory;
    private String aeronDirectory;
    private List<SiteMember> members = List.of();
    private List<String> leaders = List.of();
    private EngineConfig engine = EngineConfig.defaults();
    private int initialLogicVersion = MatchingEngine.LOGIC_VERSION;
    private GrayLimits gray = GrayLimits.DEFAULT;
    private ReaderSettings readers = ReaderSettings.NONE;
    private StandbySettings standbys = StandbySettings.NONE;
    private SnapshotRule snapshots = SnapshotRule.DEFAULT;
    private Boolean verifySnapshots;
    private JournalCycle journalCycle = JournalCycle.DAILY;
    private long retentionMinutes;
    private int diskReserveMb = 64;
    private int logTermLength = 1 << 24;
    private int logMtu = Mtu.DEFAULT;
    private int clientMtu = Mtu.DEFAULT;
    private SiteTimers timers = SiteTimers.of(Map.of());
    private final Map<Integer, String> secretDigests = new HashMap<>();
    private Participants participants;
    private ClusterSecret clusterSecret;
    private SiteDurability durability = SiteDurability.MEMORY_QUORUM;
    private boolean acceptsLostTail;
    private long divergenceIntervalNs = TimeUnit.SECONDS.toNanos(1);
    private long idleNs = TimeUnit.MILLISECONDS.toNanos(6);
    private String cpus = "";
    private int expectedOrders = EmbeddedConfig.Builder.EXPECTED_ORDERS_DEFAULT;
    private long warmUpNs = TimeUnit.SECONDS.toNanos(3);
    private Quarantine quarantine;
    private KnownSites known;
    private String agreement;

    /** Creates a configuration with every setting at its default. */
    public SiteConfig() {
    }

    /**
     * {@return the concluded configuration from a properties file}
     * @param file the site's properties file; the manual's configuration reference lists the keys.
     */
    public static SiteConfig load(final Path file) {
        return load(file, engine -> { });
    }

    /**
     * {@return a concluded configuration whose engine has policies that the caller supplies in code}
     * @param file the site's properties file.
     * @param engine registers the policies, after the file's settings have been applied.
     */
    public static SiteConfig load(final Path file, final Consumer<EngineConfig.Builder> engine) {
        return SiteProperties.of(ConfigValues.load(file), engine).conclude();
    }

    /**
     * {@return this, after setting the site's name}
     * @param name the name under which the site is listed, such as that of its provider.
     */
    public SiteConfig name(final String name) {
        return set(() -> this.name = name);
    }

    /** {@return the site's name} */
    public String name() {
        return name;
    }

    /**
     * {@return this, after setting this site's id}
     * @param member the id under which the site is listed as a member or standby.
     */
    public SiteConfig member(final int member) {
        return set(() -> this.member = member);
    }

    /** {@return this site's id} */
    public int member() {
        return member;
    }

    /**
     * {@return this, after setting the directory that keeps the site's state: journal, snapshots, archive, cluster}
     * @param directory a directory for this site only; it is created if it does not exist.
     */
    public SiteConfig directory(final Path directory) {
        return set(() -> this.directory = directory);
    }

    /** {@return the directory that keeps the site's state} */
    public Path directory() {
        return directory;
    }

    /**
     * {@return this, after setting the media driver's directory, which is emptied at every start}
     * @param aeronDirectory a directory that is used for nothing else, preferably on /dev/shm.
     */
    public SiteConfig aeronDirectory(final String aeronDirectory) {
        return set(() -> this.aeronDirectory = aeronDirectory);
    }

    /** {@return the media driver's directory} */
    public String aeronDirectory() {
        return aeronDirectory;
    }

    /**
     * {@return this, after setting the members of the cluster}
     * @param members the initial voting members, including this site unless it is a standby.
     */
    public SiteConfig members(final List<SiteMember> members) {
        return set(() -> this.members = List.copyOf(members));
    }

    /** {@return the configured voting members} */
    public List<SiteMember> members() {
        return members;
    }

    /**
     * {@return this, after setting the preferred leaders} Members that are not named follow them, ordered by their
     * round trip to a majority.
     * @param names site names, best first; the default is none.
     */
    public SiteConfig leaders(final List<String> names) {
        return set(() -> leaders = List.copyOf(names));
    }

    /** {@return the names of the preferred leaders, best first} */
    public List<String> leaders() {
        return leaders;
    }

    /**
     * {@return this, after setting the standbys, which replicate the journal without voting}
     * @param standbys the settings.
     */
    public SiteConfig standbys(final StandbySettings standbys) {
        return set(() -> this.standbys = standbys);
    }

    /** {@return the standby settings} */
    public StandbySettings standbys() {
        return standbys;
    }

    /** {@return the configured members and standbys, or the newer list from {@code replace}} */
    public List<SiteMember> sites() {
        return known == null ? configuredSites() : known.list().sites();
    }

    /** {@return the configured members, then the configured standbys} */
    @Internal
    public List<SiteMember> configuredSites() {
        return topology().sites();
    }

    /** {@return the saved list of sites} */
    @Internal
    public KnownSites known() {
        return known;
    }

    /** {@return this site's entry in the list of sites} */
    public SiteMember self() {
        return topology().self();
    }

    /**
     * {@return this, after setting the engine's limits and policies}
     * @param engine the engine's configuration.
     */
    public SiteConfig engine(final EngineConfig engine) {
        return set(() -> this.engine = engine);
    }

    /** {@return the engine's configuration} */
    public EngineConfig engine() {
        return engine;
    }

    /**
     * {@return this, after setting the timeouts for heartbeats, elections and sessions}
     * @param timers the timeouts.
     */
    public SiteConfig timers(final SiteTimers timers) {
        return set(() -> this.timers = timers);
    }

    /**
     * {@return this, after setting the thresholds at which this site, as a slow leader, starts a switchover}
     * @param gray the limits.
     */
    public SiteConfig gray(final GrayLimits gray) {
        return set(() -> this.gray = gray);
    }

    /** {@return the thresholds at which a slow leader starts a switchover} */
    public GrayLimits gray() {
        return gray;
    }

    /**
     * {@return this, after setting the readers that run in the site's process, and their endpoints}
     * @param readers the settings.
     */
    public SiteConfig readers(final ReaderSettings readers) {
        return set(() -> this.readers = readers);
    }

    /** {@return the settings of the journal readers} */
    public ReaderSettings readers() {
        return readers;
    }

    /** {@return the timeouts} */
    public SiteTimers timers() {
        return timers;
    }

    /**
     * {@return this, after allowing a participant to authenticate with a secret}
     * @param participant the participant.
     * @param hexSecretDigest the SHA-256 of its secret, in hexadecimal.
     */
    public SiteConfig participant(final int participant, final String hexSecretDigest) {
        return set(() -> secretDigests.put(participant, hexSecretDigest));
    }

    /** {@return the participants that may connect; null before {@link #conclude()}} */
    public Participants participants() {
        return participants;
    }

    /**
     * {@return this, after setting the secret that the sites share}
     * @param secret a non-empty ASCII text.
     */
    public SiteConfig clusterSecret(final String secret) {
        return clusterSecret(secret, "");
    }

    /**
     * {@return this, after setting the cluster secret during a rotation}
     * @param secret the secret that this site presents and accepts.
     * @param also a second secret that it accepts, or an empty string.
     */
    public SiteConfig clusterSecret(final String secret, final String also) {
        return set(() -> this.clusterSecret = secret.isEmpty() ? null : new ClusterSecret(secret, also));
    }

    /** {@return the secret that the sites share} */
    @Internal
    public ClusterSecret clusterSecret() {
        return clusterSecret;
    }

    /**
     * {@return this, after setting how durable a command must be before it is acknowledged}
     * @param durability the durability level.
     */
    public SiteConfig durability(final SiteDurability durability) {
        return set(() -> this.durability = durability);
    }

    /** {@return the durability level} */
    public SiteDurability durability() {
        return durability;
    }

    /**
     * {@return this, after letting members that may have lost acknowledged commands start a new generation once}
     * @param acceptsLostTail true to accept the loss, which is reported to clients.
     */
    public SiteConfig acceptsLostTail(final boolean acceptsLostTail) {
        return set(() -> this.acceptsLostTail = acceptsLostTail);
    }

    /** {@return whether this site may vote although it may have lost its tail} */
    public boolean acceptsLostTail() {
        return acceptsLostTail;
    }

    /**
     * {@return this, after setting how often the site reports its checksums, so that divergence is detected}
     * @param milliseconds the interval, or 0 to report only once per connection to a leader.
     */
    public SiteConfig divergenceIntervalMs(final long milliseconds) {
        return set(() -> divergenceIntervalNs = nanos("divergence.interval", milliseconds));
    }

    /**
     * {@return the result of {@link #divergenceIntervalMs}}
     * @param milliseconds the interval.
     * @deprecated use {@link #divergenceIntervalMs}, whose name states the unit.
     */
    @Deprecated
    public SiteConfig divergenceInterval(final long milliseconds) {
        return divergenceIntervalMs(milliseconds);
    }

    /** {@return the interval between checksum reports in nanoseconds, or 0 for one report per leader} */
    public long divergenceIntervalNs() {
        return divergenceIntervalNs;
    }

    /**
     * {@return this, after setting the maximum idle sleep of heartbeat threads; others sleep up to 3 times as long}
     * @param microseconds from 1 to 10,000. New work wakes a thread early, so a lower value mainly uses more CPU.
     */
    public SiteConfig idleUs(final int microseconds) {
        check("site.idleUs", microseconds, microseconds >= 1 && microseconds <= 10_000, "from 1 to 10000");
        return set(() -> idleNs = TimeUnit.MICROSECONDS.toNanos(microseconds));
    }

    /**
     * {@return the result of {@link #idleUs}}
     * @param microseconds the maximum sleep.
     * @deprecated use {@link #idleUs}, whose name states the unit.
     */
    @Deprecated
    public SiteConfig idle(final int microseconds) {
        return idleUs(microseconds);
    }

    /**
     * {@return this, after setting how long the site warms up the JIT before it joins, except after a crash}
     * @param milliseconds the duration, or 0 for no warm-up; the default is 3,000.
     */
    public SiteConfig warmUpMs(final long milliseconds) {
        return set(() -> warmUpNs = nanos("site.warmUp", milliseconds));
    }

    /**
     * {@return this, after giving the driver three threads and making the command path busy-spin on these CPUs}
     * @param list six CPUs, such as {@code 2-7}: receiver, sender, conductor, consensus module, archive and service.
     */
    public SiteConfig cpus(final String list) {
        CpuPlan.parse(list);
        return set(() -> cpus = list);
    }

    /** {@return the CPUs of the pinned threads; empty by default} */
    public String cpus() {
        return cpus;
    }

    /**
     * {@return this, after setting for how many open orders the engine's tables are allocated at the start}
     * @param orders at least 0; see {@link EmbeddedConfig.Builder#expectedOrders}.
     */
    public SiteConfig expectedOrders(final int orders) {
        check("site.expectedOrders", orders, orders >= 0, "at least 0");
        return set(() -> expectedOrders = orders);
    }

    /** {@return for how many open orders the engine's tables are allocated at the start} */
    public int expectedOrders() {
        return expectedOrders;
    }

    /** {@return the maximum idle sleep of the threads that send heartbeats, in nanoseconds} */
    public long idleNs() {
        return idleNs;
    }

    /** {@return the duration of the warm-up} */
    @Internal
    public long warmUpNs() {
        return warmUpNs;
    }

    /**
     * {@return this, after setting when snapshots are taken and how many are kept}
     * @param rule this site's snapshot interval and the number of snapshots to keep.
     */
    public SiteConfig snapshots(final SnapshotRule rule) {
        return set(() -> snapshots = rule);
    }

    /** {@return when snapshots are taken and how many are kept} */
    public SnapshotRule snapshots() {
        return snapshots;
    }

    /**
     * {@return this, after setting whether a second engine writes the snapshots}
     * @param verify see {@link EmbeddedConfig.Builder#verifySnapshots}.
     */
    public SiteConfig verifySnapshots(final boolean verify) {
        return set(() -> verifySnapshots = verify);
    }

    /** {@return whether a second engine writes the snapshots} */
    public boolean verifiesSnapshots() {
        return verifySnapshots == null ? engine().hasCustomPolicies() || !snapshots.share() : verifySnapshots;
    }

    /**
     * {@return this, after setting the period that one file of a new journal covers; the default is a day}
     * @param cycle use HOURLY above a sustained 40,000 commands/s, and MINUTELY with a short {@link #retention}.
     */
    public SiteConfig journalCycle(final JournalCycle cycle) {
        return set(() -> journalCycle = cycle);
    }

    /** {@return how much time a file of a new journal spans} */
    public JournalCycle journalCycle() {
        return journalCycle;
    }

    /**
     * {@return this, after setting the journal's retention period} A file is deleted when all its records are older,
     * the retained snapshots cover it, and no registered reader needs it. Clients then cannot recover its events.
     * @param minutes the period, by both record time and the machine's clock; 0, the default, keeps everything.
     */
    public SiteConfig retention(final long minutes) {
        check("retention.minutes", minutes, minutes >= 0, "0 or more");
        return set(() -> retentionMinutes = minutes);
    }

    /** {@return the journal's retention policy, or null if nothing is deleted} */
    public Retention retention() {
        return retentionMinutes == 0 ? null
            : new Retention(TimeUnit.MINUTES.toNanos(retentionMinutes), snapshots.keep());
    }

    /**
     * Sets the disk space that the site holds back for cancels. It is short of space when less is free besides that.
     * @param size in MiB, at least 16, or 0 to accept orders until the disk is full; the default is 64.
     * @return this.
     */
    public SiteConfig diskReserveMb(final int size) {
        check("site.diskReserveMb", size, size == 0 || size >= 16, "0 or at least 16");
        return set(() -> diskReserveMb = size);
    }

    /** {@return the disk space that is held back for cancels, in MiB} */
    public int diskReserveMb() {
        return diskReserveMb;
    }

    /**
     * {@return this, after setting the length of the log's Aeron term buffers}
     * @param length in bytes, a power of two from 64 KiB to 1 GiB.
     */
    public SiteConfig logTermLength(final int length) {
        check("log.termLength", length, Integer.bitCount(length) == 1 && length >= 1 << 16,
            "a power of two from 65536 to 1073741824");
        return set(() -> logTermLength = length);
    }

    /** {@return the length of the log's Aeron term buffers, in bytes} */
    public int logTermLength() {
        return logTermLength;
    }

    /**
     * {@return this, after setting the longest UDP payload sent to other sites; the default is 1,376}
     * @param mtu from 1,200 to 8,192 bytes; it is rounded down to a multiple of 32.
     */
    public SiteConfig logMtu(final int mtu) {
        return set(() -> logMtu = Mtu.checked("site.logMtu", mtu));
    }

    /** {@return the MTU towards other sites, in bytes, as it was set} */
    public int logMtu() {
        return logMtu;
    }

    /**
     * {@return this, after setting the longest UDP payload to clients, gateways and subscribers; by default 1,376}
     * @param mtu from 1,200 to 8,192 bytes; it is rounded down to a multiple of 32.
     */
    public SiteConfig clientMtu(final int mtu) {
        return set(() -> clientMtu = Mtu.checked("site.clientMtu", mtu));
    }

    /** {@return the MTU towards clients, gateways and subscribers, in bytes, as it was set} */
    public int clientMtu() {
        return clientMtu;
    }

    /**
     * {@return this, after limiting the logic version at which a new exchange starts}
     * @param version the same on all members; the default is the newest. An existing exchange ignores it.
     */
    public SiteConfig initialLogicVersion(final int version) {
        check("cluster.initialLogicVersion", version, version >= 1 && version <= MatchingEngine.LOGIC_VERSION,
            "from 1 to " + MatchingEngine.LOGIC_VERSION);
        return set(() -> initialLogicVersion = version);
    }

    /** {@return the highest logic version at which a new exchange starts} */
    public int initialLogicVersion() {
        return initialLogicVersion;
    }

    /** {@return the quarantine list from the site's directory, or null before {@link #conclude()}} */
    public Quarantine quarantine() {
        return quarantine;
    }

    /**
     * {@return this, after validating the settings and making them read-only}
     * @throws EverbookException if a setting is missing or invalid; the message names its key.
     */
    public SiteConfig conclude() {
        requireSet("site.name", name);
        requireSet("site.dir", directory);
        requireSet("site.aeronDir", aeronDirectory);
        requireSet("cluster.secret", clusterSecret);
        topology().check();
        require(!secretDigests.isEmpty(), "no auth.<participant> is set, so no client could connect; set at least one");
        participants = Participants.of(secretDigests);
        quarantine = Quarantine.load(directory);
        known = new KnownSites(topology(), directory, clusterSecret);
        topology().checkLeaders(leaders, known.ever());
        engine = engine.amongSites();
        agreement = Agreement.render(this);
        return this;
    }

    /** {@return what sites compare: ordered {@code key=value} lines, secrets as fingerprints; null until concluded} */
    public String agreement() {
        return agreement;
    }

    /** {@return the IP address of this site's inquiry port} It waits for the first lookup of a host name. */
    public String host() {
        return HostNames.SYSTEM.require(IpEndpoint.host(self().inquiry()));
    }

    private SiteTopology topology() {
        return new SiteTopology(name, member, members, standbys);
    }

    private SiteConfig set(final Runnable change) {
        require(agreement == null, "the site's configuration is concluded and cannot be changed");
        change.run();
        return this;
    }

    private static long nanos(final String key, final long milliseconds) {
        check(key, milliseconds, milliseconds >= 0, "at least 0");
        return TimeUnit.MILLISECONDS.toNanos(milliseconds);
    }

    private static void check(final String key, final long value, final boolean holds, final String expected) {
        require(holds, key + "=" + value + " must be " + expected);
    }

    private static void requireSet(final String key, final Object value) {
        require(value != null && !value.toString().isBlank(), key + " must be set");
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
