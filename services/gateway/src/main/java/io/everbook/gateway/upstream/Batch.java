package io.everbook.gateway.upstream;

import io.everbook.api.Command;
import io.everbook.client.JournalClient;
import io.everbook.client.compact.CommandPacker;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Collects commands of any sessions into one cluster message. A message that cannot be sent is kept for the next
 * attempt. It is used only by the gateway's thread.
 */
final class Batch {
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final JournalClient client;
    private final CommandPacker writer;
    private final int partition;
    private long lastMark = new SecureRandom().nextLong();

    Batch(final JournalClient client, final int partition, final BooleanSupplier isCompactAllowed) {
        this.client = client;
        this.partition = partition;
        writer = new CommandPacker(partition, isCompactAllowed);
    }

    /** Returns a value that replaces a logon's send time, so that this gateway can recognise its own logons. */
    long nextMark() {
        return ++lastMark;
    }

    boolean addLogon(final int session, final long mark) {
        command.setMemory(0, command.capacity(), (byte) 0);
        new LogonEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder())
            .header().sendTimeNs(mark).session(session).partition(partition);
        return add(command, MessageHeaderEncoder.ENCODED_LENGTH + LogonEncoder.BLOCK_LENGTH);
    }

    boolean add(final Command<?> next, final int session, final long number) {
        return add(command, next.encode(
            command, 0, partition, session, number, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())));
    }

    /** Adds an encoded command that fills its buffer. */
    boolean add(final UnsafeBuffer encoded) {
        return add(encoded, encoded.capacity());
    }

    private boolean add(final UnsafeBuffer source, final int length) {
        return writer.add(source, 0, length) || flush() && writer.add(source, 0, length);
    }

    /** Tries to send the batch, and returns whether it is now empty. */
    boolean flush() {
        if (writer.count() > 0 && client.offer(writer.buffer(), writer.offset(), writer.length())) {
            writer.clear();
        }
        return writer.count() == 0;
    }

    void clear() {
        writer.clear();
    }
}
