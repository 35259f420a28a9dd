package io.everbook.gateway.stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Delivers messages in rounds. A message is framed once, and all subscribers of a topic share one buffer with its
 * messages since the last round. A round makes one socket write per subscriber, however many topics it has.
 * <p>
 * Socket writes are the main cost, so each is followed by a pause in proportion to the time it took. A few subscribers
 * get every message at once. Many get larger batches, and orders are handled between the writes. It is used only by the
 * gateway's thread.
 */
public final class FanOut {
    /** Delivery takes one part in this many of the thread's time, unless one of the limits below needs more. */
    static final int TIME_SHARE = 25;
    static final long ROUND_MAX_NS = TimeUnit.SECONDS.toNanos(1);
    static final long PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** A batch must stay well below the unsent bytes at which a connection counts as a slow reader. */
    static final int BATCH_MAX = 256 * 1_024;

    /** How much earlier idle time may be used instead of pausing. */
    private static final long CREDIT_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int FINAL_TEXT_FRAME = 0x81;
    private static final int LENGTH_16_BITS = 126;
    private static final int LENGTH_64_BITS = 127;

    private final List<Topic> pending = new ArrayList<>();
    private final Set<Subscriber> unflushed = new LinkedHashSet<>();
    private final LongSupplier clockNs;
    private final Runnable beforeRound;
    private boolean isRoundWanted;
    private long resumeNs;
    private long deadlineNs;
    private long pauseMaxNs;

    /** Creates a fan-out. The callback can publish values of which only the latest matters. */
    public FanOut(final LongSupplier clockNs, final Runnable beforeRound) {
        this.clockNs = clockNs;
        this.beforeRound = beforeRound;
        resumeNs = clockNs.getAsLong() - CREDIT_NS;
    }

    /** {@return a topic without subscribers} */
    public Topic newTopic() {
        return new Topic();
    }

    /** Asks for a round even if nothing is published before it. */
    public void requestRound() {
        isRoundWanted = true;
    }

    /** Makes the socket writes that are due. */
    public void poll() {
        if (!isRoundWanted && unflushed.isEmpty()) {
            return;
        }
        long nowNs = clockNs.getAsLong();
        if (unflushed.isEmpty() && nowNs - resumeNs >= 0) {
            beginRound(nowNs);
        }
        final long polledNs = nowNs;
        while (!unflushed.isEmpty() && polledNs - resumeNs >= 0) {
            final Subscriber next = unflushed.iterator().next();
            unflushed.remove(next);
            next.flush();
            final long costNs = clockNs.getAsLong() - nowNs;
            nowNs += costNs;
            deadlineNs += pauseMaxNs;
            resumeNs += Math.min(costNs * TIME_SHARE, deadlineNs - resumeNs);
        }
    }

    private void beginRound(final long nowNs) {
        beforeRound.run();
        for (final Topic topic : pending) {
            topic.flushToSubscribers();
            unflushed.addAll(topic.subscribers);
        }
        pending.clear();
        isRoundWanted = false;
        resumeNs = nowNs - Math.min(CREDIT_NS, nowNs - resumeNs);
        deadlineNs = nowNs;
        pauseMaxNs = Math.min(PAUSE_MAX_NS, ROUND_MAX_NS / Math.max(1, unflushed.size()));
    }

    /** A sequence of messages, and the subscribers that receive exactly the same bytes. */
    public final class Topic {
        private final Set<Subscriber> subscribers = new LinkedHashSet<>();
        private ByteBuf frames;

        private Topic() {
        }

        /** {@return the modifiable set of subscribers; a new one also receives the messages that are still waiting} */
        public Set<Subscriber> subscribers() {
            return subscribers;
        }

        /** Adds a text message to the next round. */
        public void publish(final String text) {
            if (frames == null) {
                frames = Unpooled.buffer();
                pending.add(this);
                isRoundWanted = true;
            }
            final byte[] bytes = text.getBytes(UTF_8);
            frames.writeByte(FINAL_TEXT_FRAME);
            if (bytes.length < LENGTH_16_BITS) {
                frames.writeByte(bytes.length);
            } else if (bytes.length <= Character.MAX_VALUE) {
                frames.writeByte(LENGTH_16_BITS).writeShort(bytes.length);
            } else {
                frames.writeByte(LENGTH_64_BITS).writeLong(bytes.length);
            }
            // One large message, such as the tickers of all symbols, is no backlog and waits for its round.
            if (frames.writeBytes(bytes).readableBytes() - bytes.length >= BATCH_MAX) {
                flushToSubscribers();
                subscribers.forEach(Subscriber::flush);
            }
        }

        /** Queues the waiting messages at the current subscribers. The next round still makes the socket writes. */
        public void flushToSubscribers() {
            if (frames != null) {
                // Direct, or each socket would copy it, and read-only, or TLS might append to it.
                final ByteBuf shared = ByteBufAllocator.DEFAULT.directBuffer(frames.readableBytes()).writeBytes(frames);
                frames = null;
                subscribers.forEach(subscriber -> subscriber.queue(shared.retainedDuplicate().asReadOnly()));
                shared.release();
            }
        }
    }
}
