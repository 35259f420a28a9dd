package io.everbook.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.cli.Commands;
import io.everbook.cli.Everbook;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.client.Loss;
import io.everbook.embedded.SnapshotFile;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.site.Deadline;
import io.everbook.site.SiteProcess;
import io.everbook.site.TestCluster;
import io.everbook.site.TestFlow;
import io.everbook.site.generation.BackupMarker;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class S3BackupTest implements EventListener {
    private static final int STANDBY = 3;
    /** One more than a page of a listing. */
    private static final int MANY = 1_001;

    @TempDir
    private Path root;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<Loss> losses = new ArrayList<>();
    private S3Server server;
    private TestCluster sites;
    private ExchangeClient trader;
    private long orders;
    private long acknowledged;

    @BeforeEach
    void startServer() throws IOException {
        Tools.assumeInstalled("weed");
        server = new S3Server(root.resolve("s3"));
        open.push(server);
        server.start();
    }

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(open);
    }

    @Test
    void shouldWriteOnceListEveryPageAndExplainARefusal() {
        final ObjectStore store = server.store("secret");
        TargetOptionsTest.assertWritesOnce(store);
        IntStream.range(0, MANY).forEach(i -> store.create("many/" + i, new byte[1]));

        assertThat(store.list("many")).doesNotHaveDuplicates().hasSize(MANY);
        assertThatThrownBy(() -> server.store("wrong").read("many/0"))
            .hasMessageContaining("HTTP 403, SignatureDoesNotMatch");
    }

    @Test
    void shouldRestoreAllSitesFromAServerThatWasKilledDuringAnUpload() throws IOException {
        final String target = "s3://bucket/venue --s3-credentials " + server.settings();
        startSites();
        backUpThroughAKill(target);
        final long kept = orders;
        final JsonObject verified = json("backup verify --from " + target);
        trade(5);
        final JsonObject original = json("journal replay " + sites.directory(STANDBY).resolve("journal") + " --until "
            + verified.get("lastSequence"));
        for (int site = 0; site <= STANDBY; site++) {
            sites.process(site).kill();
            IoUtil.delete(sites.directory(site).toFile(), false);
        }

        final JsonObject restored = json("restore --config " + sites.writeConfig(0) + " --from " + target);
        sites.startAll();

        assertThat(restored.get("stateHash")).isNotNull().isEqualTo(original.get("stateHash"));
        await("the report of the loss", () -> !losses.isEmpty());
        assertThat(losses).map(loss -> List.of(loss.firstCommand(), loss.lastCommand()))
            .containsExactly(List.of(kept + 1, kept + 5));
        trade(1);
        json("backup --dir " + sites.directory(0) + " --to " + target);
        assertThat(json("backup verify --from " + target).get("generation")).isEqualTo(restored.get("generation"));
        sites.succeeded();
    }

    private void backUpThroughAKill(final String target) throws IOException {
        final Path config = sites.writeConfig(STANDBY);
        final Path directory = sites.directory(STANDBY);
        trade(20);
        await("a snapshot", () -> !SnapshotFile.list(directory.resolve("snapshots")).isEmpty());
        final SiteProcess backup = SiteProcess.start(Everbook.class, root, "backup",
            List.of(("backup --follow --interval 1 --config " + config + " --to " + target).split(" ")));
        open.push(backup::kill);
        await("the first backup", () -> backup.out().contains("is up to date"));

        server.killDuringNextUpload();
        trade(20);
        await("the failed upload", () -> !server.isAlive() && backup.err().contains("cannot write records/"));
        trade(20);
        assertThat(BackupMarker.read(directory).sequence()).isLessThan(acknowledged);
        server.start();

        await("the backup to continue", () -> BackupMarker.read(directory).sequence() >= acknowledged);
        await("its age", () -> Commands.run("status --config " + config).contains("newest backup: "));
        backup.kill();
    }

    private void startSites() {
        sites = new TestCluster("s3", "delta").set("timers.profile", "METRO").set("snapshot.interval", "3000");
        open.push(sites);
        sites.startAll();
        TestFlow.define(sites);
        final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(sites.aeronDirectory("clients")).dirDeleteOnStart(true).dirDeleteOnShutdown(true));
        open.push(driver);
        final ClientConfig config = new ClientConfig().participant(2).session(TestFlow.TRADER).secret("trader")
            .aeronDirectory(driver.aeronDirectoryName()).lossListener(losses::add).listener(this);
        TestFlow.ALL.forEach(site -> config.member(site, sites.ingressEndpoint(site), sites.inquiryEndpoint(site)));
        trader = new ExchangeClient(config);
        open.push(trader);
    }

    @Override
    public void onCommandDecided(final long number, final Reason reason, final long sequence) {
        acknowledged = sequence;
    }

    private void trade(final int count) {
        for (int i = 0; i < count; i++) {
            final NewOrder order = new NewOrder().instrument(7).clientOrderId(1, ++orders).limit(100 + i % 3)
                .quantity(1 + i).side(i % 2 == 0 ? Side.BUY : Side.SELL);
            await("a logon", () -> trader.submit(order) > 0);
        }
        await("the responses", () -> trader.unanswered() == 0);
    }

    private void await(final String what, final BooleanSupplier condition) {
        Deadline.await(120, () -> what + sites.describe(), () -> trader.poll() >= 0 && condition.getAsBoolean());
    }

    private static JsonObject json(final String words) {
        final List<String> lines = Commands.run(words + " --json").lines().toList();
        assertThat(lines).endsWith("exit 0");
        return JsonParser.parseString(lines.get(lines.size() - 2)).getAsJsonObject();
    }
}
