package io.everbook.api.wallet;

import io.everbook.api.CancelWithdrawal;
import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.api.QueryChannel;
import io.everbook.api.ResumeChannel;
import io.everbook.api.TradingSession;
import io.everbook.api.internal.CallGuard;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.ChannelStatusDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.WithdrawalUpdatedDecoder;

import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Connects a {@link Wallet} to its channel, so that each deposit is credited once and each withdrawal is paid once,
 * through crashes, failovers and promotions. Make the driver the listener of the channel's session, and call the
 * session's {@code poll} and then {@link #poll} in a loop.
 *
 * <p>The driver works in rounds, and begins one only when the exchange has applied its whole log. After any doubt it
 * discards what it knows about the exchange, and starts again as it does after a restart.
 *
 * <p>A promotion can lose the cancellation of a withdrawal. The driver therefore cancels the withdrawals that it finds
 * held before it resumes the channel (rule RES-3).
 *
 * <p>It runs on the session's thread, reads no clock, and blocks only where the wallet or the log does. Its memory is
 * proportional to the channel's open withdrawals. A poll that overlaps another thread's throws and has no effect.
 */
public final class WalletDriver implements EventListener {
    private static final int ROUND = 32;
    private static final long DEFAULT_INTERVAL_NS = 100_000_000L;
    private static final long MAX_INTERVAL_NS = 3_600_000_000_000L;

    private final CallGuard guard = CallGuard.of("the wallet driver");
    private final WalletLog log;
    private final int channel;
    private final Consumer<EverbookException> errors;
    /** Events are deferred, because an embedded exchange delivers them before submit returns the command number. */
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Outbox outbox = new Outbox();
    private final Retry retry = new Retry();
    private final LogWriter writer;
    private final DepositIntake deposits;
    private final OpenWithdrawals withdrawals;
    private Phase phase = Phase.QUERYING;
    private Status status;
    private long lastApplied;
    private long verifiedUpTo;
    private boolean isLogVerified;
    private long listedUpTo;
    private volatile boolean isStale = true;
    private boolean isTurnOfWithdrawals;
    private long intervalNs = DEFAULT_INTERVAL_NS;
    private boolean hasStarted;
    private long startNs;
    private long elapsedNs;
    private EverbookException failure;

    private enum Phase {
        /** Asks for the channel's position. Events before the response may be old ones, and are ignored. */
        QUERYING,
        /** Resends the last applied entries, which the exchange compares with the originals. */
        VERIFYING,
        /** Sends the missing entries, and then lists the open withdrawals. */
        LISTING,
        /** Resumes the channel if necessary, and serves it. */
        SERVING
    }

    private record Status(int generation, ChannelState state, long lastEntry, long continueAfter) {
    }

    /**
     * Creates a driver.
     *
     * @param log the channel's log, which the caller closes.
     * @param wallet the source of deposits and the means of payment.
     * @param errors receives the faults that the driver survives, during {@link #poll}. The category is {@code ERROR}
     *     for a fault of the wallet, and otherwise {@code WARN}.
     */
    public WalletDriver(final WalletLog log, final Wallet wallet, final Consumer<EverbookException> errors) {
        this.log = Objects.requireNonNull(log, "log");
        this.errors = Objects.requireNonNull(errors, "errors");
        channel = log.channel();
        writer = new LogWriter(log);
        deposits = new DepositIntake(log, writer, Objects.requireNonNull(wallet, "wallet"), errors);
        withdrawals = new OpenWithdrawals(writer, wallet, outbox, errors);
    }

    /**
     * Sets how often the wallet is asked for deposits. This is also the delay before a first retry, which doubles with
     * each further one until it is 64 times as long.
     *
     * @param value the interval in nanoseconds, up to an hour. The default is 100 ms.
     * @return this driver.
     * @throws EverbookException if the value is out of range.
     */
    public WalletDriver intervalNs(final long value) {
        if (value < 1 || value > MAX_INTERVAL_NS) {
            throw new EverbookException("intervalNs is " + value + ": expected 1 to " + MAX_INTERVAL_NS);
        }
        intervalNs = value;
        return this;
    }

    /**
     * Performs one duty cycle. It does not poll the session, and must not be called from a listener.
     *
     * @param session the channel's session, whose listener is this driver.
     * @param nowNs a monotonic time, such as {@link System#nanoTime()}.
     * @return the amount of work done, for an idle strategy.
     * @throws EverbookException of category {@code FATAL}, also from every later call, if the log does not match the
     *     exchange, the session is closed, or the log, the session or the error handler has thrown an exception.
     */
    public int poll(final TradingSession session, final long nowNs) {
        guard.enter();
        try {
            return doWork(session, nowNs);
        } finally {
            guard.leave();
        }
    }

    private int doWork(final TradingSession session, final long nowNs) {
        if (failure != null) {
            throw failure;
        }
        if (!hasStarted) {
            hasStarted = true;
            startNs = nowNs;
        }
        elapsedNs = nowNs - startNs;
        try {
            return receive() + (outbox.isIdle() ? beginRound() : 0) + outbox.send(session);
        } catch (final RuntimeException e) {
            throw stop(e);
        } catch (final Error e) {
            // The round is half done, so a caller that catches the error must not continue it.
            stop(e);
            throw e;
        }
    }

    private EverbookException stop(final Throwable cause) {
        isStale = true;
        failure = new EverbookException(Category.FATAL, "the wallet driver of channel " + channel + " has stopped: "
            + (cause instanceof EverbookException ? cause.getMessage() : cause), cause);
        return failure;
    }

    /** Makes the next poll compare the log with the exchange again. Call it from a client's loss listener. */
    public void resynchronise() {
        isStale = true;
    }

    /** {@return whether, according to the events so far, the channel is open and has applied the whole log} */
    public boolean isSynchronised() {
        return !isStale && phase == Phase.SERVING && status.state() == ChannelState.OPEN && inbox.isEmpty()
            && outbox.isIdle() && lastApplied == writer.lastEntry();
    }

    /** {@return the number of the channel's open withdrawals, which is complete while {@link #isSynchronised}} */
    public int openWithdrawals() {
        return withdrawals.size();
    }

    private int receive() {
        int work = 0;
        for (; !inbox.isEmpty(); work++) {
            inbox.remove().run();
        }
        if (isStale) {
            isStale = false;
            retry.reset(0);
            startAgain();
        }
        return work;
    }

    private void startAgain() {
        phase = Phase.QUERYING;
        listedUpTo = 0;
        isTurnOfWithdrawals = false;
        inbox.clear();
        outbox.clear();
        withdrawals.clear();
    }

    private void startAgainLater(final String problem) {
        startAgain();
        retry.backOff(elapsedNs, intervalNs);
        errors.accept(new EverbookException(Category.WARN, "channel " + channel + " will resynchronise: " + problem));
    }

    private int beginRound() {
        if (phase == Phase.QUERYING) {
            if (elapsedNs >= retry.dueNs()) {
                send(new QueryChannel().channel(channel), this::onPosition);
            }
        } else if (phase == Phase.VERIFYING) {
            sendEntries(verifiedUpTo, lastApplied, () -> verifyAfter(verifiedUpTo + 1));
        } else if (lastApplied < writer.lastEntry()) {
            sendEntries(lastApplied, writer.lastEntry(), () -> lastApplied++);
        } else if (phase == Phase.LISTING) {
            send(new QueryChannel().channel(channel).afterWithdrawal(listedUpTo), this::onPage);
        } else if (mustResume()) {
            send(new ResumeChannel().channel(channel).generation(writer.generation()).lastEntry(lastApplied),
                () -> { });
        } else {
            return serve();
        }
        return 0;
    }

    private boolean mustResume() {
        return status.state() == ChannelState.NEW || status.state() == ChannelState.CLOSED;
    }

    /** Deposits and withdrawals take separate rounds, because a reversal can cancel a released refund (DEP-3). */
    private int serve() {
        int work = 0;
        for (int turn = 0; turn < 2 && work == 0; turn++) {
            work = isTurnOfWithdrawals ? withdrawals.poll(ROUND, elapsedNs, intervalNs)
                : deposits.poll(ROUND, elapsedNs, intervalNs);
            isTurnOfWithdrawals = !isTurnOfWithdrawals;
        }
        if (writer.isFenced()) {
            startAgainLater("another instance has written to its log");
        } else {
            retry.reset(0);
        }
        return work;
    }

    private void onPosition() {
        writer.start(status.generation());
        lastApplied = status.lastEntry();
        if (status.generation() < writer.generation()) {
            startAgainLater("the exchange is in generation " + status.generation() + ", but the log has seen "
                + writer.generation() + ": connect to the promoted sites");
        } else if (lastApplied > writer.lastEntry()) {
            throw new EverbookException("the exchange has applied " + lastApplied + " entries, but the log ends at "
                + writer.lastEntry() + ": restore the current log");
        } else {
            deposits.rewind();
            // Two logs can end with the same entry. A channel that is not open may be in another history than before.
            isLogVerified &= status.state() == ChannelState.OPEN;
            verifyAfter(Math.max(0, lastApplied - (isLogVerified ? 1 : EntryCommands.COMPARABLE)));
        }
    }

    private void verifyAfter(final long entry) {
        verifiedUpTo = entry;
        isLogVerified |= entry == lastApplied;
        phase = entry == lastApplied ? Phase.LISTING : Phase.VERIFYING;
    }

    private void onPage() {
        listedUpTo = status.continueAfter();
        if (listedUpTo == 0) {
            phase = Phase.SERVING;
            // A restored channel is NEW even if a promotion fell into its suspension. Only generation 0 rules that out.
            if (mustResume() && status.generation() > 0) {
                withdrawals.cancellationsOfHeld().forEach(this::cancel);
            }
        }
    }

    /** The channel stays closed until every result is in. A withdrawal may have expired meanwhile. */
    private void cancel(final CancelWithdrawal command) {
        outbox.add(command,
            reason -> onResult("CancelWithdrawal", reason == Reason.NOT_HELD ? Reason.NONE : reason, () -> { }));
    }

    private void send(final Command<?> command, final Runnable onAccepted) {
        outbox.add(command, reason -> onResult(command.getClass().getSimpleName(), reason, onAccepted));
    }

    private void sendEntries(final long after, final long last, final Runnable onApplied) {
        for (long number = after + 1; number <= Math.min(last, after + ROUND); number++) {
            sendEntry(number, onApplied);
        }
    }

    private void sendEntry(final long number, final Runnable onApplied) {
        outbox.add(EntryCommands.of(log, number), reason -> {
            if (reason == Reason.ID_REUSED) {
                throw LogWriter.mismatch(number);
            }
            onResult("entry " + number, reason, onApplied);
        });
    }

    private void onResult(final String subject, final Reason reason, final Runnable onAccepted) {
        if (reason == Reason.NONE) {
            onAccepted.run();
        } else {
            startAgainLater("the exchange rejected " + subject + " with " + reason);
        }
    }

    private void defer(final Runnable event) {
        if (!isStale) {
            inbox.add(event);
        }
    }

    @Override
    public void onLogonAccepted(final LogonAcceptedDecoder event) {
        resynchronise();
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        final Reason reason = event.reason();
        defer(() -> startAgainLater("the exchange refused a command with " + reason
            + (reason == Reason.UNKNOWN_TEMPLATE ? ": channels need logic version 7" : "")));
    }

    @Override
    public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
        defer(() -> outbox.onDecided(commandNumber, reason));
    }

    @Override
    public void onChannelStatus(final ChannelStatusDecoder event) {
        if (event.channel() == channel) {
            final Status copy = new Status(event.generation(), event.state(), event.lastEntry(), event.continueAfter());
            final boolean isResponse = event.commandNumber() != 0;
            defer(() -> {
                status = copy;
                if (phase != Phase.QUERYING && (!isResponse || copy.generation() != writer.generation())) {
                    startAgain();
                }
            });
        }
    }

    @Override
    public void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
        if (event.terms().channel() == channel) {
            final OpenWithdrawals.Item item = new OpenWithdrawals.Item(event);
            final int generation = event.generation();
            final long lastEntry = event.lastEntry();
            defer(() -> {
                if (phase == Phase.QUERYING) {
                    return;
                }
                if (generation == writer.generation() && lastEntry <= writer.lastEntry()) {
                    withdrawals.update(item, elapsedNs);
                } else {
                    startAgain();
                }
            });
        }
    }
}
