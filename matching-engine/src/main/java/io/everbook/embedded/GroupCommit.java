package io.everbook.embedded;

import io.everbook.api.Durability;
import io.everbook.api.internal.NotInlined;
import io.everbook.engine.EventBuffer;
import io.everbook.journal.JournalWriter;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * Buffers events until the journal has been synced, so that one fsync covers a group of commands. With
 * {@link Durability#PROCESS}, events are delivered immediately. Nothing is delivered after a failed sync. It is used on
 * the exchange's thread. It allocates only when its buffer grows.
 */
final class GroupCommit {
    private static final int INITIAL_CAPACITY = 1 << 16;
    /** Ends a group of large records early, so that the buffer has a bound. */
    private static final int MAX_HELD_BYTES = 8 << 20;

    private final JournalWriter journal;
    private final EventDelivery delivery;
    private final boolean forced;
    private final long maxDelayNs;
    private final EmbeddedSession[] senders;
    private final int[] ends;
    private UnsafeBuffer held = new UnsafeBuffer(ByteBuffer.allocateDirect(INITIAL_CAPACITY));
    private Throwable failure;
    private int count;
    private long firstNs;

    GroupCommit(final EmbeddedConfig config, final JournalWriter journal, final EventDelivery delivery) {
        this.journal = journal;
        this.delivery = delivery;
        forced = config.durability() == Durability.DISK;
        maxDelayNs = config.groupDelayNs();
        senders = new EmbeddedSession[config.groupCommands()];
        ends = new int[config.groupCommands()];
    }

    /**
     * Buffers the events of an appended command.
     *
     * @param sender the session that sent the command, or null.
     */
    @NotInlined
    void add(final long nowNs, final EventBuffer events, final EmbeddedSession sender) {
        if (forced) {
            hold(nowNs, events, sender);
            if (count == senders.length || start(count) >= MAX_HELD_BYTES
                || sender != null && sender.isWindowFull() || isDue(nowNs)) {
                commit();
            }
        } else {
            delivery.deliver(events.buffer(), events.eventsOffset(), events.eventsLength(), sender);
        }
    }

    private void hold(final long nowNs, final EventBuffer events, final EmbeddedSession sender) {
        if (count == 0) {
            firstNs = nowNs;
        }
        final int start = start(count);
        final int end = start + events.eventsLength();
        requireCapacity(end);
        held.putBytes(start, events.buffer(), events.eventsOffset(), events.eventsLength());
        ends[count] = end;
        senders[count] = sender;
        if (sender != null) {
            sender.submitted();
        }
        count++;
    }

    private int start(final int place) {
        return place == 0 ? 0 : ends[place - 1];
    }

    private void requireCapacity(final int length) {
        if (length > held.capacity()) {
            final UnsafeBuffer larger = new UnsafeBuffer(ByteBuffer.allocateDirect(2 * length));
            larger.putBytes(0, held, 0, start(count));
            held = larger;
        }
    }

    /** Whether the oldest command has waited for long enough; a clock that went back counts as that. */
    boolean isDue(final long nowNs) {
        return count > 0 && (nowNs - firstNs >= maxDelayNs || nowNs < firstNs);
    }

    /**
     * Syncs the buffered commands and delivers their events.
     *
     * @return how many commands were held.
     */
    int commit() {
        final int commands = count;
        if (commands > 0) {
            forceJournal();
            for (int i = 0; i < commands; i++) {
                delivery.deliver(held, start(i), ends[i] - start(i), senders[i]);
                if (senders[i] != null) {
                    senders[i].answered();
                    senders[i] = null;
                }
            }
            count = 0;
        }
        return commands;
    }

    /** Syncs the records that are not sessions' commands, if the durability setting requires it. */
    void force() {
        if (forced) {
            forceJournal();
        }
    }

    /** Syncs the journal, whatever the durability setting is. */
    void forceJournal() {
        try {
            journal.force();
        } catch (final Throwable t) {
            failure = t;
            throw t;
        }
    }

    /** Why the journal could not be synced, or null. */
    Throwable failure() {
        return failure;
    }
}
