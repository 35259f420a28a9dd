package io.everbook.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.Commands;
import io.everbook.site.Deadline;
import io.everbook.site.generation.SyncedFile;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** Backs up to SeaweedFS, to MinIO with object lock, and through rclone to the emulator of Azure Blob Storage. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class ProvidersTest {
    private static final String BUCKET = "bucket";
    private static final String ID = "backup";
    private static final String SECRET = "not-a-secret";

    @TempDir
    private Path root;
    /** The reservation itself listens on the first port. */
    private final int port = FreePorts.reserve(4) + 1;
    private final List<Process> servers = new ArrayList<>();
    private S3Bucket bucket;
    private BackedUpExchange site;
    private String target;
    private int restores;

    @BeforeEach
    void startExchange() throws IOException {
        final String endpoint = "http://127.0.0.1:" + port;
        bucket = new S3Bucket(endpoint, "us-east-1", () -> AwsBasicCredentials.create(ID, SECRET), BUCKET);
        target = " s3://bucket/venue --json --endpoint " + endpoint + " --s3-credentials "
            + Files.writeString(root.resolve("keys"), "AWS_ACCESS_KEY_ID=" + ID + "\nAWS_SECRET_ACCESS_KEY=" + SECRET)
            + " --encryption-key " + Files.writeString(root.resolve("key"), "5a".repeat(32));
        site = new BackedUpExchange(root.resolve("site"), 0, null);
    }

    @AfterEach
    void close() {
        servers.forEach(server -> server.destroyForcibly().onExit().join());
        site.close();
    }

    @Test
    void shouldRestoreFromALockedBucketAfterEveryObjectWasOverwrittenOrDeleted() throws IOException {
        startMinio();
        request(s3 -> s3.putObjectLockConfiguration(put -> put.bucket(BUCKET).objectLockConfiguration(
            lock -> lock.objectLockEnabled("Enabled")
                .rule(rule -> rule.defaultRetention(retention -> retention.mode("COMPLIANCE").days(1))))));
        backUpDays(3);
        final JsonObject pruned = prune();
        assertThat(pruned.toString()).contains("\"deleted\":0,\"freedBytes\":0,\"retained\":6", "WORM");

        final List<ObjectVersion> objects = versions();
        objects.forEach(each -> request(s3 -> s3.deleteObject(it -> it.bucket(BUCKET).key(each.key()))));
        assertRestores();
        objects.forEach(each -> request(s3 -> {
            s3.putObject(put -> put.bucket(BUCKET).key(each.key()).contentMD5("1B2M2Y8AsgTpgAmY7PhCfg=="),
                RequestBody.empty());
        }));
        assertRestores();

        objects.forEach(each -> request(s3 -> s3.deleteObject(it -> it.bucket(BUCKET).key(each.key()))));
        backUpDays(1);
        assertRestores();
    }

    @Test
    void shouldRefuseAnEmptiedPrefixWhoseVersionsHoldAnotherExchange() throws IOException {
        startMinio();
        backUpDays(1);
        versions().forEach(each -> request(s3 -> s3.deleteObject(it -> it.bucket(BUCKET).key(each.key()))));
        final List<ObjectVersion> before = versions();

        try (BackedUpExchange other = new BackedUpExchange(root.resolve("other"), 1, null)) {
            assertThat(Commands.run("backup --dir " + other.directory + " --to" + target))
                .contains("was emptied", "use a new prefix").endsWith("exit 2");
        }

        assertThat(versions()).isEqualTo(before);
        assertRestores();
    }

    @Test
    void shouldTrustAPrivateCertificateAuthority() throws IOException {
        Tools.assumeInstalled("openssl", "rclone");
        final Path certificate = root.resolve("tls.crt");
        Tools.run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=store", "-addext",
            "subjectAltName=IP:127.0.0.1", "-keyout", root + "/tls.key", "-out", certificate.toString());
        Files.createDirectories(root.resolve("data").resolve(BUCKET));
        start(port, Map.of(), "rclone serve s3 data --cert tls.crt --key tls.key --addr 127.0.0.1:" + port
            + " --auth-key " + ID + ',' + SECRET);
        target = target.replace("http:", "https:");
        assertThat(Commands.run("backup --dir " + site.directory + " --to" + target)).contains("set AWS_CA_BUNDLE");

        Files.writeString(root.resolve("keys"), "\nAWS_CA_BUNDLE=" + certificate, StandardOpenOption.APPEND);
        backUpDays(1);

        assertRestores();
    }

    @Test
    void shouldDeleteVersionsAndReportWhatALegalHoldRetains() throws IOException {
        startMinio();
        backUpDays(4);
        final List<ObjectVersion> records = versions().stream().filter(each -> each.key().contains("records")).toList();
        request(s3 -> s3.deleteObject(it -> it.bucket(BUCKET).key(records.get(0).key())));
        hold(records.get(1), ObjectLockLegalHoldStatus.ON);

        assertThat(assertPruneReportsFreedBytes().get("retained").getAsInt()).isEqualTo(2);
        assertThat(versions()).map(ObjectVersion::key).doesNotContain(records.get(0).key());
        assertRestores();

        hold(records.get(1), ObjectLockLegalHoldStatus.OFF);
        assertThat(assertPruneReportsFreedBytes().toString()).contains("\"deleted\":2", "\"retained\":0");
        assertThat(bucket.send("list", s3 -> s3.listObjectVersions(it -> it.bucket(BUCKET))).deleteMarkers()).isEmpty();
        assertRestores();
    }

    @Test
    void shouldBackUpPruneAndRestoreWithoutVersioning() throws IOException {
        Tools.assumeInstalled("weed");
        try (S3Server server = new S3Server(root.resolve("s3"))) {
            server.start();
            target = " s3://bucket/venue --json --s3-credentials " + server.settings();
            backUpDays(3);

            assertThat(prune().toString()).contains("\"deleted\":6", "\"retained\":0");
            assertRestores();
        }
    }

    @Test
    void shouldBackUpToAzureThroughRclone() throws IOException {
        Tools.assumeInstalled("azurite-blob", "rclone");
        final String key = "bm90LWEtc2VjcmV0";
        start(port + 1, Map.of("AZURITE_ACCOUNTS", "account:" + key), "azurite-blob --disableTelemetry"
            + " --skipApiVersionCheck --blobHost 127.0.0.1 --blobPort " + (port + 1));
        final Map<String, String> azure = Map.of("RCLONE_AZUREBLOB_ACCOUNT", "account", "RCLONE_AZUREBLOB_KEY", key,
            "RCLONE_AZUREBLOB_ENDPOINT", "http://127.0.0.1:" + (port + 1) + "/account");
        final String rclone =
            "rclone serve s3 :azureblob: --addr 127.0.0.1:" + port + " --auth-key " + ID + ',' + SECRET;
        start(port, azure, rclone);
        request(s3 -> s3.createBucket(create -> create.bucket(BUCKET)));
        backUpDays(2);

        servers.remove(1).destroyForcibly().onExit().join();
        start(port, azure, rclone);
        backUpDays(1);

        assertThat(prune().toString()).contains("\"deleted\":6", "\"retained\":0");
        assertRestores();
    }

    private void startMinio() throws IOException {
        Tools.assumeInstalled("minio");
        start(port, Map.of("MINIO_ROOT_USER", ID, "MINIO_ROOT_PASSWORD", SECRET, "MINIO_UPDATE", "off",
            "MINIO_BROWSER", "off"), "minio server data --address 127.0.0.1:" + port);
        request(s3 -> s3.createBucket(create -> create.bucket(BUCKET).objectLockEnabledForBucket(true)));
    }

    private void start(final int listening, final Map<String, String> environment, final String command)
        throws IOException {
        final Path log = root.resolve(listening + ".log");
        final ProcessBuilder builder = new ProcessBuilder(command.split(" ")).directory(root.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("HOME", root.toString());
        builder.environment().putAll(environment);
        final Process server = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        servers.add(server);
        Deadline.await(120, () -> command + ": " + SyncedFile.read(log), () -> {
            assertThat(server.isAlive()).as(() -> SyncedFile.read(log)).isTrue();
            try (Socket socket = new Socket("127.0.0.1", listening)) {
                return socket.isConnected();
            } catch (final IOException starting) {
                return false;
            }
        });
    }

    private void backUpDays(final int days) {
        for (int day = 0; day < days; day++) {
            site.nextDay();
            json("backup --dir " + site.directory + " --to");
        }
    }

    private JsonObject prune() {
        return json("backup prune --keep-days 0 --from");
    }

    private JsonObject assertPruneReportsFreedBytes() {
        final List<ObjectVersion> gone = new ArrayList<>(versions());
        final JsonObject report = prune();
        final List<String> left = versions().stream().map(ObjectVersion::versionId).toList();
        gone.removeIf(each -> left.contains(each.versionId()));
        assertThat(report.get("freedBytes").getAsLong()).isPositive()
            .isEqualTo(gone.stream().mapToLong(ObjectVersion::size).sum());
        assertThat(report.get("deleted").getAsInt()).isEqualTo(gone.size());
        return report;
    }

    private void assertRestores() {
        json("backup verify --from");
        assertThat(json("restore --dir " + root.resolve("restored-" + restores++) + " --from").get("stateHash")
            .getAsString()).isEqualTo(Long.toHexString(site.exchange.fullHash()));
    }

    private void hold(final ObjectVersion object, final ObjectLockLegalHoldStatus status) {
        request(s3 -> s3.putObjectLegalHold(
            put -> put.bucket(BUCKET).key(object.key()).legalHold(hold -> hold.status(status))));
    }

    private List<ObjectVersion> versions() {
        return bucket.send("list", s3 -> s3.listObjectVersions(list -> list.bucket(BUCKET))).versions();
    }

    private void request(final Consumer<S3Client> request) {
        bucket.send("prepare the bucket", s3 -> {
            request.accept(s3);
            return null;
        });
    }

    private JsonObject json(final String command) {
        final List<String> lines = Commands.run(command + target).lines().toList();
        assertThat(lines).endsWith("exit 0");
        return JsonParser.parseString(lines.get(lines.size() - 2)).getAsJsonObject();
    }
}
