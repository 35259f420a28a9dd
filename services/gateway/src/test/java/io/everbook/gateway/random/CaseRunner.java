package io.everbook.gateway.random;

import io.everbook.api.AdjustBalance;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.DefineAccount;
import io.everbook.api.JournalReader;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.journal.Journals;
import io.everbook.protocol.InstrumentState;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs one case on a new exchange. Requests are pipelined until a {@code sync} step, where everything is checked. */
final class CaseRunner extends GatewayFixture {
    static final List<Integer> FIX_SESSIONS = List.of(2, 3);
    static final List<Integer> JSON_SESSIONS = List.of(4, 5);
    /** Added to a session's number, it gives the participant's other account. */
    static final int SECOND_ACCOUNT = 100;

    private final Oracle oracle = new Oracle();
    private final Map<Integer, Trader> traders = new TreeMap<>();
    private final Map<Integer, SocketClient> connections = new TreeMap<>();
    private JournalReader journal;
    private BookWatcher books;
    private long checkedSequence;
    private int stepsRun;

    CaseRunner(final Path directory, final Consumer<String> coverage) {
        this.directory = directory;
        FIX_SESSIONS.forEach(id -> traders.put(id, new FixTrader(id, oracle, seen -> coverage.accept("FIX " + seen))));
        JSON_SESSIONS.forEach(
            id -> traders.put(id, new JsonTrader(id, oracle, seen -> coverage.accept("JSON " + seen))));
    }

    /** Reads a message and validates it with the FIX 4.4 dictionary. */
    static String receive(final FixClient line) {
        return expect(line, "49=EVERBOOK");
    }

    int stepsRun() {
        return stepsRun;
    }

    /** Returns the first failure, or null. */
    Throwable run(final List<Step> steps) {
        try {
            start();
            int sender = SandboxMarket.OPERATOR;
            for (final Step step : steps) {
                stepsRun++;
                if (step.session() != sender && sender != SandboxMarket.OPERATOR) {
                    connections.get(sender).write(new byte[0], true);
                }
                sender = step.session();
                if (sender == SandboxMarket.OPERATOR) {
                    operate(step.type(), step.fields());
                } else {
                    traders.get(sender).send(step.withOrderIds(traders.get(sender).idsByName));
                }
            }
            sync();
            return null;
        } catch (final AssertionError | RuntimeException failure) {
            return failure;
        } finally {
            stop();
        }
    }

    private void start() {
        served = new SandboxExchange(directory, gatewayConfig().jsonLimits(0, 0), System.err::println);
        traders.keySet().forEach(id -> signers.computeIfAbsent(id, this::addTrader));
        journal = Journals.open(directory.resolve("journal"));
        traders.forEach((id, trader) -> connections.put(id, trader.connect(served.gateway(), signers.get(id))));
        books = new BookWatcher(served.gateway().fixPort());
        checkedSequence = oracle.catchUp(journal);
    }

    private Signer addTrader(final int id) {
        final Signer signer = served.addTrader(id);
        served.administer(new DefineAccount().account(id + SECOND_ACCOUNT).participant(id));
        for (int asset = 1; asset <= 3; asset++) {
            served.administer(new AdjustBalance().account(id + SECOND_ACCOUNT).asset(asset).deposit(5_000_000_000L));
        }
        return signer;
    }

    private void stop() {
        CloseHelper.closeAll(connections.values());
        CloseHelper.closeAll(books, journal, served);
    }

    private void operate(final String action, final Fields fields) {
        switch (action) {
            case "sync" -> sync();
            case "state" -> served.submit(
                new ChangeInstrumentState().instrument(1).state(InstrumentState.valueOf(fields.get("to"))));
            case "bust" -> bust((int) fields.number("back"), fields.units("price", Fields.PRICE_PLACES));
            case "restart" -> restart(fields.is("checkpoint", true));
            default -> throw new IllegalArgumentException("unknown action " + action);
        }
    }

    private void restart(final boolean keepsCheckpoint) {
        sync();
        stop();
        assertThat(directory.resolve("gateway/checkpoints")).isNotEmptyDirectory();
        if (!keepsCheckpoint) {
            IoUtil.delete(directory.resolve("gateway").toFile(), false);
        }
        start();
    }

    private void bust(final int back, final long correctedPrice) {
        oracle.catchUp(journal);
        if (!oracle.trades().isEmpty()) {
            final Oracle.Fact fill = oracle.trades().get(Math.max(0, oracle.trades().size() - 1 - back));
            final BustTrade command = new BustTrade().instrument(fill.order().entry.instrument());
            final long id = fill.trade().id();
            served.submit(correctedPrice == 0 ? command.bust(id) : command.correct(id, correctedPrice));
        }
    }

    /** The second round collects the fills that later traders caused in the first. */
    private void sync() {
        traders.values().forEach(Trader::receiveAll);
        traders.values().forEach(Trader::receiveAll);
        final long sequence = oracle.catchUp(journal);
        for (final Trader trader : traders.values()) {
            trader.check(checkedSequence);
            trader.checkNothingIsMissing();
        }
        books.check(oracle.at(sequence));
        checkedSequence = sequence;
    }
}
