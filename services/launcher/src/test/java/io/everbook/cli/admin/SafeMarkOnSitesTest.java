package io.everbook.cli.admin;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.Bytes32;
import io.everbook.api.Command;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineSession;
import io.everbook.api.Deposit;
import io.everbook.api.EventListener;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.Withdrawal;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.engine.Genesis;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.WithdrawalState;
import io.everbook.protocol.WithdrawalUpdatedDecoder;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

import static io.everbook.cli.Commands.run;
import static org.assertj.core.api.Assertions.assertThat;

/** Withdrawals on three members and a standby, and what an operator sees of them. */
@Tag(Suite.SYSTEM)
class SafeMarkOnSitesTest implements EventListener {
    private static final int STANDBY = 3;
    private static final int WALLET = 2;
    private static final int ACCOUNT = 5;

    @TempDir
    private Path directory;

    private final TestCluster sites = new TestCluster("safe-mark", "delta");
    private final List<Long> released = new ArrayList<>();
    private final List<Reason> rejections = new ArrayList<>();
    private final List<ExchangeClient> clients = new ArrayList<>();
    private MediaDriver driver;
    private Path config;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(clients);
        CloseHelper.closeAll(driver, sites);
    }

    @Override
    public void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
        if (event.header().session() == WALLET && event.state() == WithdrawalState.RELEASED) {
            released.add(event.terms().requestIdLow());
        }
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        rejections.add(event.reason());
    }

    @Test
    void shouldReleaseInOrderWhenTheStandbyIsBackOrTheLevelIsLowered() throws IOException {
        final ExchangeClient wallet = startWithFourRequests();

        sites.process(STANDBY).kill();
        LongStream.of(2, 1, 3).forEach(id -> send(wallet, new CommitWithdrawal().terms(terms(id))));
        awaitStatus("\"level\":\"STANDBY\",\"intervalMs\":0,\"waitingMs\":\\d{4,},\"held\":1,\"committed\":3");
        assertThat(released).isEmpty();

        sites.start(STANDBY);
        await("three releases", () -> released.size() == 3);

        sites.process(STANDBY).kill();
        send(wallet, new CommitWithdrawal().terms(terms(4)));
        assertThat(operate("safety --interval 5")).contains("must be 0 or at least 100, not 5", "exit 2");
        await("the lower level", () -> operate("safety --level DISK --interval 100").endsWith("exit 0"));
        await("the last release", () -> released.size() == 4);

        assertThat(released).containsExactly(2L, 1L, 3L, 4L);
        awaitStatus("\"level\":\"DISK\",\"intervalMs\":100,\"waitingMs\":0,\"held\":0,\"committed\":0,\"released\":4");
        final long last = figure("sequence");
        await("a periodic mark", () -> figure("safeSequence") >= last);
        sites.succeeded();
    }

    private ExchangeClient startWithFourRequests() throws IOException {
        sites.startAll();
        config = sites.writeConfig(0);
        Files.writeString(directory.resolve("auth"), "1:" + TestCluster.OPERATOR_SECRET);
        driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(sites.aeronDirectory("clients"))
            .dirDeleteOnShutdown(true).threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true)
            .publicationTermBufferLength(1 << 16));
        final ExchangeClient operator = logOn(Genesis.OPERATOR_SESSION);
        send(operator, new DefineAsset().asset(1));
        send(operator, new DefineAccount().account(ACCOUNT).participant(1));
        send(operator, new DefineSession().newSession(WALLET).participant(1).trader(false).custody(true));
        send(operator, new DefineChannel().channel(1).custodySession(WALLET));
        final ExchangeClient wallet = logOn(WALLET);
        send(wallet, new ResumeChannel().channel(1));
        send(wallet, new Deposit().channel(1).entry(1).account(ACCOUNT).asset(1).amount(100));
        LongStream.rangeClosed(1, 4).forEach(id -> send(operator, new RequestWithdrawal().terms(terms(id))));
        clients.remove(operator);
        operator.close();
        return wallet;
    }

    private static Withdrawal terms(final long id) {
        return new Withdrawal(new UUID(0, id), ACCOUNT, 1, 10, 0, 1, Bytes32.parse("address"));
    }

    private ExchangeClient logOn(final int session) {
        final ClientConfig settings = new ClientConfig().session(session).participant(1)
            .resumeFromEvent(ClientConfig.NEW_EVENTS)
            .secret(TestCluster.OPERATOR_SECRET).listener(this).aeronDirectory(driver.aeronDirectoryName());
        for (int site = 0; site < STANDBY; site++) {
            settings.member(site, sites.ingressEndpoint(site), sites.inquiryEndpoint(site));
        }
        final ExchangeClient client = new ExchangeClient(settings);
        clients.add(client);
        return client;
    }

    private void send(final ExchangeClient client, final Command<?> command) {
        await("a connection", () -> client.submit(command) > 0);
        await("a response", () -> client.unanswered() == 0);
        assertThat(rejections).isEmpty();
    }

    private long figure(final String key) {
        return Long.parseLong(awaitStatus('"' + key + "\":(\\d+)").group(1));
    }

    private Matcher awaitStatus(final String pattern) {
        final Matcher found = Pattern.compile(pattern).matcher("");
        await(pattern, () -> found.reset(command("status --json --timeout 1000")).find());
        return found;
    }

    private String operate(final String words) {
        return command(words + " --credentials-file " + directory.resolve("auth") + " --as-session 1 --reason test");
    }

    /** The clients are polled meanwhile, because a command waits for the missing standby. */
    private String command(final String words) {
        final CompletableFuture<String> output =
            CompletableFuture.supplyAsync(() -> run(words + " --config " + config), Suite.NEW_THREAD);
        await(words, output::isDone);
        return output.join();
    }

    private void await(final String what, final BooleanSupplier condition) {
        sites.await(() -> what, () -> {
            clients.forEach(ExchangeClient::poll);
            return condition.getAsBoolean();
        });
    }
}
