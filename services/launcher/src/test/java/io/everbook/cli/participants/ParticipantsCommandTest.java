package io.everbook.cli.participants;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.cli.admin.SiteOptions;
import io.everbook.client.ClientCounter;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.publish.DropCopySubscriber;
import io.everbook.publish.Readers;
import io.everbook.publish.ReadersConfig;
import io.everbook.publish.SubscriberConfig;
import io.everbook.site.Quarantine;
import io.everbook.site.ReaderKind;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.TestCluster;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import static io.everbook.cli.Commands.run;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator's way through participants.md, on three sites that never stop together, with ordinary clients.
 */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class ParticipantsCommandTest {
    private static final int FIRM = 7;
    private static final int TRADER = 70;

    @TempDir
    private Path directory;
    private final TestCluster sites = new TestCluster("participants").set("timers.profile", "METRO")
        .set("snapshot.interval", "5000").set("readers.live", FreePorts.endpoint())
        .set("readers.requests", FreePorts.endpoint());
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<ExchangeClient> clients = new ArrayList<>();
    private MediaDriver driver;
    private Path config;
    private long orders;

    @BeforeEach
    void start() throws IOException {
        open.push(sites);
        sites.startAll();
        config = sites.writeConfig(0);
        driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(sites.aeronDirectory("clients"))
            .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).dirDeleteOnShutdown(true));
        open.push(driver);
        Files.writeString(directory.resolve("auth"), "\uFEFF1:" + TestCluster.OPERATOR_SECRET + "\r\n");
    }

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(open);
    }

    @Test
    void shouldChangeWhoComesInWhileTheSitesRun() throws IOException {
        operatorsGetKeysOfTheirOwn();
        final ExchangeClient desk = aNewCustomerComesIn();
        lesserKeysDoLesserWork();
        onlyAKeyWithTheRightOpensASessionThatWithdraws();
        quotasBoundIt(desk);
        aRevokedKeyStaysOutOverAFailover(desk);
        twoPersonsMoveTheLeadership();
        aRevokedKeysRequestToASiteNoLongerCounts();

        assertThat(run("audit " + sites.directory(sites.awaitLeader()).resolve("journal"))).containsSubsequence(
            "auth (session 1): DefineKey name=alice", ": DONE; reason: ticket\\u001b#1",
            "alice (session 1): RevokeKey name=auth participant=1: DONE; reason: ticket",
            "name=books proof=secret", "alice (session 1): MoveLeader", "AWAITS_APPROVAL",
            "bob approving alice (session 1): MoveLeader", "DONE");
        aQuarantineNamesItsPerson();
        sites.succeeded();
    }

    private void operatorsGetKeysOfTheirOwn() throws IOException {
        for (final String name : List.of("alice", "bob", "carol")) {
            done("auth", "participants key 1 " + name + " " + key(1, name) + " --rights risk,market_ops,system");
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("bob"))))
            .isEqualTo("rw-------");
        done("alice", "participants revoke 1 auth");
        assertThat(as("auth", "participants add 9")).contains("rejected the credentials", "exit 2");
        assertThat(leadersLog()).contains("the key auth of participant 1 is revoked");
    }

    private ExchangeClient aNewCustomerComesIn() throws IOException {
        done("alice", "participants add 7");
        done("alice", "participants session 7 70,71");
        done("alice", "participants key 7 desk " + key(FIRM, "desk") + " --from 127.0.0.0/8");
        done("alice", "participants key 7 away " + key(FIRM, "away") + " --from 192.0.2.0/24");
        assertThat(as("desk", "participants add 9")).contains("session 1 was refused: WRONG_CREDENTIALS");
        awaitRefused(client("away", TRADER));
        final ExchangeClient desk = client("desk", TRADER);
        send(desk, 3);
        done("alice", "participants logout 7");
        await("a second logon", () -> desk.counter(ClientCounter.CONNECTS) > 1);
        assertThat(run("participants list --config " + config))
            .containsPattern("(?m)^ +7\n +session 70 +TRADER\n +session 71 +TRADER$")
            .containsPattern("key desk +TRADER +from 127.0.0.0/8")
            .doesNotContain("key auth");
        return desk;
    }

    private void lesserKeysDoLesserWork() throws IOException {
        done("alice", "participants key 7 books " + key(FIRM, "books --secret") + " --rights drop_copy");
        done("alice", "participants key 1 wall " + key(1, "wall") + " --rights status");
        awaitRefused(client("books", TRADER));
        final SiteConfig site = SiteConfig.load(config);
        final String status = "status --host 127.0.0.9 --timeout 2000 --members "
            + site.members().stream().map(SiteMember::render).collect(Collectors.joining(";")) + " --credentials-file ";
        assertThat(run(status + directory.resolve("wall"))).contains("LEADER");
        assertThat(run(status + directory.resolve("desk"))).doesNotContain("LEADER", "FOLLOWER");
        assertThat(run("status --host 127.0.0.9 --config " + config)).contains("LEADER");

        open.push(Readers.launch(ReadersConfig.of(site, Set.of(ReaderKind.DROP_COPY)).conclude()));
        assertThat(run("drop-copy --seconds 9 --config " + config + " --credentials-file " + directory.resolve("desk")))
            .contains("NOT_AUTHORISED");
        try (DropCopySubscriber books = new DropCopySubscriber(SubscriberConfig.udp(driver.aeronDirectoryName(),
            "127.0.0.1", site.readers().live(), site.readers().requests()).as(credentials("books").getBytes(US_ASCII)),
            1, FIRM, 0, 0, report -> { })) {
            await("reports", () -> books.poll() >= 0 && books.receiver().lastExecutionId() > 0);
            done("alice", "participants revoke 7 books");
            await("the end of the drop copy", () -> books.poll() >= 0 && books.receiver().isRefused());
        }
    }

    private void onlyAKeyWithTheRightOpensASessionThatWithdraws() throws IOException {
        assertThat(as("alice", "participants session 7 72 --roles trader,custody")).contains("only role", "exit 2");
        done("alice", "participants session 7 72 --roles withdraw");
        done("alice", "participants key 7 treasury " + key(FIRM, "treasury") + " --rights withdraw");
        await("the session and the key in the list", () -> run("participants list --config " + config)
            .matches("(?s).*session 72 +WITHDRAW\n.*key treasury +WITHDRAW\n.*"));

        assertThat(run("participants add 9 --as-session 72 --reason none --config " + config + " --credentials-file "
            + directory.resolve("desk"))).contains("session 72 was refused: WRONG_CREDENTIALS");
        try (ExchangeClient treasury = client("treasury", 72)) {
            await("a logon", () -> treasury.state() == ClientState.LOGGED_ON);
        }
    }

    private void quotasBoundIt(final ExchangeClient desk) throws IOException {
        send(desk, 1);
        done("alice", "participants limit 7 --connections 1 --messages 50");
        awaitRefused(client("desk", TRADER + 1));
        send(desk, 120);
        assertThat(leadersLog()).contains("participant 7 has exceeded its limit of 50 messages per second");
        assertThat(desk.nextEventNumber() - 1).as("an answer to each, once").isEqualTo(orders);
        done("alice", "participants limit 7");
    }

    private void aRevokedKeyStaysOutOverAFailover(final ExchangeClient desk) throws IOException {
        done("alice", "participants key 7 desk " + key(FIRM, "next"));
        awaitRefused(desk);
        final int leader = sites.awaitLeader();
        sites.process(leader).kill();
        sites.start(leader);
        sites.awaitReady(leader);
        assertThat(as("desk", "participants add 9")).contains("rejected the credentials");
        final ExchangeClient next = client("next", TRADER);
        await("all events so far", () -> next.nextEventNumber() - 1 == orders);
    }

    private void twoPersonsMoveTheLeadership() {
        done("alice", "participants approval moveleader");
        sites.await(() -> "all are ready", () -> run("status --config " + config).endsWith("exit 0"));
        final String target = TestCluster.NAMES.get((sites.awaitLeader() + 1) % TestCluster.NAMES.size());
        assertThat(run("switchover --config " + config + " --to " + target)).as("by the sites' secret")
            .contains("switchover failed", "requires dual control");
        assertThat(leadersLog()).contains("requires dual control");
        assertThat(as("alice", "switchover --to " + target)).contains("AWAITS_APPROVAL", "exit 1");
        assertThat(as("bob", "switchover --to " + target)).contains("; connections were held");
    }

    /** A site checks the approval first, and then finds that the target is a member. */
    private void aRevokedKeysRequestToASiteNoLongerCounts() {
        final String pass = "standby pass --force --to " + TestCluster.NAMES.get(sites.awaitLeader())
            + " --reason why --config " + config + " --credentials-file ";
        assertThat(run(pass + directory.resolve("carol"))).contains("a second person");
        done("alice", "participants revoke 1 carol");

        assertThat(run(pass + directory.resolve("bob"))).contains("a second person");
        assertThat(run(pass + directory.resolve("alice"))).contains("is not a standby");
    }

    private void aQuarantineNamesItsPerson() {
        sites.process(0).kill();
        final String quarantine =
            "quarantine --sequence 99999 --reason why --config " + config + " --credentials-file ";
        assertThat(run(quarantine + directory.resolve("wall"))).contains("personal key with the SYSTEM right");
        assertThat(run(quarantine + directory.resolve("bob"))).endsWith("exit 0");
        assertThat(Quarantine.load(sites.directory(0)).entry(99_999)).endsWith("[bob] why");
    }

    private ExchangeClient client(final String key, final int session) throws IOException {
        final ExchangeClient client =
            new ExchangeClient(SiteOptions.client(SiteConfig.load(config), null).session(session)
            .participant(FIRM).secret(credentials(key).substring(2)).listener(new EventListener() { })
            .aeronDirectory(driver.aeronDirectoryName()));
        clients.add(client);
        open.push(client);
        return client;
    }

    private void send(final ExchangeClient client, final int count) {
        for (int i = 0; i < count; i++) {
            final NewOrder order = new NewOrder().instrument(1).clientOrderId(0, ++orders).limit(1).quantity(1);
            await("room for an order", () -> client.submit(order) > 0);
        }
        await("answers", () -> client.unanswered() == 0);
    }

    private void awaitRefused(final ExchangeClient client) {
        final long before = client.counter(ClientCounter.CONNECT_FAILURES);
        await("refusals", () -> client.counter(ClientCounter.CONNECT_FAILURES) > before + 1);
        client.close();
    }

    private void await(final String what, final BooleanSupplier condition) {
        sites.await(() -> what, () -> {
            clients.forEach(ExchangeClient::poll);
            return condition.getAsBoolean();
        });
    }

    private String leadersLog() {
        return sites.process(sites.awaitLeader()).err();
    }

    private String credentials(final String key) throws IOException {
        return Files.readString(directory.resolve(key)).strip();
    }

    private String key(final int participant, final String file) {
        return run("key " + participant + " --to " + directory.resolve(file)).lines()
            .filter(line -> line.startsWith("auth.")).findFirst().orElseThrow();
    }

    private void done(final String person, final String words) {
        assertThat(as(person, words)).endsWith("exit 0");
    }

    private String as(final String person, final String words) {
        return run(words + " --config " + config + " --credentials-file " + directory.resolve(person)
            + " --as-session 1 --reason ticket\u001b#1");
    }
}
