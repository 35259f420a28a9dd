package io.everbook.gateway.stream;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Frames each message once and hands it to the delivery threads, so that its cost to the gateway's thread does not
 * depend on the number of subscribers. A connection moves to a delivery thread with its first subscription. This class
 * is used only by the gateway's thread.
 */
public final class FanOut implements AutoCloseable {
    private static final int THREADS_MAX = 8;
    private static final byte FINAL_TEXT_FRAME = (byte) 0x81;
    private static final byte LENGTH_16_BITS = 126;
    private static final byte LENGTH_64_BITS = 127;

    private final List<DeliveryThread> threads = new ArrayList<>();
    private final int threadsMax;

    /** Creates a fan-out that starts threads on demand, for up to half of the CPUs. */
    public FanOut() {
        this(Math.min(THREADS_MAX, Math.max(1, Runtime.getRuntime().availableProcessors() / 2)));
    }

    FanOut(final int threadsMax) {
        this.threadsMax = threadsMax;
    }

    /** {@return a topic without subscribers; if it conflates, a message replaces one that still waits for its round} */
    public Topic newTopic(final boolean conflates) {
        return new Topic(conflates);
    }

    /** Hands the output of a duty cycle to the delivery threads. */
    public void flush() {
        threads.forEach(DeliveryThread::flush);
    }

    /** Delivers what is waiting, closes the subscribers' connections and waits for the threads to end. */
    @Override
    public void close() {
        threads.forEach(DeliveryThread::close);
    }

    private DeliveryThread threadOf(final SocketWriter socket) {
        if (socket.thread() == null) {
            if (threads.size() < threadsMax) {
                threads.add(new DeliveryThread());
            }
            socket.moveTo(threads.stream().min(Comparator.comparingInt(DeliveryThread::connections)).orElseThrow());
        }
        return socket.thread();
    }

    private static byte[] frame(final byte[] text) {
        final int extra = text.length < LENGTH_16_BITS ? 0 : text.length <= Character.MAX_VALUE ? 2 : Long.BYTES;
        final ByteBuffer frame = ByteBuffer.allocate(2 + extra + text.length).put(FINAL_TEXT_FRAME);
        switch (extra) {
            case 0 -> frame.put((byte) text.length);
            case 2 -> frame.put(LENGTH_16_BITS).putChar((char) text.length);
            default -> frame.put(LENGTH_64_BITS).putLong(text.length);
        }
        return frame.put(text).array();
    }

    /** A sequence of messages. A subscriber receives those that are published between its addition and its removal. */
    public final class Topic {
        private final Map<DeliveryThread, DeliveryThread.Group> groups = new HashMap<>();
        private final boolean conflates;
        private int subscribers;

        private Topic(final boolean conflates) {
            this.conflates = conflates;
        }

        /** Adds a connection that is not a subscriber yet. */
        public void add(final SocketWriter socket) {
            groups.computeIfAbsent(threadOf(socket), thread -> thread.new Group(conflates)).add(socket);
            subscribers++;
        }

        /** Removes a subscriber. */
        public void remove(final SocketWriter socket) {
            groups.get(socket.thread()).remove(socket);
            subscribers--;
        }

        /** {@return whether it has no subscribers} */
        public boolean isEmpty() {
            return subscribers == 0;
        }

        /** Publishes a text message. */
        public void publish(final String text) {
            publish(frame(text.getBytes(UTF_8)));
        }

        /** Publishes bytes that are already framed, and that the caller does not change afterwards. */
        public void publish(final byte[] frame) {
            groups.values().forEach(group -> group.publish(frame));
        }
    }
}
