package io.everbook.cli.admin;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.Explain;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientObserver;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.site.IpOnlyResolver;
import io.everbook.site.driver.PrivateDrivers;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A person's session for as long as one command of the launcher runs: sends, and waits for each outcome.
 */
public final class OperatorSession implements AutoCloseable, EventListener, ClientObserver {
    private static final long PATIENCE_S = 20;
    private static final long BUSY_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final IdleStrategy idle = new BackoffIdleStrategy();
    private final MediaDriver driver = PrivateDrivers.launchEmbedded(new MediaDriver.Context()
        .dirDeleteOnShutdown(true).threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true)
        .publicationTermBufferLength(1 << 16).nameResolver(new IpOnlyResolver()));
    private ExchangeClient client;
    private String refusal;
    private Reason outcome;

    private OperatorSession() {
    }

    /** A reason that older rules reject is in the journal all the same. */
    static OperatorSession open(final ClientConfig config, final Explain reason) {
        final OperatorSession session = new OperatorSession();
        try {
            session.client = new ExchangeClient(config.listener(session).observer(session)
                .resumeFromEvent(ClientConfig.NEW_EVENTS).aeronDirectory(session.driver.aeronDirectoryName()));
            session.send(reason);
            return session;
        } catch (final RuntimeException ex) {
            session.close();
            throw ex;
        }
    }

    /**
     * Returns NONE if the command is accepted. A command that is rejected as BUSY is repeated for a while.
     *
     * @param command the command to send.
     * @return the outcome.
     */
    public Reason send(final Command<?> command) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (sendOnce(command) == Reason.BUSY && System.nanoTime() - deadlineNs < 0) {
            final long retryNs = System.nanoTime() + BUSY_RETRY_NS;
            await(() -> System.nanoTime() - retryNs > 0, "the command was not carried out");
        }
        return outcome;
    }

    private Reason sendOnce(final Command<?> command) {
        await(() -> client.submit(command) > 0, "the command was not sent");
        await(() -> client.unanswered() == 0, "the command may have been carried out: 'everbook audit' tells");
        return outcome;
    }

    /**
     * Describes an outcome and the action to take.
     *
     * @param outcome the engine's response.
     * @return the text for the operator.
     */
    public static String explain(final Reason outcome) {
        return switch (outcome) {
            case NONE -> "done";
            case BUSY -> outcome + ": the engine is still finishing earlier work; nothing has changed, so run it again";
            case UNKNOWN_TEMPLATE -> outcome + ": that needs newer rules; run 'everbook upgrade commit' first";
            case LOGIC_VERSION_UNSUPPORTED -> outcome + ": not every site has told yet that its build knows it";
            case AWAITS_APPROVAL -> outcome + ": a second person has to run the same within an hour";
            case ILLEGAL_TRANSITION -> outcome + ": none of them is in a state for that; a halt that no outage made"
                + " is lifted for an instrument that is named alone";
            case NOT_AUTHORISED -> outcome + ": the session lacks the role, or it takes the key of a person";
            case INVALID_COMBINATION -> outcome + ": it names a session of another participant, or with more roles";
            case WOULD_LOCK_OUT -> outcome + ": nobody ends the key that he came by, the operator has no quota, and it"
                + " keeps a SYSTEM key without expiry, or two of persons where commands take two";
            default -> outcome.name();
        };
    }

    private void await(final BooleanSupplier condition, final String otherwise) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!condition.getAsBoolean()) {
            if (refusal != null || System.nanoTime() - deadlineNs > 0) {
                throw new EverbookException(
                    (refusal == null ? "no leader answered within " + PATIENCE_S + " s" : refusal) + "; " + otherwise);
            }
            idle.idle(client.poll());
        }
    }

    @Override
    public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
        outcome = reason;
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        refusal = "session " + client.session() + " is refused: " + event.reason();
    }

    @Override
    public void onState(final ClientState from, final ClientState to, final String reason) {
        if (to.isFinal()) {
            refusal = reason;
        } else if (String.valueOf(reason).contains(ConsensusModule.Configuration.SESSION_REJECTED_MSG)) {
            refusal = "the leader doesn't take these credentials";
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(client, driver);
    }
}
