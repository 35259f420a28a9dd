package io.everbook.client;

import io.everbook.api.Command;
import io.everbook.api.internal.NamedFields;
import io.everbook.client.compact.CommandPacker;
import io.everbook.client.compact.CompactBatch;
import io.everbook.client.link.ClusterLink;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.LostCommandEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.TestRequestEncoder;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes a session's commands, logons and test requests, and sends them over the link. It is used only by the client's
 * thread.
 */
final class SessionPublisher {
    private static final int ORDERS_PER_PLAIN_BATCH = 13;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final LogonEncoder logon = new LogonEncoder();
    private final TestRequestEncoder testRequest = new TestRequestEncoder();
    private final LostCommandEncoder lost = new LostCommandEncoder();
    private final CommandPacker batch;
    private final ClusterLink link;
    private final EpochNanoClock epochClock;
    private final int session;
    private final int partition;
    private boolean isCompact;

    SessionPublisher(final ClusterLink link, final ClientConfig config) {
        this.link = link;
        epochClock = config.epochClock();
        session = config.session();
        partition = config.partition();
        batch = new CommandPacker(partition, () -> isCompact);
    }

    /** Sets whether the sites decode compact batches on the current connection. */
    void compact(final boolean isDecoded) {
        isCompact = isDecoded;
    }

    /** Returns how many orders usually fill a message. */
    int ordersPerMessage() {
        return isCompact ? CompactBatch.MAX_COUNT : ORDERS_PER_PLAIN_BATCH;
    }

    /** The leader sends the events from {@code nextEvent} on after its response, if it still has them; 0 for none. */
    boolean logon(final int generation, final long nextEvent) {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        NamedFields.generation(logon.wrapAndApplyHeader(buffer, 0, messageHeader), generation);
        return offer(logon.header().reserved(CompactBatch.REQUEST).instrument((int) nextEvent),
            LogonEncoder.BLOCK_LENGTH);
    }

    /** Sends a placeholder for each lost command. Returns false if some could not be sent yet. */
    boolean lost(final LostCommands commands) {
        while (commands.hasToSend()) {
            buffer.setMemory(0, buffer.capacity(), (byte) 0);
            lost.wrapAndApplyHeader(buffer, 0, messageHeader);
            if (!offer(lost.header().commandNumber(commands.cursor()), LostCommandEncoder.BLOCK_LENGTH)) {
                return false;
            }
            commands.sent();
        }
        return true;
    }

    boolean testRequest() {
        return testRequest(0);
    }

    boolean testRequest(final int reserved) {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        return offer(testRequest.wrapAndApplyHeader(buffer, 0, messageHeader).header().reserved(reserved),
            TestRequestEncoder.BLOCK_LENGTH);
    }

    int encode(final Command<?> command, final PendingCommands pending) {
        final long number = pending.next();
        return command.encode(
            pending.buffer(), pending.offset(number), partition, session, number, epochClock.nanoTime());
    }

    long command(final PendingCommands pending, final long number, final int length) {
        return link.offer(pending.buffer(), pending.offset(number), length);
    }

    /** Sends as many commands from the cursor on as fit into one message, and returns their number. */
    int commands(final PendingCommands pending) {
        batch.clear();
        long number = pending.cursor();
        while (number < pending.next() && pending.holds(number)
            && batch.add(pending.buffer(), pending.offset(number), pending.length(number))) {
            number++;
        }
        return link.offer(batch.buffer(), batch.offset(), batch.length()) > 0 ? batch.count() : 0;
    }

    private boolean offer(final CommandHeaderEncoder header, final int blockLength) {
        header.sendTimeNs(epochClock.nanoTime()).session(session).partition(partition);
        return link.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength) > 0;
    }
}
