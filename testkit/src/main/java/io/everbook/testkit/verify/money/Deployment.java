package io.everbook.testkit.verify.money;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.Command;
import io.everbook.api.EverbookException;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientTimeouts;
import io.everbook.journal.JournalReader;
import io.everbook.site.access.NewKey;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteLogs;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.ClientHost;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The processes of a run: three members, a standby, the clients' media driver and the wallet service. Used by the
 * thread that runs the script.
 */
final class Deployment implements AutoCloseable {
    static final List<String> MEMBERS = List.of("aws", "gcp", "onprem");
    static final String STANDBY = "standby-oslo";
    static final List<String> SITES = Stream.concat(MEMBERS.stream(), Stream.of(STANDBY)).toList();
    static final long TIMEOUT_MS = 90_000;

    private static final String WALLET = "wallet";
    private static final int MAX_ATTEMPTS = 5;
    private static final long RETRY_MS = 2_000;
    private static final Map<String, String> SETTINGS = Map.of("engine.risk", "SPOT");

    private final MoneyMarket market = new MoneyMarket();
    private final Workspace workspace;
    private final Rig rig;
    private final Path custody;
    private final ModelBank bank;
    private volatile ChildProcess wallet;
    private volatile boolean isWalletStopped;

    Deployment(final Workspace workspace, final Hosts hosts) {
        this.workspace = workspace;
        custody = workspace.home(WALLET);
        if (!custody.toFile().mkdir()) {
            throw new EverbookException("cannot create " + custody + ": --dir must not hold the files of another run");
        }
        bank = new ModelBank(custody);
        rig = new Rig(SITES, workspace, Map.of(MoneyMarket.OPERATOR, market.secret(MoneyMarket.OPERATOR)),
            RunComponents.real().with(SETTINGS), hosts).timeoutMs(TIMEOUT_MS);
        rig.whileWaiting(() -> {
            if (wallet != null && !wallet.isAlive() && !isWalletStopped) {
                throw new EverbookException("the wallet service exited; see " + workspace.logs());
            }
        });
    }

    void start() {
        rig.startDriver(ClientHost.NAME, RunComponents.siteJava());
        rig.start();
        send(MoneyMarket.OPERATOR, market.definitions());
        startWallet();
    }

    /** Defines a customer who only trades, as gateways require, and returns its key. */
    NewKey addCustomer(final int id) {
        send(MoneyMarket.OPERATOR, market.customer(id, false));
        return market.keyOf(id);
    }

    ModelBank bank() {
        return bank;
    }

    Path walletLog() {
        return custody.resolve("wallet.log");
    }

    void startWallet() {
        isWalletStopped = false;
        wallet = launch(WALLET, ClientHost.NAME, line -> isWalletStopped |= line.equals(WalletMain.STOPPED),
            WalletMain.class, custody.toString(), walletLog().toString(), rig.members(), rig.standbys(),
            rig.hosts().address(ClientHost.NAME), rig.driverDirectory(ClientHost.NAME),
            market.secret(MoneyMarket.CUSTODIAN));
    }

    void killWallet(final KillPoint point) {
        wallet.writeLine(point.name());
        await("the wallet service to reach " + point, () -> isWalletStopped);
        wallet.kill();
    }

    ChildProcess startBackup(final String site, final Path target) {
        return launch("backup", site, line -> { }, Everbook.class, "backup", "--config",
            workspace.configuration(site).toString(), "--to", target.toString(), "--follow", "--interval", "1");
    }

    Rig rig() {
        return rig;
    }

    List<SiteProcess> members() {
        return MEMBERS.stream().map(rig::site).toList();
    }

    /** Replays the journal of the member that has the most records. */
    ExchangeBooks membersBooks() {
        return books(furthestMember());
    }

    String furthestMember() {
        return MEMBERS.stream().max(Comparator.comparingLong(this::lastSequence)).orElseThrow();
    }

    ExchangeBooks books(final String site) {
        return new ExchangeBooks(workspace.journal(site), rig.config(site).engine());
    }

    long lastSequence(final String site) {
        try (JournalReader reader = JournalReader.open(workspace.journal(site))) {
            return reader.lastSequence();
        }
    }

    ClientConfig clientConfig(final int participant) {
        return rig.client().participant(participant).session(participant).secret(market.secret(participant))
            .resumeFromEvent(ClientConfig.NEW_EVENTS).localAddress(rig.hosts().address(ClientHost.NAME))
            .aeronDirectory(rig.driverDirectory(ClientHost.NAME)).timeouts(clientTimeouts());
    }

    static ClientTimeouts clientTimeouts() {
        return new ClientTimeouts().connectTimeoutNs(TimeUnit.SECONDS.toNanos(5));
    }

    /** Sends commands that must be accepted. */
    void send(final int participant, final List<Command<?>> commands) {
        rig.administer(clientConfig(participant), commands);
    }

    /** Runs a launcher command on a host. Returns its report, with the exit code under the key {@code exitCode}. */
    JsonObject everbook(final String host, final List<String> words) {
        final AtomicReference<String> last = new AtomicReference<>("");
        final ChildProcess operator = launch("operator", host, last::set, Everbook.class,
            Stream.concat(words.stream(), Stream.of("--json")).toArray(String[]::new));
        operator.awaitExit(TIMEOUT_MS);
        operator.kill();
        final JsonObject report =
            last.get().startsWith("{") ? JsonParser.parseString(last.get()).getAsJsonObject() : new JsonObject();
        report.addProperty("exitCode", operator.exitCode());
        return report;
    }

    /** Repeats a refused command, because the site may not have noticed the latest change of its peers yet. */
    JsonObject promote(final String site, final BooleanSupplier hasTakenEffect, final String... options) {
        final List<String> words = Stream.concat(Stream.of("promote", "--reason", "verify", "--config",
            workspace.configuration(site).toString()), Stream.of(options)).toList();
        for (int attempt = 1; ; attempt++) {
            final JsonObject report = everbook(site, words);
            if (report.get("exitCode").getAsInt() == ExitCode.DONE || Waiting.holds(hasTakenEffect, RETRY_MS)) {
                return report;
            }
            if (attempt == MAX_ATTEMPTS) {
                throw new EverbookException("promote failed " + attempt + " times on " + site + ": " + report);
            }
        }
    }

    void seedOldMembers() {
        final List<SiteProcess> members = members();
        await("the old members to follow as standbys", () -> {
            members.stream().filter(site -> !site.isAlive()).forEach(site -> site.startFrom(STANDBY));
            return members.stream().allMatch(site -> site.state().caughtUp());
        });
    }

    void failBack() {
        promote(MEMBERS.get(0),
            () -> members().stream().anyMatch(site -> site.state().isLeader()),
            "--planned", "--members", String.join(",", MEMBERS));
    }

    /** Waits for a condition, and throws if it times out or the wallet service exits by itself. */
    void await(final String what, final BooleanSupplier condition) {
        rig.await(what, condition);
    }

    /** Returns the errors that the processes have logged. A site whose peer was not ready for seeding tries again. */
    List<String> unexpectedErrors() {
        return Stream.concat(SITES.stream(), Stream.of(WALLET)).flatMap(name -> SiteLogs
            .unexplained(name, workspace.logs(), (number, line) -> line.matches("FATAL .*cannot seed from.*"))
            .stream().map(line -> name + ": " + line)).toList();
    }

    private ChildProcess launch(
        final String name, final String host, final Consumer<String> onLine, final Class<?> main,
        final String... arguments) {
        return rig.launch(name, host, RunComponents.siteJava().of(main.getName(), arguments), onLine);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(rig);
    }
}
