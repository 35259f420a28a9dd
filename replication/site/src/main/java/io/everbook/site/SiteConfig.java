package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.embedded.Retention;
import io.everbook.engine.EngineConfig;
import io.everbook.journal.JournalCycle;
import io.everbook.site.state.KnownSites;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The settings of one site: fluent until {@link #conclude()}, then fixed. Sites compare {@link #agreement()}. */
public final class SiteConfig {
    /** The longest message, in bytes, that is handed to the engine; what is longer is cut to it. */
    public static final int MAX_MESSAGE_LENGTH = 1_032;

    private String name;
    private int member;
    private Path directory;
    private String aeronDirectory;
    private List<SiteMember> members = List.of();
    private EngineConfig engine = EngineConfig.defaults();
    private GrayLimits gray = GrayLimits.DEFAULT;
    private ReaderSettings readers = ReaderSettings.NONE;
    private StandbySettings standbys = StandbySettings.NONE;
    private SnapshotRule snapshots = SnapshotRule.DEFAULT;
    private JournalCycle journalCycle = JournalCycle.DAILY;
    private long retentionMinutes;
    private int logTermLength = 1 << 24;
    private SiteTimers timers = SiteTimers.of(Map.of());
    private final Map<Integer, String> secretDigests = new HashMap<>();
    private Participants participants;
    private ClusterSecret clusterSecret;
    private SiteDurability durability = SiteDurability.MEMORY_QUORUM;
    private boolean acceptsLostTail;
    private long divergenceIntervalNs = TimeUnit.SECONDS.toNanos(1);
    private long idleNs = TimeUnit.MILLISECONDS.toNanos(6);
    private long warmUpNs = TimeUnit.SECONDS.toNanos(3);
    private Quarantine quarantine;
    private KnownSites known;
    private String agreement;

    /** Creates a configuration with every setting at its default. */
    public SiteConfig() {
    }

    /**
     * Reads a configuration from a properties file and concludes it.
     *
     * @param file with the keys that {@link SiteProperties} lists.
     * @return the configuration.
     */
    public static SiteConfig load(final Path file) {
        return load(file, engine -> { });
    }

    /**
     * Reads a configuration whose engine has policies that the caller supplies in code.
     *
     * @param file   with the keys that {@link SiteProperties} lists.
     * @param engine registers them, after what the file sets.
     * @return the configuration, concluded.
     */
    public static SiteConfig load(final Path file, final Consumer<EngineConfig.Builder> engine) {
        return SiteProperties.load(file, engine).conclude();
    }

    /**
     * Sets the site's name.
     *
     * @param name such as the provider's.
     * @return this.
     */
    public SiteConfig name(final String name) {
        this.name = open(name);
        return this;
    }

    /** {@return the site's name} */
    public String name() {
        return name;
    }

    /**
     * Sets which of the members this site is.
     *
     * @param member an id among the members.
     * @return this.
     */
    public SiteConfig member(final int member) {
        this.member = open(member);
        return this;
    }

    /** {@return which of the members this site is} */
    public int member() {
        return member;
    }

    /**
     * Sets the directory that keeps the site's state: journal, snapshots, archive, cluster.
     *
     * @param directory made if absent; used by one process at a time.
     * @return this.
     */
    public SiteConfig directory(final Path directory) {
        this.directory = open(directory);
        return this;
    }

    /** {@return the directory that keeps the site's state} */
    public Path directory() {
        return directory;
    }

    /**
     * Sets the media driver's directory, best on /dev/shm. It is emptied at every start.
     *
     * @param aeronDirectory of this site alone.
     * @return this.
     */
    public SiteConfig aeronDirectory(final String aeronDirectory) {
        this.aeronDirectory = open(aeronDirectory);
        return this;
    }

    /** {@return the media driver's directory} */
    public String aeronDirectory() {
        return aeronDirectory;
    }

    /**
     * Sets the members of the cluster.
     *
     * @param members all sites that vote, this one included.
     * @return this.
     */
    public SiteConfig members(final List<SiteMember> members) {
        this.members = List.copyOf(open(members));
        return this;
    }

    /** {@return all sites that vote} */
    public List<SiteMember> members() {
        return members;
    }

    /**
     * Sets the sites that follow without a vote.
     *
     * @param standbys the settings.
     * @return this.
     */
    public SiteConfig standbys(final StandbySettings standbys) {
        this.standbys = open(standbys);
        return this;
    }

    /** {@return the sites that follow without a vote} */
    public StandbySettings standbys() {
        return standbys;
    }

    /** {@return the members, then the standbys; or those that {@code replace} has told this site since} */
    public List<SiteMember> sites() {
        return known == null ? KnownSites.configured(this) : known.list().sites();
    }

    /** {@return the saved list of sites} */
    @Internal
    public KnownSites known() {
        return known;
    }

    /** {@return this site among them} */
    public SiteMember self() {
        return SiteMember.find(KnownSites.configured(this), member);
    }

    /**
     * Sets the engine's bounds.
     *
     * @param engine the bounds.
     * @return this.
     */
    public SiteConfig engine(final EngineConfig engine) {
        this.engine = open(engine);
        return this;
    }

    /** {@return the engine's bounds} */
    public EngineConfig engine() {
        return engine;
    }

    /**
     * Sets the time limits.
     *
     * @param timers the limits.
     * @return this.
     */
    public SiteConfig timers(final SiteTimers timers) {
        this.timers = open(timers);
        return this;
    }

    /**
     * Sets when this site, as a slow leader, hands over.
     *
     * @param gray the limits.
     * @return this.
     */
    public SiteConfig gray(final GrayLimits gray) {
        this.gray = open(gray);
        return this;
    }

    /** {@return when this site, as a slow leader, hands over} */
    public GrayLimits gray() {
        return gray;
    }

    /**
     * Sets which readers follow its journal in its process, and how readers are reached.
     *
     * @param readers the settings.
     * @return this.
     */
    public SiteConfig readers(final ReaderSettings readers) {
        this.readers = open(readers);
        return this;
    }

    /** {@return which readers follow its journal in its process, and how readers are reached} */
    public ReaderSettings readers() {
        return readers;
    }

    /** {@return the time limits} */
    public SiteTimers timers() {
        return timers;
    }

    /**
     * Lets a participant in by a secret.
     *
     * @param participant    the participant.
     * @param hexSecretDigest the SHA-256 of its secret, in hexadecimal.
     * @return this.
     */
    public SiteConfig participant(final int participant, final String hexSecretDigest) {
        secretDigests.put(participant, open(hexSecretDigest));
        return this;
    }

    /** {@return the participants that may connect; null before {@link #conclude()}} */
    public Participants participants() {
        return participants;
    }

    /**
     * Sets the secret that the sites share.
     *
     * @param secret in ASCII, not empty.
     * @return this.
     */
    public SiteConfig clusterSecret(final String secret) {
        return clusterSecret(secret, "");
    }

    /**
     * Sets the secret while it turns over.
     *
     * @param secret that this site shows.
     * @param also   that it accepts too; empty: none.
     * @return this.
     */
    public SiteConfig clusterSecret(final String secret, final String also) {
        this.clusterSecret = open(secret).isEmpty() ? null : new ClusterSecret(secret, also);
        return this;
    }

    /** {@return the secret that the sites share} */
    @Internal
    public ClusterSecret clusterSecret() {
        return clusterSecret;
    }

    /**
     * Sets what an acknowledgement waits for.
     *
     * @param durability the choice.
     * @return this.
     */
    public SiteConfig durability(final SiteDurability durability) {
        this.durability = open(durability);
        return this;
    }

    /** {@return what an acknowledgement waits for} */
    public SiteDurability durability() {
        return durability;
    }

    /**
     * Lets members that may have lost acknowledged commands start a new generation. It counts for one start.
     * @param acceptsLostTail true to accept the loss, of which clients are told.
     * @return this.
     */
    public SiteConfig acceptsLostTail(final boolean acceptsLostTail) {
        this.acceptsLostTail = open(acceptsLostTail);
        return this;
    }

    /** {@return whether this site may vote although it may have lost its tail} */
    public boolean acceptsLostTail() {
        return acceptsLostTail;
    }

    /**
     * Sets how often each site reports to the log what it holds, for the others to compare.
     *
     * @param milliseconds 0: never, except once on every connection to a leader.
     * @return this.
     */
    public SiteConfig divergenceIntervalMs(final long milliseconds) {
        divergenceIntervalNs = open(SiteChecks.nanos("divergence.interval", milliseconds));
        return this;
    }

    /**
     * Does what {@link #divergenceIntervalMs} does.
     * @param milliseconds as there.
     * @return this.
     * @deprecated its name tells no unit.
     */
    @Deprecated
    public SiteConfig divergenceInterval(final long milliseconds) {
        return divergenceIntervalMs(milliseconds);
    }

    /** {@return how often each site reports to the log what it holds, in nanoseconds; 0: once for each leader} */
    public long divergenceIntervalNs() {
        return divergenceIntervalNs;
    }

    /**
     * Sets how long the threads that send heartbeats sleep at most where they find nothing to do; the others three
     * times as long. Work wakes them. The less they sleep, the more of its cores a site at rest takes.
     *
     * @param microseconds from 1 to 10,000.
     * @return this.
     */
    public SiteConfig idleUs(final int microseconds) {
        SiteChecks.must("site.idleUs", microseconds, microseconds >= 1 && microseconds <= 10_000, "from 1 to 10000");
        idleNs = TimeUnit.MICROSECONDS.toNanos(open(microseconds));
        return this;
    }

    /**
     * Does what {@link #idleUs} does.
     * @param microseconds as there.
     * @return this.
     * @deprecated its name tells no unit.
     */
    @Deprecated
    public SiteConfig idle(final int microseconds) {
        return idleUs(microseconds);
    }

    /**
     * Sets how long it trades on an exchange of its own before it joins, to have its code compiled; not after a crash.
     *
     * @param milliseconds 3,000 unless set; 0: not at all.
     * @return this.
     */
    public SiteConfig warmUpMs(final long milliseconds) {
        warmUpNs = open(SiteChecks.nanos("site.warmUp", milliseconds));
        return this;
    }

    /** {@return how long a thread of the site sleeps at most where it finds nothing to do, in nanoseconds} */
    public long idleNs() {
        return idleNs;
    }

    /** {@return the duration of the warm-up} */
    @Internal
    public long warmUpNs() {
        return warmUpNs;
    }

    /**
     * Sets when snapshots are taken and how many are kept.
     *
     * @param rule of this site; the interval counts on the one that leads.
     * @return this.
     */
    public SiteConfig snapshots(final SnapshotRule rule) {
        snapshots = open(rule);
        return this;
    }

    /** {@return when snapshots are taken and how many are kept} */
    public SnapshotRule snapshots() {
        return snapshots;
    }

    /**
     * Sets how much time a file of the journal spans: a day unless set. A journal that is there keeps its own.
     *
     * @param cycle HOURLY above a sustained 40,000 commands a second, for a file takes at most 4.29 thousand million;
     *              MINUTELY where {@link #retention} keeps little.
     * @return this.
     */
    public SiteConfig journalCycle(final JournalCycle cycle) {
        journalCycle = open(cycle);
        return this;
    }

    /** {@return how much time a file of a new journal spans} */
    public JournalCycle journalCycle() {
        return journalCycle;
    }

    /**
     * Sets how long the journal keeps its records: a file is deleted once all it holds is older, the kept snapshots
     * cover it, and no registered reader needs it. Clients that were away for longer can't be told what they missed.
     *
     * @param minutes by the records' times and by the machine's clock; 0, the default: nothing is deleted.
     * @return this.
     */
    public SiteConfig retention(final long minutes) {
        retentionMinutes = open(SiteChecks.must("retention.minutes", minutes, minutes >= 0, "0 or more"));
        return this;
    }

    /** {@return what of the journal may be deleted; null: nothing} */
    public Retention retention() {
        return retentionMinutes == 0 ? null
            : new Retention(TimeUnit.MINUTES.toNanos(retentionMinutes), snapshots.keep());
    }

    /**
     * Sets the length of a term of the log.
     *
     * @param length in bytes, a power of two from 64 KiB to 1 GiB.
     * @return this.
     */
    public SiteConfig logTermLength(final int length) {
        logTermLength = open(SiteChecks.termLength(length));
        return this;
    }

    /** {@return the length of a term of the log, in bytes} */
    public int logTermLength() {
        return logTermLength;
    }

    /** {@return the commands that this site skips, as its directory says; null before {@link #conclude()}} */
    public Quarantine quarantine() {
        return quarantine;
    }

    /**
     * Checks every setting and fixes it.
     *
     * @return this.
     * @throws EverbookException naming the key that is missing or wrong.
     */
    public SiteConfig conclude() {
        SiteChecks.whole(this, !secretDigests.isEmpty());
        participants = Participants.of(secretDigests);
        quarantine = Quarantine.load(directory);
        known = new KnownSites(this);
        engine = engine.amongSites();
        agreement = Agreement.render(this);
        return this;
    }

    /** {@return what sites compare: ordered {@code key=value} lines, secrets as fingerprints; null until concluded} */
    public String agreement() {
        return agreement;
    }

    /** {@return the IP address at which this site is asked} */
    public String host() {
        return self().inquiryHost();
    }

    private <T> T open(final T value) {
        SiteChecks.require(agreement == null, "the site's configuration is concluded and cannot be changed");
        return value;
    }
}
