package io.everbook.publish;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.everbook.api.internal.CallGuard;
import io.everbook.feed.DropCopyListener;
import io.everbook.feed.DropCopyReceiver;
import org.agrona.CloseHelper;

import java.util.concurrent.TimeUnit;

/**
 * Subscribes to a site's execution reports over Aeron; {@link DropCopyReceiver} describes the delivery. A participant
 * receives its own reports, and the operator may receive those of any firm. Execution ids are the same on every site,
 * so a subscriber can resume at another site.
 *
 * <p>One thread owns the subscriber and calls {@link #poll()} in its duty cycle. Polling does not block and does not
 * allocate in steady state. If the media driver is gone, {@link #poll()} throws; create a new subscriber that starts
 * after the last execution id received.
 *
 * <p>Any thread may close the subscriber. A concurrent poll, or one after {@link #close}, throws and has no effect.
 */
public final class DropCopySubscriber implements AutoCloseable {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private final CallGuard guard = CallGuard.of("the drop copy subscriber", this::closeNow);
    private final FragmentAssembler onAnswer;
    private final Aeron aeron;
    private final RequestLink link;
    private final DropCopyReceiver receiver;
    private long nowNs;

    /**
     * Starts the subscription.
     *
     * @param config the addresses of the site's readers, and the credentials.
     * @param fromExecutionId the first execution id to deliver; ids start at 1.
     * @param participant the firm, or 0 for all firms.
     * @param session the session, or 0 for all sessions of the firm.
     * @param account the account, or 0 for all reports, including those without an account.
     * @param listener receives the reports on the polling thread.
     */
    public DropCopySubscriber(
        final SubscriberConfig config,
        final long fromExecutionId,
        final int participant,
        final int session,
        final int account,
        final DropCopyListener listener) {
        aeron = AeronClients.connect(config.aeronDirectory(), "drop-copy-subscriber");
        try {
            link = new RequestLink(aeron, config, Streams.DROP_COPY_REQUESTS);
        } catch (final Throwable t) {
            CloseHelper.quietClose(aeron);
            throw t;
        }
        receiver = new DropCopyReceiver(
            fromExecutionId, participant, session, account, RETRY_NS, SILENCE_NS, listener, link::send);
        onAnswer = new FragmentAssembler((buffer, offset, length, header) ->
            receiver.onMessage(buffer, offset, length, nowNs));
    }

    /**
     * Delivers received messages to the listener and requests missing ones.
     *
     * @return the amount of work done; 0 if there was none.
     */
    public int poll() {
        guard.enter();
        try {
            nowNs = System.nanoTime();
            return aeron.conductorAgentInvoker().invoke() + link.poll(onAnswer) + receiver.poll(nowNs);
        } finally {
            guard.leave();
        }
    }

    /**
     * Returns the receiver, which tracks the progress of the subscription.
     *
     * @return a live view, to be read on the polling thread.
     */
    public DropCopyReceiver receiver() {
        return receiver;
    }

    @Override
    public void close() {
        guard.close();
    }

    private void closeNow() {
        CloseHelper.quietCloseAll(link, aeron);
    }
}
