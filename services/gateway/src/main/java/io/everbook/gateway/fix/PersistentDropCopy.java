package io.everbook.gateway.fix;

import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.upstream.GatewayRemarks;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * A drop copy whose sequence numbers continue at every gateway. Its session-level messages go through the log one at a
 * time, because each names the record of the one before. It runs on the gateway's thread.
 */
final class PersistentDropCopy extends PersistentService {
    private static final int QUEUED_MAX = 64;
    /** A busy drop copy sends no Heartbeats, but new gateways need recent remarks to learn its numbers. */
    private static final long REMARK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

    private final Deque<Queued> queued = new ArrayDeque<>();
    private final GatewayRemarks remarks;
    private final DropCopyOutboxes copies;
    private final int participant;
    private final Supplier<TransientDropCopy> fallback;
    private long greeting;
    private long remarkNs;
    private Message firstLogon;
    private String replayAfter;

    /** The message is null for a remark that only states the numbers. */
    private record Queued(char type, Message message, Memo memo) {
    }

    /** The fallback switches the connection to temporary numbers. */
    PersistentDropCopy(
        final FixConnection connection, final GatewayContext gateway, final GatewayRemarks remarks,
        final DropCopyOutboxes copies, final int participant, final Supplier<TransientDropCopy> fallback) {
        super(connection, gateway, copies.of(participant));
        this.copies = copies;
        this.participant = participant;
        this.fallback = fallback;
        this.remarks = remarks;
    }

    @Override
    public void open(final Message logon, final IntConsumer nextIncoming) {
        if (continuesUnknownNumbers(logon)) {
            connection.refuse("the drop copy's sequence numbers are unknown; log on with ResetSeqNumFlag (141)");
            return;
        }
        firstLogon = logon;
        greeting = remarks.submit(copies.greeting(participant, resets(logon)), connection::isOpen, () -> {
            if (outbox.holder() != greeting) {
                fallback.get().open(logon, nextIncoming);
            } else if (connection.isOpen()) {
                outbox.reader(this);
                replayAfter = ReportReplay.DROP_COPY.after(logon, outbox, gateway.exchange());
                nextIncoming.accept(Math.max(1, nextIncoming()));
            }
        });
    }

    @Override
    public void originate(final char type, final Message message, final int nextIncoming) {
        final Memo memo = describe(message, memoOf(type, nextIncoming)).add(ReportReplay.AFTER, replayAfter);
        replayAfter = null;
        enqueue(new Queued(type, message, memo));
    }

    @Override
    public void tick(final long nowNs) {
        if (queued.isEmpty() && nowNs - remarkNs >= REMARK_INTERVAL_NS) {
            enqueue(new Queued(' ', null, new Memo().add(Outboxes.NEXT_INCOMING, connection.nextIncoming())));
        }
    }

    private void enqueue(final Queued next) {
        queued.addLast(next);
        connection.reads(queued.size() < QUEUED_MAX);
        if (queued.size() == 1) {
            submitFirst();
        }
    }

    private void submitFirst() {
        remarkNs = System.nanoTime();
        remarks.submit(copies.chain(participant, queued.getFirst().memo()), connection.channel()::isActive,
            this::onRecorded);
    }

    private void onRecorded() {
        if (greeting == 0) {
            return;
        }
        if (!remarks.isAvailable()) {
            connection.refuse("the exchange no longer accepts the gateway's key");
            return;
        }
        if (queued.removeFirst().memo().get(ReportReplay.AFTER) != null) {
            reader.beginAtReset();
        }
        reader.begin();
        connection.reads(queued.size() < QUEUED_MAX);
        connection.wake();
        if (!queued.isEmpty()) {
            submitFirst();
        }
    }

    /** Clients that reset their numbers may connect side by side, so such a Logon does not end this connection. */
    @Override
    public void onSuperseded() {
        greeting = 0;
        if (!resets(firstLogon) || outbox.holder() == 0 || !copies.isBeingReset(participant)) {
            super.onSuperseded();
            return;
        }
        final TransientDropCopy temporary = fallback.get();
        if (reader.next() < 0) {
            temporary.open(firstLogon, nextIncoming -> { });
        } else {
            temporary.resume(reader.next());
        }
        queued.stream().filter(each -> each.message() != null)
            .forEach(each -> temporary.originate(each.type(), each.message(), 0));
        connection.reads(true);
        connection.wake();
    }

    @Override
    public void onRequest(final char type, final Message request) throws UnsupportedMessageType {
        throw new UnsupportedMessageType();
    }

    @Override
    public boolean hasUnsentAdmin() {
        return !queued.isEmpty() || reader.isBehind();
    }
}
