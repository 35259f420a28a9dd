package io.everbook.client;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.CallGuard;
import io.everbook.api.internal.Internal;
import io.everbook.client.compact.CompactRecords;
import io.everbook.client.link.ClusterLink;
import io.everbook.protocol.CompactRecordsDecoder;
import io.everbook.protocol.ExchangeMovedDecoder;
import io.everbook.protocol.LeaderMovingDecoder;
import io.everbook.protocol.LiveRecordsDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

import java.nio.file.Path;

/**
 * A gateway's connection to a replicated exchange. It sends the commands of any number of sessions, and delivers every
 * journal record once and in order. Live records come from the leader, and missed records from any site.
 *
 * <p>The client requires an Ed25519 key with the right JOURNAL. It keeps no session state: the caller logs sessions on
 * and reads the outcomes of commands from the records. Neither {@link #poll} nor {@link #offer} blocks.
 *
 * <p>One thread at a time may use the client, and any thread may close it. A concurrent call of those two methods, or
 * one after {@link #close}, throws and has no effect.
 */
public final class JournalClient implements AutoCloseable {
    private static final int LIVE_HEADER = MessageHeaderDecoder.ENCODED_LENGTH + LiveRecordsDecoder.BLOCK_LENGTH;
    private static final long HOLD_NS = 1_000_000_000L;
    private static final long NEVER = Long.MAX_VALUE;

    private final CallGuard guard = CallGuard.of("the journal client", this::closeNow);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final LiveRecordsDecoder live = new LiveRecordsDecoder();
    private final CompactRecordsDecoder compact = new CompactRecordsDecoder();
    private final CompactRecords entries = new CompactRecords();
    private final CompactRecords.Handler onExpanded;
    private final ClusterLink.Listener fromLink = new FromLink();
    private final ClientConfig config;
    private final JournalListener listener;
    private final AeronHolder holder;
    private final ClusterLink link;
    private final SessionPublisher probes;
    private final RecordStream records;
    private final RecordCopier copier;
    private final Backoff backoff;
    private Throwable thrown;
    private long nowNs;
    private long retryNs = NEVER;
    private long receivedNs;
    private long probedNs;
    private long keptAliveNs;
    private long holdNs;
    private long liveBytes;
    private int connectionsWithoutRecord;
    private boolean hasMoved;
    /** Whether the present leader has been probed, which also asks it for compact records. */
    private boolean hasProbed;

    /**
     * Creates a client, which starts to connect on the first poll.
     *
     * @param config a configuration that has not been concluded; its session and listener are ignored.
     * @param snapshot the file in which to store the initial snapshot.
     * @param listener receives the snapshot, the records and changes of the connection.
     * @throws EverbookException if a setting is invalid.
     */
    public JournalClient(final ClientConfig config, final Path snapshot, final JournalListener listener) {
        this.config = config.concludeForJournal();
        this.listener = listener;
        ClientConfig.check(config.secret().startsWith(Credentials.KEY), "reading the journal requires an Ed25519 key,"
            + " not a shared secret");
        holder = new AeronHolder(config);
        link = new AeronClusterLink(holder, config);
        probes = new SessionPublisher(link, config);
        records = new RecordStream(listener);
        onExpanded = (buffer, offset, length) -> records.onLive(0, buffer, offset, length);
        copier = new RecordCopier(
            config, new AeronInquiryLink(holder, config, AeronInquiryLink.INQUIRIES), records, snapshot, listener);
        backoff = new Backoff(config.timeouts());
        holdNs = config.nanoClock().nanoTime();
        link.connect();
    }

    /**
     * Performs one duty cycle: receives and delivers records, reconnects and requests missing records.
     *
     * @return the amount of work done, 0 when idle.
     * @throws EverbookException if the sites have deleted records that have not been delivered yet, or a promotion has
     *     lost records that were delivered.
     */
    public int poll() {
        guard.enter();
        try {
            nowNs = config.nanoClock().nanoTime();
            final int work = link.poll(fromLink);
            if (thrown != null) {
                LangUtil.rethrowUnchecked(thrown);
            }
            if (retryNs != NEVER && nowNs - retryNs >= 0) {
                retryNs = NEVER;
                link.connect();
            } else if (link.hasLeader()) {
                watch();
            }
            return work + copier.poll(nowNs);
        } finally {
            guard.leave();
        }
    }

    /**
     * Probes an idle leader. The probe is refused because it has no session, but its record shows that the leader is
     * alive and that no record is missing.
     */
    private void watch() {
        final ClientTimeouts timeouts = config.timeouts();
        if (hasMoved || nowNs - receivedNs >= timeouts.testIntervalNs() + timeouts.silenceTimeoutNs()) {
            link.disconnect();
            fromLink.onLost(hasMoved ? "the exchange has moved to other sites" : whySilent());
            return;
        }
        final boolean isQuiet = !records.hasReceived() || nowNs - receivedNs >= timeouts.testIntervalNs();
        if ((!hasProbed || isQuiet && nowNs - probedNs >= timeouts.answerTimeoutNs())
            && probes.testRequest(CompactRecords.REQUEST)) {
            probedNs = nowNs;
            hasProbed = true;
        }
        if (nowNs - keptAliveNs >= timeouts.keepAliveIntervalNs()) {
            keptAliveNs = nowNs;
            link.keepAlive();
        }
    }

    /** A failed leader accepts no further connection, so only repeated silence after connecting suggests the key. */
    private String whySilent() {
        return connectionsWithoutRecord < 2 ? "the leader has stopped responding; connecting again"
            : "the leader accepts connections but sends no records; check that the key has the JOURNAL right";
    }

    /** {@return whether the client has caught up: it has a leader and has delivered every record that it knows of} */
    public boolean isLevel() {
        return link.hasLeader() && records.hasReceived() && !records.hasGap();
    }

    /**
     * {@return the length of all messages from leaders so far, without the copies that fill gaps}
     *
     * @hidden
     */
    @Internal
    public long liveBytes() {
        return liveBytes;
    }

    /**
     * {@return whether there is a leader that takes commands, even if records are missing}
     *
     * @hidden
     */
    @Internal
    public boolean hasLeader() {
        return link.hasLeader();
    }

    /**
     * {@return new settings for a client that replaces this one, including the sites that it has learned of}
     *
     * @hidden
     */
    @Internal
    public ClientConfig successorConfig() {
        final ClientConfig next = new ClientConfig().participant(config.participant()).secret(config.secret())
            .partition(config.partition()).localAddress(config.localAddress()).timeouts(config.timeouts())
            .nanoClock(config.nanoClock()).epochClock(config.epochClock()).observer(config.observer());
        next.members().addAll(holder.sites().all());
        next.mtu = config.mtu;
        next.hasStandbys = config.hasStandbys;
        return next;
    }

    /**
     * Sends a command or a batch of commands. A message that was sent can still be lost if the leader fails.
     *
     * @param buffer the buffer that contains the message.
     * @param offset the offset of the message.
     * @param length the length of the message in bytes.
     * @return true if the message was sent, or false if the caller should try again later.
     */
    public boolean offer(final DirectBuffer buffer, final int offset, final int length) {
        guard.enter();
        try {
            return nowNs - holdNs >= 0 && link.offer(buffer, offset, length) > 0;
        } finally {
            guard.leave();
        }
    }

    @Override
    public void close() {
        guard.close();
    }

    private void closeNow() {
        CloseHelper.closeAll(copier, link, holder);
    }

    private final class FromLink implements ClusterLink.Listener {
        @Override
        public void onConnected(final long connection, final int leader, final long term) {
            backoff.reset();
            connectionsWithoutRecord++;
            hasMoved = false;
            onNewLeader(leader, term);
        }

        @Override
        public void onLeaderPending() {
            receivedNs = nowNs;
        }

        @Override
        public void onNewLeader(final int leader, final long term) {
            receivedNs = nowNs;
            holdNs = nowNs;
            hasProbed = false;
            copier.prefer(leader);
            listener.onLeader();
        }

        @Override
        public void onConnectFailed(final String reason) {
            onLost(reason);
        }

        @Override
        public void onLost(final String reason) {
            retryNs = nowNs + backoff.nextNs();
            listener.onTrouble(reason);
        }

        /** Saves an exception from the listener for the poll to throw, because Aeron would swallow it. */
        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
            try {
                if (thrown == null && length >= MessageHeaderDecoder.ENCODED_LENGTH) {
                    take(header.wrap(buffer, offset).templateId(), buffer, offset, length);
                }
            } catch (final RuntimeException | Error ex) {
                thrown = ex;
            }
        }

        private void onLive(final long lastSequence, final DirectBuffer buffer, final int offset, final int length) {
            receivedNs = nowNs;
            connectionsWithoutRecord = 0;
            records.onLive(lastSequence, buffer, offset, length);
        }

        private void take(final int template, final DirectBuffer buffer, final int offset, final int length) {
            liveBytes += length;
            if (template == LiveRecordsDecoder.TEMPLATE_ID && length >= LIVE_HEADER) {
                onLive(live.wrapAndApplyHeader(buffer, offset, header).lastSequence(),
                    buffer, offset + LIVE_HEADER, length - LIVE_HEADER);
            } else if (template == CompactRecordsDecoder.TEMPLATE_ID && length >= LIVE_HEADER) {
                onLive(compact.wrapAndApplyHeader(buffer, offset, header).lastSequence(), buffer, offset, 0);
                entries.unpack(buffer, offset + LIVE_HEADER, length - LIVE_HEADER, onExpanded);
            } else if (template == LeaderMovingDecoder.TEMPLATE_ID) {
                holdNs = nowNs + HOLD_NS;
            } else if (template == ExchangeMovedDecoder.TEMPLATE_ID) {
                hasMoved = true;
            }
        }
    }
}
