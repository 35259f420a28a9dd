package io.everbook.standby;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.client.Credentials;
import io.everbook.embedded.SnapshotFile;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordView;
import io.everbook.journal.StreamedRecords;
import io.everbook.logging.Log;
import io.everbook.site.Participants;
import io.everbook.site.Site;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.StandbySettings;
import io.everbook.site.generation.DrillMarker;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.Loopback;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests that a standby can be promoted, while the standby continues to replicate. The drill copies its newest snapshot
 * and the later records, starts the copy in this process, promotes it, and trades on it with two test sessions. The
 * copy has its own secret and uses only loopback, so it cannot affect other sites or clients.
 *
 * <p>Run the drill on the standby's machine. It needs as much memory as a site. Not thread safe.
 */
public final class Drill {
    private final String secret = UUID.randomUUID().toString();
    private final SiteConfig config;
    private String operatorsSecret = secret;
    private int session = Genesis.OPERATOR_SESSION;

    /**
     * The result of a successful drill.
     *
     * @param time when the drill ended.
     * @param sequence the sequence of the copy's last record.
     * @param leaderMs the time from the promotion request until the copy was the leader, in milliseconds.
     * @param notTraded why the test sessions could not trade although commands were decided; empty if they traded.
     */
    public record Proof(Instant time, long sequence, long leaderMs, String notTraded) {
    }

    /**
     * Creates a drill.
     *
     * @param config the standby's configuration, including its policies.
     */
    public Drill(final SiteConfig config) {
        this.config = config;
    }

    /**
     * Sets the operator key with which the drill logs on. It is required if {@code auth.1} is revoked.
     *
     * @param key the secret or private key of a key that is accepted from loopback.
     * @param operatorsSession a session for which the key is authorised, with the roles SYSTEM and MARKET_OPS.
     * @return this.
     */
    public Drill operator(final String key, final int operatorsSession) {
        operatorsSecret = key;
        session = operatorsSession;
        return this;
    }

    /**
     * Runs the drill on the calling thread, and records its time for the standby's status.
     *
     * @return the result.
     * @throws EverbookException if the copy did not start to decide commands.
     */
    public Proof run() {
        config.engine().requirePolicies();
        if (!Files.isDirectory(config.directory().resolve("journal"))) {
            throw new EverbookException(
                "there is no journal in " + config.directory() + ": run the drill on the standby's machine");
        }
        final Path copy = config.directory().resolve("drill-" + ProcessHandle.current().pid());
        try {
            removeLeftovers();
            copyTo(Files.createDirectory(copy));
            final Proof proof = prove(isolated(copy));
            DrillMarker.write(config.directory(), proof.time);
            return proof;
        } catch (final IOException ex) {
            throw new EverbookException("cannot copy " + config.directory() + ": " + ex, ex);
        } finally {
            IoUtil.delete(copy.toFile(), true);
        }
    }

    private Proof prove(final SiteConfig copy) {
        try (Site site = Site.launch(copy, StopPoints.NONE, status -> { },
            new PrintStream(OutputStream.nullOutputStream()))) {
            final long sequence = site.sequence();
            final PromotionReport report = new Standby(copy).promote(new Promotion("drill").force(true));
            final String notTraded = new TestTrade(copy, secret).run(session, operatorsSecret);
            return new Proof(Instant.now(), sequence, report.leaderMs(), notTraded);
        }
    }

    /** Deletes the files of drills that were killed. */
    private void removeLeftovers() throws IOException {
        try (Stream<Path> files = Files.list(config.directory())) {
            files.map(Path::toFile).filter(file -> file.getName().matches("drill-[0-9]{1,9}")
                && ProcessHandle.of(Long.parseLong(file.getName().substring("drill-".length()))).isEmpty())
                .forEach(file -> IoUtil.delete(file, true));
        }
    }

    private SnapshotFile newestSoundSnapshot(final long maxSequence) {
        final Path file = SnapshotFile.newest(config.directory().resolve("snapshots"), maxSequence);
        try {
            return file == null ? null : SnapshotFile.load(file);
        } catch (final EverbookException ex) {
            Log.of(Drill.class).warn("the drill skips a snapshot: " + ex.getMessage());
            return newestSoundSnapshot(SnapshotFile.sequenceOf(file) - 1);
        }
    }

    private void copyTo(final Path copy) throws IOException {
        try (JournalReader from = JournalReader.open(config.directory().resolve("journal"));
            JournalWriter to = JournalWriter.open(
                JournalConfig.builder().directory(copy.resolve("journal")).cycle(config.journalCycle()).conclude())) {
            final long last = from.lastSequence();
            final SnapshotFile file = newestSoundSnapshot(last - 1);
            if (file != null) {
                final Path snapshots = Files.createDirectory(copy.resolve("snapshots"));
                Files.copy(file.path(), snapshots.resolve(file.path().getFileName()));
                to.beginAt(file.sequence() + 1, file.chain());
            }
            from.seek(to.lastSequence() + 1);
            final StreamedRecords records = new StreamedRecords(to, config.name());
            final RecordView record = new RecordView();
            while (to.lastSequence() < last && from.next(record)) {
                records.onPart(record.buffer(), record.offset(), record.length());
            }
        }
        for (final String name : List.of("quarantine", "generation", "superseded")) {
            if (Files.exists(config.directory().resolve(name))) {
                Files.copy(config.directory().resolve(name), copy.resolve(name));
            }
        }
    }

    /** All sites keep their names and ids, but get unused loopback ports. */
    private SiteConfig isolated(final Path copy) throws IOException {
        final Iterator<String> ports = Loopback.endpoints(config.sites().size());
        final UnaryOperator<SiteMember> moved = site -> new SiteMember(site.id(), site.name(),
            ports.next(), ports.next(), ports.next(), ports.next(), ports.next(), ports.next());
        final Generation generation = Generation.read(copy);
        final Map<Boolean, List<SiteMember>> voting = config.sites().stream().map(moved)
            .collect(Collectors.partitioningBy(site -> votes(site.id(), generation)));
        if (votes(config.member(), generation)) {
            throw new EverbookException(config.name() + " is a member; test members with 'everbook switchover"
                + " --drill'");
        }
        return new SiteConfig().name(config.name()).member(config.member()).directory(copy)
            .initialLogicVersion(config.initialLogicVersion())
            .aeronDirectory(config.aeronDirectory() + "-" + copy.getFileName())
            .members(voting.get(true)).standbys(new StandbySettings(true, voting.get(false), List.of(), 1, false))
            .engine(config.engine()).timers(config.timers()).durability(config.durability())
            .logTermLength(config.logTermLength()).clusterSecret(secret).warmUpMs(0)
            .participant(Genesis.OPERATOR_PARTICIPANT, operatorsProof())
            .participant(TestTrade.ID, Participants.digest(secret)).conclude();
    }

    /** A private key has no digest. Its public key is either in the log or in the standby's configuration. */
    private String operatorsProof() {
        final String configured = config.participants().configured(Genesis.OPERATOR_PARTICIPANT);
        return operatorsSecret.startsWith(Credentials.KEY) && configured != null ? configured
            : Participants.digest(operatorsSecret);
    }

    private boolean votes(final int id, final Generation generation) {
        return generation.number() == 0 ? config.members().stream().anyMatch(site -> site.id() == id)
            : id < Epoch.SITES && (generation.members() >>> id & 1) != 0;
    }
}
