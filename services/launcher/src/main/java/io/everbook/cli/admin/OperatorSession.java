package io.everbook.cli.admin;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.Explain;
import io.everbook.api.MassCancel;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientCounter;
import io.everbook.client.ClientObserver;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.MassCancelledDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TransferBookedDecoder;
import io.everbook.site.aeron.driver.HostNameResolver;
import io.everbook.site.aeron.driver.PrivateDrivers;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * An operator's session for the duration of one launcher command. It sends commands and blocks until each has an
 * outcome. Not thread-safe.
 */
public final class OperatorSession implements AutoCloseable, EventListener, ClientObserver {
    private static final long TIMEOUT_S = 20;
    private static final long BUSY_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final IdleStrategy idle = new BackoffIdleStrategy();
    private final MediaDriver driver = PrivateDrivers.launchEmbedded(new MediaDriver.Context()
        .dirDeleteOnShutdown(true).threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true)
        .publicationTermBufferLength(1 << 16).nameResolver(new HostNameResolver()));
    /** The outcomes by command number while {@link #sendAll} runs, and otherwise null. */
    private Map<Long, Reason> outcomes;
    private ExchangeClient client;
    private Explain explanation;
    private long explainedConnects;
    private long lastSequence;
    private String refusal;
    private Reason outcome;
    private long cancelled;
    private long closedLater;
    private int remaining;
    private boolean isRepeat;

    private OperatorSession() {
    }

    /**
     * Logs on and sends the reason. An older logic version rejects the reason, but it is still journaled.
     *
     * @param config the sites, the session and the credentials.
     * @param reason the reason for the commands that follow.
     */
    public static OperatorSession open(final ClientConfig config, final Explain reason) {
        final OperatorSession session = new OperatorSession();
        try {
            session.client = new ExchangeClient(config.listener(session).observer(session)
                .resumeFromEvent(ClientConfig.NEW_EVENTS).aeronDirectory(session.driver.aeronDirectoryName()));
            session.explanation = reason;
            session.sendReason();
            return session;
        } catch (final RuntimeException ex) {
            session.close();
            throw ex;
        }
    }

    /**
     * Returns NONE if the command is accepted. A command that is rejected as BUSY is repeated for a while.
     *
     * @return the outcome.
     */
    public Reason send(final Command<?> command) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (sendOnce(command) == Reason.BUSY && System.nanoTime() - deadlineNs < 0) {
            pause("the command was not executed");
        }
        return outcome;
    }

    private void pause(final String consequence) {
        final long retryNs = System.nanoTime() + BUSY_RETRY_NS;
        await(() -> System.nanoTime() - retryNs > 0, consequence);
    }

    /**
     * Repeats a mass cancel, which is limited to 10,000 orders, until none remains. If no fewer remain than before, it
     * waits for a while, because their cancels may be pending.
     */
    Reason cancelAll(final MassCancel command) {
        long progressNs = System.nanoTime();
        int fewest = Integer.MAX_VALUE;
        remaining = 0;
        while (send(command) == Reason.NONE && remaining > 0) {
            if (remaining < fewest) {
                fewest = remaining;
                progressNs = System.nanoTime();
            } else if (System.nanoTime() - progressNs < TimeUnit.SECONDS.toNanos(TIMEOUT_S)) {
                pause("some orders may remain");
            } else {
                throw new EverbookException(cancelled + " orders were cancelled, but " + remaining + " of one session"
                    + " remain; run the command again, or use 'everbook kill-switch'");
            }
        }
        return outcome;
    }

    /** The number of orders that all mass cancels have cancelled at once, without pending cancels. */
    long cancelled() {
        return cancelled;
    }

    /** The number of orders that closed between two mass cancels, because their cancel was pending or they traded. */
    long closedLater() {
        return closedLater;
    }

    /** Whether the last transfer had been booked before. */
    boolean isRepeat() {
        return isRepeat;
    }

    /**
     * Sends commands as fast as the window allows.
     *
     * @return their outcomes in order.
     */
    public List<Reason> sendAll(final List<Command<?>> commands) {
        final List<Long> numbers = new ArrayList<>();
        final String inDoubt = "some of the commands may have been executed; run it again to continue";
        outcomes = new HashMap<>();
        for (final Command<?> command : commands) {
            if (client.counter(ClientCounter.CONNECTS) != explainedConnects) {
                sendReason();
            }
            await(() -> {
                final long number = client.submit(command);
                return number > 0 && numbers.add(number);
            }, inDoubt);
        }
        await(() -> client.unanswered() == 0, inDoubt);
        final List<Reason> all = numbers.stream().map(number -> outcomes.getOrDefault(number, Reason.LOST)).toList();
        outcomes = null;
        return all;
    }

    /** A reason applies to one connection. */
    private void sendReason() {
        send(explanation);
        explainedConnects = client.counter(ClientCounter.CONNECTS);
    }

    void keepAlive() {
        client.poll();
    }

    /** The sequence of the last decided command. */
    long sequence() {
        return lastSequence;
    }

    private Reason sendOnce(final Command<?> command) {
        await(() -> client.submit(command) > 0, "the command was not sent");
        await(() -> client.unanswered() == 0, "the command may have been executed; check with 'everbook audit'");
        return outcome;
    }

    /**
     * Describes an outcome and the action to take.
     *
     * @param outcome the engine's response.
     */
    public static String explain(final Reason outcome) {
        return switch (outcome) {
            case NONE -> "done";
            case BUSY -> outcome + ": the engine is still finishing earlier work; nothing has changed, so run it again";
            case UNKNOWN_TEMPLATE -> outcome + ": the command needs a newer logic version; run 'everbook upgrade"
                + " commit' first";
            case LOGIC_VERSION_UNSUPPORTED -> outcome + ": not every site has reported that it supports this logic"
                + " version; upgrade and start all sites first";
            case AWAITS_APPROVAL -> outcome + ": dual control applies; a second person must run the same command"
                + " within an hour";
            case ILLEGAL_TRANSITION -> outcome + ": no selected instrument is in a state that allows this; to lift a"
                + " halt that was not caused by an outage, select that instrument alone";
            case NOT_AUTHORISED -> outcome + ": the session lacks the required role, or the command requires a"
                + " personal key";
            case INVALID_COMBINATION -> outcome + ": a listed session belongs to another participant, or has roles"
                + " that the key lacks";
            case WOULD_LOCK_OUT -> outcome + ": you cannot revoke the key that you logged on with or set a quota for"
                + " the operator, and the operator must keep one SYSTEM key without expiry (two personal keys under"
                + " dual control)";
            case ID_REUSED -> outcome + ": this id was used for another account, asset or amount; nothing was booked";
            case EXTENSION_FAILED -> outcome + ": find the cause in the leader's log, then run 'everbook extension"
                + " activate'";
            case WITHDRAWALS_SUSPENDED -> outcome + ": an extension blocks this asset; see 'everbook extension list'"
                + " and 'everbook perpetual show'";
            case UNKNOWN_TRADE -> outcome + ": the trade does not exist, is already busted, or has left the bust"
                + " window";
            default -> outcome.name();
        };
    }

    private void await(final BooleanSupplier condition, final String otherwise) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (!condition.getAsBoolean()) {
            if (refusal != null || System.nanoTime() - deadlineNs > 0) {
                throw new EverbookException(
                    (refusal == null ? "no leader responded within " + TIMEOUT_S + " s" : refusal) + "; " + otherwise);
            }
            idle.idle(client.poll());
        }
    }

    @Override
    public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
        outcome = reason;
        lastSequence = sequence;
        if (outcomes != null) {
            outcomes.put(commandNumber, reason);
        }
    }

    @Override
    public void onMassCancelled(final MassCancelledDecoder event) {
        cancelled += event.cancelled();
        closedLater += Math.max(0, remaining - event.cancelled() - event.remaining());
        remaining = event.remaining();
    }

    @Override
    public void onTransferBooked(final TransferBookedDecoder event) {
        isRepeat = event.repeated() == 1;
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        refusal = "session " + client.session() + " was refused: " + event.reason();
    }

    @Override
    public void onState(final ClientState from, final ClientState to, final String reason) {
        if (to.isFinal()) {
            refusal = reason;
        } else if (String.valueOf(reason).contains(ConsensusModule.Configuration.SESSION_REJECTED_MSG)) {
            refusal = "the leader rejected the credentials";
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(client, driver);
    }
}
