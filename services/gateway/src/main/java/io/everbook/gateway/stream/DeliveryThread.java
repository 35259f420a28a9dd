package io.everbook.gateway.stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Owns the sockets of some subscribers and writes to them in rounds. A round sends all that was published since the
 * previous one, with one write per socket, and visits the sockets in a new random order. The gateway's thread calls the
 * methods that are not private, unless they say otherwise.
 */
final class DeliveryThread {
    /** If this many bytes are published during one round, the thread has more subscribers than it can serve. */
    static final int BACKLOG_MAX = 32 << 20;

    /** A buffer must stay well below the unsent bytes at which a connection counts as a slow reader. */
    private static final int BUFFER_MAX = 256 * 1_024;
    private static final ThreadFactory THREADS = new DefaultThreadFactory("gateway-streams", true);

    private final List<Runnable> inbox = new ArrayList<>();
    private final AtomicLong backlog = new AtomicLong();
    private final AtomicInteger connections = new AtomicInteger();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Set<Group> changed = new LinkedHashSet<>();
    private final List<SocketWriter> due = new ArrayList<>();
    private final ManualIoEventLoop loop;
    private List<Runnable> submitted = new ArrayList<>();
    private boolean isClosed;

    DeliveryThread() {
        final Thread thread = THREADS.newThread(this::run);
        loop = new ManualIoEventLoop(thread, NioIoHandler.newFactory());
        thread.start();
    }

    int connections() {
        return connections.get();
    }

    /** Takes a channel over from the gateway's event loop, and then runs the callback on this thread. */
    void adopt(final Channel channel, final Runnable then) {
        final EventLoop owner = loop;
        connections.incrementAndGet();
        channel.closeFuture().addListener(closed -> connections.decrementAndGet());
        channel.deregister().addListener(deregistered -> {
            if (owner.isShuttingDown()) {
                channel.close();
                return;
            }
            if (channel.isOpen()) {
                owner.register(channel);
            }
            owner.execute(then);
        });
    }

    /** Tasks run on this thread in order, after the next flush. */
    void submit(final Runnable task) {
        submitted.add(task);
    }

    /** Rethrows a failure of this thread, which must stop the gateway because subscribers would miss messages. */
    void flush() {
        if (ended.isDone()) {
            ended.join();
        }
        handOver();
    }

    private void handOver() {
        if (!submitted.isEmpty() && !ended.isDone()) {
            final List<Runnable> tasks = submitted;
            submitted = new ArrayList<>();
            // The event loop would only log a task's failure, so the round runs them.
            loop.execute(() -> inbox.addAll(tasks));
        }
    }

    void close() {
        submit(() -> isClosed = true);
        handOver();
        ended.exceptionally(failure -> null).join();
    }

    /** Includes a socket in the next round. It is called on this thread. */
    void schedule(final SocketWriter socket) {
        due.add(socket);
    }

    private void run() {
        try {
            while (!isClosed) {
                loop.run(TimeUnit.SECONDS.toNanos(1));
                round();
            }
        } catch (final Throwable ex) {
            ended.completeExceptionally(ex);
        }
        try {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            while (!loop.isTerminated()) {
                loop.runNow();
            }
        } finally {
            ended.complete(null);
        }
    }

    private void round() {
        inbox.forEach(Runnable::run);
        inbox.clear();
        changed.forEach(Group::distribute);
        changed.clear();
        Collections.shuffle(due, ThreadLocalRandom.current());
        for (final SocketWriter socket : due) {
            if (backlog.get() > BACKLOG_MAX) {
                socket.refuse(WebSocketCloseStatus.TRY_AGAIN_LATER, "the gateway has too many subscribers");
            }
            socket.writeQueued();
        }
        due.clear();
    }

    /** The subscribers of one topic that this thread serves. */
    final class Group {
        private final Set<SocketWriter> sockets = new LinkedHashSet<>();
        private final boolean conflates;
        /** Direct, or each socket would copy it. */
        private ByteBuf frames;

        Group(final boolean conflates) {
            this.conflates = conflates;
        }

        void add(final SocketWriter socket) {
            submit(() -> {
                distribute();
                sockets.add(socket);
            });
        }

        void remove(final SocketWriter socket) {
            submit(() -> {
                distribute();
                sockets.remove(socket);
            });
        }

        void publish(final byte[] frame) {
            backlog.addAndGet(frame.length);
            submit(() -> append(frame));
        }

        private void append(final byte[] frame) {
            backlog.addAndGet(-frame.length);
            if (frames == null) {
                frames = ByteBufAllocator.DEFAULT.directBuffer(frame.length);
                changed.add(this);
            } else if (conflates) {
                frames.clear();
            }
            if (frames.writeBytes(frame).readableBytes() >= BUFFER_MAX) {
                distribute();
            }
        }

        private void distribute() {
            if (frames != null) {
                // Read-only, or TLS might append to it.
                final ByteBuf shared = frames.asReadOnly();
                frames = null;
                sockets.forEach(socket -> socket.queueShared(shared.retain()));
                shared.release();
            }
        }
    }
}
