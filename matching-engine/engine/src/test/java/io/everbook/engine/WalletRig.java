package io.everbook.engine;

import io.everbook.api.Bytes32;
import io.everbook.api.CancelWithdrawal;
import io.everbook.api.Command;
import io.everbook.api.DefineChannel;
import io.everbook.api.Epoch;
import io.everbook.api.EventDispatcher;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.TradingSession;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.Payment;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.Wallet;
import io.everbook.api.wallet.WalletDriver;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.api.wallet.WalletLog;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.GenerationStartedEncoder;
import io.everbook.protocol.MarkSafeEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.WithdrawalState;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A wallet driver between a real engine and a model bank. The rig is the driver's session and log too, so that it can
 * crash the driver at any step.
 */
final class WalletRig implements Wallet, WalletLog, TradingSession {
    private static final EngineConfig CONFIG =
        EngineConfig.builder().spotRisk().logicVersion(7).maxOrders(64).conclude().amongSites();
    private static final int SESSION = MoneyRig.WALLET;
    private static final int WINDOW = 4;
    private static final int IDLE_POLLS = 80;

    final List<Receipt> source = new ArrayList<>();
    final List<WalletEntry> entries = new ArrayList<>();
    final Map<Long, Withdrawal> paid = new TreeMap<>();
    final Map<Withdrawal, Supplier<Payment>> outcomes = new HashMap<>();
    final Map<Withdrawal, Supplier<Screening>> screenings = new HashMap<>();
    final List<String> errors = new ArrayList<>();
    WalletDriver driver;
    /** The driver's commands, in order. */
    final List<Command<?>> sent = new ArrayList<>();
    /** The cursor of each call of {@link #nextDeposits}. */
    final List<String> cursors = new ArrayList<>();
    Runnable onListing = () -> { };
    /** Sees each of the driver's commands just before the engine does. */
    Consumer<Command<?>> onSubmit = command -> { };
    boolean isMarking = true;
    int steps;
    int crashAt;
    /** The result of every submit, unless it is 0. */
    long refusal;

    private final EngineRig log = new MoneyRig().log;
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final boolean isRemote;
    /** The session's numbered events in the current history. */
    private final List<UnsafeBuffer> history = new ArrayList<>();
    private final Queue<UnsafeBuffer> undelivered = new ArrayDeque<>();
    private final Map<Integer, Long> nextNumbers = new HashMap<>();
    private int exchangeGeneration;
    private int storedGeneration;
    private int unanswered;
    /** Wraps during every test, as System.nanoTime may. */
    private long nowNs = Long.MAX_VALUE - 10;

    record Standby(List<byte[]> snapshot, int events, Map<Integer, Long> nextNumbers) {
    }

    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** A remote session has a window and delivers one event per poll. Otherwise events arrive inside submit. */
    WalletRig(final boolean isRemote) {
        this.isRemote = isRemote;
        List.of(EngineRig.OPERATOR, 101, 201, MoneyRig.TREASURER, SESSION)
            .forEach(session -> nextNumbers.put(session, log.nextNumber(session)));
        restart();
    }

    /** Starts a new driver, which receives all earlier events again. */
    void restart() {
        driver = new WalletDriver(this, this, error -> errors.add(error.getMessage())).intervalNs(1);
        logOn();
        undelivered.addAll(history);
    }

    void logOn() {
        undelivered.clear();
        log.logon(SESSION, SESSION);
        collect();
        poll();
    }

    /** Polls until the driver is idle for longer than its longest back-off. The limit ends endless retries. */
    void run() {
        for (int idle = 0, polls = 0; idle < IDLE_POLLS && polls < 10_000; polls++) {
            idle = cycle() > 0 ? 0 : idle + 1;
        }
    }

    void cycle(final int count) {
        for (int i = 0; i < count; i++) {
            cycle();
        }
    }

    int cycle() {
        if (isMarking && log.engine().money().withdrawals(WithdrawalState.COMMITTED) > 0) {
            log.command.setMemory(0, 128, (byte) 0);
            new MarkSafeEncoder().wrapAndApplyHeader(log.command, 0, new MessageHeaderEncoder())
                .generation(exchangeGeneration).sequence(log.engine().sequence()).standby(-1).header().partition(1);
            log.raw(MoneyRig.SITES, 8 + MarkSafeEncoder.BLOCK_LENGTH);
            collect();
        }
        try {
            return poll() + driver.poll(this, nowNs++);
        } catch (final Crash e) {
            restart();
            return 1;
        }
    }

    Standby standby() {
        return new Standby(SnapshotCopy.records(log.engine()), history.size(), Map.copyOf(nextNumbers));
    }

    void promote(final Standby standby) {
        promote(standby, exchangeGeneration + Epoch.SITES);
    }

    void promote(final Standby standby, final int generation) {
        log.engine(SnapshotCopy.restore(standby.snapshot(), CONFIG));
        history.subList(standby.events(), history.size()).clear();
        nextNumbers.putAll(standby.nextNumbers());
        startGeneration(generation, false);
    }

    void migrate() {
        startGeneration(exchangeGeneration + Epoch.SITES, true);
    }

    private void startGeneration(final int generation, final boolean isPlanned) {
        exchangeGeneration = generation;
        log.command.setMemory(0, 128, (byte) 0);
        new GenerationStartedEncoder().wrapAndApplyHeader(log.command, 0, new MessageHeaderEncoder())
            .generation(generation).planned(isPlanned ? 1 : 0).header().partition(1);
        log.raw(0, 8 + GenerationStartedEncoder.BLOCK_LENGTH);
        collect();
        logOn();
    }

    void advanceTime(final long timeNs) {
        log.timeAdvanced(timeNs);
        collect();
    }

    Receipt deposit(final int asset, final long amount) {
        final int position = source.size() + 1;
        source.add(Receipt.deposit("" + position, Bytes32.parse("tx" + position), MoneyRig.ALICE, asset, amount));
        return source.get(position - 1);
    }

    void reverse(final Receipt deposit) {
        source.add(deposit.reversal("" + (source.size() + 1)));
    }

    Withdrawal request(final long id, final long amount) {
        send(MoneyRig.TREASURER, new RequestWithdrawal().terms(MoneyRig.terms(id, amount)));
        return MoneyRig.terms(id, amount);
    }

    void cancel(final Withdrawal terms) {
        send(MoneyRig.TREASURER, new CancelWithdrawal().account(terms.account()).requestId(terms.requestId()));
    }

    void suspend(final boolean isSuspended) {
        send(EngineRig.OPERATOR, new DefineChannel().channel(1).custodySession(SESSION).suspended(isSuspended));
    }

    long count(final Class<?> type) {
        return sent.stream().filter(type::isInstance).count();
    }

    long send(final int session, final Command<?> command) {
        final long number = nextNumbers.merge(session, 1L, Long::sum) - 1;
        log.sendAs(session, session, number, command);
        collect();
        return number;
    }

    /** Returns Alice's balance and its reserved part. */
    String balance() {
        return log.engine().balance(MoneyRig.ALICE, MoneyRig.QUOTE) + "/"
            + log.engine().reserved(MoneyRig.ALICE, MoneyRig.QUOTE);
    }

    private void collect() {
        final int end = log.events.eventsOffset() + log.events.eventsLength();
        for (int offset = log.events.eventsOffset(); offset < end;) {
            final byte[] bytes =
                new byte[8 + new MessageHeaderDecoder().wrap(log.events.buffer(), offset).blockLength()];
            log.events.buffer().getBytes(offset, bytes);
            offset += bytes.length;
            final UnsafeBuffer event = new UnsafeBuffer(bytes);
            final EventHeaderDecoder header = new EventHeaderDecoder().wrap(event, 8);
            if (header.session() == SESSION) {
                undelivered.add(event);
                if (header.eventNumber() > 0) {
                    history.add(event);
                }
            }
        }
    }

    private void step() {
        if (++steps == crashAt) {
            throw new Crash();
        }
    }

    @Override
    public List<Receipt> nextDeposits(final String cursor) {
        cursors.add(cursor);
        onListing.run();
        return source.subList(cursor.isEmpty() ? 0 : Integer.parseInt(cursor), source.size());
    }

    @Override
    public Payment pay(final long claim, final Withdrawal withdrawal) {
        assertThat(read(claim)).isEqualTo(new WalletEntry.Claim(withdrawal));
        if (outcomes.containsKey(withdrawal)) {
            return outcomes.get(withdrawal).get();
        }
        step();
        paid.put(claim, withdrawal);
        step();
        return Payment.paid(Bytes32.parse("payment" + claim));
    }

    @Override
    public Screening screen(final Withdrawal withdrawal) {
        return screenings.getOrDefault(withdrawal, () -> Wallet.super.screen(withdrawal)).get();
    }

    @Override
    public int channel() {
        return 1;
    }

    @Override
    public long lastEntry() {
        return entries.size();
    }

    @Override
    public WalletEntry read(final long number) {
        return entries.get((int) number - 1);
    }

    @Override
    public long find(final Bytes32 reference, final boolean isReversal) {
        for (int i = 1; i <= entries.size(); i++) {
            if (read(i) instanceof Receipt r && r.reference().equals(reference) && r.isReversal() == isReversal) {
                return i;
            }
        }
        return 0;
    }

    @Override
    public boolean append(final long number, final int generation, final WalletEntry entry) {
        step();
        final boolean isStored = number == entries.size() + 1 && generation == storedGeneration && entries.add(entry);
        step();
        return isStored;
    }

    @Override
    public int generation() {
        return storedGeneration;
    }

    @Override
    public void raiseGeneration(final int generation) {
        step();
        storedGeneration = Math.max(storedGeneration, generation);
        step();
    }

    @Override
    public int session() {
        return SESSION;
    }

    @Override
    public long submit(final Command<?> command) {
        if (refusal != 0 || unanswered == WINDOW) {
            return refusal != 0 ? refusal : WINDOW_FULL;
        }
        step();
        onSubmit.accept(command);
        sent.add(command);
        final long number = send(SESSION, command);
        unanswered++;
        step();
        if (!isRemote) {
            poll();
        }
        return number;
    }

    @Override
    public int poll() {
        final int count = isRemote ? Math.min(1, undelivered.size()) : undelivered.size();
        for (int i = 0; i < count; i++) {
            dispatcher.dispatch(undelivered.remove(), 0, driver);
        }
        unanswered = undelivered.isEmpty() ? 0 : unanswered;
        return count;
    }

    @Override
    public int unanswered() {
        return unanswered;
    }

    @Override
    public void close() {
        log.close(SESSION);
    }
}
