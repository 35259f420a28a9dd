package io.everbook.client;

import io.everbook.api.CommandOutcome;
import io.everbook.api.EncodedCommand;
import io.everbook.api.EventDispatcher;
import io.everbook.api.InDoubtException;
import io.everbook.api.NotTakenException;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.TradingSession;
import io.everbook.logging.Log;
import io.everbook.orders.OutcomeCollector;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetClientIdWindowDecoder;
import io.everbook.protocol.TestResponseDecoder;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;

/**
 * Submits the commands of an {@link AsyncClient}, and completes their futures from the session's events.
 *
 * <p>Fills follow a command's terminal response, and the last event of the record may belong to another session. An
 * outcome is therefore complete when the record's last event or an event of a later record has arrived, or when the
 * order has closed. If none of these is to be expected, a test request shows how many events the session has.
 *
 * <p>Any thread may call {@link #add} and {@link #refuseQueued}. The client's thread calls the other methods.
 */
final class CommandFutures implements GuardedListener.Tap {
    private static final Log LOGGER = Log.of(AsyncClient.class);
    private static final int CLIENT_ID_WINDOW = 16_384;

    private final Queue<Queued> queued = new ArrayBlockingQueue<>(AsyncClient.QUEUE_CAPACITY);
    private final Deque<Sent> sent = new ArrayDeque<>();
    /** Dependent actions run after the poll, so that they cannot interrupt the handling of a message. */
    private final Queue<Runnable> completions = new ArrayDeque<>();
    private final OutcomeCollector collector = new OutcomeCollector();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final MessageHeaderDecoder message = new MessageHeaderDecoder();
    private final EventHeaderDecoder header = new EventHeaderDecoder();
    private final TestResponseDecoder testResponse = new TestResponseDecoder();
    private final ExchangeClient client;
    private final SessionAgent agent;
    private final ClientConfig config;
    private final long timeoutNs;
    /** The record whose events the collector receives. */
    private long sequence;
    /** Whether the oldest command in flight has had its terminal response in that record. */
    private boolean isDecided;
    private boolean hasAsked;
    private Throwable undecodable;
    /** The sequence of the newest logon or test response, and the session's last event at that sequence. */
    private long markSequence;
    private long markEvent;
    private boolean hasOwnWindow;
    /** The generation in which the client id window was set, or -1. A promotion can lose that command. */
    private int windowGeneration = -1;
    private long windowRetryNs;

    private record Queued(EncodedCommand command, CompletableFuture<CommandOutcome> future, long sinceNs) {
    }

    private record Sent(long number, CompletableFuture<CommandOutcome> future, long sinceNs) {
    }

    CommandFutures(final ExchangeClient client, final ClientConfig config) {
        this.client = client;
        this.config = config;
        agent = client.agent();
        timeoutNs = config.timeouts().outcomeTimeoutNs();
        windowRetryNs = config.nanoClock().nanoTime();
    }

    void add(final EncodedCommand command, final CompletableFuture<CommandOutcome> future) {
        if (!queued.offer(new Queued(command, future, config.nanoClock().nanoTime()))) {
            future.completeExceptionally(notTaken(TradingSession.BACK_PRESSURED,
                AsyncClient.QUEUE_CAPACITY + " commands are already waiting"));
        }
    }

    boolean isBusy() {
        return !sent.isEmpty();
    }

    /** Submits the queued commands that the client takes. */
    int send(final long nowNs) {
        int work = 0;
        for (Queued next = queued.peek(); null != next; next = queued.peek()) {
            final long result = submit(next, nowNs);
            if (result > 0) {
                queued.remove();
            } else if (nowNs - next.sinceNs >= timeoutNs) {
                queued.remove().future.completeExceptionally(notTaken(
                    TradingSession.WINDOW_FULL == result ? TradingSession.BACK_PRESSURED : result,
                    "it waited for " + AsyncClient.timeout(config, agent)));
            } else {
                break;
            }
            work++;
        }
        return work;
    }

    private long submit(final Queued next, final long nowNs) {
        final int template = next.command.templateId();
        if (isOrder(template) && needsWindow(nowNs)) {
            final long result = setWindow(nowNs);
            if (result < 0) {
                return result;
            }
        }
        final long number = client.submit(next.command.numbered(client.nextCommandNumber()));
        if (number > 0) {
            sent.add(new Sent(number, next.future, nowNs));
            hasOwnWindow |= SetClientIdWindowDecoder.TEMPLATE_ID == template;
        }
        return number;
    }

    private static boolean isOrder(final int template) {
        return NewOrderDecoder.TEMPLATE_ID == template || NewSpecialOrderDecoder.TEMPLATE_ID == template
            || NewOrderListDecoder.TEMPLATE_ID == template || CancelReplaceDecoder.TEMPLATE_ID == template;
    }

    /** A logon does not show whether the session has a window, and setting the same size again changes nothing. */
    private boolean needsWindow(final long nowNs) {
        return !hasOwnWindow && windowGeneration != agent.logon().generation() && nowNs - windowRetryNs >= 0;
    }

    private long setWindow(final long nowNs) {
        final long number = client.submit(new SetClientIdWindow().orders(CLIENT_ID_WINDOW));
        if (number > 0) {
            final CompletableFuture<CommandOutcome> future = new CompletableFuture<>();
            future.thenAccept(outcome -> onWindowDecided(outcome.reason(), nowNs));
            sent.add(new Sent(number, future, nowNs));
            windowGeneration = agent.logon().generation();
        }
        return number;
    }

    /** An upgrade can make the command available at any time. A session that is not a trader never needs it. */
    private void onWindowDecided(final Reason reason, final long sentNs) {
        if (Reason.NONE != reason && Reason.NOT_AUTHORISED != reason) {
            LOGGER.warn("session " + config.session() + ": SetClientIdWindow was rejected with " + reason + ", so a"
                + " repeated order can trade twice; the command requires logic version 4, and will be sent again");
            windowGeneration = -1;
            windowRetryNs = sentNs + timeoutNs;
        }
    }

    /** Completes the futures whose outcomes have arrived or are overdue. Call it after each poll of the client. */
    int complete(final long nowNs) {
        if (isDecided && markSequence > sequence && agent.events().next() > markEvent) {
            finishRecord();
        }
        if (isDecided && !hasAsked && sent.size() == 1) {
            hasAsked = agent.askNow();
        }
        int work = runCompletions();
        while (!sent.isEmpty() && nowNs - sent.element().sinceNs >= timeoutNs) {
            doubt(sent.remove(), "it had no complete response within " + AsyncClient.timeout(config, agent), null);
            isDecided = false;
            work++;
        }
        return work;
    }

    private int runCompletions() {
        final int count = completions.size();
        while (!completions.isEmpty()) {
            completions.remove().run();
        }
        return count;
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset) {
        AsyncClient.clearInterrupt();
        final int template = message.wrap(buffer, offset).templateId();
        header.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        if (0 != header.eventNumber()) {
            onEvent(buffer, offset);
        } else if (TestResponseDecoder.TEMPLATE_ID == template) {
            mark(testResponse.wrapAndApplyHeader(buffer, offset, message).lastEventNumber());
        } else if (LogonAcceptedDecoder.TEMPLATE_ID == template) {
            mark(agent.logon().answer().lastEventNumber());
            if (agent.events().deliveredSequence() < sequence) {
                // A promotion has lost the record. Its command will be rejected with LOST.
                isDecided = false;
                sequence = 0;
            }
        }
    }

    private void mark(final long lastEvent) {
        markSequence = header.sequence();
        markEvent = lastEvent;
    }

    private void onEvent(final DirectBuffer buffer, final int offset) {
        if (header.sequence() != sequence) {
            finishRecord();
            sequence = header.sequence();
        }
        try {
            dispatcher.dispatch(buffer, offset, collector);
        } catch (final IllegalArgumentException unknownValue) {
            undecodable = unknownValue;
        }
        if (header.flags().terminal() && !sent.isEmpty()
            && sent.element().number == EventStream.commandNumber(buffer, offset)) {
            isDecided = true;
            hasAsked = false;
        }
        if (isDecided && (header.flags().lastOfRecord() || collector.isClosed())) {
            finishRecord();
        }
    }

    private void finishRecord() {
        final CommandOutcome outcome = collector.take();
        if (isDecided) {
            final Sent command = sent.remove();
            final Throwable cause = undecodable;
            completions.add(null == cause ? () -> command.future.complete(outcome)
                : () -> doubt(command, "its response has a value of a later release; upgrade the client", cause));
            isDecided = false;
        }
        undecodable = null;
    }

    @Override
    public void onError(final Throwable thrown) {
        LOGGER.log(System.Logger.Level.ERROR,
            "a listener of session " + config.session() + " failed; the client continues", thrown);
    }

    /** Fails the futures of the commands in flight, when the client has stopped. */
    void abandon(final String reason, final Throwable cause) {
        runCompletions();
        while (!sent.isEmpty()) {
            doubt(sent.remove(), reason, cause);
        }
    }

    void refuseQueued(final String reason) {
        for (Queued next = queued.poll(); null != next; next = queued.poll()) {
            next.future.completeExceptionally(notTaken(TradingSession.CLOSED, reason));
        }
    }

    private void doubt(final Sent command, final String reason, final Throwable cause) {
        command.future.completeExceptionally(new InDoubtException("the outcome of command " + command.number
            + " of session " + config.session() + " is unknown: " + reason, cause));
    }

    private NotTakenException notTaken(final long code, final String reason) {
        return new NotTakenException(code, "session " + config.session() + " did not send the command: " + reason);
    }
}
