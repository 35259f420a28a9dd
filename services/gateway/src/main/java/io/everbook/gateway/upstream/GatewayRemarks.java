package io.everbook.gateway.upstream;

import io.everbook.api.JournalRecord;
import io.everbook.api.internal.Feature;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.RemarkRecord;
import io.everbook.protocol.GatewayRemarkEncoder;
import io.everbook.protocol.MemoEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends the gateway's own commands, which belong to no session. Each is repeated until its record arrives, so it may be
 * recorded twice and must be idempotent. It runs on the gateway's thread.
 */
public final class GatewayRemarks {
    private static final long RESEND_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Deque<Pending> urgent = new ArrayDeque<>();
    private final Deque<Pending> unsent = new ArrayDeque<>();
    private final Map<Long, Pending> sent = new LinkedHashMap<>();
    private final ExchangeView exchange;
    private final int partition;
    private final Consumer<String> messages;
    private long lastTicket = new SecureRandom().nextLong(Long.MAX_VALUE / 2);
    private boolean isRefused;
    private int leaderChanges;

    GatewayRemarks(final ExchangeView exchange, final int partition, final Consumer<String> messages) {
        this.exchange = exchange;
        this.partition = partition;
        this.messages = messages;
    }

    /** Whether the logic version and the gateway's key allow remarks, as far as is known. */
    public boolean isAvailable() {
        return !isRefused && Feature.GATEWAY_REMARKS.isIn(exchange.engine().logicVersion());
    }

    /** Submits a memo and returns its ticket. The callback runs after its record, even if it was refused. */
    public long submit(final Memo memo, final BooleanSupplier isWanted, final Runnable onRecorded) {
        add(memo.bytes(), false, isWanted, onRecorded);
        return lastTicket;
    }

    /** Queues a remark, whose fields the caller then sets. Urgent ones are always sent before all others. */
    GatewayRemarkEncoder add(
        final byte[] memo, final boolean isUrgent, final BooleanSupplier isWanted, final Runnable onRecorded) {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final int length = header.encodedLength() + GatewayRemarkEncoder.BLOCK_LENGTH;
        final UnsafeBuffer command = new UnsafeBuffer(
            new byte[length + (memo == null ? 0 : header.encodedLength() + Integer.BYTES + memo.length)]);
        if (memo != null) {
            new MemoEncoder().wrapAndApplyHeader(command, length, header).putText(memo, 0, memo.length);
        }
        final GatewayRemarkEncoder remark = new GatewayRemarkEncoder().wrapAndApplyHeader(command, 0, header);
        remark.header().sendTimeNs(++lastTicket).partition(partition);
        enqueue(new Pending(lastTicket, command, isUrgent, isWanted, onRecorded, 0));
        return remark;
    }

    private void enqueue(final Pending pending) {
        (pending.isUrgent() ? urgent : unsent).addLast(pending);
    }

    boolean isIdle() {
        return urgent.isEmpty() && unsent.isEmpty() && sent.isEmpty();
    }

    /** Offers commands until the target is full, and returns their number. Repeats none while records are unread. */
    int send(final Predicate<UnsafeBuffer> target, final long nowNs, final boolean isCaughtUp) {
        if (isCaughtUp && !sent.isEmpty() && nowNs - sent.values().iterator().next().sentNs() >= RESEND_NS) {
            resend();
        }
        int count = 0;
        for (; !urgent.isEmpty() || !unsent.isEmpty(); count++) {
            final Deque<Pending> queue = urgent.isEmpty() ? unsent : urgent;
            final Pending next = queue.getFirst();
            if (next.isWanted().getAsBoolean()) {
                if (!target.test(next.command())) {
                    break;
                }
                sent.put(next.ticket(), next.sentAt(nowNs));
            }
            queue.removeFirst();
        }
        return count;
    }

    private void resend() {
        sent.values().forEach(this::enqueue);
        sent.clear();
    }

    /** Called after the exchange view and its listeners have processed the record. */
    void onRecord(final JournalRecord record) {
        final RemarkRecord remark = sent.isEmpty() ? null : RemarkRecord.of(record);
        final Pending pending = remark == null ? null : sent.remove(remark.ticket());
        if (pending == null) {
            return;
        }
        if (!remark.isAccepted() && !isRefused) {
            isRefused = true;
            messages.accept("the exchange refused a GatewayRemark, so drop copies have no persistent sequence numbers"
                + " and cancel-on-disconnect writes more records; give the gateway's key the rights GATEWAY and"
                + " JOURNAL");
        }
        pending.onRecorded().run();
    }

    void onLeader() {
        leaderChanges++;
        isRefused = false;
        resend();
    }

    /** Also counts new connections to the same leader. */
    int leaderChanges() {
        return leaderChanges;
    }

    private record Pending(
        long ticket, UnsafeBuffer command, boolean isUrgent, BooleanSupplier isWanted, Runnable onRecorded,
        long sentNs) {
        Pending sentAt(final long nowNs) {
            return new Pending(ticket, command, isUrgent, isWanted, onRecorded, nowNs);
        }
    }
}
