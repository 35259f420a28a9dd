package io.everbook.gateway.binary;

import io.everbook.gateway.stream.FanOut;
import io.everbook.gateway.stream.SocketWriter;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.ProtocolServer;
import io.everbook.gateway.transport.Source;
import io.everbook.gateway.transport.ThrottledLog;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Serves the order-by-order feed. A subscriber receives a snapshot and the packets since then at its own pace, and
 * joins the fan-out when it has caught up. It runs on the gateway's thread.
 *
 * <p>Subscribers share a snapshot until more bytes have been published than it has. Taking snapshots therefore costs no
 * more than the feed itself, however often clients connect.
 */
public final class FeedServer implements ProtocolServer, AutoCloseable {
    /** A subscriber is dropped if it is this much further behind than the length of its snapshot. */
    static final long LAG_MAX = 32 << 20;

    private static final int CHUNK = 64 * 1_024;
    private static final byte[] HEARTBEAT = Soup.packet(Soup.SERVER_HEARTBEAT, "");

    private final Set<Subscriber> subscribers = new LinkedHashSet<>();
    private final List<Subscriber> joining = new ArrayList<>();
    private final ExpandableArrayBuffer pending = new ExpandableArrayBuffer();
    private final FanOut fanOut = new FanOut();
    private final FanOut.Topic topic = fanOut.newTopic(false);
    private final GatewayContext gateway;
    private final ThrottledLog log;
    private int pendingLength;
    private long published;
    private Chunk last = new Chunk(new byte[0]);
    private Snapshot snapshot;
    private int generation;
    private int idleTicks;

    /** Whole packets. The garbage collector frees a chunk once no subscriber or snapshot precedes it. */
    private static final class Chunk {
        private final byte[] bytes;
        private Chunk next;

        private Chunk(final byte[] bytes) {
            this.bytes = bytes;
        }
    }

    /** The first chunk, and the count of published bytes at which a new snapshot is shorter than this one's chain. */
    private record Snapshot(Chunk first, long staleAt) {
    }

    /** Creates a server without subscribers. */
    public FeedServer(final GatewayContext gateway) {
        this.gateway = gateway;
        log = new ThrottledLog("feed", gateway.messages(), System.nanoTime());
    }

    @Override
    public void accept(final Channel channel) {
        final Subscriber subscriber = new Subscriber(channel);
        subscribers.add(subscriber);
        channel.pipeline().addLast(subscriber);
    }

    @Override
    public void onOrdersPacket(final DirectBuffer packet, final int offset, final int length) {
        endOldGeneration();
        if (snapshot != null || !joining.isEmpty() || !topic.isEmpty()) {
            append(packet, offset, length);
        }
    }

    private void endOldGeneration() {
        if (generation != gateway.exchange().generation()) {
            generation = gateway.exchange().generation();
            snapshot = null;
            subscribers.stream().filter(each -> each.hasJoined).toList().forEach(Subscriber::endSession);
        }
    }

    private void append(final DirectBuffer packet, final int offset, final int length) {
        pending.putShort(pendingLength, (short) (1 + length), ByteOrder.BIG_ENDIAN);
        pending.putByte(pendingLength + Short.BYTES, Soup.SEQUENCED);
        pending.putBytes(pendingLength + Soup.HEADER_LENGTH, packet, offset, length);
        pendingLength += Soup.HEADER_LENGTH + length;
    }

    private Chunk takePending() {
        final Chunk chunk = new Chunk(Arrays.copyOf(pending.byteArray(), pendingLength));
        pendingLength = 0;
        return chunk;
    }

    private void publishPending() {
        if (pendingLength > 0) {
            publish(takePending());
        }
    }

    private void publish(final Chunk chunk) {
        last.next = chunk;
        last = chunk;
        published += chunk.bytes.length;
        idleTicks = 0;
        topic.publish(chunk.bytes);
        if (snapshot != null && published >= snapshot.staleAt()) {
            snapshot = null;
        }
    }

    private Snapshot snapshot() {
        endOldGeneration();
        publishPending();
        if (snapshot == null) {
            final List<Chunk> chunks = new ArrayList<>();
            gateway.exchange().snapshotOrders((channel, part, offset, length) -> {
                if (pendingLength >= CHUNK) {
                    chunks.add(takePending());
                }
                append(part, offset, length);
            });
            chunks.add(takePending());
            // The live chunks continue both the snapshot and the chain that earlier subscribers are reading.
            publish(new Chunk(new byte[0]));
            chunks.add(last);
            for (int i = 1; i < chunks.size(); i++) {
                chunks.get(i - 1).next = chunks.get(i);
            }
            final long length = chunks.stream().mapToLong(chunk -> chunk.bytes.length).sum();
            snapshot = new Snapshot(chunks.get(0), published + length);
        }
        return snapshot;
    }

    @Override
    public int flush() {
        publishPending();
        int work = 0;
        for (int i = joining.size() - 1; i >= 0; i--) {
            final Subscriber subscriber = joining.get(i);
            work += subscriber.catchUp();
            if (subscriber.unsent == null) {
                joining.remove(i);
            }
        }
        fanOut.flush();
        return work;
    }

    @Override
    public void tick(final long nowNs) {
        synchronized (log) {
            log.tick(nowNs);
        }
        endOldGeneration();
        if (++idleTicks >= SoupConnection.TICKS_PER_SECOND && !topic.isEmpty()) {
            idleTicks = 0;
            topic.publish(HEARTBEAT);
        }
        subscribers.removeIf(Subscriber::tick);
    }

    /** A delivery thread reports the faults of its own connections. */
    private void warn(final String text) {
        synchronized (log) {
            log.warn(text);
        }
    }

    @Override
    public boolean drain() {
        disconnect(DRAINING);
        return true;
    }

    @Override
    public void disconnect(final String reason) {
        subscribers.forEach(subscriber -> subscriber.refuse(reason));
    }

    @Override
    public void close() {
        fanOut.close();
    }

    private final class Subscriber extends SoupConnection {
        private boolean hasJoined;
        private Chunk unsent;
        private long droppedAt;
        private SocketWriter socket;

        private Subscriber(final Channel channel) {
            super(channel, GatewayContext.address(channel), FeedServer.this::warn);
        }

        @Override
        void onLogin(final Soup.Login login) {
            final String notReady = gateway.notReady().get();
            if (notReady != null || Source.of(channel).isOverLimit()) {
                reject(Soup.SESSION_NOT_AVAILABLE,
                    notReady == null ? "the gateway or this address has too many connections" : notReady);
            } else if (login.number() > 1 || !login.fits(gateway.exchange().generation())) {
                reject(Soup.SESSION_NOT_AVAILABLE,
                    "the feed always begins with a snapshot; request number 1 with an empty session name");
            } else {
                final Snapshot start = snapshot();
                hasJoined = true;
                unsent = start.first();
                droppedAt = start.staleAt() + LAG_MAX;
                joining.add(this);
                channel.write(Unpooled.wrappedBuffer(Soup.accepted(generation, 1)));
            }
        }

        @Override
        void onMessage(final DirectBuffer buffer, final int offset, final int length) {
            refuse("this port takes no messages");
        }

        /** Sends some chunks, and joins the fan-out after the last. Returns their number. */
        private int catchUp() {
            if (published > droppedAt) {
                refuse("messages are not read fast enough");
            }
            int count = 0;
            for (int sent = 0; unsent != null && isOpen() && channel.isWritable() && sent < CHUNK; count++) {
                channel.write(Unpooled.wrappedBuffer(unsent.bytes));
                sent += unsent.bytes.length;
                unsent = unsent.next;
            }
            if (count > 0) {
                channel.flush();
            }
            if (!isOpen()) {
                unsent = null;
            } else if (unsent == null) {
                socket = new SocketWriter(channel, (status, reason) -> refuse(reason));
                topic.add(socket);
            }
            return count;
        }

        /** Returns true once the connection has ended. */
        private boolean tick() {
            checkSilence(SILENCE_S);
            final boolean hasEnded = !isOpen();
            if (hasEnded && socket != null) {
                topic.remove(socket);
            }
            return hasEnded;
        }
    }
}
